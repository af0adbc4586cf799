# Rehearses a plan on 20 machines. Save the results on a volume that all of them share, and print them with
# `raftarium join results/*.json --charts charts`.
apiVersion: batch/v1
kind: Job
metadata:
  name: rehearse
spec:
  completionMode: Indexed
  completions: 20
  parallelism: 20
  # Each shard has its own retries. This needs Kubernetes 1.29.
  backoffLimitPerIndex: 3
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: raftarium
          image: registry.example/raftarium # an image with the program `raftarium`
          workingDir: /shared
          env:
            - { name: SHARDS, value: "20" }
            - { name: RUNS, value: "1000000" }
          command: [sh, -c]
          args:
            - |
              # Jobs count from 0, and shards from 1. The exit code is 1 if the cluster lost its majority in a run.
              SHARD=$((JOB_COMPLETION_INDEX + 1))
              mkdir -p results
              raftarium rehearse --voters 1,2,3,4,5 --want 1,2,3,4,6 --crashes 2 --runs "$RUNS" \
                --shard "$SHARD/$SHARDS" --json > "results/$SHARD.json" || [ $? -eq 1 ]
          volumeMounts:
            - { name: shared, mountPath: /shared }
      volumes:
        - name: shared
          persistentVolumeClaim: { claimName: shared }
