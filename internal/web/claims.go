package web

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"strings"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/web/sealed"
)

// A new browser can claim to be a phone user who is already in the room. The new browser shows a number, and the
// person types that number into a browser that has their key. The node then passes the key on, so the room keeps
// seeing one person with one vote. The confirming browser is never prompted, so nobody can agree by accident.

// claimNode is what claims need of a node.
type claimNode interface {
	PhoneCalled(ctx context.Context, room, name string) (chat.Person, bool)
	AnnounceBrowser(ctx context.Context) error
}

// Limits of claims.
const (
	claimTTL  = 10 * time.Minute
	maxClaims = 1024 // at this node, across all rooms
)

// claimID identifies a claim across connections. A phone disconnects the page of one browser while its user
// types the number into another.
type claimID struct {
	browser      [sha256.Size]byte // hash of the new browser's own seed
	room, person string
}

// claim is a request of one browser to continue as a person.
type claim struct {
	number string        // eight digits
	done   chan struct{} // closed when the claim is confirmed or has expired
	result *continued    // set before done is closed; nil if the claim has expired
}

// claimTable holds claims in memory until they expire. A confirmed claim stays too, because the new browser may
// be disconnected at that moment. The zero value is ready to use.
type claimTable struct {
	mu  sync.Mutex
	all map[claimID]*claim
}

// open returns the claim with this id, and creates it if there is none. It returns nil if the table is full.
func (t *claimTable) open(id claimID) *claim {
	t.mu.Lock()
	defer t.mu.Unlock()
	if c := t.all[id]; c != nil || len(t.all) >= maxClaims {
		return c
	}
	c := &claim{number: newClaimNumber(), done: make(chan struct{})}
	for t.pending(id.room, id.person, c.number) != nil {
		c.number = newClaimNumber()
	}
	if t.all == nil {
		t.all = make(map[claimID]*claim)
	}
	t.all[id] = c
	time.AfterFunc(claimTTL, func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		delete(t.all, id)
		if c.result == nil {
			close(c.done)
		}
	})
	return c
}

func newClaimNumber() string {
	var random [8]byte
	rand.Read(random[:])
	return fmt.Sprintf("%08d", binary.BigEndian.Uint64(random[:])%1e8)
}

// pending returns the unconfirmed claim on a person that has this number, or nil. The caller must hold t.mu.
func (t *claimTable) pending(room, person, number string) *claim {
	for id, c := range t.all {
		if id.room == room && id.person == person && c.number == number && c.result == nil {
			return c
		}
	}
	return nil
}

// has reports whether an unconfirmed claim on a person has this number.
func (t *claimTable) has(room, person, number string) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.pending(room, person, number) != nil
}

// confirm gives result to the unconfirmed claim on a person that has this number, and reports whether there was one.
func (t *claimTable) confirm(room, person, number string, result *continued) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	c := t.pending(room, person, number)
	if c == nil {
		return false
	}
	c.result = result
	close(c.done)
	return true
}

// serveClaim sends a new browser the number of its claim, and then the person's key once they have confirmed it.
func (s *server) serveClaim(ctx context.Context, conn *sealed.Conn, room string, e *enter, lang locale.Language) error {
	person, found := s.node.PhoneCalled(ctx, room, e.Name)
	if !found {
		return &refusal{Code: chat.CodeInvalid, Text: lang.Tr(phrase.ClaimNobody, locale.Args{"Name": markup.VisibleLine(e.Name)})}
	}
	c := s.claims.open(claimID{browser: sha256.Sum256(e.Seed), room: room, person: person.ID})
	if c == nil {
		return &refusal{Code: chat.CodeBusy, Text: lang.Tr(phrase.ClaimsFull), Hint: lang.Tr(phrase.TryAgain)}
	}
	if err := conn.Send(frame{ClaimNumber: c.number[:4] + " " + c.number[4:]}); err != nil {
		return err
	}
	select {
	case <-c.done:
	case <-ctx.Done():
		return nil
	}
	if c.result == nil {
		return &refusal{Code: chat.CodeInvalid, Text: lang.Tr(phrase.ClaimExpired)}
	}
	return conn.Send(frame{Continued: c.result})
}

// offerClaim converts the error of a refused sign-in. If a phone user holds the wanted name, the page may offer
// to continue as that person.
func (s *server) offerClaim(ctx context.Context, room, name string, lang locale.Language, err error) error {
	if room == "" || chat.CodeOf(err) != chat.CodeInvalid {
		return err
	}
	r := s.explain(lang, err)
	if person, found := s.node.PhoneCalled(ctx, room, name); found {
		r.Holder = person.Name
	}
	return r
}

// confirmClaim passes the person's key to the browser that shows the typed number. read is the person's read mark.
func (v *pageSession) confirmClaim(typed, read string) error {
	lang := v.screen.Lang
	if v.Mine {
		return &refusal{Code: chat.CodeForbidden, Text: lang.Tr(phrase.WebUnknown)}
	}
	if err := v.spend(0); err != nil {
		return err
	}
	number := strings.Join(strings.Fields(strings.ReplaceAll(typed, "-", " ")), "")
	unknown := &refusal{Code: chat.CodeNotFound, Text: lang.Tr(phrase.ClaimUnknown), Hint: lang.Tr(phrase.ClaimUnknownHint, locale.Args{"Name": markup.VisibleLine(v.Host)})}
	if !v.claims.has(v.RoomID, v.Person.ID, number) {
		return unknown
	}
	// The line is written first, so that a key is never passed on without the room's knowledge.
	if err := v.node.AnnounceBrowser(v.ctx); err != nil {
		return err
	}
	if !v.claims.confirm(v.RoomID, v.Person.ID, number, &continued{Seed: v.Guest.Key.Seed(), Read: read}) {
		return unknown
	}
	return nil
}
