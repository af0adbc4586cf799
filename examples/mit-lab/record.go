// Records each answered message of Raft in the file that RAFT_TRACE names, for `raftarium check`.
// It uses no syntax after Go 1.15, which the go.mod of 2023 and 2024 names.

package labrpc

import (
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"regexp"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"
)

// Without RAFT_TRACE, the file is nil and takes no writes. Appends of several processes don't mix.
var recording, _ = os.OpenFile(os.Getenv("RAFT_TRACE"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0644)
var recordedTests int64

// Keeps the lines of a test from following the start of the next one.
var recordLock sync.Mutex

// The test of each service. It also keeps the service alive, so that no later boot gets its address.
var recordedIn sync.Map

// The variables of Figure 2, as students spell them.
var recordedNames = map[string]*regexp.Regexp{
	"currentTerm": regexp.MustCompile(`(?i)^(cur(r|rent)?_?)?term$`),
	"votedFor":    regexp.MustCompile(`(?i)^voted?_?for$`),
	"commitIndex": regexp.MustCompile(`(?i)^commit(t?ed)?_?(index|idx)$`),
	"lastApplied": regexp.MustCompile(`(?i)^last_?applied(_?(index|idx))?$`),
}
var recordedFields sync.Map

// The server processes of 2026 make networks too, but only a test has a function Test… on its stack.
func recordTest() {
	if names := regexp.MustCompile(`\.(Test\w+)\(`).FindAllSubmatch(debug.Stack(), -1); names != nil {
		recordLock.Lock()
		defer recordLock.Unlock()
		atomic.AddInt64(&recordedTests, 1)
		fmt.Fprintf(recording, "{\"test\":%q}\n", names[len(names)-1][1])
	}
}

// Returns the variables of a server and the time, read under its lock. Without a lock of these names, there are no variables.
func recordState(raft reflect.Value) (map[string]int64, time.Time) {
	state := map[string]int64{}
	var mu reflect.Value
	for _, name := range []string{"mu", "mutex", "lock", "lk"} {
		if !mu.IsValid() {
			mu = raft.FieldByName(name)
		}
	}
	if !mu.IsValid() {
		return state, time.Now()
	}
	lock, isLock := reflect.NewAt(mu.Type(), mu.Addr().UnsafePointer()).Interface().(sync.Locker)
	if !isLock {
		return state, time.Now()
	}
	lock.Lock()
	defer lock.Unlock()
	for name, spelling := range recordedNames {
		field, isKnown := recordedFields.Load(name)
		if !isKnown {
			field, _ = raft.Type().FieldByNameFunc(spelling.MatchString)
			recordedFields.Store(name, field)
		}
		if index := field.(reflect.StructField).Index; index != nil {
			if value, err := raft.FieldByIndexErr(index); err == nil && value.CanInt() {
				state[name] = value.Int()
			} else if err == nil && value.CanUint() {
				state[name] = int64(value.Uint())
			}
		}
	}
	return state, time.Now()
}

// Begins the line of a call. The returned function ends it, after the handler.
func record(svc *Service, rpc string, args, reply reflect.Value) func() {
	if recording == nil || svc.name != "Raft" {
		return func() {}
	}
	began, raft := time.Now(), svc.rcvr.Elem()
	test, _ := recordedIn.LoadOrStore(svc, atomic.LoadInt64(&recordedTests))
	// The handler may change its arguments.
	request, _ := json.Marshal(args.Interface())
	return func() {
		state, ended := recordState(raft)
		answer, _ := json.Marshal(reply.Interface())
		line, _ := json.Marshal(map[string]interface{}{
			"began": began.UnixNano(), "ts": ended.UnixNano(), "rpc": rpc, "state": state,
			"to": raft.FieldByName("me").Int(), "servers": raft.FieldByName("peers").Len(),
			"boot": fmt.Sprintf("%d %p", os.Getpid(), svc),
			"args": json.RawMessage(request), "reply": json.RawMessage(answer),
		})
		recordLock.Lock()
		defer recordLock.Unlock()
		// A delayed message can still reach a server of the test before.
		if test == atomic.LoadInt64(&recordedTests) {
			recording.Write(append(line, '\n'))
		}
	}
}
