package web

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/web/view"
	"tertulia/internal/web/webtest"
)

func TestSendingMessageQueuedOfflineDoesNotMoveUnreadDivider(t *testing.T) {
	h := newHost(t)
	p := h.phone("Kim")
	p.call(p.Look())
	h.say("Read")
	p.final("Read")
	p.Close()
	draft := p.Draft("Written offline")
	draft["queued"], draft["written"] = true, time.Now().Add(time.Hour).UnixMilli() // the phone's clock is fast
	for i := range 3 {
		h.say(fmt.Sprint("Missed ", i))
	}

	p = h.enter(h.address.URL, webtest.Person{Name: "Kim", Read: p.Mark})
	p.call(object{"call": "send", "draft": draft})
	h.say("Later")
	p.call(object{"call": "newest"})
	p.until("it is at the end", func() bool { return p.Aim.Kind == "end" && p.Row("Later") != nil })
	if i := slices.IndexFunc(p.Rows, func(r view.Row) bool { return r.Kind == "unread" }); i < 0 || p.Rows[i+1].Text != "Missed 0" {
		t.Errorf("the divider is row %d of %+v", i, p.Rows)
	}

	draft = p.Draft("An answer")
	draft["written"] = time.Now().Add(-time.Hour).UnixMilli() // now the clock is slow
	p.call(object{"call": "send", "draft": draft})
	p.until("an answer removes the divider", func() bool {
		return !slices.ContainsFunc(p.Rows, func(r view.Row) bool { return r.Kind == "unread" })
	})
}

func TestADeletedMessageNoLongerCountsAsUnreadOnAPhone(t *testing.T) {
	h := newHost(t)
	p := h.phone("Kim")
	mistake := h.say("A mistake")
	h.say("The correction")
	p.final("The correction")
	p.until("both are unread", func() bool { return p.Head.Unread == "2" })
	must(h.Send(h.ctx, chat.Draft{Room: h.room.ID, Kind: chat.KindDeleted, ReplyTo: mistake}))
	p.until("one is unread", func() bool { return p.Head.Unread == "1" })
}

func TestADeletedMessageFarAboveTheNewestNoLongerCountsAsUnreadOnAPhone(t *testing.T) {
	h := newHost(t)
	p := h.phone("Kim")
	mistake := h.say("A mistake for @Kim")
	p.final("A mistake for @Kim")
	for i := range 120 {
		h.say(fmt.Sprint("Later ", i))
	}
	p.final("Later 119")
	p.until("all are unread", func() bool { return p.Head.Unread == "121" && p.Head.Mentioned })
	must(h.Send(h.ctx, chat.Draft{Room: h.room.ID, Kind: chat.KindDeleted, ReplyTo: mistake}))
	p.until("the deleted one does not count", func() bool { return p.Head.Unread == "120" && !p.Head.Mentioned })
}

func TestGuestReadMarkIsSharedBetweenTabs(t *testing.T) {
	h := newHost(t)
	first, second, other := h.phone("Kim"), h.phone("Kim"), h.phone("Lee")
	early := first.Mark
	h.say("One")
	h.say("Two")
	for _, p := range []phone{first, second, other} {
		p.final("Two")
		p.until("both are unread", func() bool { return p.Head.Unread == "2" })
	}
	first.call(first.Look())
	first.until("it has read both", func() bool { return first.Head.Unread == "" && first.Mark != early })
	first.call(object{"call": "read", "text": first.Mark})
	second.until("the other tab has none unread", func() bool { return second.Head.Unread == "" })

	first.call(object{"call": "read", "text": early}) // an older mark must not make messages unread again
	h.say("Three")
	for p, want := range map[phone]string{second: "1", other: "3"} {
		if p.final("Three"); p.Head.Unread != want {
			t.Errorf("%q messages are unread, want %s", p.Head.Unread, want)
		}
	}
}
