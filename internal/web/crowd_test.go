package web

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"

	"tertulia/chat"
	"tertulia/internal/view/present"
	"tertulia/internal/web/sealed"
	"tertulia/internal/web/webtest"
)

// cardCounter counts how often the cards are read for a person on a phone.
type cardCounter struct {
	Node
	reads atomic.Int32
}

func (n *cardCounter) Cards(ctx context.Context, q chat.CardQuery) ([]chat.Card, error) {
	if g := chat.GuestOf(ctx); g != nil && g.Key != nil {
		n.reads.Add(1)
	}
	return n.Node.Cards(ctx, q)
}

func TestPhonesWithSameViewShareCardReads(t *testing.T) {
	const crowd, messages = 20, 10
	counter := &cardCounter{}
	h := newHost(t, func(n Node, _ *Config) Node { counter.Node = n; return counter })
	var phones []phone
	for i := range crowd {
		phones = append(phones, h.phone(fmt.Sprint("Pupil ", i)))
		phones[i].call(phones[i].Look())
	}
	say := func(text string) {
		h.say(text)
		for _, p := range phones {
			p.final(text)
		}
	}
	h.open(h.room.ID, chat.CardSpec{Type: chat.CardPoll, Title: "Lunch?", Options: []string{"Yes", "No"}})
	for i := range pageMessages {
		say(fmt.Sprint("filler ", i))
	}
	before := counter.reads.Load()
	for i := range messages {
		say(fmt.Sprint("message ", i))
	}
	if reads := counter.reads.Load() - before; reads == 0 || reads >= crowd*messages/2 {
		t.Errorf("%d phones have read the cards %d times for %d messages", crowd, reads, messages)
	}
}

func TestHeartbeatsSlowDownInACrowdForThePagesThatAcceptIt(t *testing.T) {
	h := newHost(t, func(n Node, cfg *Config) Node { cfg.minCrowd = 3; return n })
	older, third := h.phone("Lee"), h.phone("Noa")
	// Kim enters last, because this page sends no heartbeats and would be away if the others were slow to join.
	recent := h.enter(h.address.URL, webtest.Person{Name: "Kim", FastBeats: true})
	recent.until("it is told of slower heartbeats", func() bool { return recent.BeatMS == int(3*sealed.Heartbeat.Milliseconds()) })
	h.say("Hello")
	if older.final("Hello"); older.BeatMS != 0 {
		t.Errorf("an older page is told of heartbeats every %d ms", older.BeatMS)
	}
	third.Close()
	recent.until("the heartbeats are fast again", func() bool { return recent.BeatMS == int(sealed.Heartbeat.Milliseconds()) })
}

func TestAuthorOnPhoneSeesReadReceiptFromAnotherPhone(t *testing.T) {
	h := newHost(t)
	author, other := h.phone("Kim"), h.phone("Lee")
	other.call(other.Look())
	author.send("Has anybody read this?")
	other.final("Has anybody read this?")
	h.say("Later")
	other.final("Later")
	author.final("Later")
	other.call(object{"call": "read", "text": other.Mark})
	author.until("its message is read", func() bool { return author.Row("Has anybody read this?").Stand == 3 })
}

func TestPageKeepsShowingNewMessagesWhenJoinLinesExceedFeedCapacity(t *testing.T) {
	h := newHost(t)
	h.say("Welcome")
	join := func(from, to int) {
		var joining sync.WaitGroup
		for i := from; i < to; i++ {
			joining.Go(func() { h.phone(fmt.Sprint("Pupil ", i)).Close() })
		}
		joining.Wait()
	}
	join(0, 3*pageMessages)
	p := h.phone("Kim")
	p.call(p.Look())
	p.call(object{"call": "older"})
	p.until("one call has loaded the message above the joins", func() bool { return p.Row("Welcome") != nil })

	join(3*pageMessages, present.FeedMessages+1)
	h.say("All here?")
	p.final("All here?")
	p.call(object{"call": "older"})
	p.until("it is told not to ask again", func() bool { return !p.Head.Older })
	h.say("Then we begin")
	if p.final("Then we begin"); p.Head.Newer {
		t.Error("the page has left the end")
	}

	look := p.Look()
	look["following"] = false
	p.call(look)
	p.until("it may scroll further up", func() bool { return p.Head.Older })
}
