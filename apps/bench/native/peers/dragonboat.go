package main

import (
	"encoding/binary"
	"errors"
	"io"

	"github.com/lni/dragonboat/v3"
	"github.com/lni/dragonboat/v3/client"
	"github.com/lni/dragonboat/v3/config"
	"github.com/lni/dragonboat/v3/logger"
	"github.com/lni/dragonboat/v3/statemachine"
)

const group = 1

var errIncomplete = errors.New("the command timed out or was dropped")

type dragonboatMember struct {
	host    *dragonboat.NodeHost
	id      uint64
	session *client.Session
}

// The report states these settings: keep ../libraries.ts in step.
func openDragonboat(given settings, state *counter) member {
	// Dragonboat logs to the standard output, which carries the replies.
	for _, name := range []string{"raft", "rsm", "transport", "grpc", "dragonboat", "logdb", "config", "raftpb"} {
		logger.GetLogger(name).SetLevel(logger.CRITICAL)
	}
	host, err := dragonboat.NewNodeHost(config.NodeHostConfig{
		NodeHostDir: given.Directory, RTTMillisecond: 100, RaftAddress: given.Addresses[given.Position],
	})
	check(err)
	members := map[uint64]string{}
	for i, address := range given.Addresses {
		members[uint64(i+1)] = address
	}
	id := uint64(given.Position + 1)
	machine := func(uint64, uint64) statemachine.IStateMachine { return dragonboatMachine{state} }
	check(host.StartCluster(members, false, machine, config.Config{
		NodeID: id, ClusterID: group, ElectionRTT: 10, HeartbeatRTT: 1, CheckQuorum: true,
		SnapshotEntries: given.SnapshotEntries, CompactionOverhead: 10240,
	}))
	return dragonboatMember{host, id, host.GetNoOPSession(group)}
}

func (m dragonboatMember) leads() bool {
	leader, known, _ := m.host.GetLeaderID(group)
	return known && leader == m.id
}

// Unlike SyncPropose, this needs no context with a timer per command.
func (m dragonboatMember) execute(command []byte) error {
	request, err := m.host.Propose(m.session, command, timeout)
	if err != nil {
		return err
	}
	result := <-request.ResultC()
	request.Release()
	if !result.Completed() {
		return errIncomplete
	}
	return nil
}

type dragonboatMachine struct{ state *counter }

func (m dragonboatMachine) Update(command []byte) (statemachine.Result, error) {
	m.state.apply(command)
	return statemachine.Result{}, nil
}

func (m dragonboatMachine) SaveSnapshot(to io.Writer, _ statemachine.ISnapshotFileCollection, _ <-chan struct{}) error {
	return binary.Write(to, binary.LittleEndian, m.state.applied.Load())
}

func (m dragonboatMachine) RecoverFromSnapshot(from io.Reader, _ []statemachine.SnapshotFile, _ <-chan struct{}) error {
	return m.state.restore(from)
}

func (m dragonboatMachine) Lookup(any) (any, error) { return m.state.applied.Load(), nil }

func (m dragonboatMachine) Close() error { return nil }
