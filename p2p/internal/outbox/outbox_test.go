package outbox

import (
	"bytes"
	"crypto/ed25519"
	"fmt"
	"reflect"
	"slices"
	"testing"

	"tertulia/ordering"
	"tertulia/p2p/wire"
)

var testRoom = ordering.RoomID{42}

func TestUnchangedRoomListIsNotSentAgain(t *testing.T) {
	o := New()
	for i := range 2 {
		if o.Share(&wire.Rooms{IDs: []ordering.RoomID{testRoom}}); (o.Take() != nil) != (i == 0) {
			t.Errorf("wrong at time %d", i+1)
		}
	}
}

func TestFullQueueDropsTheOldestPushAndKeepsControl(t *testing.T) {
	o := New()
	have := &wire.Room{Room: testRoom, Msg: &ordering.Have{Vector: ordering.Vector{{}: 1}, Answer: true}}
	digest := &wire.Room{Room: testRoom, Msg: &ordering.Digest{Count: 1}}
	o.Put(have)
	o.Put(digest)
	dropped := 0
	for i := range uint64(MaxQueuedHints + 3) {
		dropped += o.Put(&wire.Room{Room: testRoom, Msg: &ordering.Push{Run: testRun(1, i+1, 1)}}).Hints
	}
	if dropped != 3 {
		t.Errorf("dropped %d, want 3", dropped)
	}
	if o.Take() != wire.Frame(have) || o.Take() != wire.Frame(digest) {
		t.Error("a Have or Digest was dropped")
	}
	for want := uint64(4); want <= MaxQueuedHints+3; want++ {
		f := o.Take().(*wire.Room)
		if got := f.Msg.(*ordering.Push).Run.First().Seq; got != want {
			t.Fatalf("push %d is next, want %d", got, want)
		}
	}
	if o.Take() != nil || o.bytes != 0 || len(o.control) != 0 {
		t.Error("the emptied queue is not empty")
	}
}

func TestQueueIsBoundedInBytes(t *testing.T) {
	o := New()
	dropped := 0
	for i := range uint64(200) {
		dropped += o.Put(&wire.Room{Room: testRoom, Msg: &ordering.Push{Run: testRun(1, i+1, ordering.MaxBody)}}).Hints
	}
	if o.bytes > MaxQueuedBytes || dropped == 0 || o.pushes.Len()+dropped != 200 {
		t.Errorf("%d bytes wait, %d dropped, %d kept", o.bytes, dropped, o.pushes.Len())
	}
}

func TestNewerHaveReplacesQueuedHaveAndKeepsAnswerFlag(t *testing.T) {
	o := New()
	v := ordering.Vector{{}: 2}
	o.Put(&wire.Room{Room: testRoom, Msg: &ordering.Have{Vector: ordering.Vector{{}: 1}, Answer: true}})
	o.Put(&wire.Room{Room: testRoom, Msg: &ordering.Have{Vector: v}})
	got := o.Take().(*wire.Room).Msg
	if want := (&ordering.Have{Vector: v, Answer: true}); !reflect.DeepEqual(got, want) {
		t.Errorf("have = %+v, want %+v", got, want)
	}
	if o.Take() != nil {
		t.Error("two Haves of a room wait")
	}
}

func TestEphemeralMessagesHaveLowestPriorityAndAreBounded(t *testing.T) {
	o := New()
	for i := range maxQueuedEphemera + 2 {
		gone := o.Put(&wire.Room{Room: testRoom, Msg: &ordering.Ephemeral{Typing: &ordering.Typing{Name: fmt.Sprint(i)}}})
		if want := max(0, i-maxQueuedEphemera+1); gone.Hints != min(want, 1) {
			t.Errorf("the %dth drops %d", i, gone.Hints)
		}
	}
	o.Put(&wire.Room{Room: testRoom, Msg: &ordering.Push{Run: testRun(1, 1, 1)}})
	if _, push := o.Take().(*wire.Room).Msg.(*ordering.Push); !push {
		t.Error("a push waits behind what is told of people")
	}
	for i := range maxQueuedEphemera {
		m, ok := o.Take().(*wire.Room).Msg.(*ordering.Ephemeral)
		if !ok || m.Typing.Name != fmt.Sprint(i+2) {
			t.Fatalf("the %dth is %+v", i, m)
		}
	}
	if f := o.Take(); f != nil {
		t.Errorf("%T is left", f)
	}
}

func TestSignalsOvertakeQueuedFramesInFIFOOrder(t *testing.T) {
	o := New()
	push, have := room(&ordering.Push{Run: testRun(1, 1, 1)}), room(&ordering.Have{})
	raft, bully := room(&ordering.Raft{}), room(&ordering.Bully{})
	standing, relay := room(&ordering.ReplicaStatus{}), room(testRelay(&ordering.Raft{}))
	records := &wire.PeerRecords{}
	o.PutRecords(records)
	for _, f := range []*wire.Room{push, raft, have, bully, standing, relay} {
		o.Put(f)
	}
	o.Share(&wire.Rooms{IDs: []ordering.RoomID{testRoom}})
	if _, ok := o.Take().(*wire.Rooms); !ok {
		t.Error("the room is not shared before it is spoken of")
	}
	for i, want := range []wire.Frame{raft, bully, standing, relay, records, push, have, nil} {
		if got := o.Take(); got != want {
			t.Errorf("number %d is %+v, want %+v", i, got, want)
		}
	}
}

func TestFullSignalLaneDropsOldestRaftOrReplicaStatusFirst(t *testing.T) {
	o := New()
	bully, standing := room(&ordering.Bully{Kind: ordering.OK}), room(&ordering.ReplicaStatus{})
	o.Put(bully)
	o.Put(standing)
	for range maxQueuedSignals - 2 {
		o.Put(room(&ordering.Raft{Data: []byte{1}}))
	}
	last := room(&ordering.Raft{Data: []byte{2}})
	if gone := o.Put(last); gone != (Dropped{Signals: 1}) {
		t.Errorf("dropped %+v, want one signal", gone)
	}
	var left []wire.Frame
	for f := o.Take(); f != nil; f = o.Take() {
		left = append(left, f)
	}
	if len(left) != maxQueuedSignals || left[0] != wire.Frame(bully) || slices.Contains(left, wire.Frame(standing)) || left[len(left)-1] != wire.Frame(last) {
		t.Errorf("%d signals are left, first %+v", len(left), left[0])
	}
	if o.carried != 0 {
		t.Errorf("the emptied lane carries %d bytes", o.carried)
	}
}

func TestSignalLaneIsBoundedInBytesAndCount(t *testing.T) {
	o := New()
	big := make([]byte, ordering.MaxRaft)
	gone := 0
	for range 100 {
		gone += o.Put(room(&ordering.Raft{Data: big})).Signals
		gone += o.Put(room(testRelay(&ordering.Raft{Data: big}))).Signals
	}
	if o.carried > maxQueuedSignalBytes || gone+o.signals.Len() != 200 {
		t.Errorf("%d bytes wait in %d signals, %d dropped", o.carried, o.signals.Len(), gone)
	}
	for range 2 * maxQueuedSignals {
		gone += o.Put(room(&ordering.Bully{Kind: ordering.OK})).Signals
	}
	if o.signals.Len() != maxQueuedSignals || gone+o.signals.Len() != 200+2*maxQueuedSignals {
		t.Errorf("%d signals wait, %d dropped", o.signals.Len(), gone)
	}
}

func TestCongestedLinkSendsOnlySmallSignalsThenTextBeforeBulk(t *testing.T) {
	other := ordering.RoomID{9}
	long, short := room(&ordering.Raft{Data: make([]byte, 2*fewBytes)}), room(&ordering.Raft{Data: []byte{1}})
	push, ack := room(&ordering.Push{Run: testRun(1, 1, 2*fewBytes)}), room(&ordering.Ack{})
	text := &wire.Room{Room: other, Msg: &ordering.Push{Run: testRun(2, 1, 100)}}
	vote := &wire.Room{Room: other, Msg: &ordering.Raft{Data: []byte{2}}}
	o := New()
	for _, f := range []*wire.Room{push, long, short, long, ack, text, vote} { // the repetition of long is left out
		o.Put(f)
	}
	urgent := []wire.Frame{o.TakeUrgent(), o.TakeUrgent(), o.TakeUrgent()}
	if !slices.Equal(urgent, []wire.Frame{ack, vote, nil}) {
		t.Errorf("on the full link go %v", urgent)
	}
	rest := []wire.Frame{o.Take(), o.Take(), o.Take(), o.Take(), o.Take()}
	if !slices.Equal(rest, []wire.Frame{text, long, short, push, nil}) {
		t.Errorf("then go %v", rest)
	}
}

// testRun is the seq-th entry of a seed's chain, which is not linked: p2p looks
// at the shape alone.
func testRun(seed byte, seq uint64, body int) ordering.Run {
	key := testKey(seed)
	o := ordering.Origin{Device: ordering.DeviceKey(key.Public().(ed25519.PublicKey))}
	e := ordering.Seal(ordering.Entry{Room: testRoom, Origin: o, Seq: seq, TS: seq, Kind: ordering.LineMessage, Body: make([]byte, body)})
	return ordering.SignRun(key, e).Run()
}

func room(m ordering.Message) *wire.Room { return &wire.Room{Room: testRoom, Msg: m} }

func testRelay(s ordering.Signal) *ordering.Relay {
	return ordering.SignRelay(testKey(1), testRoom, ordering.DeviceKey{9}, 1, s)
}

func testKey(seed byte) ed25519.PrivateKey {
	return ed25519.NewKeyFromSeed(bytes.Repeat([]byte{seed}, ed25519.SeedSize))
}

func TestNewerNoticeReplacesQueuedNoticeOfSameDevice(t *testing.T) {
	o := New()
	notice := func(device byte, version uint64) *wire.Room {
		return &wire.Room{Room: testRoom, Msg: &ordering.Notice{Device: ordering.DeviceKey{device}, Version: version}}
	}
	want := []*wire.Room{{Room: testRoom, Msg: &ordering.Have{}}, notice(0, 0), notice(1, 2), notice(2, 1)}
	for _, f := range append([]*wire.Room{notice(1, 1)}, want...) {
		o.Put(f)
	}
	for _, f := range want {
		if got := o.Take(); got != wire.Frame(f) {
			t.Errorf("%+v is next, want %+v", got, f)
		}
	}
	if o.Take() != nil || len(o.control) != 0 {
		t.Error("the emptied queue is not empty")
	}
}
