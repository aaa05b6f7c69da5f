package replica

import (
	"context"
	"errors"
	"slices"

	"tertulia/node/internal/roomkey"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// This file encrypts and decrypts the read marks that members leave at a mailbox (M15).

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

// SealMarks returns the read marks to leave at a mailbox, encrypted into at most limit bytes, and their set. sealed is nil if
// the marks cannot be sent yet, or if each is in known or from a connected device, which leaves its own.
func (r *Room) SealMarks(ctx context.Context, known MarkSet, limit int) (sealed []byte, sent MarkSet, err error) {
	type snapshot struct {
		messages []*ordering.Ephemeral
		key      ordering.RoomKey
	}
	s, err := ask(ctx, r.calls, func() snapshot {
		if key, ok := r.keys.Current(); ok {
			return snapshot{r.presence.marksForMailbox(), key}
		}
		return snapshot{}
	})
	sent = make(MarkSet)
	var plain ordering.Encoder
	for _, m := range s.messages {
		encoded := ordering.EncodeEphemeral(m)
		if len(plain.B)+len(encoded)+sealOverhead <= limit {
			plain.Bytes(encoded)
			sent.add(m.Receipts)
		}
	}
	connected := r.View().Connected
	for id := range sent {
		if !known[id] && !slices.Contains(connected, id.key.Device) {
			return roomkey.EncryptMarks(s.key, plain.B, r.ID, r.Host.Device), sent, nil
		}
	}
	return nil, nil, err
}

// marksForMailbox returns the marks that this device has signed. In a small room, they are followed by those of the
// other members. It returns nothing while a mark is not on disk yet, or a request is unanswered.
func (p *presence) marksForMailbox() []*ordering.Ephemeral {
	v := p.View()
	if len(p.Unkept) > 0 || v.Private() && !v.Pair.Agreed {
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

// ReceiveSealedMarks records the read marks that the device from has left at a mailbox, and adds them to known. retry is true
// if the room lacks the key, that member or a phone user so far. Marks that are malformed are ignored.
func (r *Room) ReceiveSealedMarks(ctx context.Context, from ordering.DeviceKey, sealed []byte, known MarkSet) (retry bool, err error) {
	v := r.View()
	plain, err := r.keys.Ring.DecryptMarks(sealed, r.ID, from)
	if errors.Is(err, roomkey.ErrNoKey) || !v.Member[from] {
		return true, nil
	}
	isUnknownPhone := func(x ordering.Receipt) bool { return v.Phones.Find(x.Person) == nil }
	for d := (ordering.Decoder{B: plain}); len(d.B) > 0; {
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
			return true, err
		}
	}
	return retry, nil
}

func (r *Room) notifyMarks() {
	if r.OnMarks != nil {
		r.OnMarks(r)
	}
}
