package ordering

import (
	"crypto/sha256"
	"slices"
)

// Limits of commands.
const (
	MaxBatchEntries = 64        // entries in a batch (P1)
	MaxBatchBytes   = 256 << 10 // total size of a batch's runs; a single run always fits
	MaxView         = 16        // members of a view (L12)
	MaxReason       = 64        // bytes
	commandVersion  = 1
)

// Command is the content of a record of the control log: an *Epoch, *Batch or *Checkpoint.
type Command interface{ command() commandKind }

type commandKind uint8

const (
	commandEpoch      commandKind = 1
	commandBatch      commandKind = 2
	commandCheckpoint commandKind = 3
)

// Epoch closes epoch Base and opens epoch N, which is Base+1. If Base is not the open
// epoch, it is ignored.
type Epoch struct {
	N, Base uint64
	Mode    Mode
	View    []Origin // sorted; 1 to MaxView origins
	// Cut is the last entry of each chain in the closed epoch, sorted by origin (L9). It is empty if that
	// epoch had a leader.
	Cut    []Ref
	Reason string // for display only
}

// Batch lists the runs that come next in the final order of a leader epoch (P1, P2).
type Batch struct {
	Epoch  uint64
	Leader Origin // the leader that proposed the batch
	Runs   []Run
}

// Checkpoint records the hash of the final order at an index that is a multiple of CheckpointEvery.
type Checkpoint struct {
	Index uint64
	Hash  Hash
}

func (*Epoch) command() commandKind      { return commandEpoch }
func (*Batch) command() commandKind      { return commandBatch }
func (*Checkpoint) command() commandKind { return commandCheckpoint }

// EncodeCommand returns the encoding of a command.
func EncodeCommand(c Command) []byte {
	var e Encoder
	e.U8(commandVersion)
	e.U8(uint8(c.command()))
	switch c := c.(type) {
	case *Epoch:
		e.U64(c.N)
		e.U64(c.Base)
		e.U8(uint8(c.Mode))
		e.U16(uint16(len(c.View)))
		for _, o := range c.View {
			e.Origin(o)
		}
		e.U16(uint16(len(c.Cut)))
		for _, r := range c.Cut {
			e.Origin(r.Origin)
			e.U64(r.Seq)
			e.Raw(r.Hash[:])
		}
		e.Str(c.Reason)
	case *Batch:
		size := 8 + OriginSize + 2
		for _, r := range c.Runs {
			size += 4 + r.Size()
		}
		e.B = slices.Grow(e.B, size)
		e.U64(c.Epoch)
		e.Origin(c.Leader)
		e.U16(uint16(len(c.Runs)))
		for _, r := range c.Runs {
			e.Run(r)
		}
	case *Checkpoint:
		e.U64(c.Index)
		e.Raw(c.Hash[:])
	}
	return e.B
}

// DecodeCommand decodes the output of EncodeCommand. The result aliases b. It checks the format, the limits
// and that no body is missing, but does not verify the runs of a Batch.
func DecodeCommand(b []byte) (Command, error) {
	d := Decoder{B: b}
	if d.U8() != commandVersion {
		return nil, ErrMalformed
	}
	var c Command
	switch commandKind(d.U8()) {
	case commandEpoch:
		c = decodeEpoch(&d)
	case commandBatch:
		c = decodeBatch(&d)
	case commandCheckpoint:
		m := &Checkpoint{Index: d.U64(), Hash: d.Hash()}
		d.Check(m.Index%CheckpointEvery == 0 && m.Index > 0)
		c = m
	default:
		return nil, ErrMalformed
	}
	if err := d.End(); err != nil {
		return nil, err
	}
	return c, nil
}

// CheckpointEvery is the number of final list entries between checkpoints.
const CheckpointEvery = 256

func decodeEpoch(d *Decoder) *Epoch {
	m := &Epoch{N: d.U64(), Base: d.U64(), Mode: d.mode()}
	for range d.Count(1, MaxView) {
		m.View = append(m.View, d.Origin())
	}
	for range d.Count(0, MaxOrigins) {
		if d.Err != nil {
			return m
		}
		r := Ref{EntryID: EntryID{Origin: d.Origin(), Seq: d.U64()}, Hash: d.Hash()}
		m.Cut = append(m.Cut, r)
	}
	m.Reason = d.Str(MaxReason)
	byOrigin := func(a, b Ref) int { return a.Origin.Compare(b.Origin) }
	ascending := slices.IsSortedFunc(m.Cut, byOrigin) && slices.IsSortedFunc(m.View, Origin.Compare)
	for i := 1; i < len(m.Cut); i++ {
		ascending = ascending && m.Cut[i-1].Origin != m.Cut[i].Origin
	}
	for i := 1; i < len(m.View); i++ {
		ascending = ascending && m.View[i-1] != m.View[i]
	}
	d.Check(ascending && m.N == m.Base+1)
	return m
}

func decodeBatch(d *Decoder) *Batch {
	m := &Batch{Epoch: d.U64(), Leader: d.Origin()}
	entries, size := 0, 0
	for range d.Count(1, MaxBatchEntries) {
		r := d.Run()
		d.Check(!slices.ContainsFunc(r.Entries, (*Entry).Stripped))
		m.Runs = append(m.Runs, r)
		entries, size = entries+len(r.Entries), size+r.Size()
	}
	d.Check(entries <= MaxBatchEntries && size <= MaxBatchBytes)
	return m
}

// Source records how an entry became final. It is the same on all replicas.
type Source struct {
	Epoch  uint64
	Term   uint64 // Raft term of the entry's batch; 0 in a Lamport epoch
	Leader Origin // proposer of the batch; zero in a Lamport epoch
	Late   bool   // sorts before a message that was already final (L8)
}

// Listed is an entry of the final list.
type Listed struct {
	EntryID
	Source
}

// NextOrderHash extends the running hash of the final order with an entry's hash (L7).
func NextOrderHash(last, entry Hash) Hash {
	var b [2 * HashSize]byte
	copy(b[:], last[:])
	copy(b[HashSize:], entry[:])
	return sha256.Sum256(b[:])
}

// NextSourceHash extends the running hash of the final entries' sources with s (P8). The initial hash is
// zero.
func NextSourceHash(last Hash, s Source) Hash {
	e := Encoder{B: make([]byte, 0, HashSize+8+8+OriginSize+1)}
	e.Raw(last[:])
	e.U64(s.Epoch)
	e.U64(s.Term)
	e.Origin(s.Leader)
	e.Flag(s.Late)
	return sha256.Sum256(e.B)
}
