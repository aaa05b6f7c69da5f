package apitest

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
)

type room struct {
	chat.Room
	shown    []*storedMessage        // by position
	arrivals []*storedMessage        // by arrival
	finals   []*storedMessage        // by index
	sent     map[string]chat.Message // by client id
}

// storedMessage is a stored message in its current state.
type storedMessage struct {
	chat.Message
	hidden bool // duplicate of a final message
}

func byPosition(l *storedMessage, position string) int { return strings.Compare(l.Position, position) }

// put stores m as written by the node origin.
func (r *room) put(origin string, m chat.Message) chat.Message {
	m.Arrival = uint64(len(r.arrivals) + 1)
	m.Position = chat.BeforeTentative + hex.EncodeToString([]byte(cmp.Or(m.Position, fmt.Sprintf("p%08d", m.Arrival))))
	m.ID = cmp.Or(m.ID, fmt.Sprintf("%s/%d", origin, m.Arrival))
	m.Room, m.RoomID = r.Name, r.ID
	m.Kind = cmp.Or(m.Kind, chat.KindText)
	m.Origin = cmp.Or(m.Origin, origin)
	m.Lamport = m.Arrival
	m.Time = Start.Add(time.Duration(m.Arrival) * time.Second)
	final := m.State == chat.Final
	m.State = chat.Tentative
	l := &storedMessage{Message: m}
	l.hidden = l.ClientID != "" && slices.ContainsFunc(r.finals, l.repeats)
	r.arrivals = append(r.arrivals, l)
	if !l.hidden {
		r.show(l)
	}
	if final {
		r.finalise(l)
	}
	return l.Message
}

func (r *room) show(l *storedMessage) {
	at, _ := slices.BinarySearchFunc(r.shown, l.Position, byPosition)
	r.shown = slices.Insert(r.shown, at, l)
}

func (r *room) hide(l *storedMessage) {
	if at, ok := slices.BinarySearchFunc(r.shown, l.Position, byPosition); ok {
		r.shown = slices.Delete(r.shown, at, at+1)
	}
}

// repeats reports whether l and o are the same message, submitted twice.
func (l *storedMessage) repeats(o *storedMessage) bool {
	return l.ClientID == o.ClientID && l.SenderID == o.SenderID && l.Text == o.Text
}

// finalise gives l the next index and hides its duplicates.
func (r *room) finalise(l *storedMessage) {
	if l.hidden {
		return
	}
	r.hide(l)
	l.State = chat.Final
	l.Index = uint64(len(r.finals) + 1)
	l.Hash = cmp.Or(l.Hash, fmt.Sprintf("%064x", l.Index))
	l.Position = fmt.Sprintf("%s%016x", chat.BeforeAll, l.Index)
	r.finals = append(r.finals, l)
	r.FinalIndex = l.Index
	r.show(l)
	// A message without a client id has no duplicates. Skip the scan, because tests store thousands of such
	// messages.
	if l.ClientID == "" {
		return
	}
	for _, o := range r.arrivals {
		if o != l && !o.hidden && o.repeats(l) {
			o.hidden = true
			r.hide(o)
		}
	}
}

// arrivalOf returns the place of a message in arrivals, -1 if it is not there.
func (r *room) arrivalOf(id string) int {
	return slices.IndexFunc(r.arrivals, func(l *storedMessage) bool { return l.ID == id })
}

// page returns the part of shown that q asks for.
func (r *room) page(q chat.PageQuery) (begin, end int, err error) {
	limit := cmp.Or(q.Limit, 100)
	switch {
	case q.After != "":
		at, found := slices.BinarySearchFunc(r.shown, q.After, byPosition)
		if found {
			at++
		}
		begin = at
	case q.Before != "":
		end, _ := slices.BinarySearchFunc(r.shown, q.Before, byPosition)
		return max(end-limit, 0), end, nil
	case q.Around != "":
		at := r.arrivalOf(q.Around)
		if at < 0 {
			return 0, 0, chat.Errorf(chat.CodeNotFound, "There is no message %q.", q.Around)
		}
		l := r.arrivals[at]
		if l.hidden {
			l = r.finals[slices.IndexFunc(r.finals, l.repeats)]
		}
		place, _ := slices.BinarySearchFunc(r.shown, l.Position, byPosition)
		begin = max(place-limit/2, 0)
	default:
		begin = max(len(r.shown)-limit, 0)
	}
	return begin, min(begin+limit, len(r.shown)), nil
}
