package wire

import (
	"bytes"
	"crypto/ed25519"
	"encoding/binary"
	"errors"
	"io"
	"reflect"
	"strings"
	"testing"

	"tertulia/ordering"
)

func testRun(t testing.TB, entries, body int) ordering.Run {
	t.Helper()
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	o := ordering.Origin{Device: ordering.DeviceKey(key.Public().(ed25519.PublicKey))}
	var list []*ordering.Entry
	var prev ordering.Hash
	for i := range entries {
		e := ordering.Seal(ordering.Entry{
			Room: ordering.RoomID{7}, Origin: o, Seq: uint64(i + 1), Prev: prev, TS: uint64(i + 1),
			Kind: ordering.LineMessage, Body: bytes.Repeat([]byte{'x'}, body),
		})
		prev = e.Hash()
		list = append(list, e)
	}
	return ordering.SignRun(key, list...).Run()
}

func everyFrame(t testing.TB) []Frame {
	run := testRun(t, 2, 10)
	o := run.Origin()
	vector := ordering.Vector{o: 2, {Device: ordering.DeviceKey{1}}: 9}
	keys := []ordering.RoomKey{{2}}
	return []Frame{
		&Hello{BootID: 1 << 63, Instance: ordering.Instance{1, 2}, Name: "n1", Version: "0.1"},
		&Heartbeat{Counter: 1, SentNS: 2, EchoNS: 3, HeldNS: 4, DiskOK: true},
		&Heartbeat{HearsChanged: true, Hears: []ordering.DeviceKey{{1}, {2}}, Draining: true, OnDemand: true},
		&Leaving{},
		&Rooms{IDs: []ordering.RoomID{{1}, {2}}, Name: "n1", Version: "v1.2.3"},
		&Room{Room: ordering.RoomID{1}, Msg: &ordering.Push{Run: run}},
		&Room{Room: ordering.RoomID{1}, Msg: &ordering.Digest{Hash: vector.Hash(), Count: 11}},
		&Room{Room: ordering.RoomID{1}, Msg: &ordering.Have{Vector: vector, Answer: true}},
		&Room{Room: ordering.RoomID{1}, Msg: &ordering.Raft{Data: []byte{1, 2}}},
		&Room{Room: ordering.RoomID{1}, Msg: &ordering.Bully{Kind: ordering.Alive, Term: 3, LastTerm: 2, LastIndex: 1 << 40, Leader: o}},
		&Room{Room: ordering.RoomID{1}, Msg: &ordering.ReplicaStatus{
			Origin: o, Priority: -1, Term: 3, FinalIndex: 300, CheckIndex: 256, CheckHash: ordering.Hash{9}, Diverged: true,
			Seen: ordering.Seen{Origin: o, Seq: 4},
		}},
		&Room{Room: ordering.RoomID{1}, Msg: testRelay(&ordering.Bully{Kind: ordering.Election})},
		&Room{Room: ordering.RoomID{1}, Msg: testRelay(&ordering.Raft{Data: []byte{1, 2}})},
		&PeerRecords{Envelopes: [][]byte{{1}, {2, 3}}},
		&JoinRequest{Room: ordering.RoomID{1}, Invite: ordering.InviteKey{2}, Origin: o, Name: "n2", TimeMS: -1, Proof: [64]byte{3}, Person: "Ana", Declined: true, Look: true, Waits: true, Withdrawn: true, Copy: true, Ended: ordering.Hash{4}},
		&JoinReply{Refused: RefusedExpired},
		&JoinReply{Refused: RefusedNeedsCreator, Admins: []string{"Ana", "Ben"}, Away: true},
		&JoinReply{Genesis: run, Heads: vector, Keys: keys},
		&FetchRequest{Room: ordering.RoomID{1}, Wants: []ordering.Want{{Origin: o, After: 3}}, Newest: 50, OtherChains: true},
		&FetchRun{Run: run},
		&DirectRequest{Genesis: run},
		&DirectRequest{Genesis: run, Accepted: true, Acceptance: run},
		&DirectRequest{Genesis: run, Backing: run},
		&DirectReply{Taken: true},
		&FetchEnd{More: true},
		&DevicesRequest{Secret: "s", Facts: []Fact{{"name", "Ana", 7}}, Wanted: []ordering.RoomID{{1}}},
		&DevicesReply{Person: [32]byte{1}, Facts: []Fact{{"name", "", 8}}, Invites: []string{"tertulia:a"}},
		&KeysRequest{Room: ordering.RoomID{1}, IDs: []ordering.KeyID{{1}, {2}}},
		&KeysReply{Keys: keys},
		&FinalsRequest{Room: ordering.RoomID{1}, After: 1 << 40},
		&FinalsPage{First: 7, List: []ordering.Listed{
			{EntryID: ordering.EntryID{Origin: o, Seq: 1}}, {EntryID: ordering.EntryID{Seq: 2}},
			{EntryID: ordering.EntryID{Seq: 3}, Source: ordering.Source{Epoch: 1, Term: 1 << 63, Leader: o, Late: true}},
		}, More: true},
		&FinalsPage{First: 9},
		&Room{Room: ordering.RoomID{1}, Msg: &ordering.Ephemeral{
			Receipts: []ordering.Receipt{{Device: o.Device, Person: ordering.PersonKey{1}, Name: "Ana", UpTo: 3, Signed: [64]byte{4}, Sig: [64]byte{5}}},
			Typing:   &ordering.Typing{Person: ordering.PersonKey{1}, Name: "Ana"},
		}},
		&Room{Room: ordering.RoomID{1}, Msg: &ordering.Ephemeral{Typing: &ordering.Typing{Person: ordering.PersonKey{1}, Name: "Kim"}, Phones: true}},
		&Room{Room: ordering.RoomID{1}, Msg: &ordering.Notice{Device: o.Device, Version: 7, Data: []byte{1, 2}, Sig: [64]byte{5}}},
		&NearbyRequest{},
		&AttachRequest{Secret: "s", Person: [32]byte{1}},
		&AttachReply{Refused: RefusedLink, Person: [32]byte{1}},
		&NearbyReply{By: "Ana", Offers: []Offer{{Room: ordering.RoomID{1}, Name: "lobby", Invite: "tertulia:x"}}},
	}
}

// testRelay passes a signal on in the room that frames here are of.
func testRelay(s ordering.Signal) *ordering.Relay {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	return ordering.SignRelay(key, ordering.RoomID{1}, ordering.DeviceKey{2}, 5, s)
}

func TestEveryFrameTypeRoundTrips(t *testing.T) {
	var stream bytes.Buffer
	w := NewWriter(&stream)
	frames := everyFrame(t)
	for _, f := range frames {
		if err := w.Write(f); err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Flush(); err != nil {
		t.Fatal(err)
	}
	r := NewReader(&stream)
	for _, want := range frames {
		got, err := r.Read()
		if err != nil {
			t.Fatalf("%T: %v", want, err)
		}
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%T came back as\n%+v, want\n%+v", want, got, want)
		}
	}
	if _, err := r.Read(); !errors.Is(err, io.EOF) {
		t.Errorf("at the end: %v, want EOF", err)
	}
}

func TestRunSignatureSurvivesEncoding(t *testing.T) {
	run := testRun(t, 3, 100)
	b, err := Encode(&FetchRun{Run: run})
	if err != nil {
		t.Fatal(err)
	}
	f, err := Decode(b)
	if err != nil {
		t.Fatal(err)
	}
	got := f.(*FetchRun).Run
	if !bytes.Equal(got.Bytes(), run.Bytes()) {
		t.Error("the bytes changed")
	}
	if _, err := ordering.VerifyRun(got); err != nil {
		t.Error(err)
	}
}

func TestRelaySignatureSurvivesEncoding(t *testing.T) {
	relay := testRelay(&ordering.Bully{Kind: ordering.Probe})
	relay.Hops = 1 // passed on
	b, err := Encode(&Room{Room: relay.Room, Msg: relay})
	if err != nil {
		t.Fatal(err)
	}
	f, err := Decode(b)
	if err != nil {
		t.Fatal(err)
	}
	if got := f.(*Room).Msg.(*ordering.Relay); !reflect.DeepEqual(got, relay) || !got.Verify() {
		t.Errorf("%+v, want %+v, signed", got, relay)
	}
}

// unchecked writes a frame that Encode would keep back.
func unchecked(f Frame) []byte {
	c := coder{out: &ordering.Encoder{B: []byte{kinds[typeOf(f)]}}}
	f.fields(&c)
	return c.out.B
}

func TestMalformedSignalsAndFinalsAreRefused(t *testing.T) {
	relay := func(change func(*ordering.Relay)) []byte {
		r := testRelay(&ordering.Bully{Kind: ordering.Probe})
		change(r)
		return unchecked(&Room{Room: r.Room, Msg: r})
	}
	signal := func(b []byte) []byte {
		e := ordering.Encoder{B: []byte{kinds[typeOf(&Room{Msg: &ordering.Raft{}})]}}
		e.Raw(make([]byte, ordering.HashSize))
		e.Raw(b)
		return e.B
	}
	list := []ordering.Listed{{EntryID: ordering.EntryID{Seq: 1}}, {EntryID: ordering.EntryID{Seq: 2}}}
	whole := unchecked(&FinalsPage{First: 1, List: list})
	const source = 4 + 8 + 8 + ordering.OriginSize + 1
	run := func(count, late byte) []byte {
		return append(append([]byte{0, 0, 0, count}, make([]byte, source-5)...), late)
	}
	sources := func(b ...byte) []byte { return append(bytes.Clone(whole[:len(whole)-source]), b...) }
	for name, x := range map[string]struct {
		b    []byte
		want error
	}{
		"empty signal":       {signal(nil), ordering.ErrMalformed},
		"kind of signal":     {signal([]byte{99}), ordering.ErrUnknown},
		"kind of bully":      {signal(ordering.EncodeSignal(&ordering.Bully{Kind: 9})), ordering.ErrMalformed},
		"long raft":          {signal(ordering.EncodeSignal(&ordering.Raft{Data: make([]byte, ordering.MaxRaft+1)})), ordering.ErrOversize},
		"long signal":        {signal(make([]byte, ordering.MaxSignal+1)), ordering.ErrOversize},
		"hops":               {relay(func(r *ordering.Relay) { r.Hops = ordering.MaxHops + 1 }), ordering.ErrMalformed},
		"to itself":          {relay(func(r *ordering.Relay) { r.To = r.From }), ordering.ErrMalformed},
		"nothing relayed":    {relay(func(r *ordering.Relay) { r.Data = nil }), ordering.ErrMalformed},
		"long relay":         {relay(func(r *ordering.Relay) { r.Data = make([]byte, ordering.MaxSignal+1) }), ordering.ErrOversize},
		"after the last":     {unchecked(&FinalsRequest{After: 1<<64 - 1}), ordering.ErrMalformed},
		"index 0":            {unchecked(&FinalsPage{List: list}), ordering.ErrMalformed},
		"indexes overflow":   {unchecked(&FinalsPage{First: 1<<64 - 1, List: list}), ordering.ErrMalformed},
		"empty but not last": {unchecked(&FinalsPage{First: 1, More: true}), ordering.ErrMalformed},
		"id without a seq":   {unchecked(&FinalsPage{First: 1, List: make([]ordering.Listed, 1)}), ordering.ErrMalformed},
		"many ids":           {unchecked(&FinalsPage{First: 1, List: make([]ordering.Listed, MaxFinals+1)}), ordering.ErrOversize},
		"no sources":         {sources(), ordering.ErrMalformed},
		"a source lacking":   {sources(run(1, 0)...), ordering.ErrMalformed},
		"a source too many":  {sources(run(3, 0)...), ordering.ErrOversize},
		"a run of none":      {sources(run(0, 0)...), ordering.ErrMalformed},
		"late or what":       {sources(run(2, 2)...), ordering.ErrMalformed},
		"half a source":      {sources(run(2, 0)[:source-1]...), ordering.ErrMalformed},
	} {
		if _, err := Decode(x.b); !errors.Is(err, x.want) {
			t.Errorf("%s: %v, want %v", name, err, x.want)
		}
	}
	if _, err := Decode(sources(run(2, 0)...)); err != nil {
		t.Errorf("all is well: %v", err)
	}
}

// A later version may add fields to every frame.
func TestFieldsThatAreNotKnownAreIgnored(t *testing.T) {
	for _, want := range everyFrame(t) {
		b, err := Encode(want)
		if err != nil {
			t.Fatal(err)
		}
		got, err := Decode(append(b, 1, 2, 3))
		if err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%T: %+v, %v", want, got, err)
		}
	}
}

func TestSignalOverItsLimitIsNotWritten(t *testing.T) {
	relay := testRelay(&ordering.Bully{Kind: ordering.Probe})
	relay.Data = make([]byte, ordering.MaxSignal+1)
	for _, m := range []ordering.Message{relay, &ordering.Raft{Data: make([]byte, ordering.MaxRaft+1)}} {
		if _, err := Encode(&Room{Msg: m}); !errors.Is(err, ordering.ErrOversize) {
			t.Errorf("%T: %v, want ErrOversize", m, err)
		}
	}
}

func TestHeartbeatsHaveAtLeast64Bytes(t *testing.T) {
	for _, h := range []*Heartbeat{{}, {Counter: 1, DiskOK: true}, {Counter: 1 << 60, SentNS: 1 << 60, EchoNS: 1 << 60, HeldNS: 1 << 60}} {
		b, err := Encode(h)
		if err != nil {
			t.Fatal(err)
		}
		if len(b) < minHeartbeat {
			t.Errorf("%+v has %d bytes", h, len(b))
		}
	}
}

func TestLargestValidMessagesFitInOneFrame(t *testing.T) {
	vector := ordering.Vector{}
	for i := range ordering.MaxOrigins {
		var o ordering.Origin
		binary.BigEndian.PutUint32(o.Device[:], uint32(i))
		vector[o] = 1<<64 - 1
	}
	keys := make([]ordering.RoomKey, MaxRoomKeys)
	list := make([]ordering.Listed, MaxFinals)
	for i := range list {
		list[i].Seq, list[i].Late = 1<<64-1, i%2 == 0 // as many runs as there can be
	}
	relay := testRelay(&ordering.Raft{Data: make([]byte, ordering.MaxRaft)})
	relay.Nonce = 1<<64 - 1
	for _, f := range []Frame{
		&Room{Msg: &ordering.Have{Vector: vector}},
		&JoinReply{Genesis: testRun(t, 1, 100), Heads: vector, Keys: keys},
		&FetchRun{Run: testRun(t, 3, ordering.MaxBody)},
		&Room{Msg: relay},
		&FinalsPage{First: 1 << 63, List: list, More: true},
	} {
		b, err := Encode(f)
		if err != nil {
			t.Fatalf("%T: %v", f, err)
		}
		if _, err := Decode(b); err != nil {
			t.Errorf("%T: %v", f, err)
		}
	}
}

func TestFieldsOverTheirLimitReturnErrOversize(t *testing.T) {
	for name, f := range map[string]Frame{
		"name":    &Hello{Name: strings.Repeat("n", ordering.MaxName+1)},
		"version": &Hello{Name: "n", Version: strings.Repeat("v", MaxVersion+1)},
		"rooms":   &Rooms{IDs: make([]ordering.RoomID, MaxRooms+1)},
		"hears":   &Heartbeat{HearsChanged: true, Hears: make([]ordering.DeviceKey, MaxHears+1)},
		"records": &PeerRecords{Envelopes: make([][]byte, MaxPeerRecords+1)},
		"record":  &PeerRecords{Envelopes: [][]byte{make([]byte, MaxPeerRecord+1)}},
		"keys":    &KeysReply{Keys: make([]ordering.RoomKey, MaxRoomKeys+1)},
		"ids":     &KeysRequest{IDs: make([]ordering.KeyID, MaxRoomKeys+1)},
		"wants":   &FetchRequest{Wants: make([]ordering.Want, ordering.MaxOrigins+1)},
		"newest":  &FetchRequest{Newest: MaxNewest + 1},
		"refused": &JoinReply{Refused: strings.Repeat("r", MaxRefused+1)},
		"run":     &FetchRun{Run: testRun(t, 4, ordering.MaxBody)},
	} {
		b, err := Encode(f)
		if err == nil {
			_, err = Decode(b)
		}
		if !errors.Is(err, ordering.ErrOversize) {
			t.Errorf("%s: %v, want ErrOversize", name, err)
		}
	}
}

func TestFrameOverTheLimitIsNotRead(t *testing.T) {
	b := binary.BigEndian.AppendUint32(nil, MaxFrame+1)
	allocated := testing.AllocsPerRun(1, func() {
		if _, err := NewReader(bytes.NewReader(b)).Read(); !errors.Is(err, ordering.ErrOversize) {
			t.Errorf("%v, want ErrOversize", err)
		}
	})
	if allocated > 50 {
		t.Errorf("%v allocations for a frame that is refused", allocated)
	}
}

func TestUnknownAndMalformedFramesDoNotEndTheStream(t *testing.T) {
	var stream bytes.Buffer
	add := func(b []byte) {
		stream.Write(binary.BigEndian.AppendUint32(nil, uint32(len(b))))
		stream.Write(b)
	}
	add([]byte{200, 1, 'x'})
	add([]byte{kinds[typeOf(&Hello{})], 1}) // cut off
	leaving, err := Encode(&Leaving{})
	if err != nil {
		t.Fatal(err)
	}
	add(leaving)
	r := NewReader(&stream)
	if _, err := r.Read(); !errors.Is(err, ordering.ErrUnknown) {
		t.Errorf("%v, want ErrUnknown", err)
	}
	if _, err := r.Read(); !errors.Is(err, ordering.ErrMalformed) {
		t.Errorf("%v, want ErrMalformed", err)
	}
	if f, err := r.Read(); err != nil || !reflect.DeepEqual(f, &Leaving{}) {
		t.Errorf("%v, %v, want Leaving", f, err)
	}
}

func TestNonCanonicalVectorEncodingIsRejected(t *testing.T) {
	a, b := ordering.EntryID{Origin: ordering.Origin{Device: ordering.DeviceKey{1}}, Seq: 5}, ordering.EntryID{Origin: ordering.Origin{Device: ordering.DeviceKey{2}}, Seq: 5}
	for name, ends := range map[string][]ordering.EntryID{"descending": {b, a}, "twice": {a, a}, "zero": {{}}} {
		e := ordering.Encoder{B: []byte{kinds[typeOf(&Room{Msg: &ordering.Have{}})]}}
		e.Raw(make([]byte, ordering.HashSize))
		e.Flag(false)
		e.U32(uint32(len(ends)))
		for _, id := range ends {
			e.ID(id)
		}
		if _, err := Decode(e.B); !errors.Is(err, ordering.ErrMalformed) {
			t.Errorf("%s: %v, want ErrMalformed", name, err)
		}
	}
}

func FuzzDecode(f *testing.F) {
	for _, x := range everyFrame(f) {
		b, err := Encode(x)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(b)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		x, err := Decode(b)
		if err != nil {
			if !errors.Is(err, ordering.ErrUnknown) && !errors.Is(err, ordering.ErrMalformed) && !errors.Is(err, ordering.ErrOversize) {
				t.Errorf("an error of no kind: %v", err)
			}
			return
		}
		once, err := Encode(x)
		if err != nil {
			t.Fatalf("what was decoded does not encode: %v", err)
		}
		y, err := Decode(once)
		if err != nil {
			t.Fatalf("what was encoded does not decode: %v", err)
		}
		twice, err := Encode(y)
		if err != nil || !bytes.Equal(once, twice) {
			t.Errorf("encoding again gives other bytes: %v", err)
		}
	})
}

func TestAHeartbeatWithoutAClockIsRead(t *testing.T) {
	b, err := Encode(&Heartbeat{HearsChanged: true, Hears: make([]ordering.DeviceKey, 3), Clock: 1})
	if err != nil {
		t.Fatal(err)
	}
	f, err := Decode(b[:len(b)-8]) // as older programs write it
	if h, ok := f.(*Heartbeat); err != nil || !ok || len(h.Hears) != 3 || h.Clock != 0 {
		t.Errorf("%+v, %v", f, err)
	}
}
