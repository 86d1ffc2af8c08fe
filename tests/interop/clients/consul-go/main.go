// Checks with Consul's Go client. test/clients/named-checks.ts describes the lines that this program reads and writes. The arguments are
// the URLs of the members; a token and certificates come from the variables that the client reads by itself.
package main

import (
	"bufio"
	"fmt"
	"os"
	"reflect"
	"runtime/debug"
	"strconv"
	"time"

	"github.com/hashicorp/consul/api/v2"
)

const timeout = 30 * time.Second

var input = bufio.NewScanner(os.Stdin)

var checks = map[string]func(*api.Client){
	"keys":         keys,
	"txn":          transactions,
	"blocking":     blockingQueries,
	"sessions":     sessions,
	"lock":         lock,
	"lost-lock":    lostLock,
	"semaphore":    semaphore,
	"members":      members,
	"services":     services,
	"probes":       probes,
	"leader-death": leaderDeath,
	"member-death": memberDeath,
	"refusals":     refusals,
}

func main() {
	for input.Scan() {
		run(input.Text())
	}
}

func run(name string) {
	defer func() {
		if problem := recover(); problem != nil {
			debug.PrintStack()
			fmt.Printf("failed %q\n", fmt.Sprint(problem))
		}
	}()
	checks[name](connect(0))
	fmt.Println("ok")
}

// connect returns a client of the member at a position, which wraps around.
func connect(position int) *api.Client {
	urls := os.Args[1:]
	return must(api.NewClient(&api.Config{Address: urls[position%len(urls)]}))
}

func ask(request ...any) string {
	fmt.Println(append([]any{"ask"}, request...)...)
	input.Scan()
	return input.Text()
}

func leaderPosition() int {
	return must(strconv.Atoi(ask("leader")))
}

// background runs a function in a goroutine. The function that it returns waits for the end, and repeats a panic.
func background(work func()) func() {
	done := make(chan any, 1)
	go func() {
		defer func() { done <- recover() }()
		work()
	}()
	return func() {
		if problem := receive(done); problem != nil {
			panic(problem)
		}
	}
}

func receive[T any](channel <-chan T) T {
	select {
	case value := <-channel:
		return value
	case <-time.After(timeout):
		panic("nothing was received in time")
	}
}

// until repeats a blocking query until its result is the wanted one. A query that is not woken by the change runs into the timeout.
func until[T any](want T, query func(*api.QueryOptions) (T, *api.QueryMeta)) {
	background(func() {
		for got, meta := query(nil); !reflect.DeepEqual(got, want); {
			got, meta = query(&api.QueryOptions{WaitIndex: meta.LastIndex})
		}
	})()
}

func must[T any](value T, err error) T {
	succeed(err)
	return value
}

// result drops the metadata that most calls return.
func result[T, Meta any](value T, _ Meta, err error) T {
	return must(value, err)
}

func succeed(err error) {
	if err != nil {
		panic(err)
	}
}

func equal[T any](got, want T) {
	if !reflect.DeepEqual(got, want) {
		panic(fmt.Sprintf("got %v, want %v", got, want))
	}
}
