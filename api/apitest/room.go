package apitest

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
)

// room orders the messages that the fake node stores for one room.
type room struct {
	chat.Room
	fake       *fakenode.Node
	arrivals   uint64                  // number of messages put so far
	duplicates []chat.Message          // hidden, because they repeat a final message
	skipped    []uint64                // indexes passed to Skip
	sent       map[string]chat.Message // by client id
}

// shown returns the messages by position. The first FinalIndex of them are final.
func (r *room) shown() []chat.Message { return r.fake.Messages[r.ID] }

// put stores m as written by the node origin.
func (r *room) put(origin string, m chat.Message) chat.Message {
	r.arrivals++
	m.Arrival = r.arrivals
	m.Position = chat.BeforeTentative + hex.EncodeToString([]byte(cmp.Or(m.Position, fmt.Sprintf("p%08d", m.Arrival))))
	m.ID = cmp.Or(m.ID, fmt.Sprintf("%s/%d", origin, m.Arrival))
	m.Room, m.RoomID = r.Name, r.ID
	m.Kind = cmp.Or(m.Kind, chat.KindText)
	m.Origin = cmp.Or(m.Origin, origin)
	m.Lamport = m.Arrival
	m.Time = Start.Add(time.Duration(m.Arrival) * time.Second)
	final := m.State == chat.Final
	m.State = chat.Tentative
	if r.original(&m) != nil {
		r.duplicates = append(r.duplicates, m)
		return m
	}
	at, _ := slices.BinarySearchFunc(r.shown(), m.Position, func(o chat.Message, p string) int {
		return strings.Compare(o.Position, p)
	})
	r.fake.Messages[r.ID] = slices.Insert(r.shown(), at, m)
	if final {
		return r.finalise(m.ID)
	}
	return m
}

// finalise gives a tentative message the next index and hides its duplicates. It returns the message.
func (r *room) finalise(id string) chat.Message {
	tentative := r.shown()[r.FinalIndex:]
	at := fakenode.IndexOf(tentative, id)
	if at < 0 {
		return *r.message(id)
	}
	m := tentative[at]
	r.FinalIndex++
	fakenode.Finalize(&m, r.FinalIndex)
	m.Hash = cmp.Or(m.Hash, fmt.Sprintf("%064x", m.Index))
	copy(tentative[1:], tentative[:at])
	tentative[0] = m
	for i := len(r.shown()) - 1; i >= int(r.FinalIndex) && m.ClientID != ""; i-- {
		if o := &r.shown()[i]; repeats(o, &m) {
			r.duplicates = append(r.duplicates, *o)
			r.fake.Messages[r.ID] = slices.Delete(r.shown(), i, i+1)
		}
	}
	return m
}

// finals returns up to limit final messages that follow the index after.
func (r *room) finals(after uint64, limit int) []chat.Message {
	list := []chat.Message{}
	for i := after; i < r.FinalIndex && len(list) < limit; i++ {
		if !slices.Contains(r.skipped, i+1) {
			list = append(list, r.shown()[i])
		}
	}
	return list
}

// original returns the final message that m repeats, or nil. A message without a client id repeats nothing.
func (r *room) original(m *chat.Message) *chat.Message {
	finals := r.shown()[:r.FinalIndex]
	for i := 0; i < len(finals) && m.ClientID != ""; i++ {
		if repeats(m, &finals[i]) {
			return &finals[i]
		}
	}
	return nil
}

// repeats reports whether a and b are the same message, submitted twice.
func repeats(a, b *chat.Message) bool {
	return a.ClientID == b.ClientID && a.SenderID == b.SenderID && a.Text == b.Text
}

// message returns a shown or hidden message. It panics if the id is unknown.
func (r *room) message(id string) *chat.Message {
	if at := fakenode.IndexOf(r.duplicates, id); at >= 0 {
		return &r.duplicates[at]
	}
	return &r.shown()[fakenode.IndexOf(r.shown(), id)]
}
