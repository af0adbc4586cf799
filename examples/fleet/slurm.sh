#!/bin/sh
#SBATCH --job-name=rehearse
#SBATCH --array=1-20
#SBATCH --cpus-per-task=4
# Rehearses a plan on 20 machines: `sbatch slurm.sh`. On 50 machines: `SHARDS=50 sbatch --array=1-50 slurm.sh`.
# If tasks 3 and 7 fail, repeat them: `sbatch --array=3,7 slurm.sh`. Then print the results with
# `raftarium join results/*.json --charts charts`.
mkdir -p results
# The exit code is 1 if the cluster lost its majority in a run.
raftarium rehearse --voters 1,2,3,4,5 --want 1,2,3,4,6 --crashes 2 --runs "${RUNS:-1000000}" \
  --shard "$SLURM_ARRAY_TASK_ID/${SHARDS:-20}" --json > "results/$SLURM_ARRAY_TASK_ID.json" || [ $? -eq 1 ]
