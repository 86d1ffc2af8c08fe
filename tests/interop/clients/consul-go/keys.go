package main

import (
	"errors"
	"math"
	"time"

	"github.com/hashicorp/consul/api/v2"
)

func put(c *api.Client, key, value string) {
	must(c.KV().Put(&api.KVPair{Key: key, Value: []byte(value)}, nil))
}

func get(c *api.Client, key string) *api.KVPair {
	return result(c.KV().Get(key, nil))
}

func keys(c *api.Client) {
	kv := c.KV()
	first := &api.KVPair{Key: "k/a b?ü", Value: []byte{0, 255}, Flags: math.MaxUint64}
	equal([]bool{result(kv.CAS(first, nil)), result(kv.CAS(first, nil))}, []bool{true, false})
	stored := get(connect(1), first.Key)
	equal([]any{stored.Key, stored.Value, stored.Flags}, []any{first.Key, first.Value, first.Flags})
	stored.Value = []byte("2")
	equal([]bool{result(kv.CAS(stored, nil)), result(kv.CAS(stored, nil)), result(kv.DeleteCAS(stored, nil))}, []bool{true, false, false})
	put(c, "k/deep/b", "")
	equal(len(result(kv.List("k/", &api.QueryOptions{RequireConsistent: true}))), 2)
	equal(result(kv.Keys("k/", "/", nil)), []string{first.Key, "k/deep/"})
	must(kv.DeleteTree("k/", nil))
	equal(get(c, first.Key), nil)
}

func transactions(c *api.Client) {
	run := func(operations ...api.KVTxnOp) (bool, *api.TxnResponse) {
		var all api.TxnOps
		for _, operation := range operations {
			all = append(all, &api.TxnOp{KV: &operation})
		}
		committed, response, _, err := c.Txn().Txn(all, nil)
		return committed, must(response, err)
	}
	committed, response := run(
		api.KVTxnOp{Verb: api.KVSet, Key: "t/a", Value: []byte("1"), Flags: api.SemaphoreFlagValue},
		api.KVTxnOp{Verb: api.KVCAS, Key: "t/b", Value: []byte("2")},
		api.KVTxnOp{Verb: api.KVGet, Key: "t/a"},
	)
	equal([]any{committed, len(response.Results)}, []any{true, 3})
	read := response.Results[2].KV
	equal([]any{string(read.Value), read.Flags}, []any{"1", uint64(api.SemaphoreFlagValue)})
	equal(get(c, "t/b").ModifyIndex, read.ModifyIndex)

	committed, response = run(api.KVTxnOp{Verb: api.KVDelete, Key: "t/a"}, api.KVTxnOp{Verb: api.KVCheckNotExists, Key: "t/b"})
	equal([]any{committed, response.Errors[0].OpIndex, string(get(c, "t/a").Value)}, []any{false, 1, "1"})
}

func blockingQueries(c *api.Client) {
	put(c, "b/a", "1")
	index := get(c, "b/a").ModifyIndex
	began := time.Now()
	equal(result(c.KV().Get("b/a", &api.QueryOptions{WaitIndex: index, WaitTime: 300 * time.Millisecond})).ModifyIndex, index)
	equal(time.Since(began) >= 300*time.Millisecond, true)

	for count, change := range []func(){
		func() { must(c.KV().Delete("b/a", nil)) },
		func() { put(c, "b/new", "1") },
	} {
		_, meta, err := c.KV().List("b/", nil)
		options := &api.QueryOptions{WaitIndex: must(meta, err).LastIndex, AllowStale: true}
		woken := background(func() { equal(len(result(connect(1).KV().List("b/", options))), count) })
		change()
		woken()
	}
}

func sessions(c *api.Client) {
	holder := result(c.Session().Create(&api.SessionEntry{Name: "holder", TTL: "30s", LockDelay: 2 * time.Second}, nil))
	successor := result(c.Session().CreateNoChecks(nil, nil))
	info := result(connect(1).Session().Renew(holder, nil))
	equal([]any{info.Name, info.Node, info.TTL, info.LockDelay}, []any{"holder", "n1", "30s", 2 * time.Second})
	acquire := func(session string) bool {
		return result(c.KV().Acquire(&api.KVPair{Key: "held", Session: session}, nil))
	}
	equal([]bool{acquire(holder), acquire(successor)}, []bool{true, false})

	began := time.Now()
	must(c.Session().Destroy(holder, nil))
	equal(result(c.Session().Renew(holder, nil)), nil)
	background(func() {
		for !acquire(successor) {
			time.Sleep(50 * time.Millisecond)
		}
	})()
	equal([]any{time.Since(began) > 1900*time.Millisecond, get(c, "held").LockIndex}, []any{true, uint64(2)})
}

func refusals(c *api.Client) {
	_, err := c.KV().Put(&api.KVPair{Key: "refused"}, &api.WriteOptions{Token: "wrong"})
	var status api.StatusError
	equal([]any{errors.As(err, &status), status.Code}, []any{true, 403})
	equal(get(c, "refused"), nil)
}
