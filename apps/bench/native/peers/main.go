// One member of a cluster of three on hashicorp/raft or Dragonboat. It takes the same arguments and requests as
// ../member-process.ts, and runs the same load.
package main

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"
)

const timeout = 10 * time.Second

type settings struct {
	Library         string
	Position        int
	Addresses       []string
	Directory       string
	CommandBytes    int
	SnapshotEntries uint64
}

type member interface {
	leads() bool
	// execute returns once this member has applied the command.
	execute(command []byte) error
}

// counter is the replicated state: the number of commands that arrived at their full length.
type counter struct {
	commandBytes int
	applied      atomic.Uint64
}

func (c *counter) apply(command []byte) {
	if len(command) == c.commandBytes {
		c.applied.Add(1)
	}
}

func (c *counter) restore(from io.Reader) error {
	var applied uint64
	err := binary.Read(from, binary.LittleEndian, &applied)
	c.applied.Store(applied)
	return err
}

func main() {
	var given settings
	check(json.Unmarshal([]byte(os.Args[1]), &given))
	check(os.MkdirAll(given.Directory, 0o700))
	state := &counter{commandBytes: given.CommandBytes}
	open, module := openDragonboat, "github.com/lni/dragonboat/v3"
	if given.Library == "hashicorp" {
		open, module = openHashicorp, "github.com/hashicorp/raft"
	}
	self := open(given, state)
	command := make([]byte, given.CommandBytes)
	for i := range command {
		command[i] = byte(i * 131)
	}
	requests, replies := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var request struct{ InFlight, Ms, Count int }
		if requests.Decode(&request) != nil {
			return
		}
		if request.InFlight == 0 {
			check(replies.Encode(map[string]any{"leads": self.leads(), "applied": state.applied.Load(), "version": versionOf(module)}))
		} else {
			check(replies.Encode(load(self, command, request.InFlight, int64(request.Count), time.Duration(request.Ms)*time.Millisecond)))
		}
	}
}

// load ends after the duration, or after count commands unless that is 0.
func load(self member, command []byte, inFlight int, count int64, duration time.Duration) map[string]any {
	var over atomic.Bool
	var done, failed atomic.Uint64
	var sent atomic.Int64
	var callers sync.WaitGroup
	began := time.Now()
	time.AfterFunc(duration, func() { over.Store(true) })
	for range inFlight {
		callers.Go(func() {
			var own uint64
			for !over.Load() && (count == 0 || sent.Add(1) <= count) {
				if self.execute(command) == nil {
					own++
				} else {
					failed.Add(1)
					time.Sleep(10 * time.Millisecond)
				}
			}
			done.Add(own)
		})
	}
	callers.Wait()
	return map[string]any{"done": done.Load(), "failed": failed.Load(), "seconds": time.Since(began).Seconds()}
}

func versionOf(module string) string {
	info, _ := debug.ReadBuildInfo()
	for _, dependency := range info.Deps {
		if dependency.Path == module {
			return fmt.Sprintf("%s on Go %s", dependency.Version[1:], info.GoVersion[2:])
		}
	}
	return "unknown"
}

func check(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
