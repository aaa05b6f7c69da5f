package packed

import (
	"bytes"
	"crypto/sha256"
	"slices"
	"testing"

	"tertulia/ordering"
)

// A member can sign any bytes, and all that decode must come back.
func TestPackRoundTripsEntriesWithAnyByteChanged(t *testing.T) {
	key, words := ordering.RoomKey{7}, Words{"Ana", "Hello."}
	s := shared{keyID: key.ID(), key: key}
	build := func(plain []byte) ordering.Entry {
		e := ordering.Entry{
			Seq: 2, TS: 3, WallMS: -1, Kind: ordering.LineMessage,
			Deps:   []ordering.Ref{{EntryID: ordering.EntryID{Origin: ordering.Origin{Device: ordering.DeviceKey{1}}, Seq: 1}}},
			Client: &ordering.Stamp{ID: "00000000-aaaa-4aaa-8aaa-aaaaaaaaaaaa", Hash: sha256.Sum256(plain)},
		}
		nonce := new(key.Nonce(placeOf(&e), e.Client.Hash))[:]
		e.Body = s.cipher().Seal(slices.Concat(s.keyID[:], nonce), nonce, plain, placeOf(&e))
		return e
	}
	plain := simplePayload(nil, words)
	all := changed(ordering.Seal(build(plain)).Bytes())
	for _, p := range changed(plain) {
		all = append(all, ordering.Seal(build(p)).Bytes())
	}
	e := build(plain)
	for _, e.Body = range changed(e.Body) {
		all = append(all, ordering.Seal(e).Bytes())
	}
	forms := make(map[byte]bool)
	for _, whole := range all {
		e, err := ordering.DecodeEntry(whole)
		if err != nil || e.Client == nil {
			continue
		}
		s.person, s.room, s.origin = e.Client.Key, e.Room, e.Origin
		stored := pack(e, &s, words)
		if again, err := unpack(stored, &s, e.Seq, words); err != nil || !bytes.Equal(again, whole) {
			t.Fatalf("%x comes back as %x: %v", whole, again, err)
		}
		forms[stored[0]] = true
	}
	if len(forms) < 5 {
		t.Errorf("only the forms %v were tried", forms)
	}
}

// changed returns b with each bit flipped, and cut at each byte.
func changed(b []byte) (all [][]byte) {
	for i := range b {
		all = append(all, b[:i])
		for bit := range 8 {
			all = append(all, slices.Concat(b[:i], []byte{b[i] ^ 1<<bit}, b[i+1:]))
		}
	}
	return all
}
