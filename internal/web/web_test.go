package web

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/web/reader"
	"tertulia/internal/web/view"
	"tertulia/internal/web/webtest"
)

func TestEachPhoneSeesItsOwnMessagesAsItsOwn(t *testing.T) {
	h := newHost(t)
	kim, lee := h.phone("Kim"), h.phone("Lee")
	if kim.Door.Room != "Garden" || kim.Door.Host != "Ana" || kim.Entered.Name != "Kim" {
		t.Errorf("door %+v, entered %+v", kim.Door, kim.Entered)
	}
	kim.send("hello @Lee")
	h.say("from the desk")
	own, other := kim.final("hello @Lee"), lee.final("hello @Lee")
	if !own.Mine || own.ClientID != "hello @Lee" || own.Stand == 0 || !own.MayEdit || other.Mine || other.MayEdit || other.MayDelete || other.Name != "Kim" {
		t.Errorf("Kim has %+v, Lee has %+v", own, other)
	}
	if got := [2]int{own.Body[0].Spans[1].Mention, other.Body[0].Spans[1].Mention}; got != [2]int{1, 2} {
		t.Errorf("the mention is marked %v", got)
	}
	if kim.final("from the desk").Mine {
		t.Error("the host's message is the phone's own")
	}
	h.ok(lee.change("reacted", own.Key, "👍"))
	for _, p := range []phone{kim, lee} {
		p.until("the reaction", func() bool { return len(p.Row("hello @Lee").Reactions) == 1 })
		if mine := p.Row("hello @Lee").Reactions[0].Mine; mine != (p == lee) {
			t.Errorf("%s: the reaction is mine: %t", p.Entered.Name, mine)
		}
	}
	if err := lee.change("deleted", own.Key, ""); codeOf(err) != chat.CodeForbidden {
		t.Errorf("a phone at an administrator deletes another's message: %v", err)
	}
	members := kim.call(object{"call": "members", "room": kim.Head.Room}).Members
	if you := slices.DeleteFunc(slices.Clone(members), func(m view.Member) bool { return !strings.Contains(m.Note, "You") }); len(members) != 3 || len(you) != 1 || you[0].Title != "Kim" || !you[0].Online {
		t.Errorf("Kim sees the members %+v", members)
	}
}

func TestDraftResentAfterReloadIsDeduplicated(t *testing.T) {
	h := newHost(t)
	kim := h.phone("Kim")
	kim.send("once")
	kim.Close()
	kim = h.phone("Kim")
	kim.send("once")
	kim.send("end")
	kim.final("end")
	var texts []string
	for _, r := range kim.Rows {
		if r.Mine || r.Text == "You joined" {
			texts = append(texts, r.Text)
		}
	}
	if len(texts) != 3 || texts[1] != "once" {
		t.Errorf("the rows of Kim are %q", texts)
	}
}

func TestAPhoneComesBackToItsFirstUnreadMessage(t *testing.T) {
	for missed, count := range map[int]string{3: "3", 130: "130"} {
		t.Run(count, func(t *testing.T) {
			h := newHost(t)
			h.say("history")
			kim := h.phone("Kim")
			if kim.Head.Unread != "" || kim.Aim.Kind != "end" {
				t.Errorf("the history is news: %+v, %+v", kim.Head, kim.Aim)
			}
			kim.call(kim.Look())
			seen := h.say("seen")
			kim.until("it is read", func() bool { return reader.ParseMark(kim.Mark).ID == seen })
			kim.Close()
			first := h.say("for Kim")
			for i := range missed - 1 {
				h.say(fmt.Sprint(i))
			}
			back := h.enter(h.address.URL, webtest.Person{Name: "Kim", Read: kim.Mark})
			back.until("all missed messages are counted", func() bool { return back.Head.Unread == count })
			line := slices.IndexFunc(back.Rows, func(r view.Row) bool { return r.Kind == "unread" })
			if !back.Head.Mentioned || back.Head.Mention != first || back.Aim.Kind != "unread" || line < 0 || back.Rows[line+1].Key != first {
				t.Errorf("head %+v, aim %+v, the line is row %d", back.Head, back.Aim, line)
			}
			if stays := h.enter(h.address.URL, webtest.Person{Name: "Kim", Read: kim.Mark, At: seen}); stays.Aim.Kind != "place" || stays.Aim.Key != seen {
				t.Errorf("a page that only lost its connection goes to %+v", stays.Aim)
			}
			back.call(object{"call": "newest"})
			back.until("it is at the end", func() bool { return back.Aim.Kind == "end" })
			back.call(back.Look())
			back.until("all is read", func() bool { return back.Head.Unread == "" })
		})
	}
}

func TestMessageIsMarkedReadOnlyAfterPageConfirms(t *testing.T) {
	h := newHost(t)
	kim, own := h.phone("Kim"), h.mine()
	own.call(own.Look())
	kim.send("news")
	news := own.final("news")
	last := must(h.Room(h.ctx, h.room.ID)).Last.Position
	own.until("the session has marked it", func() bool { return reader.ParseMark(own.Mark).Position == last && own.Head.Unread == "" })
	if r := must(h.Room(h.ctx, h.room.ID)); r.Unread != 1 || r.FirstUnread != news.Key {
		t.Errorf("before the page says so, the node counts %d unread", r.Unread)
	}
	own.call(object{"call": "read", "text": own.Mark})
	h.until("it is read", func(r chat.Room) bool { return r.Unread == 0 })
	kim.until("Kim has the second tick", func() bool { return kim.Row("news") != nil && kim.Row("news").Stand == 3 })
}

func TestAPageHasItsOwnLanguageAndTimeZone(t *testing.T) {
	h := newHost(t)
	written := time.Now().UTC().Truncate(24 * time.Hour).Add(-36 * time.Hour) // at noon
	must(h.Send(h.ctx, chat.Draft{Room: h.room.ID, Text: "noon", Written: written}))
	for _, c := range []struct{ lang, zone, clock, today string }{{"pt-PT", "Asia/Kathmandu", "17:45", "Hoje"}, {"de", "../no/zone", "12:00", "Today"}} {
		p := h.enter(h.address.URL, webtest.Person{Name: c.lang, Lang: c.lang, Zone: c.zone})
		if r := p.final("noon"); r.Clock != c.clock || !strings.Contains(r.Tip, c.clock) || p.Row(c.today) == nil {
			t.Errorf("%v: clock %q, tip %q, rows %+v", c, r.Clock, r.Tip, p.Rows)
		}
	}
}

func TestGuestCannotAccessOtherRoomsOrOwnerCalls(t *testing.T) {
	h := newHost(t)
	other := must(h.CreateRoom(h.ctx, "Staff", chat.Lamport))
	file := must(h.AddFile(h.ctx, "pay.txt", strings.NewReader("secret"), chat.FileOptions{}))
	secret := must(h.Send(h.ctx, chat.Draft{Room: other.ID, Text: "secret", File: file})).ID
	kim := h.phone("Kim")
	for _, c := range []object{
		{"call": "go", "room": other.ID}, {"call": "go", "room": "Staff", "key": secret}, {"call": "members", "room": other.ID},
		{"call": "search", "room": other.ID, "text": "secret"}, {"call": "read", "text": other.ID + " 00"},
		{"call": "send", "draft": object{"clientId": "1", "room": other.ID, "text": "hi"}},
		{"call": "send", "draft": object{"clientId": "2", "room": h.room.ID, "kind": "left"}},
		{"call": "create", "text": "Mine"}, {"call": "invite", "room": h.room.ID}, {"call": "phones", "room": other.ID},
		{"call": "leave", "room": h.room.ID}, {"call": "remove", "room": h.room.ID, "key": "Kim"}, {"call": "unheard of"},
	} {
		if a, err := kim.Call(c); codeOf(err) == "" {
			t.Errorf("%v: %+v, %v", c, a, err)
		}
	}
	if hits := kim.call(object{"call": "search", "text": "secret"}).Hits; len(hits) > 0 || len(kim.Rooms) > 0 {
		t.Errorf("Kim finds %+v, and has the rooms %+v", hits, kim.Rooms)
	}
	if _, err := kim.Transfer(object{"download": object{"as": "file", "room": other.ID, "id": secret}}, nil); codeOf(err) != chat.CodeNotFound {
		t.Errorf("a file of another room: %v", err)
	}
}

func TestPageGetsErrorForWrongSecretRemovalOrRevocation(t *testing.T) {
	h := newHost(t)
	wrong := must(webtest.Open(h.ctx, h.address.URL+"a", webtest.Person{Name: "Kim"}))
	if err := wrong.Next(); codeOf(err) != chat.CodeExpired || wrong.Door.Room != "" {
		t.Errorf("a wrong secret: %v, %+v", err, wrong.Door)
	}
	kim, lee := h.phone("Kim"), h.phone("Lee")
	never := func() bool { return false }
	h.ok(h.RemoveMember(h.ctx, h.room.ID, "Kim"))
	if err := kim.Until(never); codeOf(err) != chat.CodeForbidden {
		t.Errorf("a removal: %v", err)
	}
	h.ok(h.RevokePhones(h.ctx, h.address.ID))
	if err := lee.Until(never); codeOf(err) != chat.CodeExpired {
		t.Errorf("a revoked address: %v", err)
	}
}

func TestAPhoneWaitsUntilItIsLetInFromTheOwnersPage(t *testing.T) {
	h := newHost(t)
	h.say("for members")
	h.ok(h.SetRule(h.ctx, h.room.ID, chat.RuleAsk, true))
	h.until("the rule holds", func(r chat.Room) bool { return len(r.Rules) > 0 })
	kim, own := phone{must(webtest.Open(h.ctx, h.address.URL, webtest.Person{Name: "Kim"})), t}, h.mine()
	kim.until("it waits", func() bool { return kim.Waiting != "" })
	own.until("the owner is asked", func() bool { return len(own.Head.Newcomers) == 1 })
	if len(kim.Rows) > 0 || kim.Entered.Ticket != "" {
		t.Errorf("a phone that waits has %+v", kim.Page)
	}
	own.call(object{"call": "admit", "room": h.room.ID, "key": own.Head.Newcomers[0].Key, "yes": true})
	kim.final("for members")
}

func TestOwnersPageCanCreateRoomInviteAndSearchAllRooms(t *testing.T) {
	h := newHost(t)
	h.say(strings.Repeat("filler ", 500) + "needle")
	own := h.mine()
	id := own.call(object{"call": "create", "text": "Choir"}).Room
	own.until("the new room is open", func() bool { return own.Head.Room == id && len(own.Rooms) == 2 })
	own.send("as Ana")
	if r := own.final("as Ana"); !r.Mine || r.Name != "Ana" {
		t.Errorf("the owner wrote %+v", r)
	}
	if a := own.call(object{"call": "invite", "room": id}); !strings.HasPrefix(a.Text, "tertulia:") || len(a.QR) < 21 {
		t.Errorf("the invite is %+v", a)
	}
	if a := own.call(object{"call": "phones", "room": id}); !strings.Contains(a.About, "Expires") || !strings.Contains(a.Text, "/#") {
		t.Errorf("the address is %+v", a)
	}
	own.call(object{"call": "stop", "room": id})
	if left := must(h.PhoneAddresses(h.ctx)); len(left) != 2 || left[0].ID != h.address.ID || !left[1].Mine {
		t.Errorf("the addresses that are left: %+v", left)
	}
	hits := own.call(object{"call": "search", "text": "need"}).Hits
	if len(hits) != 1 || hits[0].Title != "Ana · Garden" || !slices.ContainsFunc(hits[0].Spans, func(s view.Span) bool { return s.Hit }) {
		t.Fatalf("the hits are %+v", hits)
	}
	own.call(object{"call": "go", "room": hits[0].Room, "key": hits[0].Key})
	own.until("it is at the hit", func() bool { return own.Aim.Key == hits[0].Key })
	cut, whole := own.Rows[len(own.Rows)-1], own.call(object{"call": "whole", "key": hits[0].Key}).Row
	if cut.More == "" || strings.Contains(cut.Text, "needle") || whole.More != "" || !strings.HasSuffix(whole.Text, "needle") {
		t.Errorf("cut: %q, %d bytes; whole: %q, %d bytes", cut.More, len(cut.Text), whole.More, len(whole.Text))
	}
}

func TestLeavingRoomCompletesEvenIfPageIsClosedMeanwhile(t *testing.T) {
	h := newHost(t)
	own := h.mine()
	if !strings.Contains(own.Head.LeaveAbout, "only member") {
		t.Errorf("the last member is told %q", own.Head.LeaveAbout)
	}
	h.ok(own.Say(object{"call": "leave", "room": h.room.ID}))
	changes := h.Changes(h.ctx)
	for closed := false; len(must(h.Rooms(h.ctx))) > 0; <-changes {
		if r, _ := h.Room(h.ctx, h.room.ID); !closed && r.Members == 0 { // it has said that it leaves, and hands its vote over
			own.Close()
			closed = true
		}
	}
}

func TestOnlyWebAddressesAreLinks(t *testing.T) {
	h := newHost(t)
	const text = `<b onclick=x>a</b> javascript:alert(1) https://example.org/"x`
	h.say(text)
	var links []string
	for _, s := range h.phone("Kim").final(text).Body[0].Spans {
		if s.Link != "" {
			links = append(links, s.Link)
		}
	}
	if len(links) != 1 || !strings.HasPrefix(links[0], "https://example.org/") || strings.Contains(links[0], `"`) {
		t.Errorf("the links are %q", links)
	}
}

func TestMessageAndPageLimitsApplyPerPerson(t *testing.T) {
	h := newHost(t)
	kim := h.phone("Kim")
	var err error
	for i := 0; err == nil; i++ { // they do not reach the disk, so they are quick
		if err = kim.change("reacted", fmt.Sprint(i), "no emoji"); codeOf(err) == chat.CodeInvalid {
			err = nil
		}
	}
	if codeOf(err) != chat.CodeBusy {
		t.Errorf("too many messages: %v", err)
	}
	h.phone("Lee").send("I can")
	for range maxPages {
		h.phone("Max")
	}
	if err := must(webtest.Open(h.ctx, h.address.URL, webtest.Person{Name: "Max"})).Until(func() bool { return false }); codeOf(err) != chat.CodeBusy {
		t.Errorf("too many pages: %v", err)
	}
}

func TestSlowPageDoesNotBlockOtherPages(t *testing.T) {
	h := newHost(t)
	slow, kim := h.phone("Slow"), h.phone("Kim")
	slow.call(slow.Look())
	kim.call(kim.Look())
	for i := range 150 { // as rows, more than the buffers of a connection hold
		h.say(fmt.Sprint(i) + strings.Repeat(" *a*", 700))
	}
	h.say("end")
	kim.final("end")
	slow.final("end")
}
