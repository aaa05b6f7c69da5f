package ordering

import (
	"crypto/ed25519"
	"testing"
)

func TestEveryChangeOfAnAttestationVoidsItsSignature(t *testing.T) {
	key, room := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)), RoomID{1}
	a := &Attestation{
		From: Origin{Device: DeviceKey(key.Public().(ed25519.PublicKey))}, FinalIndex: 7, Seat: "seat", Snapshot: []byte("snapshot"),
		Ack: &Ack{Epoch: 2, Clock: 9, Have: []Tip{{Seq: 3}}},
	}
	a.Sign(key, room)
	verifies := func(b []byte, room RoomID) bool {
		s, err := DecodeSignal(b)
		got, ok := s.(*Attestation)
		return err == nil && ok && got.Verify(room)
	}
	encoded := EncodeSignal(a)
	if !verifies(encoded, room) || verifies(encoded, RoomID{2}) {
		t.Fatal("the signature must hold for its room alone")
	}
	for i := range encoded {
		encoded[i] ^= 1
		if verifies(encoded, room) {
			t.Errorf("byte %d is not signed", i)
		}
		encoded[i] ^= 1
	}
}
