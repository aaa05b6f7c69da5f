package ordering

import (
	"bytes"
	"crypto/ed25519"
	"maps"
	"reflect"
	"strings"
	"testing"
)

func entryMarkOf(name string, chains int) (Receipt, Vector) {
	read := Vector{}
	for i := range chains {
		read[Origin{Device: DeviceKey{byte(i), byte(i >> 8)}}] = uint64(i + 1)
	}
	device, person := ed25519.NewKeyFromSeed(make([]byte, 32)), ed25519.NewKeyFromSeed(bytes.Repeat([]byte{1}, 32))
	return SignEntryMark(device, person, RoomID{1}, name, 7, read), read
}

func TestEntryMarkSurvivesEncodingAndLooksEmptyToOlderVersions(t *testing.T) {
	mark, read := entryMarkOf("Ben", 3)
	if !maps.Equal(mark.Entries.Vector(), read) {
		t.Fatalf("the mark names %v, want %v", mark.Entries.Vector(), read)
	}
	for _, phones := range []bool{false, true} {
		m := &Ephemeral{Receipts: []Receipt{mark}, Phones: phones}
		b := EncodeEphemeral(m)
		if got, err := DecodeEphemeral(b); err != nil || !reflect.DeepEqual(got, m) {
			t.Errorf("decoded %+v, %v", got, err)
		}
		rest, startsEmpty := bytes.CutPrefix(b, EncodeEphemeral(&Ephemeral{}))
		if !startsEmpty || rest[0] == flagPhones {
			t.Errorf("an older version would read %x", b[:3])
		}
		for n := len(emptyEphemeral) + 1; n < len(b); n++ {
			if _, err := DecodeEphemeral(b[:n]); err == nil {
				t.Fatalf("%d of %d bytes are accepted", n, len(b))
			}
		}
	}
}

func TestEntryMarkSignaturesCoverItsContent(t *testing.T) {
	mark, _ := entryMarkOf("Ben", 1)
	if !mark.Verify(RoomID{1}) || mark.Verify(RoomID{2}) {
		t.Error("the mark is not valid in exactly its own room")
	}
	other, _ := entryMarkOf("Ben", 2)
	for name, change := range map[string]func(*Receipt){
		"version": func(r *Receipt) { r.Version++ },
		"entries": func(r *Receipt) { r.Entries = other.Entries },
		"kind":    func(r *Receipt) { r.UpTo, r.Version = r.Version, 0 },
	} {
		forged := mark
		change(&forged)
		if forged.Verify(RoomID{1}) {
			t.Errorf("a mark with another %s is valid", name)
		}
	}
}

func TestEphemeralsSeparatesKindsAndKeepsLimits(t *testing.T) {
	name := strings.Repeat("n", MaxName)
	large, _ := entryMarkOf(name, MaxMarkedChains+10)
	small, _ := entryMarkOf(name, 1)
	var receipts []Receipt
	for range 100 {
		receipts = append(receipts, Receipt{Name: name, UpTo: 1, Order: 1}, small)
	}
	receipts = append(receipts, large, large, large)
	decoded := 0
	for _, m := range Ephemerals(receipts, true) {
		got, err := DecodeEphemeral(EncodeEphemeral(m))
		if err != nil || !reflect.DeepEqual(got, m) {
			t.Fatalf("a message with %d receipts does not survive: %v", len(m.Receipts), err)
		}
		decoded += len(got.Receipts)
	}
	if decoded != len(receipts) {
		t.Errorf("%d of %d receipts arrive", decoded, len(receipts))
	}
}
