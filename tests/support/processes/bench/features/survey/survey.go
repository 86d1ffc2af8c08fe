// Package survey has what the clients of both services share. They measure nothing themselves: features.bench.mjs lets the clients of
// several clusters take turns, and reads the clocks.
package survey

import (
	"bufio"
	"flag"
	"fmt"
	"log"
	"os"
	"sync"
	"sync/atomic"
)

var orders = bufio.NewScanner(os.Stdin)

// Arguments returns the members' addresses, and the factor for the amount of stored data.
func Arguments() (addresses []string, scale int) {
	flag.IntVar(&scale, "scale", 1, "")
	flag.Parse()
	return flag.Args(), scale
}

// Feature announces a feature, and runs it if the answer is "run". Nothing happens between two features without an order.
func Feature(name string, work func()) { announce("feature "+name, work) }

// Foundation is a feature that later ones build on, so it is never skipped.
func Foundation(name string, work func()) { announce("foundation "+name, work) }

func announce(line string, work func()) {
	fmt.Println(line)
	if !orders.Scan() {
		os.Exit(0)
	}
	if orders.Text() == "run" {
		work()
	}
	fmt.Println("done")
}

// Must ends the program at an error.
func Must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

// Check ends the program at a wrong answer.
func Check(holds bool, what string) {
	if !holds {
		log.Fatal("wrong answer: ", what)
	}
}

// Parallel runs work(0) to work(count-1) on so many callers.
func Parallel(callers, count int, work func(i int)) {
	var next atomic.Int64
	var group sync.WaitGroup
	for range callers {
		group.Go(func() {
			for i := int(next.Add(1)) - 1; i < count; i = int(next.Add(1)) - 1 {
				work(i)
			}
		})
	}
	group.Wait()
}
