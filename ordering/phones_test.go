package ordering

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"reflect"
	"strings"
	"testing"
)

func aServing() Serving {
	return Serving{
		Page:      Page{Key: [10]byte{1}, Port: 23456, TLS: true, URL: "https://chat.example.org"},
		Addresses: []Address{{Hash{2}, 3}}, Askers: []Asker{{PersonKey{4}, "Kim"}}, Answers: []Answer{{PersonKey{5}, true}},
	}
}

func TestNoticeSignatureCoversRoomAndVersion(t *testing.T) {
	s := aServing()
	n := SignNotice(ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)), RoomID{1}, 7, append(s.Encode(), "later"...))
	if got, err := DecodeServing(n.Data); err != nil || !reflect.DeepEqual(got, s) || !n.Verify(RoomID{1}) {
		t.Errorf("it reads %+v, %v", got, err)
	}
	newer := *n
	newer.Version++
	if n.Verify(RoomID{2}) || newer.Verify(RoomID{1}) {
		t.Error("the signature holds for something else")
	}
}

func TestServingEncodesPresentListAfterOlderFields(t *testing.T) {
	earlier, nobody, two := aServing(), aServing(), aServing()
	nobody.HasPresent, two.HasPresent, two.Present = true, true, []PersonPrefix{{6}, {7}}
	for _, s := range []Serving{earlier, nobody, two} {
		if got, err := DecodeServing(s.Encode()); err != nil || !reflect.DeepEqual(got, s) || !bytes.HasPrefix(s.Encode(), earlier.Encode()) {
			t.Errorf("%+v reads %+v, %v", s, got, err)
		}
	}
}

func TestLargestServingPayloadFitsInNoticeAndOversizedListsAreRefused(t *testing.T) {
	most := Serving{Page: Page{URL: strings.Repeat("u", MaxPageURL)}, Addresses: make([]Address, MaxAddresses), Answers: make([]Answer, MaxAnswers)}
	most.HasPresent, most.Present = true, make([]PersonPrefix, MaxPresent)
	for range MaxAskers {
		most.Askers = append(most.Askers, Asker{Name: strings.Repeat("n", MaxName)})
	}
	if _, err := DecodeServing(most.Encode()); err != nil || len(most.Encode()) > MaxNotice {
		t.Errorf("%d bytes, %v", len(most.Encode()), err)
	}
	for i, more := range []func(*Serving){
		func(s *Serving) { s.Page.URL += "u" },
		func(s *Serving) { s.Addresses = append(s.Addresses, Address{}) },
		func(s *Serving) { s.Askers = append(s.Askers, Asker{Name: "Kim"}) },
		func(s *Serving) { s.Answers = append(s.Answers, Answer{}) },
	} {
		s := most
		more(&s)
		if _, err := DecodeServing(s.Encode()); !errors.Is(err, ErrOversize) {
			t.Errorf("list %d: %v", i, err)
		}
	}
}

func TestDismissalRoundTripsAndIsDistinctFromDecision(t *testing.T) {
	want := Dismissal{By: "Ana", Person: PersonKey{1}, Name: "Kim"}
	e := &Entry{Kind: LineDecision, Body: want.Encode()}
	if got, ok := e.Dismissal(); !ok || got != want {
		t.Errorf("it reads %+v", got)
	}
	if d, err := DecodeDecision(e.Body); !errors.Is(err, ErrUnknown) || d.Deed != Dismiss {
		t.Errorf("as a decision it reads %+v, %v", d, err)
	}
	e.Body = Decision{Deed: Expel, By: "Ana", Name: "Kim"}.Encode()
	if _, ok := e.Dismissal(); ok {
		t.Error("the removal of a member reads as a dismissal")
	}
}

func TestPhonesEphemeralHasEmptyEphemeralPrefixAndFitsLimit(t *testing.T) {
	full := &Ephemeral{Phones: true, Typing: &Typing{Name: strings.Repeat("n", MaxName)}}
	for range MaxReceipts {
		full.Receipts = append(full.Receipts, Receipt{Name: full.Typing.Name, UpTo: 1})
	}
	if b := EncodeEphemeral(full); !bytes.HasPrefix(b, EncodeEphemeral(&Ephemeral{})) || len(b) > MaxEphemeral {
		t.Errorf("its %d bytes begin with %x", len(b), b[:4])
	}
}

// FuzzDecodePhones checks that no input causes a panic, and that what was read begins the input when it is written.
func FuzzDecodePhones(f *testing.F) {
	s := aServing()
	f.Add(s.Encode())
	f.Add(s.Encode()[:40])
	f.Add(append(make([]byte, 17), 0xff, 0xff, 0xff, 0xff))
	f.Add(Dismissal{By: "Ana", Name: "Kim"}.Encode())
	f.Add(EncodeEphemeral(&Ephemeral{Phones: true, Typing: &Typing{Name: "Kim"}}))
	f.Fuzz(func(t *testing.T, b []byte) {
		if s, err := DecodeServing(b); err == nil && !bytes.HasPrefix(b, s.Encode()) {
			t.Errorf("%+v", s)
		}
		if d, ok := (&Entry{Kind: LineDecision, Body: b}).Dismissal(); ok && !bytes.HasPrefix(b, d.Encode()) {
			t.Errorf("%+v", d)
		}
		if m, err := DecodeEphemeral(b); err == nil && !bytes.HasPrefix(b, EncodeEphemeral(m)) {
			t.Errorf("%+v", m)
		}
	})
}
