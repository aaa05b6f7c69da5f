package web

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/wake"
	"tertulia/internal/locale"
	"tertulia/internal/locale/zone"
	"tertulia/internal/testing/testenv"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/internal/web/reader"
	"tertulia/internal/web/view"
	"tertulia/internal/web/webtest"
)

// shown is what a page displays.
type shown struct {
	Head   view.Head
	Rows   []view.Row
	Docked []*cardview.View `json:",omitempty"`
}

// twin is a phone, and beside it a session of the same person that shares nothing with any other.
type twin struct {
	h       *host
	who     webtest.Person
	page    phone
	look    object
	own     *present.Session
	ctx     context.Context // of the person
	changed wake.Signal
	calls   int

	mu       sync.Mutex
	onPage   shown
	snapshot *present.Snapshot // of the session of its own
	alone    func() shown      // converts snapshot
	answered int
	notified [2]string // the titles of the last notifications: on the page, and alone
}

func (h *host) twin(who webtest.Person) *twin {
	w := &twin{h: h, who: who, page: h.enter(h.address.URL, who), changed: wake.New()}
	_, code, _ := strings.Cut(h.address.URL, "/#")
	visit := must(h.Visit(h.ctx, chat.Pass{Secret: code[chat.PhoneCodeKey:], Seed: sha256.Sum256([]byte(who.Name))}, nil))
	w.ctx, w.look = chat.WithGuest(h.ctx, visit.Guest), w.page.Look()
	lang, place := locale.Match(who.Lang), zone.OfReader(who.Zone, 0)
	now := func() time.Time { return time.Now().In(place) }
	w.own = present.Open((&reader.RoomCaches{Node: h.Node}).NewPhone(w.ctx, h.room.ID, visit.Person, place, reader.Mark{}), nil, lang, func(f func()) { f() })
	w.own.Now, w.own.OnFailure, w.own.OnRefused = now, func(error) {}, func(chat.Draft, error) {}
	w.own.OnNotify = func(n present.Notification) { w.update(func() { w.notified[1] = n.Title }) }
	w.own.OnSnapshot = func(s *present.Snapshot) { w.update(func() { w.snapshot = s }) }
	w.alone = func() shown {
		u := (&view.Screen{Lang: lang, Guest: visit.Person.ID, Now: now}).Update(w.snapshot)
		all := shown{Head: *u.Head, Docked: w.snapshot.Cards.Docked}
		h.ok(json.Unmarshal(u.Rows, &all.Rows))
		return all
	}
	w.own.SetPageSize(pageMessages)
	w.own.Resume(h.room.ID, "")
	var running sync.WaitGroup
	running.Go(func() { w.own.Run(w.ctx) })
	running.Go(func() {
		for p := w.page; p.Next() == nil; {
			w.update(func() {
				w.onPage, w.answered, w.notified[0] = shown{p.Head, p.Rows, p.Docked}, max(w.answered, p.Answer.ID), p.Notify.Title
			})
		}
	})
	h.t.Cleanup(func() {
		w.own.End()
		w.page.Close()
		running.Wait()
	})
	// A session that opens the room after a new message stops at that message, and no front end scrolls it on.
	w.until(func() string {
		if w.snapshot == nil || w.snapshot.Room != h.room.ID {
			return "the session of its own has not opened the room"
		}
		return ""
	})
	w.setSeen(true)
	return w
}

func (w *twin) update(change func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	change()
	w.changed.Wake()
}

// until waits until holds returns "", and otherwise fails with what it returns.
func (w *twin) until(holds func() string) {
	w.h.t.Helper()
	for {
		w.mu.Lock()
		fault := holds()
		w.mu.Unlock()
		if fault == "" {
			return
		}
		select {
		case <-w.changed:
		case <-w.h.ctx.Done():
			w.h.t.Fatalf("%s: %s", w.who.Name, fault)
		}
	}
}

// call makes a call on the page, and waits for the answer, which may be a refusal.
func (w *twin) call(c object) {
	w.calls++
	c["id"] = w.calls
	w.h.ok(w.page.Say(c))
	w.until(func() string {
		if w.answered < w.calls {
			return fmt.Sprint("no answer to ", c)
		}
		return ""
	})
}

func (w *twin) setSeen(seen bool) {
	w.look["seen"] = seen
	w.call(w.look)
	w.own.SetSeen(seen)
}

// wantSame waits until the page and the session of its own show the same, with marker as a final message.
func (w *twin) wantSame(marker string) {
	w.h.t.Helper()
	w.until(func() string {
		if w.snapshot == nil || !slices.ContainsFunc(w.snapshot.Rows, func(r rowview.Row) bool { return r.Body == marker && !r.Tentative }) ||
			!slices.ContainsFunc(w.onPage.Rows, func(r view.Row) bool { return r.Text == marker && !r.Tail }) {
			return marker + " is not final"
		}
		alone := w.alone()
		got, want := must(json.Marshal(w.onPage)), must(json.Marshal(alone))
		at := 0
		for at < min(len(got), len(want)) && got[at] == want[at] {
			at++
		}
		around := func(text []byte) []byte { return text[max(at-300, 0):min(at+300, len(text))] }
		if at < max(len(got), len(want)) || w.own.Seen() == (alone.Head.Unread != "") {
			return fmt.Sprintf("after %q, with seen %v, the page shows\n%s\nand alone\n%s", marker, w.own.Seen(), around(got), around(want))
		}
		return ""
	})
}

// hall does random things in a room with several twins.
type hall struct {
	*host
	random   *rand.Rand
	twins    []*twin
	messages []string // ids of those that phones may answer or change
	poll     string
}

// act does one thing as the person of w, or as the host.
func (h *hall) act(w *twin, step int) {
	recent := h.messages[max(len(h.messages)-60, 0):]
	target, other := recent[h.random.IntN(len(recent))], h.twins[h.random.IntN(len(h.twins))].who.Name
	d := chat.Draft{Room: h.room.ID, Text: fmt.Sprint("text ", step)}
	switch h.random.IntN(14) {
	case 0:
		w.setSeen(!w.own.Seen())
		return
	case 1:
		d.Text = "What do you say, @" + other + "?"
	case 2:
		d.Text = "As " + strings.ToUpper(other) + " has said"
	case 3, 4:
		d.ReplyTo = target
	case 5, 6:
		d.Kind, d.ReplyTo, d.Text = chat.KindReacted, target, rowview.UsualReactions[h.random.IntN(2)]
	case 7:
		d.Kind, d.ReplyTo, d.Text = []chat.Kind{chat.KindPinned, chat.KindDeleted}[h.random.IntN(2)], target, ""
	case 8:
		if h.poll == "" {
			h.poll = h.open(h.room.ID, chat.CardSpec{Type: chat.CardPoll, Title: "Lunch?", Options: []string{"Yes", "No"}})
		} else if h.random.IntN(3) == 0 {
			h.move(h.poll, chat.Move{Do: chat.DoClose})
			h.until("the result is posted", func(r chat.Room) bool { return r.Last.Result != nil && r.Last.State == chat.Final })
			h.poll = ""
		}
		return
	case 9, 10:
		d.Kind, d.ReplyTo, d.Text, d.Move = chat.KindMove, h.poll, "", &chat.Move{Do: chat.DoVote, Choices: []int{1 + h.random.IntN(2)}}
	case 11:
		h.phone(fmt.Sprint("Latecomer ", step))
		return
	case 12:
		for i := range 15 { // moves the older messages out of the pages
			h.say(fmt.Sprint("filler ", step, i))
		}
		return
	}
	ctx := h.ctx
	if d.Move != nil || w.own.Seen() && h.random.IntN(3) == 0 {
		ctx = w.ctx // as on another page of that person
	}
	if sent, err := h.Send(ctx, d); err == nil && !d.Kind.Changes() { // some changes are refused
		h.messages = append(h.messages, sent.ID)
	}
}

func TestSharedSessionViewMatchesUnsharedSession(t *testing.T) {
	for seed := range testenv.Rounds(uint64(3)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			h := &hall{host: newHost(t), random: rand.New(rand.NewPCG(seed, 49))}
			h.messages = []string{h.say("Welcome")}
			for i, name := range []string{"Kim", "Lee", "Kim Lee", "Noa", "Max", "Rui", "Zoé"} {
				h.twins = append(h.twins, h.twin(webtest.Person{Name: name, Lang: []string{"en", "pt-BR"}[i/5], Zone: []string{"Asia/Tokyo", "America/Lima"}[i/4%2*(1-i/5)]}))
			}
			for step := range 40 {
				marker := fmt.Sprint("step ", step)
				if step > 0 {
					h.act(h.twins[h.random.IntN(len(h.twins))], step)
				}
				h.messages = append(h.messages, h.say(marker))
				for _, w := range h.twins {
					w.wantSame(marker)
				}
			}
		})
	}
}

func TestSharedSessionNotifiesOnlyOfUnseenMessages(t *testing.T) {
	h := newHost(t)
	twins := []*twin{h.twin(webtest.Person{Name: "Kim"}), h.twin(webtest.Person{Name: "Lee"}), h.twin(webtest.Person{Name: "Noa"})}
	say := func(text string) {
		h.say(text)
		for _, w := range twins {
			w.wantSame(text)
		}
	}
	for i := range pageMessages + 5 {
		say(fmt.Sprint("read ", i))
	}
	for _, w := range twins {
		w.setSeen(false)
	}
	say("missed")
	for _, w := range twins {
		w.until(func() string {
			if w.notified != [2]string{"Garden", "Garden"} || w.onPage.Head.Unread != "1" {
				return fmt.Sprintf("the notifications are %q, with %q unread", w.notified, w.onPage.Head.Unread)
			}
			return ""
		})
	}
}
