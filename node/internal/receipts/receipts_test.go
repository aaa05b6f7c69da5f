package receipts

import (
	"testing"
	"time"

	"tertulia/node/internal/people"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

func TestEarlyReceiptQueueIsBounded(t *testing.T) {
	p := NewBook()
	one := func(i int, upTo uint64) ordering.Receipt {
		return ordering.Receipt{Device: ordering.DeviceKey{byte(i), byte(i >> 8)}, Name: "Ana", UpTo: upTo}
	}
	for i := range maxEarly + 1 {
		p.hold(ordering.DeviceKey{9}, one(i, 2))
	}
	p.hold(ordering.DeviceKey{9}, one(0, 3))
	p.hold(ordering.DeviceKey{9}, one(1, 1))
	if len(p.Early) != maxEarly {
		t.Errorf("%d wait", len(p.Early))
	}
	for i := range maxReadersDevice + 1 {
		p.hold(ordering.DeviceKey{9}, ordering.Receipt{Device: ordering.DeviceKey{0}, Person: ordering.PersonKey{byte(i)}, UpTo: 1})
	}
	p.Admit(time.Unix(1, 0), func(r ordering.Receipt) bool {
		return r.Device == ordering.DeviceKey{0} || r.Device == ordering.DeviceKey{1}
	})
	first, second := p.Receipts[roomview.ReaderKey{Device: ordering.DeviceKey{0}}], p.Receipts[roomview.ReaderKey{Device: ordering.DeviceKey{1}}]
	if len(p.Receipts) != 2 || first.UpTo != 3 || second.UpTo != 2 || first.from != (ordering.DeviceKey{9}) || len(p.Early) != maxEarly-2 || p.Due.IsZero() {
		t.Errorf("%+v, %+v; %d wait", first, second, len(p.Early))
	}
}

func TestReadersPerDeviceAreLimited(t *testing.T) {
	p := NewBook()
	now := time.Unix(1, 0)
	for i := range maxReadersDevice + 1 {
		r := ordering.Receipt{Device: ordering.DeviceKey{1}, Person: ordering.PersonKey{byte(i)}, Name: "Ana", UpTo: 1}
		p.Take(now, r.Device, r)
		if _, took := p.Receipts[roomview.ReaderKey{Device: r.Device, Person: r.Person}]; took != (i < maxReadersDevice) {
			t.Errorf("the %dth person: taken %t", i+1, took)
		}
	}
	p.Take(now, ordering.DeviceKey{1}, ordering.Receipt{Device: ordering.DeviceKey{1}, Name: "Ana", UpTo: 2})
	if p.Receipts[roomview.ReaderKey{Device: ordering.DeviceKey{1}}].UpTo != 2 {
		t.Error("a known person reads no further")
	}
}

func TestReceiptsAreRateLimitedAndSentOnlyToPeersLackingThem(t *testing.T) {
	p := NewBook()
	self, b, c := ordering.DeviceKey{1}, ordering.DeviceKey{2}, ordering.DeviceKey{3}
	now := time.Unix(100, 0)
	p.Take(now, self, ordering.Receipt{Device: self, Name: "Ana", UpTo: 1})
	p.Take(now, b, ordering.Receipt{Device: b, Name: "Bea", UpTo: 1})
	if !p.Due.Equal(now) {
		t.Errorf("the first is due at %s", p.Due)
	}
	shown := func(string) bool { return false }
	names := func(d ordering.DeviceKey, hears []ordering.DeviceKey) string {
		list, _ := p.Unsent(d, hears, self, func(r *ordering.Receipt) bool { return shown(r.Name) })
		s := ""
		for _, r := range list {
			s += r.Name
		}
		return s
	}
	if got := names(b, nil); got != "Ana" {
		t.Errorf("to Bea's device: %q", got)
	}
	if got := names(c, []ordering.DeviceKey{self, b}); got != "Ana" {
		t.Errorf("to who hears Bea's device: %q", got)
	}
	if got := names(c, nil); got != "" {
		t.Errorf("once more: %q", got)
	}
	p.ResendAll(now)
	shown = func(name string) bool { return name == "Ana" }
	if got := names(c, nil); got != "Bea" {
		t.Errorf("without what is hidden: %q", got)
	}
	p.Due, p.Last = time.Time{}, now
	p.Take(now.Add(time.Millisecond), self, ordering.Receipt{Device: self, Name: "Ana", UpTo: 2})
	if want := now.Add(ReceiptsEvery); !p.Due.Equal(want) {
		t.Errorf("the next is due at %s, want %s", p.Due, want)
	}
	for i := range 3 * ordering.MaxReceipts {
		d := ordering.DeviceKey{9, byte(i)}
		p.Take(now, d, ordering.Receipt{Device: d, Name: "x", UpTo: 1})
	}
	total := 0
	for more := true; more; {
		var list []ordering.Receipt
		if list, more = p.Unsent(b, nil, self, func(*ordering.Receipt) bool { return false }); len(list) > ordering.MaxReceipts {
			t.Fatalf("%d at once", len(list))
		}
		total += len(list)
	}
	if total != 3*ordering.MaxReceipts+1 {
		t.Errorf("%d were told", total)
	}
}

func TestTypingIndicatorEndsOnTimeoutOrOwnMessage(t *testing.T) {
	p := NewBook()
	now, d := time.Unix(100, 0), ordering.DeviceKey{2}
	ana := ordering.Typing{Person: ordering.PersonKey{7}, Name: "Ana"}
	p.SetTyping(now, d, ana)
	if got := p.Typists(people.PersonOf); len(got) != 1 || got[0].Name != "Ana" {
		t.Fatalf("writing: %+v", got)
	}
	if at := p.Deadline(); !at.Equal(now.Add(typingTTL)) {
		t.Errorf("looked at again at %s", at)
	}
	p.SetTyping(now.Add(TypingEvery), d, ana)
	p.Expire(now.Add(typingTTL))
	if len(p.Typists(people.PersonOf)) != 1 {
		t.Error("who goes on writing is forgotten")
	}
	p.Expire(now.Add(TypingEvery + typingTTL))
	if len(p.Typists(people.PersonOf)) != 0 {
		t.Error("who stopped is still writing")
	}
	p.SetTyping(now, d, ana)
	p.ClearTyping(d, ordering.PersonKey{8})
	if len(p.Typists(people.PersonOf)) != 1 {
		t.Error("another's words end it")
	}
	p.ClearTyping(d, ana.Person)
	if len(p.Typists(people.PersonOf)) != 0 {
		t.Error("her own words do not end it")
	}
	p.Take(now, ordering.DeviceKey{1}, ordering.Receipt{Device: ordering.DeviceKey{1}, Person: ana.Person, Name: "Ana", UpTo: 1})
	p.SetTyping(now, d, ana)
	if len(p.Typists(people.PersonOf)) != 0 {
		t.Error("a device writes in the name of another's person")
	}
}

func TestPhoneReceiptsAndTypingHaveSeparateLimitsAndLowerPriority(t *testing.T) {
	p := NewBook()
	now, self, peer, host := time.Unix(100, 0), ordering.DeviceKey{1}, ordering.DeviceKey{2}, ordering.PersonKey{1}
	p.IsPhone = func(k roomview.ReaderKey) bool { return k.Person != host }
	for i := range maxPhoneReaders + 1 {
		r := ordering.Receipt{Device: self, Person: ordering.PersonKey{2, byte(i), byte(i >> 8)}, UpTo: 1}
		p.Take(now, self, r)
		p.hold(self, r)
		p.LocalTyping(now, self, ordering.Typing{Person: r.Person}, true)
	}
	own := ordering.Receipt{Device: self, Person: host, UpTo: 1}
	p.Take(now, self, own)
	p.hold(self, own)
	if told := p.LocalTyping(now, self, ordering.Typing{Person: host}, true); told == nil || told.Phones || len(p.Typing) != maxPhoneTypists+1 {
		t.Errorf("%d are writing, and members are told %+v", len(p.Typing), told)
	}
	if len(p.Receipts) != maxPhoneReaders+1 || len(p.Early) != maxPhoneReaders+1 {
		t.Errorf("%d receipts, and %d early ones", len(p.Receipts), len(p.Early))
	}
	var all []*ordering.Ephemeral
	for more := true; more; {
		var list []*ordering.Ephemeral
		list, more = p.Messages(peer, nil, self, 1, func(*ordering.Receipt) bool { return false })
		all = append(all, list...)
	}
	if first := all[0]; first.Phones || len(first.Receipts) != 1 || first.Receipts[0] != own || !all[1].Phones || len(all) != 1+maxPhoneReaders/ordering.MaxReceipts {
		t.Errorf("%d messages, the first with %d receipts", len(all), len(first.Receipts))
	}
}

func TestAPersonWhoReadOnTwoDevicesUnderTwoNamesIsOneReader(t *testing.T) {
	p := NewBook()
	for _, r := range []ordering.Receipt{
		{Device: ordering.DeviceKey{1}, Person: ordering.PersonKey{1}, Name: "Ana", UpTo: 3},
		{Device: ordering.DeviceKey{1}, Person: ordering.PersonKey{2}, Name: "Ana Maria", UpTo: 4},
		{Device: ordering.DeviceKey{2}, Person: ordering.PersonKey{1}, Name: "Aninha", UpTo: 5},
	} {
		p.Take(time.Unix(1, 0), r.Device, r)
	}
	if got := p.Readers(nil, func(ordering.DeviceKey) uint64 { return 0 }); len(got) != 2 || got[1].Name != "Aninha" || got[1].UpTo != 5 {
		t.Errorf("the readers are %+v", got)
	}
}
