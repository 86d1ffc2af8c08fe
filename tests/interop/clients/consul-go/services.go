package main

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync/atomic"

	"github.com/hashicorp/consul/api/v2"
)

func untilPassing(c *api.Client, service string, count int) {
	until(count, func(options *api.QueryOptions) (int, *api.QueryMeta) {
		entries, meta, err := c.Health().Service(service, "", true, options)
		return len(must(entries, err)), meta
	})
}

func untilSerfHealth(c *api.Client, position int, status string) {
	until(status, func(options *api.QueryOptions) (string, *api.QueryMeta) {
		checks, meta, err := c.Health().Node(fmt.Sprint("n", position+1), options)
		checks = slices.DeleteFunc(must(checks, err), func(check *api.HealthCheck) bool { return check.CheckID != "serfHealth" })
		return checks.AggregatedStatus(), meta
	})
}

func members(c *api.Client) {
	equal(must(connect(1).Agent().NodeName()), "n2")
	equal([]int{len(must(c.Agent().Members(false))), len(result(c.Catalog().Nodes(nil)))}, []int{3, 3})
	equal(must(c.Catalog().Datacenters()), []string{"dc1"})
	equal(slices.Contains(must(c.Status().Peers()), must(c.Status().Leader())), true)
}

func services(c *api.Client) {
	for position, tag := range []string{"blue", "green"} {
		succeed(connect(position).Agent().ServiceRegister(&api.AgentServiceRegistration{
			Name:  "web",
			Port:  80 + position,
			Tags:  []string{tag},
			Meta:  map[string]string{"colour": tag},
			Check: &api.AgentServiceCheck{TTL: "1m", Status: api.HealthPassing},
		}))
	}
	observer := connect(2)
	untilPassing(observer, "web", 2)
	equal(must(c.Agent().Services())["web"].Port, 80)
	equal(slices.Sorted(slices.Values(result(observer.Catalog().Services(nil))["web"])), []string{"blue", "green"})
	green := result(observer.Catalog().Service("web", "green", nil))
	equal([]any{len(green), green[0].Node, green[0].ServicePort, green[0].ServiceMeta["colour"]}, []any{1, "n2", 81, "green"})

	succeed(c.Agent().UpdateTTL("service:web", "slow", api.HealthWarning))
	untilPassing(observer, "web", 1)
	warned := result(observer.Health().State(api.HealthWarning, nil))
	equal([]any{len(warned), warned[0].Node, warned[0].Output}, []any{1, "n1", "slow"})
	succeed(connect(1).Agent().ServiceDeregister("web"))
	untilPassing(observer, "web", 0)
	succeed(c.Agent().ServiceDeregister("web"))
}

func probes(c *api.Client) {
	var code atomic.Int32
	code.Store(http.StatusOK)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(int(code.Load())) }))
	defer server.Close()
	succeed(c.Agent().ServiceRegister(&api.AgentServiceRegistration{Name: "probed", Checks: api.AgentServiceChecks{
		{HTTP: server.URL, Interval: "1s"},
		{TCP: server.Listener.Addr().String(), Interval: "1s"},
		{TTL: "1s", Status: api.HealthPassing},
	}}))
	untilStatuses := func(want ...string) {
		until(want, func(options *api.QueryOptions) (statuses []string, _ *api.QueryMeta) {
			checks, meta, err := connect(1).Health().Checks("probed", options)
			for _, check := range must(checks, err) {
				statuses = append(statuses, check.Status)
			}
			return statuses, meta
		})
	}
	untilStatuses(api.HealthPassing, api.HealthPassing, api.HealthCritical)
	code.Store(http.StatusTooManyRequests)
	untilStatuses(api.HealthWarning, api.HealthPassing, api.HealthCritical)
	server.Close()
	untilStatuses(api.HealthCritical, api.HealthCritical, api.HealthCritical)
	succeed(c.Agent().ServiceDeregister("probed"))
}
