package control

import (
	"bytes"

	"go.etcd.io/raft/v3/raftpb"

	"tertulia/ordering"
)

// A message between two Logs consists of a version, a kind, the sender's instance, the receiver's Raft id,
// the term, and the kind-specific fields listed below. Raft's other message types and fields cannot be
// encoded.
const wireVersion = 1

type wireKind uint8

const (
	wireApp           wireKind = 1  // prev index, prev term, commit, records
	wireAppResp       wireKind = 2  // index, reject, hint, hint's term
	wireVote          wireKind = 3  // last index, last term, whether it is a transfer
	wireVoteResp      wireKind = 4  // reject
	wirePreVote       wireKind = 5  // as wireVote
	wirePreVoteResp   wireKind = 6  // reject
	wireSnap          wireKind = 7  // a snapshot
	wireHeartbeat     wireKind = 8  // commit
	wireHeartbeatResp wireKind = 9  // no fields
	wireTimeoutNow    wireKind = 10 // no fields
	wireFeed          wireKind = 11 // as wireApp, with only committed records, from any seat holder (P5)
	wireFeedSnap      wireKind = 12 // a snapshot that any Raft member may send, not only the leader
)

// raftTypes has raft's type for each kind.
var raftTypes = map[wireKind]raftpb.MessageType{
	wireApp:           raftpb.MsgApp,
	wireAppResp:       raftpb.MsgAppResp,
	wireFeed:          raftpb.MsgApp,
	wireVote:          raftpb.MsgVote,
	wireVoteResp:      raftpb.MsgVoteResp,
	wirePreVote:       raftpb.MsgPreVote,
	wirePreVoteResp:   raftpb.MsgPreVoteResp,
	wireSnap:          raftpb.MsgSnap,
	wireFeedSnap:      raftpb.MsgSnap,
	wireHeartbeat:     raftpb.MsgHeartbeat,
	wireHeartbeatResp: raftpb.MsgHeartbeatResp,
	wireTimeoutNow:    raftpb.MsgTimeoutNow,
}

func (k wireKind) fed() bool { return k == wireFeed || k == wireFeedSnap }

// kindOf returns the wire kind of m, or false if such messages are never sent.
func kindOf(m *raftpb.Message, fed bool) (wireKind, bool) {
	for k, t := range raftTypes {
		if t == m.GetType() && k.fed() == fed {
			return k, true
		}
	}
	return 0, false
}

// Limits of a message.
const (
	maxAppEntries = 16384 // records in one message
	entryHead     = 13    // bytes of a record besides its data: term, kind, length
)

// transfer is the context that raft gives to a campaign after a transfer.
const transfer = "CampaignTransfer"

// message is a received message.
type message struct {
	*raftpb.Message
	from ordering.Origin
	fed  bool      // sent by Feed, so not necessarily by the leader
	snap *Snapshot // content of a MsgSnap, which is never passed to Raft
}

// encodeMessage encodes m, or returns nil if such messages are never sent.
func encodeMessage(self ordering.Origin, m *raftpb.Message, fed bool) []byte {
	kind, sent := kindOf(m, fed)
	if !sent {
		return nil
	}
	size := 64 + len(m.GetSnapshot().GetData())
	for _, e := range m.GetEntries() {
		size += entryHead + len(e.GetData())
	}
	e := ordering.Encoder{B: make([]byte, 0, size)}
	e.U8(wireVersion)
	e.U8(uint8(kind))
	e.Raw(self.Instance[:])
	e.U64(m.GetTo())
	e.U64(m.GetTerm())
	switch kind {
	case wireApp, wireFeed:
		e.U64(m.GetIndex())
		e.U64(m.GetLogTerm())
		e.U64(m.GetCommit())
		e.U32(uint32(len(m.GetEntries())))
		for _, x := range m.GetEntries() {
			r := recordOf(x)
			e.U64(r.Term)
			e.U8(uint8(r.Kind))
			e.Bytes(r.Data)
		}
	case wireAppResp:
		e.U64(m.GetIndex())
		e.Flag(m.GetReject())
		e.U64(m.GetRejectHint())
		e.U64(m.GetLogTerm())
	case wireVote, wirePreVote:
		e.U64(m.GetIndex())
		e.U64(m.GetLogTerm())
		e.Flag(string(m.GetContext()) == transfer)
	case wireVoteResp, wirePreVoteResp:
		e.Flag(m.GetReject())
	case wireSnap, wireFeedSnap:
		e.Raw(m.GetSnapshot().GetData())
	case wireHeartbeat:
		e.U64(m.GetCommit())
	case wireHeartbeatResp, wireTimeoutNow:
	}
	return e.B
}

// decodeMessage reads what encodeMessage returns, from the device that has sent it. It
// checks format and limits, and that every record can be read.
func decodeMessage(cfg Config, device ordering.DeviceKey, data []byte) (*message, error) {
	d := ordering.Decoder{B: data}
	if d.U8() != wireVersion {
		return nil, errMessage
	}
	kind := wireKind(d.U8())
	from := ordering.Origin{Device: device, Instance: d.Instance()}
	id := cfg.raftID(from)
	to := d.U64()
	term := d.U64()
	typ, known := raftTypes[kind]
	if !known {
		return nil, errMessage
	}
	m := &message{
		Message: &raftpb.Message{Type: typ.Enum(), From: &id, To: &to, Term: &term},
		from:    from,
		fed:     kind.fed(),
	}
	switch kind {
	case wireApp, wireFeed:
		m.Index = new(d.U64())
		m.LogTerm = new(d.U64())
		m.Commit = new(d.U64())
		if err := decodeEntries(cfg, &d, m); err != nil {
			return nil, err
		}
	case wireAppResp:
		m.Index = new(d.U64())
		m.Reject = new(d.Flag())
		m.RejectHint = new(d.U64())
		m.LogTerm = new(d.U64())
	case wireVote, wirePreVote:
		m.Index = new(d.U64())
		m.LogTerm = new(d.U64())
		if d.Flag() {
			m.Context = []byte(transfer)
		}
	case wireVoteResp, wirePreVoteResp:
		m.Reject = new(d.Flag())
	case wireSnap, wireFeedSnap:
		s, err := decodeSnapshot(d.Raw(len(d.B)))
		if err != nil {
			return nil, err
		}
		m.snap = &s
	case wireHeartbeat:
		m.Commit = new(d.U64())
	case wireHeartbeatResp, wireTimeoutNow:
	}
	if err := d.End(); err != nil {
		return nil, err
	}
	for _, v := range []uint64{term, m.GetIndex(), m.GetLogTerm(), m.GetRejectHint()} {
		if v > maxIndex {
			return nil, errMessage
		}
	}
	return m, nil
}

// decodeEntries decodes a message's records. Their indexes are not sent, because they count up from
// m.Index+1.
func decodeEntries(cfg Config, d *ordering.Decoder, m *message) error {
	n, term := d.U32(), m.GetLogTerm()
	if d.Err != nil || n > maxAppEntries || int(n) > len(d.B)/entryHead {
		return errMessage
	}
	for i := range uint64(n) {
		r := Record{
			Index: m.GetIndex() + 1 + i,
			Term:  d.U64(),
			Kind:  RecordKind(d.U8()),
			Data:  bytes.Clone(d.Bytes(maxRecord)),
		}
		if d.Err != nil {
			return d.Err
		}
		if r.Term < term || r.Term == 0 || r.Term > m.GetTerm() {
			return errMessage
		}
		term = r.Term
		if err := checkRecord(cfg, r.Kind, r.Data); err != nil {
			return err
		}
		m.Entries = append(m.Entries, entryOf(r))
	}
	return nil
}
