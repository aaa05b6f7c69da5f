package web

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/web/reader"
	"tertulia/internal/web/view"
)

// copyOf makes the "copy" call. It returns the rows that the node sends in full, and the number of the others.
func (p phone) copyOf(room string, sums []string) (rows []view.Row, kept int) {
	p.t.Helper()
	if err := p.Say(object{"call": "copy", "room": room, "keys": sums}); err != nil {
		p.t.Fatal(err)
	}
	var f struct {
		View struct {
			Copy *struct{ Rows []json.RawMessage }
		}
	}
	for f.View.Copy == nil {
		if err := json.Unmarshal(must(p.Read(&p.Bytes)), &f); err != nil {
			p.t.Fatal(err)
		}
	}
	for _, raw := range f.View.Copy.Rows {
		var row view.Row
		if json.Unmarshal(raw, &row) == nil {
			rows = append(rows, row)
		} else {
			kept++
		}
	}
	return rows, kept
}

func TestOfflineCopyHasNewestMessagesAndSkipsAlreadyCachedRows(t *testing.T) {
	h := newHost(t)
	p := h.phone("Bia")
	for i := range reader.CopyMessages + 50 {
		h.say(fmt.Sprint("note ", i))
	}
	h.until("all is final", func(r chat.Room) bool { return !r.HasTentative() })
	p.until("all is unread", func() bool { return p.Head.Unread == "250" })

	rows, _ := p.copyOf(h.room.ID, nil)
	if rows[0].Date == "" || rows[1].Text != "note 50" || rows[len(rows)-1].Text != "note 249" {
		t.Errorf("the copy runs from %+v to %+v", rows[:2], rows[len(rows)-1])
	}
	var sums []string
	for _, row := range rows[1:] {
		sums = append(sums, row.Sum)
	}
	if again, kept := p.copyOf(h.room.ID, sums); len(again) != 1 || kept != len(sums) {
		t.Errorf("the second copy has %d full rows and %d checksums", len(again), kept)
	}
}

func TestOfflineCopyMarksNothingAsRead(t *testing.T) {
	h := newHost(t)
	bia := h.phone("Bia")
	bia.send("unread")
	bia.final("unread")
	own := h.mine()
	own.copyOf(h.room.ID, nil)
	bia.send("also unread")
	h.until("both are unread", func(r chat.Room) bool { return r.Unread == 2 })
	own.until("the list says so", func() bool { return own.Rooms[0].Unread == "2" })
}

func TestGuestCannotFetchOfflineCopyOfAnotherRoom(t *testing.T) {
	h := newHost(t)
	other := must(h.CreateRoom(h.ctx, "Private", chat.Lamport))
	if _, err := h.phone("Bia").Call(object{"call": "copy", "room": other.ID}); codeOf(err) != chat.CodeNotFound {
		t.Errorf("the answer is %v", err)
	}
}

func TestOfflineCopyRequestsAreRateLimitedForGuestsButNotOwner(t *testing.T) {
	now := time.Now() // the limit's clock stands still, so that a slow machine earns no more copies
	h := newHost(t, func(n Node, cfg *Config) Node {
		cfg.copyClock = func() time.Time { return now }
		return n
	})
	// Each of the phones stays within its own limit for calls, and together they exceed that of the node.
	var phones []phone
	for i := range 12 {
		phones = append(phones, h.phone(fmt.Sprint("Guest ", i)))
	}
	own := h.mine()
	const calls = 5
	for _, p := range append(phones, own) {
		var batch []any
		for id := 1; id <= calls; id++ {
			batch = append(batch, object{"id": id, "call": "copy", "room": h.room.ID})
		}
		h.ok(p.Say(batch...))
	}
	answers := func(p phone, count map[chat.Code]int) map[chat.Code]int {
		for id := 1; id <= calls; id++ {
			p.until("the copy is answered", func() bool { return p.Answer.ID == id })
			if p.Answer.Error == nil {
				count[""]++
			} else {
				count[codeOf(p.Answer.Error)]++
			}
		}
		return count
	}
	guests := map[chat.Code]int{}
	for _, p := range phones {
		answers(p, guests)
	}
	if len(guests) != 2 || guests[""] == 0 || guests[chat.CodeBusy] == 0 {
		t.Errorf("the guests get the answers %v", guests)
	}
	if got := answers(own, map[chat.Code]int{}); got[""] != calls {
		t.Errorf("the owner gets the answers %v", got)
	}
}

func TestOfflineCopyOmitsDisappearingMessagesAndLiveRowsCarryExpiry(t *testing.T) {
	h := newHost(t)
	p := h.phone("Bia")
	h.say("lasting")
	h.ok(h.SetTimer(h.ctx, h.room.ID, time.Hour))
	h.say("secret")
	p.until("the row has its expiry", func() bool {
		return slices.ContainsFunc(p.Rows, func(r view.Row) bool {
			return r.Text == "secret" && time.Until(time.UnixMilli(r.Until)).Round(time.Hour) == time.Hour
		})
	})
	rows, _ := p.copyOf(h.room.ID, nil)
	has := func(text string) bool {
		return slices.ContainsFunc(rows, func(r view.Row) bool { return r.Text == text })
	}
	if has("secret") || !has("lasting") {
		t.Errorf("the copy is %+v", rows)
	}
}
