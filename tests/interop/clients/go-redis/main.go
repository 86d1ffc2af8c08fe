// A client of Sentinel made with go-redis. test/clients/health/redis-program.ts describes the lines that it reads and writes.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"strings"

	"github.com/redis/go-redis/v9"
)

func main() {
	var settings struct {
		Group, Password string
		Ports           []int
		Resp            int
	}
	if err := json.Unmarshal([]byte(os.Args[1]), &settings); err != nil {
		panic(err)
	}
	connect := func(replicaOnly bool) *redis.Client {
		return redis.NewFailoverClient(&redis.FailoverOptions{
			MasterName:       settings.Group,
			SentinelAddrs:    []string{fmt.Sprintf("127.0.0.1:%d", settings.Ports[0])},
			SentinelPassword: settings.Password,
			Protocol:         settings.Resp,
			ReplicaOnly:      replicaOnly,
		})
	}
	primary, replica := connect(false), connect(true)
	ctx := context.Background()
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		if key, found := strings.CutPrefix(input.Text(), "increment "); found {
			answer(primary.Incr(ctx, key).Result())
		} else {
			info := replica.InfoMap(ctx, "server")
			answer(info.Item("Server", "tcp_port"), info.Err())
		}
	}
}

func answer(value any, err error) {
	if err != nil {
		fmt.Printf("failed %q\n", err.Error())
	} else {
		fmt.Println(value)
	}
}
