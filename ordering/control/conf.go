package control

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"tertulia/ordering"
)

// Limits on the Raft configuration.
const (
	MaxVoters   = 5
	MaxLearners = 16
	maxChanges  = 16 // origins in one Change

	confVersion = 1
)

// Conf is the Raft configuration: the origins that have a seat, as a voter or a learner. Each list is sorted.
// Conf is zero until the replica has received part of the log.
type Conf struct {
	Voters   []ordering.Origin
	Outgoing []ordering.Origin // the old voters in a joint configuration; a majority of them is needed, too
	Learners []ordering.Origin
	Warrants []VoterCertificate // prove the seats to replicas with an older log (P9)
}

// Joint reports whether the configuration is joint (P13).
func (c Conf) Joint() bool { return len(c.Outgoing) > 0 }

// Votes reports whether o is a voter.
func (c Conf) Votes(o ordering.Origin) bool {
	return slices.Contains(c.Voters, o) || slices.Contains(c.Outgoing, o)
}

// Seats reports whether o is a voter or a learner.
func (c Conf) Seats(o ordering.Origin) bool { return c.Votes(o) || slices.Contains(c.Learners, o) }

// Change is a Raft configuration change. Learn adds learners, Promote turns learners into voters, and Remove
// removes either. A change to more than one seat goes through a joint configuration.
type Change struct {
	Learn, Promote, Remove []ordering.Origin
	Warrants               []VoterCertificate // certificates for Learn; absent in records from older versions
}

func (c Change) size() int { return len(c.Learn) + len(c.Promote) + len(c.Remove) }

var errChange = errors.New("control: not a valid change of seats")

// next returns the Conf after ch, or errChange if ch is invalid. The check is deterministic, so every replica
// ignores an invalid committed change. A zero Change leaves the joint configuration.
func (c Conf) next(cfg Config, ch Change) (Conf, error) {
	if ch.size() == 0 {
		if !c.Joint() {
			return Conf{}, errChange
		}
		return Conf{Voters: c.Voters, Learners: c.Learners, Warrants: c.Warrants}.withCertificates(nil), nil
	}
	if c.Joint() || len(c.Voters) == 0 || ch.size() > maxChanges {
		return Conf{}, errChange
	}
	voters, learners := slices.Clone(c.Voters), slices.Clone(c.Learners)
	moved := map[uint64]bool{}
	move := func(o ordering.Origin) bool {
		id := cfg.raftID(o)
		again := moved[id]
		moved[id] = true
		return !again
	}
	taken := func(o ordering.Origin) bool {
		return slices.ContainsFunc(slices.Concat(c.Voters, c.Learners), func(p ordering.Origin) bool {
			return cfg.raftID(p) == cfg.raftID(o)
		})
	}
	without := func(list []ordering.Origin, o ordering.Origin) []ordering.Origin {
		return slices.DeleteFunc(list, func(p ordering.Origin) bool { return p == o })
	}
	for _, o := range ch.Learn {
		if !move(o) || taken(o) {
			return Conf{}, errChange
		}
		learners = append(learners, o)
	}
	for _, o := range ch.Promote {
		if !move(o) || !slices.Contains(c.Learners, o) {
			return Conf{}, errChange
		}
		learners, voters = without(learners, o), append(voters, o)
	}
	for _, o := range ch.Remove {
		if !move(o) || !c.Seats(o) {
			return Conf{}, errChange
		}
		learners, voters = without(learners, o), without(voters, o)
	}
	if len(voters) == 0 || len(voters) > MaxVoters || len(learners) > MaxLearners {
		return Conf{}, errChange
	}
	slices.SortFunc(voters, ordering.Origin.Compare)
	slices.SortFunc(learners, ordering.Origin.Compare)
	n := Conf{Voters: voters, Learners: learners, Warrants: c.Warrants}
	if len(learners) == 0 {
		n.Learners = nil
	}
	if ch.size() > 1 {
		n.Outgoing = c.Voters
	}
	return n.withCertificates(ch.Warrants), nil
}

// state returns the Conf as raft's type.
func (c Conf) state(cfg Config) *raftpb.ConfState {
	ids := func(list []ordering.Origin) (ids []uint64) {
		for _, o := range list {
			ids = append(ids, cfg.raftID(o))
		}
		slices.Sort(ids)
		return ids
	}
	joint := c.Joint()
	return &raftpb.ConfState{
		Voters:         ids(c.Voters),
		VotersOutgoing: ids(c.Outgoing),
		Learners:       ids(c.Learners),
		AutoLeave:      &joint,
	}
}

// encodeConf returns the encoding of a Conf; nil for the zero one.
func encodeConf(c Conf) []byte {
	if len(c.Voters) == 0 {
		return nil
	}
	e := ordering.Encoder{B: []byte{confVersion}}
	for _, list := range [][]ordering.Origin{c.Voters, c.Outgoing, c.Learners} {
		e.U8(uint8(len(list)))
		for _, o := range list {
			e.Origin(o)
		}
	}
	if len(c.Warrants) > 0 {
		encodeCertificates(&e, c.Warrants)
	}
	return e.B
}

var errConf = errors.New("control: not a list of seats")

// decodeConf reads what encodeConf returns.
func decodeConf(b []byte) (Conf, error) {
	if len(b) == 0 {
		return Conf{}, nil
	}
	d := ordering.Decoder{B: b}
	if d.U8() != confVersion {
		return Conf{}, errConf
	}
	var c Conf
	for _, list := range []struct {
		to  *[]ordering.Origin
		max int
	}{{&c.Voters, MaxVoters}, {&c.Outgoing, MaxVoters}, {&c.Learners, MaxLearners}} {
		n := int(d.U8())
		if n > list.max {
			return Conf{}, errConf
		}
		for range n {
			*list.to = append(*list.to, d.Origin())
		}
		for i := 1; i < n; i++ {
			if (*list.to)[i-1].Compare((*list.to)[i]) >= 0 {
				return Conf{}, errConf
			}
		}
	}
	if len(d.B) > 0 {
		c.Warrants = decodeCertificates(&d, maxCertificates)
	}
	if err := d.End(); err != nil {
		return Conf{}, err
	}
	if len(c.Voters) == 0 || slices.ContainsFunc(c.Learners, c.Votes) {
		return Conf{}, errConf
	}
	return c, nil
}

// raftChange converts ch to the Raft type, which is also how it is stored. Context holds the origin behind
// each Raft id, so that all replicas can resolve the ids, followed by the voter certificates. (The record
// that Raft itself writes to leave a joint configuration has no data.)
func raftChange(cfg Config, ch Change) *raftpb.ConfChangeV2 {
	cc := &raftpb.ConfChangeV2{}
	parts := []struct {
		kind raftpb.ConfChangeType
		list []ordering.Origin
	}{
		{raftpb.ConfChangeAddLearnerNode, ch.Learn},
		{raftpb.ConfChangeAddNode, ch.Promote},
		{raftpb.ConfChangeRemoveNode, ch.Remove},
	}
	for _, part := range parts {
		for _, o := range part.list {
			id := cfg.raftID(o)
			cc.Changes = append(cc.Changes, &raftpb.ConfChangeSingle{Type: part.kind.Enum(), NodeId: &id})
			cc.Context = append(cc.Context, o.Bytes()...)
		}
	}
	if len(ch.Warrants) > 0 {
		e := ordering.Encoder{B: cc.Context}
		encodeCertificates(&e, ch.Warrants)
		cc.Context = e.B
	}
	return cc
}

// decodeChange reads the data of a KindConf record. It accepts only the encoding of raftChange.
func decodeChange(cfg Config, data []byte) (Change, error) {
	type single struct{ kind, id uint64 }
	var singles []single
	var context []byte
	for len(data) > 0 {
		field, v, rest, err := protoBytes(data)
		if err != nil {
			return Change{}, err
		}
		data = rest
		switch field {
		case 2:
			var s single
			for len(v) > 0 {
				f, n, rest, err := protoNumber(v)
				if err != nil {
					return Change{}, err
				}
				v = rest
				switch f {
				case 1:
					s.kind = n
				case 2:
					s.id = n
				default:
					return Change{}, errChange
				}
			}
			singles = append(singles, s)
			if len(singles) > maxChanges {
				return Change{}, errChange
			}
		case 3:
			context = v
		default: // includes Transition: we use only the default, which is not encoded
			return Change{}, errChange
		}
	}
	d := ordering.Decoder{B: context}
	var ch Change
	for _, s := range singles {
		o := d.Origin()
		if d.Err == nil && (s.id != cfg.raftID(o) || s.kind > uint64(raftpb.ConfChangeAddLearnerNode)) {
			return Change{}, fmt.Errorf("control: %x is not the raft id of %s", s.id, o.Tag())
		}
		switch raftpb.ConfChangeType(s.kind) {
		case raftpb.ConfChangeAddLearnerNode:
			ch.Learn = append(ch.Learn, o)
		case raftpb.ConfChangeAddNode:
			ch.Promote = append(ch.Promote, o)
		case raftpb.ConfChangeRemoveNode:
			ch.Remove = append(ch.Remove, o)
		case raftpb.ConfChangeUpdateNode:
			return Change{}, errChange
		}
	}
	if len(d.B) > 0 {
		ch.Warrants = decodeCertificates(&d, maxChanges)
	}
	return ch, d.End()
}

// protoBytes reads one length-delimited protobuf field.
func protoBytes(b []byte) (field uint64, v, rest []byte, err error) {
	tag, n := binary.Uvarint(b)
	if n <= 0 || tag&7 != 2 {
		return 0, nil, nil, errChange
	}
	size, m := binary.Uvarint(b[n:])
	if m <= 0 || size > uint64(len(b)-n-m) {
		return 0, nil, nil, errChange
	}
	from := n + m
	return tag >> 3, b[from : from+int(size)], b[from+int(size):], nil
}

// protoNumber reads one varint protobuf field.
func protoNumber(b []byte) (field, v uint64, rest []byte, err error) {
	tag, n := binary.Uvarint(b)
	if n <= 0 || tag&7 != 0 {
		return 0, 0, nil, errChange
	}
	v, m := binary.Uvarint(b[n:])
	if m <= 0 {
		return 0, 0, nil, errChange
	}
	return tag >> 3, v, b[n+m:], nil
}
