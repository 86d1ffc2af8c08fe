package main

import (
	"encoding/binary"
	"io"
	"os"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
)

type hashicorpMember struct{ node *raft.Raft }

// The report states these settings: keep ../libraries.ts in step.
func openHashicorp(given settings, state *counter) member {
	self := given.Addresses[given.Position]
	log := hclog.New(&hclog.LoggerOptions{Level: hclog.Error, Output: os.Stderr})
	options := raft.DefaultConfig()
	options.LocalID = raft.ServerID(self)
	options.Logger = log
	options.NoLegacyTelemetry = true
	options.BatchApplyCh = true
	options.MaxAppendEntries = 1024
	options.LeaderLeaseTimeout = options.HeartbeatTimeout
	options.SnapshotThreshold = given.SnapshotEntries
	// The threshold is checked only this often, by default every two minutes.
	options.SnapshotInterval = 100 * time.Millisecond

	store, err := wal.Open(given.Directory, wal.WithLogger(log))
	check(err)
	cache, err := raft.NewLogCache(16384, store)
	check(err)
	snapshots, err := raft.NewFileSnapshotStoreWithLogger(given.Directory, 1, log)
	check(err)
	transport, err := raft.NewTCPTransportWithConfig(self, nil, &raft.NetworkTransportConfig{
		Logger: log, MaxPool: 3, Timeout: timeout, MsgpackUseNewTimeFormat: true,
	})
	check(err)
	var cluster raft.Configuration
	for _, address := range given.Addresses {
		cluster.Servers = append(cluster.Servers, raft.Server{ID: raft.ServerID(address), Address: raft.ServerAddress(address)})
	}
	check(raft.BootstrapCluster(options, cache, store, snapshots, transport, cluster))
	node, err := raft.NewRaft(options, hashicorpMachine{state}, cache, store, snapshots, transport)
	check(err)
	return hashicorpMember{node}
}

func (m hashicorpMember) leads() bool { return m.node.State() == raft.Leader }

// A timeout would cost a timer per command, and would only cover the wait for the queue.
func (m hashicorpMember) execute(command []byte) error { return m.node.Apply(command, 0).Error() }

type hashicorpMachine struct{ state *counter }

func (m hashicorpMachine) Apply(entry *raft.Log) any {
	if entry.Type == raft.LogCommand {
		m.state.apply(entry.Data)
	}
	return nil
}

func (m hashicorpMachine) ApplyBatch(entries []*raft.Log) []any {
	for _, entry := range entries {
		m.Apply(entry)
	}
	return make([]any, len(entries))
}

func (m hashicorpMachine) Snapshot() (raft.FSMSnapshot, error) {
	return hashicorpSnapshot(m.state.applied.Load()), nil
}

func (m hashicorpMachine) Restore(from io.ReadCloser) error { return m.state.restore(from) }

type hashicorpSnapshot uint64

func (s hashicorpSnapshot) Persist(sink raft.SnapshotSink) error {
	check(binary.Write(sink, binary.LittleEndian, uint64(s)))
	return sink.Close()
}

func (s hashicorpSnapshot) Release() {}
