package web

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/view/cardview"
	"tertulia/internal/web/webtest"
)

// The phones of a room share queries and views. The expected views are built from the node alone, with a new cache.
func TestSharedCardViewsMatchUnsharedSession(t *testing.T) {
	for seed := range uint64(3) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			h, random := newHost(t), rand.New(rand.NewPCG(seed, 47))
			people := []webtest.Person{{Name: "Kim", Lang: "en"}, {Name: "Lee", Lang: "en"}, {Name: "Rui", Lang: "pt-BR"}, {Name: "Guest", Lang: "pt-BR"}}
			roll := chat.CardSpec{Type: chat.CardRoll, Title: "Members", Entries: []chat.RollEntry{{Name: "Kim"}, {Name: "Lee"}, {Name: "Rui"}}}
			var phones []phone
			for _, who := range people {
				phones = append(phones, h.enter(h.address.URL, who))
			}
			h.open(h.room.ID, roll)
			steps := 0
			compare := func() {
				steps++
				marker := fmt.Sprint("step ", steps)
				h.say(marker)
				for i, p := range phones {
					p.final(marker)
					h.wantOwnViews(p, people[i])
				}
			}
			var closed []string
			for round := range 3 {
				id := h.open(h.room.ID, chat.CardSpec{Type: chat.CardElection, Title: fmt.Sprint("Board ", round), Seats: 1, Options: []string{"Bo", "Cy", "Di"}})
				for _, voter := range random.Perm(3)[:1+random.IntN(3)] {
					phones[voter].call(phones[voter].Vote(id, 1+random.IntN(3)))
				}
				compare()
				h.move(id, chat.Move{Do: chat.DoClose})
				h.until("the result is posted", func(r chat.Room) bool { return r.Last.Result != nil && r.Last.State == chat.Final })
				compare()
				if closed = append(closed, id); random.IntN(2) == 0 || round == 2 {
					i := random.IntN(len(closed))
					h.move(closed[i], chat.Move{Do: chat.DoVoid, Text: "A mistake"})
					closed = append(closed[:i], closed[i+1:]...)
					compare()
				}
			}
		})
	}
}

// wantOwnViews checks the cards in the rows of p against views that are built for that person alone.
func (h *host) wantOwnViews(p phone, who webtest.Person) {
	h.t.Helper()
	_, code, _ := strings.Cut(h.address.URL, "/#")
	pass := chat.Pass{Secret: code[chat.PhoneCodeKey:], Seed: sha256.Sum256([]byte(who.Name))}
	ctx := chat.WithGuest(h.ctx, must(h.Visit(h.ctx, pass, nil)).Guest)
	messages := must(h.Page(ctx, chat.PageQuery{Room: h.room.ID, Limit: chat.MaxPage})).Messages
	own, _, err := new(cardview.Cache).Read(ctx, h.Node, h.room.ID, messages, cardview.Reader{Lang: locale.Match(who.Lang), Now: time.Now(), Plays: true})
	h.ok(err)
	if len(own.ByID) < 2 {
		h.t.Fatalf("the node has only the cards %v", own.ByID)
	}
	for id, view := range own.ByID {
		if got, want := must(json.Marshal(p.Card(id))), must(json.Marshal(view)); !bytes.Equal(got, want) {
			h.t.Errorf("%s sees\n%s\nand alone would see\n%s", who.Name, got, want)
		}
	}
}
