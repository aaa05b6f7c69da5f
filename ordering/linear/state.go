package linear

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"slices"

	"tertulia/ordering"
)

// Recent is one of the newest Window entries of the final list.
type Recent struct {
	Index     uint64
	ID        ordering.EntryID
	Stamp     Digest
	OrderHash ordering.Hash
}

// maxMark and maxState are the maximum sizes of Mark and State, in bytes.
const (
	maxMark = 1<<10 + ordering.HashSize +
		ordering.MaxView*ordering.OriginSize +
		maxDevices*ordering.DeviceSize +
		4 + maxLost*(ordering.HashSize+ordering.OriginSize+8) +
		ordering.MaxOrigins*ordering.OriginSize
	maxState  = maxMark + 2 + ordering.MaxOrigins*(ordering.OriginSize+8+ordering.HashSize)
	stateForm = 2
	forkForm  = 3 // format version that also lists losing fork branches
)

// State is the state of a list in a snapshot (P8), without the entries.
type State struct {
	Mark       []byte
	Emitted    []ordering.Ref // last final entry of each chain, sorted by origin
	Applied    uint64
	Epoch      Epoch
	Index      uint64
	OrderHash  ordering.Hash
	SourceHash ordering.Hash
}

// Vector returns Emitted as a vector.
func (s State) Vector() ordering.Vector {
	v := make(ordering.Vector, len(s.Emitted))
	for _, e := range s.Emitted {
		v[e.Origin] = e.Seq
	}
	return v
}

// Mark encodes the list state that cannot be derived from the stored entries. The caller persists it with
// each commit. It takes a few hundred bytes plus 32 per device.
func (l *List) Mark() []byte {
	e := ordering.Encoder{B: make([]byte, 0, 1024+len(l.members.encoded))}
	form := uint8(stateForm)
	if len(l.lost)+len(l.overflow) > 0 {
		form = forkForm
	}
	e.U8(form)
	e.Raw(l.cfg.Room[:])
	e.U64(l.applied)
	e.U64(l.epoch.N)
	e.U8(uint8(l.epoch.Mode))
	e.U8(uint8(l.wanted))
	e.U16(uint16(len(l.epoch.View)))
	for _, o := range l.epoch.View {
		e.Origin(o)
	}
	e.U64(l.index)
	e.Raw(l.order[:])
	e.Raw(l.sources[:])
	for _, k := range []ordering.Key{l.closed[0], l.closed[1], l.open[0], l.open[1]} {
		e.U64(k.TS)
		e.Origin(k.Origin)
		e.U64(k.Seq)
	}
	if l.members.encoded == nil {
		l.members.encoded = l.members.encode()
	}
	e.Raw(l.members.encoded)
	e.Flag(l.ahead != nil)
	if l.ahead != nil {
		e.U64(l.ahead.Index)
		e.Raw(l.ahead.Hash[:])
	}
	e.Flag(l.frozen)
	if l.frozen {
		e.U64(l.divergedAt)
	}
	if form == forkForm {
		e.U16(uint16(len(l.lost)))
		for _, h := range slices.SortedFunc(maps.Keys(l.lost), compareHashes) {
			e.Raw(h[:])
			e.Origin(l.lost[h].Origin)
			e.U64(l.lost[h].Seq)
		}
		e.U16(uint16(len(l.overflow)))
		for _, o := range slices.SortedFunc(maps.Keys(l.overflow), ordering.Origin.Compare) {
			e.Origin(o)
		}
	}
	return e.B
}

// State encodes the list for a snapshot: the Mark and the last final entry of each chain. The state of a
// frozen list must not be sent to peers.
func (l *List) State() []byte {
	mark := l.Mark()
	e := ordering.Encoder{B: slices.Grow(mark, 2+len(l.chains)*(ordering.OriginSize+8+ordering.HashSize))}
	e.U16(uint16(len(l.chains)))
	for _, o := range l.emitted.Origins() {
		c := l.chains[o]
		e.Origin(o)
		e.U64(c.seq)
		e.Raw(c.hash[:])
	}
	return e.B
}

var errState = errors.New("linear: the state of a list is damaged")

// readMark reads a Mark into an empty list.
func readMark(d *ordering.Decoder) *List {
	form := d.U8()
	d.Check(form == stateForm || form == forkForm)
	l := blank(Config{Room: ordering.RoomID(d.Hash())})
	l.applied = d.U64()
	l.epoch.N = d.U64()
	l.epoch.Mode = ordering.Mode(d.U8())
	d.Check(l.epoch.Mode == ordering.Lamport || l.epoch.Mode == ordering.Leader)
	l.wanted = ordering.Mode(d.U8())
	d.Check(l.wanted <= ordering.Leader)
	l.epoch.View = make([]ordering.Origin, d.Count(1, ordering.MaxView))
	for i := range l.epoch.View {
		l.epoch.View[i] = d.Origin()
		d.Check(i == 0 || l.epoch.View[i-1].Compare(l.epoch.View[i]) < 0)
	}
	l.index = d.U64()
	l.order = d.Hash()
	l.sources = d.Hash()
	for _, s := range []*highest{&l.closed, &l.open} {
		for i := range s {
			s[i].TS = d.U64()
			s[i].Origin = d.Origin()
			s[i].Seq = d.U64()
		}
		none := s[1] == ordering.Key{}
		d.Check(none || s[0].Compare(s[1]) > 0 && s[0].Origin != s[1].Origin)
	}
	l.members.creator = d.Device()
	decodeDevices(d, l.members.admitted)
	decodeDevices(d, l.members.removed)
	d.Check(len(l.members.admitted)+len(l.members.removed) <= maxDevices)
	for k := range l.members.removed {
		d.Check(!l.members.admitted[k])
	}
	if d.Flag() {
		l.ahead = &ordering.Checkpoint{Index: d.U64(), Hash: d.Hash()}
		d.Check(l.ahead.Index > l.index && l.ahead.Index%ordering.CheckpointEvery == 0)
	}
	l.frozen = d.Flag()
	if l.frozen {
		l.divergedAt = d.U64()
		d.Check(l.divergedAt <= l.index)
	}
	if form == forkForm {
		l.readLost(d)
	}
	return l
}

// readLost decodes the part of a Mark that describes losing fork branches.
func (l *List) readLost(d *ordering.Decoder) {
	var last ordering.Hash
	for i := range d.Count(0, maxLost) {
		h, id := d.Hash(), ordering.EntryID{Origin: d.Origin(), Seq: d.U64()}
		d.Check((i == 0 || compareHashes(last, h) < 0) && id.Seq > 0)
		if d.Err != nil {
			return
		}
		l.lost[h], last = id, h
	}
	var before ordering.Origin
	for i := range d.Count(0, ordering.MaxOrigins) {
		o := d.Origin()
		d.Check(i == 0 || before.Compare(o) < 0)
		if d.Err != nil {
			return
		}
		l.overflow[o], before = true, o
	}
	d.Check(len(l.lost)+len(l.overflow) > 0)
}

// ParseState decodes the output of [List.State]. The result aliases b. It cannot verify that the Mark matches
// the chains, and relies on a majority of the voters having agreed on them.
func ParseState(b []byte) (State, error) {
	if len(b) > maxState {
		return State{}, errState
	}
	d := ordering.Decoder{B: b}
	l := readMark(&d)
	s := State{
		Mark:       b[:len(b)-len(d.B)],
		Applied:    l.applied,
		Epoch:      l.epoch,
		Index:      l.index,
		OrderHash:  l.order,
		SourceHash: l.sources,
	}
	n := d.Count(0, ordering.MaxOrigins)
	for i := range n {
		if d.Err != nil {
			break
		}
		s.Emitted = append(s.Emitted, ordering.Ref{EntryID: d.ID(), Hash: d.Hash()})
		d.Check(s.Emitted[i].Seq > 0 && (i == 0 || s.Emitted[i-1].Origin.Compare(s.Emitted[i].Origin) < 0))
	}
	if d.Err != nil || len(d.B) > 0 {
		return State{}, errState
	}
	return s, nil
}

// Resume returns a list from its Mark, the last emitted entry of each chain, the newest
// Window entries of the list in ascending order, and the order hashes at multiples of
// ordering.CheckpointEvery. The error means that these do not fit together.
func Resume(
	cfg Config,
	mark []byte,
	emitted []ordering.Ref,
	recent []Recent,
	kept []ordering.Checkpoint,
) (*List, error) {
	d := ordering.Decoder{B: mark}
	l := readMark(&d)
	if d.Err != nil || len(d.B) > 0 || l.cfg.Room != cfg.Room {
		return nil, fmt.Errorf("linear: resume: %w", errState)
	}
	l.cfg = cfg
	for _, e := range emitted {
		if e.Seq == 0 || l.emitted[e.Origin] != 0 || len(l.emitted) >= ordering.MaxOrigins {
			return nil, errors.New("linear: resume: too many chains, one twice, or one without a seq")
		}
		l.emitted[e.Origin] = e.Seq
		l.chains[e.Origin] = &chain{e.Origin, e.Seq, e.Hash}
	}
	for _, k := range kept {
		if k.Index == 0 || k.Index > l.index || k.Index%ordering.CheckpointEvery != 0 {
			return nil, fmt.Errorf("linear: resume: an order hash at %d", k.Index)
		}
		l.hashes.kept[k.Index] = k.Hash
	}
	if want := min(l.index, Window); uint64(len(recent)) != want {
		return nil, fmt.Errorf("linear: resume: %d recent entries, want %d", len(recent), want)
	}
	if n := len(recent); n > 0 && recent[n-1].OrderHash != l.order {
		return nil, fmt.Errorf("linear: resume: the order hash at %d differs", l.index)
	}
	for i, r := range recent {
		c := l.chains[r.ID.Origin]
		wantIndex := l.index - uint64(len(recent)-1-i)
		wasEmitted := c != nil && r.ID.Seq > 0 && r.ID.Seq <= c.seq
		if r.Index != wantIndex || !wasEmitted {
			return nil, fmt.Errorf("linear: resume: the recent entries are not those up to %d", l.index)
		}
		if !cfg.mutantForgetWindow() {
			l.window.add(shown{r.Index, r.Stamp, c, r.ID.Seq})
		}
		l.hashes.add(r.Index, r.OrderHash)
	}
	return l, nil
}

func (m *members) encode() []byte {
	e := ordering.Encoder{B: make([]byte, 0, 4+ordering.DeviceSize*(1+len(m.admitted)+len(m.removed)))}
	e.Raw(m.creator[:])
	encodeDevices(&e, m.admitted)
	encodeDevices(&e, m.removed)
	return e.B
}

func encodeDevices(e *ordering.Encoder, set map[ordering.DeviceKey]bool) {
	e.U16(uint16(len(set)))
	for _, k := range slices.SortedFunc(maps.Keys(set), ordering.DeviceKey.Compare) {
		e.Raw(k[:])
	}
}

func decodeDevices(d *ordering.Decoder, into map[ordering.DeviceKey]bool) {
	var last ordering.DeviceKey
	for i := range d.Count(0, maxDevices) {
		k := d.Device()
		d.Check(i == 0 || last.Compare(k) < 0)
		if d.Err != nil {
			return
		}
		into[k], last = true, k
	}
}

func compareHashes(a, b ordering.Hash) int { return bytes.Compare(a[:], b[:]) }
