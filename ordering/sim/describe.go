package sim

import (
	"encoding/binary"
	"fmt"
	"strings"

	"tertulia/ordering"
	"tertulia/ordering/control"
)

// Header size and kinds of Raft messages as package control encodes them: version, kind, instance, Raft ID
// and term, followed by up to three numbers that depend on the kind.
const (
	raftHead          = 2 + ordering.InstanceSize + 8 + 8
	raftApp           = 1
	raftAppResp       = 2
	raftVote          = 3
	raftVoteResp      = 4
	raftHeartbeat     = 8
	raftHeartbeatResp = 9
	raftTimeoutNow    = 10
	raftFeed          = 11
)

// raftKinds has the trace's name for each kind of Raft message.
var raftKinds = []string{
	"?", "app", "appresp", "vote", "voteresp", "prevote", "prevoteresp",
	"snap", "heartbeat", "heartbeatresp", "timeoutnow", "feed", "feedsnap",
}

var bullyNames = [...]string{
	ordering.Election:    "ELECTION",
	ordering.OK:          "OK",
	ordering.Alive:       "ALIVE",
	ordering.Coordinator: "COORDINATOR",
	ordering.Probe:       "PROBE",
}

// parseRaftHeader decodes the kind and term of a Raft message. For a response, it also returns the acknowledged
// index and whether it is a rejection.
func parseRaftHeader(b []byte) (kind uint8, term, index uint64, refused bool) {
	if len(b) < raftHead {
		return 0, 0, 0, false
	}
	kind = b[1]
	term = binary.BigEndian.Uint64(b[raftHead-8:])
	rest := b[raftHead:]
	if kind == raftAppResp && len(rest) >= 9 {
		index = binary.BigEndian.Uint64(rest)
		rest = rest[8:]
	}
	if len(rest) > 0 {
		refused = rest[0] == 1
	}
	return kind, term, index, refused
}

// describeRaft formats an encoded Raft message for the trace.
func describeRaft(b []byte) string {
	if len(b) < raftHead || int(b[1]) >= len(raftKinds) {
		return fmt.Sprintf("%d bytes", len(b))
	}
	kind := raftKinds[b[1]]
	s := fmt.Sprintf("%s term=%d", kind, binary.BigEndian.Uint64(b[raftHead-8:]))
	b = b[raftHead:]
	// number and flag each add the next field of the message to s.
	number := func(name string) {
		if len(b) >= 8 {
			s += fmt.Sprintf(" %s=%d", name, binary.BigEndian.Uint64(b))
			b = b[8:]
		}
	}
	flag := func(name string) {
		if len(b) > 0 && b[0] == 1 {
			s += " " + name
		}
	}
	switch kind {
	case "app", "feed":
		number("prev")
		number("prevterm")
		number("commit")
		if len(b) >= 4 {
			s += fmt.Sprintf(" records=%d", binary.BigEndian.Uint32(b))
		}
	case "appresp":
		number("index")
		flag("reject")
	case "vote", "prevote":
		number("last")
		number("lastterm")
		flag("transfer")
	case "voteresp", "prevoteresp":
		flag("reject")
	case "heartbeat":
		number("commit")
	}
	return s
}

// originName returns an origin's name in the trace, such as n2. One apostrophe is appended for each later instance.
func (w *World) originName(o ordering.Origin) string {
	if o == (ordering.Origin{}) {
		return "none"
	}
	for _, n := range w.nodes {
		if n.self.Device == o.Device {
			return fmt.Sprintf("n%d%s", n.i, strings.Repeat("'", int(o.Instance[0])-1))
		}
	}
	return o.Tag()
}

// deviceName returns a device's name in the trace, which is that of its first instance.
func (w *World) deviceName(d ordering.DeviceKey) string {
	return w.originName(ordering.Origin{Device: d, Instance: ordering.Instance{1}})
}

// originNames formats origins for the trace, such as {n0 n2}.
func (w *World) originNames(os []ordering.Origin) string {
	var s []string
	for _, o := range os {
		s = append(s, w.originName(o))
	}
	return "{" + strings.Join(s, " ") + "}"
}

// id formats an entry ID for the trace, such as n2/7.
func (w *World) id(id ordering.EntryID) string {
	return fmt.Sprintf("%s/%d", w.originName(id.Origin), id.Seq)
}

// vector formats a version vector for the trace, such as [n0:3 n2:7].
func (w *World) vector(v ordering.Vector) string {
	var s []string
	for _, o := range v.Origins() {
		s = append(s, fmt.Sprintf("%s:%d", w.originName(o), v[o]))
	}
	return "[" + strings.Join(s, " ") + "]"
}

// names formats nodes for the trace, such as n0,n2.
func names(ns []*node) string {
	var s []string
	for _, n := range ns {
		s = append(s, fmt.Sprintf("n%d", n.i))
	}
	return strings.Join(s, ",")
}

// describe describes a message in a few words.
func (w *World) describe(m ordering.Message) string {
	switch m := m.(type) {
	case *ordering.Push:
		return fmt.Sprintf("push %s +%d", w.id(m.Run.First().ID()), len(m.Run.Entries)-1)
	case *ordering.Digest:
		return fmt.Sprintf("digest of %d", m.Count)
	case *ordering.Have:
		return fmt.Sprintf("have %s answer=%t", w.vector(m.Vector), m.Answer)
	case *ordering.Raft:
		return "raft " + describeRaft(m.Data)
	case *ordering.Bully:
		return fmt.Sprintf("%s term=%d last=%d@%d leader=%s",
			bullyNames[m.Kind], m.Term, m.LastIndex, m.LastTerm, w.originName(m.Leader))
	case *ordering.ReplicaStatus:
		return fmt.Sprintf("standing leader=%s term=%d commit=%d last=%d@%d applied=%d final=%d",
			w.originName(m.Leader), m.Term, m.Commit, m.LastIndex, m.LastTerm, m.Applied, m.FinalIndex)
	case *ordering.Relay:
		what := "?"
		if s, err := ordering.DecodeSignal(m.Data); err == nil {
			what = w.describe(s)
		}
		return fmt.Sprintf("relay %s to %s, hops %d: %s", w.deviceName(m.From), w.deviceName(m.To), m.Hops, what)
	}
	return w.describeEpochMessage(m)
}

// describeRecord describes a record of the control log.
func (w *World) describeRecord(r *control.Record) string {
	if r.Kind == control.KindConf {
		return "conf"
	}
	c, err := ordering.DecodeCommand(r.Data)
	if err != nil {
		return "empty"
	}
	switch c := c.(type) {
	case *ordering.Batch:
		s := fmt.Sprintf("batch of epoch %d:", c.Epoch)
		for _, run := range c.Runs {
			s += " " + w.id(run.Last().ID())
		}
		return s
	case *ordering.Epoch:
		return fmt.Sprintf("epoch %d %s", c.N, w.originNames(c.View)) + w.describeEpoch(c)
	case *ordering.Checkpoint:
		return fmt.Sprintf("checkpoint %d", c.Index)
	}
	return "?"
}

// describeEpochMessage describes a message about an epoch in a few words.
func (w *World) describeEpochMessage(m ordering.Message) string {
	switch m := m.(type) {
	case *ordering.Ack:
		s := fmt.Sprintf("ack epoch=%d clock=%d have=%s", m.Epoch, m.Clock, describeTips(m.Have))
		if m.Sealed {
			s += " sealed"
		}
		if m.Ask {
			s += " ask"
		}
		return s
	case *ordering.SealAsk:
		return fmt.Sprintf("SEAL epoch=%d term=%d", m.Epoch, m.Term)
	case *ordering.SealOK:
		return fmt.Sprintf("SEALOK epoch=%d term=%d have=%s", m.Epoch, m.Term, describeTips(m.Have))
	case *ordering.CutWant:
		return fmt.Sprintf("CUTWANT epoch=%d term=%d cut=%s", m.Epoch, m.Term, describeTips(m.Cut))
	case *ordering.CutHave:
		return fmt.Sprintf("CUTHAVE epoch=%d term=%d have=%s", m.Epoch, m.Term, describeTips(m.Have))
	case *ordering.Attestation:
		return fmt.Sprintf("attestation of %s final=%d", w.originName(m.From), m.FinalIndex)
	case *ordering.Votes:
		s := "votes"
		for _, p := range m.Pledges {
			s += fmt.Sprintf(" %s:%d:%x", w.originName(p.Origin), p.Term, p.Vote>>48)
		}
		return s
	}
	return "?"
}

// describeTips formats the seqs of chain tips for the trace.
func describeTips(tips []ordering.Tip) string {
	var s []string
	for _, t := range tips {
		s = append(s, fmt.Sprint(t.Seq))
	}
	return "[" + strings.Join(s, " ") + "]"
}

// describeEpoch describes the mode and the cut of an Epoch record.
func (w *World) describeEpoch(e *ordering.Epoch) string {
	s := ""
	if e.Mode == ordering.Lamport {
		s = " lamport"
	}
	if len(e.Cut) > 0 {
		var cut []string
		for _, r := range e.Cut {
			cut = append(cut, w.id(r.EntryID))
		}
		s += " cut " + strings.Join(cut, " ")
	}
	return s
}
