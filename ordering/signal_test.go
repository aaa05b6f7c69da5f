package ordering_test

import (
	"bytes"
	"reflect"
	"slices"
	"testing"

	. "tertulia/ordering"
)

func pledge() *SignedHardState {
	p := &SignedHardState{Origin: origin(2), Term: 5, Vote: 77, Match: 30, Epoch: 3, Sealed: true, Clock: 990, Have: [MaxView]uint64{4, 0, 6}}
	p.Sign(key(2), RoomID(fill(0x77)))
	return p
}

func signals() map[string]Signal {
	tips := []Tip{{Seq: 4, Hash: [8]byte{1}}, {}, {Seq: 6, Hash: [8]byte{2}}}
	return map[string]Signal{
		"raft":    &Raft{Data: []byte("a message of package control"), Pledge: pledge(), Votes: []*SignedHardState{pledge()}},
		"ack":     &Ack{Instance: Instance{1}, Epoch: 3, Clock: 990, Have: tips, Late: 5, Pledge: pledge()},
		"sealok":  &SealOK{Instance: Instance{1}, Epoch: 3, Term: 5, Have: tips, Pledge: pledge()},
		"cuthave": &CutHave{Instance: Instance{1}, Epoch: 3, Term: 5, Have: tips, Pledge: pledge()},
		"votes":   &Votes{Pledges: []*SignedHardState{pledge(), pledge()}},
		"bully":   &Bully{Kind: Alive, Term: 5, LastTerm: 4, LastIndex: 99, Leader: origin(3)},
		"standing": &ReplicaStatus{
			Origin: origin(1), Priority: -7, Leader: origin(2), Term: 5, Commit: 40, LastTerm: 4, LastIndex: 41, Applied: 39,
			Epoch: 3, FinalIndex: 700, OrderHash: fill(0x55), CheckIndex: 512, CheckHash: fill(0x66), Clock: 1000, Diverged: true, Seat: "a proof",
			Seen: Seen{Origin: origin(2), Seq: 8, Pledge: pledge()}, Pledge: pledge(),
		},
	}
}

func TestSignalEncodingRoundTripsAndMatchesGoldenDigests(t *testing.T) {
	pinned := map[string]string{
		"raft":     "a4fa39283415381c",
		"bully":    "d31e25a5d76029fd",
		"standing": "f341945406f0faec",
		"ack":      "1db27208d951bec7",
		"sealok":   "1b2ef958a932ef3a",
		"cuthave":  "9e1f56fa5339a8f8",
		"votes":    "3ba42ffcf6eda9fe",
	}
	size := len(EncodePledge(pledge())) // messages of earlier versions end before the pledges
	for name, s := range signals() {
		b := EncodeSignal(s)
		released := b
		if name == "ack" || name == "standing" { // the last byte is for bundles, which no release knows
			released = b[:len(b)-1]
		}
		if got := digest(released); got != pinned[name] {
			t.Errorf("%s: the encoding of %d bytes has digest %s, pinned %s", name, len(b), got, pinned[name])
		}
		got, err := DecodeSignal(b)
		if err != nil || !reflect.DeepEqual(got, s) {
			t.Errorf("%s: read %+v, %v; wrote %+v", name, got, err, s)
		}
		end := len(released)
		if r, ok := s.(*Raft); ok { // the votes are newer still
			end -= 1 + len(r.Votes)*size
		}
		for n := range b {
			if _, err := DecodeSignal(b[:n]); err == nil && n != end && n != end-size && n != end-2*size {
				t.Errorf("%s: %d of %d bytes are taken", name, n, len(b))
			}
		}
		if later, err := DecodeSignal(append(bytes.Clone(b), 0)); err != nil || !reflect.DeepEqual(later, s) {
			t.Errorf("%s: with a field of a later version: %+v, %v", name, later, err)
		}
	}
}

func TestForwardedAcksAreEncodedAfterOlderFields(t *testing.T) {
	ack := *signals()["ack"].(*Ack)
	ack.Others = []ForwardedAck{{From: origin(2), Clock: 991, Have: ack.Have}}
	status := *signals()["standing"].(*ReplicaStatus)
	status.Bundles = true
	for name, s := range map[string]Signal{"ack": &ack, "standing": &status} {
		b := EncodeSignal(s)
		without := EncodeSignal(signals()[name])
		if !bytes.HasPrefix(b, without[:len(without)-1]) {
			t.Errorf("%s: the earlier fields have changed", name)
		}
		if got, err := DecodeSignal(b); err != nil || !reflect.DeepEqual(got, s) {
			t.Errorf("%s: read %+v, %v; wrote %+v", name, got, err, s)
		}
	}
	ack.Others = slices.Repeat(ack.Others, MaxView)
	if _, err := DecodeSignal(EncodeSignal(&ack)); err == nil {
		t.Error("a bundle with more Acks than a view has members is taken")
	}
}

func TestAttestedIndexIsEncodedAfterOlderFields(t *testing.T) {
	status := *signals()["standing"].(*ReplicaStatus)
	older := EncodeSignal(&status)
	status.Carries, status.Attested, status.Former = true, 41, true
	b := EncodeSignal(&status)
	if !bytes.HasPrefix(b, older) {
		t.Error("the earlier fields have changed")
	}
	if got, err := DecodeSignal(b); err != nil || !reflect.DeepEqual(got, &status) {
		t.Errorf("read %+v, %v; wrote %+v", got, err, status)
	}
}

func TestDecodeSignalChecksLimits(t *testing.T) {
	full := EncodeSignal(&Raft{Data: make([]byte, MaxRaft)})
	if _, err := DecodeSignal(full); err != nil {
		t.Errorf("a message of the largest size: %v", err)
	}
	standing := EncodeSignal(signals()["standing"])
	flag := bytes.Clone(standing)
	flag[len(flag)-1-2*len(EncodePledge(pledge()))-(4+len("a proof"))-34-OriginSize-8-HashSize-1] = 2
	for name, b := range map[string][]byte{
		"nothing":            nil,
		"kind 0":             {0},
		"kind 10":            {10},
		"a message too long": EncodeSignal(&Raft{Data: make([]byte, MaxRaft+1)}),
		"far too long":       make([]byte, MaxSignal+1),
		"bully of no kind":   EncodeSignal(&Bully{}),
		"bully of kind 6":    EncodeSignal(&Bully{Kind: Probe + 1}),
		"a flag of 2":        flag,
	} {
		if s, err := DecodeSignal(b); err == nil {
			t.Errorf("%s: read as %+v", name, s)
		}
	}
}

func TestRelayedSignalVerifiesOnlyWithAuthorsSignature(t *testing.T) {
	room, to := RoomID(fill(0x77)), origin(2).Device
	r := SignRelay(key(1), room, to, 9, signals()["bully"])
	if r.Hops != MaxHops || r.From != origin(1).Device || !r.Verify() {
		t.Fatalf("%+v, verified %v", r, r.Verify())
	}
	if got, want := digest(r.Sig[:]), "e299e198a2260d6c"; got != want {
		t.Errorf("the signature has digest %s, pinned %s", got, want)
	}
	passed := *r
	if passed.Hops--; !passed.Verify() {
		t.Error("passing it on breaks the signature")
	}
	for name, change := range map[string]func(*Relay){
		"room":  func(r *Relay) { r.Room[0]++ },
		"from":  func(r *Relay) { r.From = origin(3).Device },
		"to":    func(r *Relay) { r.To = origin(3).Device },
		"nonce": func(r *Relay) { r.Nonce++ },
		"data":  func(r *Relay) { r.Data = append(bytes.Clone(r.Data), 0) },
		"sig":   func(r *Relay) { r.Sig[5]++ },
	} {
		forged := *r
		if change(&forged); forged.Verify() {
			t.Errorf("another %s verifies", name)
		}
	}
}

func TestSignedHardStateSignatureCoversEveryField(t *testing.T) {
	room := RoomID(fill(0x77))
	if !pledge().Verify(room) || pledge().Verify(RoomID{}) {
		t.Error("a pledge counts in one room")
	}
	for name, change := range map[string]func(*SignedHardState){
		"origin": func(p *SignedHardState) { p.Origin.Instance[0]++ },
		"term":   func(p *SignedHardState) { p.Term++ },
		"vote":   func(p *SignedHardState) { p.Vote++ },
		"match":  func(p *SignedHardState) { p.Match++ },
		"epoch":  func(p *SignedHardState) { p.Epoch++ },
		"seal":   func(p *SignedHardState) { p.Sealed = false },
		"clock":  func(p *SignedHardState) { p.Clock++ },
		"chain":  func(p *SignedHardState) { p.Have[1]++ },
	} {
		forged := pledge()
		if change(forged); forged.Verify(room) {
			t.Errorf("another %s verifies", name)
		}
	}
}

func TestNewerSignedHardStateCoversOlderButNotViceVersa(t *testing.T) {
	now := pledge()
	for name, older := range map[string]func(*SignedHardState){
		"the same":               func(*SignedHardState) {},
		"a term before":          func(p *SignedHardState) { p.Term, p.Vote, p.Match = 4, 1, 99 },
		"before the vote":        func(p *SignedHardState) { p.Vote = 0 },
		"before the last record": func(p *SignedHardState) { p.Match-- },
		"an epoch before":        func(p *SignedHardState) { p.Epoch, p.Clock, p.Have[1] = 2, 999, 9 },
		"before the seal":        func(p *SignedHardState) { p.Sealed = false },
		"a clock before":         func(p *SignedHardState) { p.Clock, p.Have[2] = 980, 5 },
	} {
		p := pledge()
		if older(p); !now.Covers(p) || name != "the same" && p.Covers(now) {
			t.Errorf("%s: covered %t, covers %t", name, now.Covers(p), p.Covers(now))
		}
	}
}

// FuzzDecodeSignal checks that no input causes a panic, and that what was read is written so that it
// reads the same.
func FuzzDecodeSignal(f *testing.F) {
	for _, s := range signals() {
		f.Add(EncodeSignal(s))
	}
	f.Add([]byte{1, 255, 255, 255, 255})
	f.Fuzz(func(t *testing.T, b []byte) {
		s, err := DecodeSignal(b)
		if err != nil {
			return
		}
		if again, err := DecodeSignal(EncodeSignal(s)); err != nil || !reflect.DeepEqual(again, s) {
			t.Errorf("%x reads as %+v, then as %+v, %v", b, s, again, err)
		}
	})
}
