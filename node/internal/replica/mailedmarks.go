package replica

import (
	"context"
	"errors"
	"slices"

	"tertulia/node/internal/roomkey"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// This file encrypts and decrypts the read marks that members leave at a mailbox, together with their notices about phones (M15).

// sealOverhead is an upper bound of the bytes that encryption adds.
const sealOverhead = 128

// MarkSet is a set of read marks, identified without their signatures.
type MarkSet map[markID]bool

type markID struct {
	key      roomview.ReaderKey
	progress uint64
	order    uint32
}

func (s MarkSet) add(marks []ordering.Receipt) {
	for i := range marks {
		s[markID{roomview.KeyOfReceipt(&marks[i]), marks[i].Progress(), marks[i].Order}] = true
	}
}

// MailedNotices is the encoded notices that are sealed together with the read marks.
type MailedNotices struct {
	Encoded []byte
	HasNews bool // the mailbox lacks one of them
}

// SealMarks returns the read marks and the notices to leave at a mailbox, encrypted into at most limit bytes, and the set of
// the marks. sealed is nil if the marks cannot be sent yet, or if nothing is new. A mark is not new if it is in known, or from a
// connected device, which leaves its own.
func (r *Room) SealMarks(ctx context.Context, known MarkSet, notices MailedNotices, limit int) (sealed []byte, sent MarkSet, err error) {
	type snapshot struct {
		isReady  bool
		messages []*ordering.Ephemeral
		key      ordering.RoomKey
	}
	s, err := ask(ctx, r.calls, func() snapshot {
		if key, ok := r.keys.Current(); ok && len(r.presence.Unkept) == 0 {
			return snapshot{true, r.presence.marksForMailbox(), key}
		}
		return snapshot{}
	})
	if !s.isReady {
		return nil, nil, err
	}
	sent = make(MarkSet)
	var plain ordering.Encoder
	plain.Bytes(notices.Encoded)
	for _, m := range s.messages {
		encoded := ordering.EncodeEphemeral(m)
		if len(plain.B)+len(encoded)+sealOverhead <= limit {
			plain.Bytes(encoded)
			sent.add(m.Receipts)
		}
	}
	connected := r.View().Connected
	hasNews := notices.HasNews
	for id := range sent {
		hasNews = hasNews || !known[id] && !slices.Contains(connected, id.key.Device)
	}
	if !hasNews {
		return nil, nil, nil
	}
	return roomkey.EncryptMarks(s.key, plain.B, r.ID, r.Host.Device), sent, nil
}

// marksForMailbox returns the marks that this device has signed. In a small room, they are followed by those of the
// other members. It returns nothing while a request is unanswered.
func (p *presence) marksForMailbox() []*ordering.Ephemeral {
	v := p.View()
	if v.Private() && !v.Pair.Agreed {
		return nil
	}
	isOwn := func(x *ordering.Receipt) bool { return x.Device == p.Host.Device && !p.isHidden(x) }
	messages := p.Select(isOwn)
	if len(v.Member) > roomview.SmallRoom {
		return messages
	}
	isOfOther := func(x *ordering.Receipt) bool { return x.Device != p.Host.Device && v.Member[x.Device] }
	return append(messages, p.Select(isOfOther)...)
}

// ReceiveSealedMarks records the read marks that the device from has left at a mailbox, and adds them to known. It returns
// the encoded notices. retry is true if the room lacks the key, that member or a phone user so far. Marks that are malformed are ignored.
func (r *Room) ReceiveSealedMarks(
	ctx context.Context,
	from ordering.DeviceKey,
	sealed []byte,
	known MarkSet,
) (notices []byte, retry bool, err error) {
	v := r.View()
	plain, err := r.keys.Ring.DecryptMarks(sealed, r.ID, from)
	if errors.Is(err, roomkey.ErrNoKey) || !v.Member[from] {
		return nil, true, nil
	}
	isUnknownPhone := func(x ordering.Receipt) bool { return v.Phones.Find(x.Person) == nil }
	d := ordering.Decoder{B: plain}
	notices = d.Bytes(len(plain))
	for d.Err == nil && len(d.B) > 0 {
		m, invalid := ordering.DecodeEphemeral(d.Bytes(ordering.MaxEphemeral))
		if invalid != nil {
			break
		}
		known.add(m.Receipts)
		retry = retry || m.Phones && slices.ContainsFunc(m.Receipts, isUnknownPhone)
		good := r.presence.verifiedNews(v, m.Receipts)
		if len(good) == 0 {
			continue
		}
		if err := r.calls.post(ctx, func() { r.presence.receive(r.Host.Now(), from, good, m.Phones) }); err != nil {
			return nil, true, err
		}
	}
	return notices, retry, nil //nolint:nilerr // asking again would bring the same malformed marks
}

func (r *Room) notifyMarks() {
	if r.OnMarks != nil {
		r.OnMarks(r)
	}
}
