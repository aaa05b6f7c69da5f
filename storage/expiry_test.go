package storage

import (
	"bytes"
	"testing"

	"tertulia/chat"
	"tertulia/ordering"
)

// withoutDelivery undoes versions 26 and 27.
const withoutDelivery = `ALTER TABLE receipts DROP COLUMN order_tag;
	DROP TABLE holdings; DROP TABLE undelivered; DROP TABLE release_queue; DROP TABLE expiring;
	ALTER TABLE dismissed DROP COLUMN cause; ALTER TABLE rooms DROP COLUMN seen_final;
	CREATE TABLE expiring (room, origin, seq, since_ms, due_ms, PRIMARY KEY (room, origin, seq)) WITHOUT ROWID;
	CREATE INDEX expiring_due ON expiring (room, due_ms);`

// oneMessage returns the write of a room with a message.
func oneMessage() *Write {
	room := ordering.RoomID{1}
	return &Write{Room: room, Meta: &Room{ID: room, Name: "lobby"}, Entries: []Entry{newAuthor(1, room).say(1, "secret")}}
}

func TestARunningTimerSurvivesTheUpgrade(t *testing.T) {
	const running = `INSERT INTO expiring SELECT room, origin, seq, 1000, 61000 FROM entries; PRAGMA user_version = 25`
	w := oneMessage()
	s := open(t, earlier(t, withoutDelivery+running, w))
	want := Expiry{
		ID:      w.Entries[0].Entry.ID(),
		SinceMS: 1000,
		DueMS:   61000,
		Seconds: 60,
		Drop:    Deadline{UptimeMS: chat.DeliveryLimit.Milliseconds()},
	}
	if got := must(s.Expiries(t.Context(), w.Room, 2))(t); len(got) != 1 || got[0] != want {
		t.Errorf("the timers are %+v", got)
	}
	if !must(s.LacksExpiries(t.Context(), w.Room))(t) {
		t.Error("the room's other messages will not be scanned")
	}
}

func TestDisappearAlsoErasesTextInSetAsideCopy(t *testing.T) {
	s, w, ctx := open(t, t.TempDir()), oneMessage(), t.Context()
	e := w.Entries[0].Entry
	must(0, s.Commit(ctx, w))(t)
	must(0, s.SetAside(ctx, &Write{Room: w.Room, Meta: w.Meta}))(t)
	must(0, s.Disappear(ctx, w.Room, []ordering.EntryID{e.ID()}))(t)
	aside := asideID(w.Room, 1)
	if row := must(s.Find(ctx, aside, ordering.OriginTag(e.Origin), e.Seq))(t); row.Line.Text != "" {
		t.Errorf("the copy has the text %q", row.Line.Text)
	}
	if stored, _, err := s.Entry(ctx, aside, e.ID()); err != nil || !bytes.Equal(stored.Bytes(), e.Bytes()) {
		t.Errorf("the signed entry has changed: %v", err)
	}
}

func TestWithheldMessageCountsAsUnreadOnlyOnceRevealed(t *testing.T) {
	s, w, ctx := open(t, t.TempDir()), oneMessage(), t.Context()
	message := &w.Entries[0]
	id := message.Entry.ID()
	content := Opened{ID: id, Line: *message.Line}
	message.Expiry = &Expiry{ID: id, Seconds: 60, Stage: StageWithheld}
	w.Finals = finals(0, ordering.Hash(w.Room), *message)
	keep(t, s, w)
	wantUnread(t, s, w.Room, "withheld", 0)
	must(0, s.Reveal(ctx, w.Room, []Opened{content}, []ordering.EntryID{id}))(t)
	wantUnread(t, s, w.Room, "revealed", 1)
}

func TestWithheldMessageIsUnreadEvenIfLaterOnesWereRead(t *testing.T) {
	for _, becomesFinal := range []string{"before reading", "after reading", "never"} {
		s, room := open(t, t.TempDir()), testRoom(1)
		a := newAuthor(1, room)
		lines := []Entry{a.say(1, "earlier"), a.say(2, "withheld"), a.say(3, "later")}
		id := lines[1].Entry.ID()
		content := Opened{ID: id, Line: *lines[1].Line}
		lines[1].Expiry = &Expiry{ID: id, Seconds: 60, Stage: StageWithheld}
		finalize := &Write{Room: room, Finals: finals(0, ordering.Hash(room), lines...)}
		commit(t, s, room, lines...)
		if becomesFinal == "before reading" {
			keep(t, s, finalize)
		}
		keep(t, s, &Write{Room: room, ReadTo: tailPlace(lines[2].Entry.Key())})
		if becomesFinal == "after reading" {
			keep(t, s, finalize)
		}
		check(t, s.Reveal(t.Context(), room, []Opened{content}, []ordering.EntryID{id}))
		wantUnread(t, s, room, "final "+becomesFinal, 1)
		if first := must(s.FirstUnread(t.Context(), room))(t); first != id {
			t.Errorf("final %s: the first unread line is %s, want %s", becomesFinal, first, id)
		}
	}
}
