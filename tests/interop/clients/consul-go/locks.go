package main

import (
	"strconv"
	"sync/atomic"
	"time"

	"github.com/hashicorp/consul/api/v2"
)

// atEachMember runs a function concurrently with a client of each member.
func atEachMember(work func(*api.Client)) {
	var running []func()
	for position := range 3 {
		running = append(running, background(func() { work(connect(position)) }))
	}
	for _, wait := range running {
		wait()
	}
}

func lock(c *api.Client) {
	put(c, "counter", "0")
	atEachMember(func(own *api.Client) {
		for range 5 {
			held := must(own.LockKey("lock"))
			must(held.Lock(nil))
			put(own, "counter", strconv.Itoa(must(strconv.Atoi(string(get(own, "counter").Value)))+1))
			succeed(held.Unlock())
		}
	})
	equal(string(get(c, "counter").Value), "15")
	succeed(must(c.LockKey("lock")).Destroy())
}

func lostLock(c *api.Client) {
	check := api.AgentServiceCheck{TTL: "1m", Status: api.HealthPassing}
	succeed(c.Agent().CheckRegister(&api.AgentCheckRegistration{Name: "disk", AgentServiceCheck: check}))
	session := &api.SessionEntry{Checks: []string{"serfHealth", "disk"}, TTL: "15s", LockDelay: time.Millisecond}
	lost := must(must(c.LockOpts(&api.LockOptions{Key: "lost", SessionOpts: session})).Lock(nil))
	succeed(c.Agent().UpdateTTL("disk", "full", api.HealthCritical))
	receive(lost)
	equal(get(c, "lost").Session, "")
	succeed(c.Agent().CheckDeregister("disk"))
}

func semaphore(c *api.Client) {
	open := func(own *api.Client, tryOnce bool) *api.Semaphore {
		options := api.SemaphoreOptions{Prefix: "semaphore", Limit: 2, SemaphoreTryOnce: tryOnce}
		if tryOnce {
			options.SemaphoreWaitTime = 200 * time.Millisecond
		}
		return must(own.SemaphoreOpts(&options))
	}
	first, second := open(c, false), open(connect(1), false)
	must(first.Acquire(nil))
	must(second.Acquire(nil))
	equal(must(open(connect(2), true).Acquire(nil)), nil)
	succeed(first.Release())
	succeed(second.Release())

	var holders atomic.Int32
	atEachMember(func(own *api.Client) {
		for range 4 {
			held := open(own, false)
			must(held.Acquire(nil))
			equal(holders.Add(1) <= 2, true)
			put(own, "work", "done")
			holders.Add(-1)
			succeed(held.Release())
		}
	})
}

func leaderDeath(*api.Client) {
	leader := leaderPosition()
	c, other := connect(leader+1), connect(leader+2)
	// Without MonitorRetries, a single failed read counts as the loss of the lock.
	held := must(c.LockKey("kept"))
	lost := must(held.Lock(nil))
	put(c, "watched", "old")
	options := &api.QueryOptions{WaitIndex: get(c, "watched").ModifyIndex}
	woken := background(func() { equal(string(result(other.KV().Get("watched", options)).Value), "new") })
	before := get(c, "kept")

	ask("kill", leader)
	put(c, "watched", "new")
	woken()
	untilSerfHealth(c, leader, api.HealthCritical)
	equal(get(other, "kept"), before)
	select {
	case <-lost:
		panic("the lock was lost")
	default:
		succeed(held.Unlock())
	}
}

func memberDeath(*api.Client) {
	victim := (leaderPosition() + 1) % 3
	doomed, c := connect(victim), connect(victim+1)
	untilSerfHealth(c, victim, api.HealthPassing)
	succeed(doomed.Agent().ServiceRegister(&api.AgentServiceRegistration{Name: "doomed"}))
	untilPassing(c, "doomed", 1)
	// The TTL is longer than the timeout of this check, so only serfHealth can end the session.
	session := &api.SessionEntry{TTL: "10m", LockDelay: time.Millisecond}
	must(must(doomed.LockOpts(&api.LockOptions{Key: "orphan", SessionOpts: session})).Lock(nil))

	ask("kill", victim)
	successor := must(c.LockKey("orphan"))
	background(func() { must(successor.Lock(nil)) })()
	succeed(successor.Unlock())
	untilPassing(c, "doomed", 0)
}
