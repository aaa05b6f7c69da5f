package phones

import (
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/wake"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/roomkey"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// A browser can claim to be a phone user who is already in the room. The node that serves the browser lists the claim
// in its notice, and the browser shows a number. The person's other browser, or an administrator, confirms the claim
// by typing that number. A node that stores the person's key then sends the key to the new browser, so every version
// of the program keeps seeing one person with one vote (docs/protocol/phones.md#claims).
//
// This file has the side of the claiming browser, and confirm.go has the side of those who answer.

// claimTTL is the lifetime of a claim and of its answers. A claim outlives its page, because a phone disconnects one
// browser while its user types the number into another.
const claimTTL = 10 * time.Minute

// Errors that end a claim or a session.
var (
	errClaimExpired = chat.Errorf(chat.CodeInvalid, "The number shown by this browser was not confirmed in time.").
			WithHint("Enter your name to try again.")
	errClaimRefused = chat.Errorf(chat.CodeInvalid, "An administrator has refused this request.").
			WithHint("If you are that person, talk to an admin, and try again in ten minutes.")
	// errMerged makes a page reconnect. It then receives the key of the person that it was merged into.
	errMerged = chat.Errorf(chat.CodeBusy,
		"An administrator has merged your entry in the member list with another entry.")
)

// claim is the state of an ordering.Claim at the node that serves the browser.
type claim struct {
	ordering.Claim
	key   ed25519.PrivateKey // the browser's own key, which decrypts the answer
	until time.Time
	pages int // open pages that wait for the answer

	status   chat.ClaimStatus
	identity chat.PhoneIdentity // set once the key has arrived
	err      error              // set once the claim has failed
	changed  chan struct{}      // closed when one of the three fields above changes
}

// browserClaims serves the claims of this node's browsers, and answers the claims at all members.
type browserClaims struct {
	host      *host.Host
	rooms     *registry.Registry
	table     *roomTable
	decisions *decisions
	wake      wake.Signal
	reconcile func() time.Time // applies a refusal before the call returns
}

// numberOf returns the eight digits that identify a claim to people. The number is not a secret. Typing it shows that
// the person who confirms has talked to the person who holds the browser.
func numberOf(c ordering.Claim) string {
	sum := sha256.Sum256(slices.Concat([]byte("tertulia claim v1\x00"), c.Browser[:], c.Person[:]))
	return fmt.Sprintf("%08d", binary.BigEndian.Uint64(sum[:])%1e8)
}

// Called returns the phone user who holds name, or a name that looks like it, in a room. It reports false if the
// name is free or belongs to a member with a computer.
func (cs *browserClaims) Called(ctx context.Context, room, name string) (chat.Person, bool) {
	r, err := cs.rooms.Find(ctx, room)
	if err != nil {
		return chat.Person{}, false
	}
	v := r.View()
	if p := holderOf(v, name); p != nil {
		return v.PersonOf(p.Person, p.Name), true
	}
	return chat.Person{}, false
}

func holderOf(v *roomview.View, name string) *roomview.Phone {
	name, err := naming.Clean("Your name", name)
	if p := v.Phones.Find(v.NameOwners[naming.Outline(name)]); err == nil && p != nil && !p.Removed() {
		return p
	}
	return nil
}

// IsMerged reports whether an administrator has merged the browser of pass into another person. Such a browser must
// call Claim instead of Visit.
func (cs *browserClaims) IsMerged(ctx context.Context, room string, pass chat.Pass) bool {
	r, err := cs.rooms.Find(ctx, room)
	if err != nil || len(r.View().MergedPeople) == 0 {
		return false
	}
	_, merged := r.View().MergedPeople.Into(people.PersonKey(ed25519.NewKeyFromSeed(pass.Seed[:])))
	return merged
}

// Claim blocks until the browser of pass may continue as the phone user called pass.Name, or as the person that it was
// merged into. It reports each new status to the callback waiting.
func (cs *browserClaims) Claim(
	ctx context.Context,
	room string,
	pass chat.Pass,
	waiting func(chat.ClaimStatus),
) (chat.PhoneIdentity, error) {
	r, err := cs.rooms.Find(ctx, room)
	if err != nil {
		return chat.PhoneIdentity{}, err
	}
	seed := pass.Seed
	if r.View().SignedOutAt(keyOfSeed(seed)) > 0 { // only the proof can still ask for a key
		if err := checkSignedIn(r.View(), keyOfSeed(seed), pass.Proof); err != nil {
			return chat.PhoneIdentity{}, err
		}
		seed = pass.Proof
	}
	c, err := cs.openClaim(r.View(), ed25519.NewKeyFromSeed(seed[:]), pass.Name)
	if err != nil {
		return chat.PhoneIdentity{}, err
	}
	defer func() {
		cs.table.mu.Lock()
		defer cs.table.mu.Unlock()
		c.pages--
	}()
	for {
		cs.table.mu.Lock()
		now := *c
		cs.table.mu.Unlock()
		if now.identity.Seed != nil || now.err != nil {
			return now.identity, now.err
		}
		if now.status.Name != "" {
			waiting(now.status)
		}
		select {
		case <-now.changed:
		case <-ctx.Done():
			return chat.PhoneIdentity{}, ctx.Err()
		}
	}
}

// claimed returns the phone user whose key a browser may ask for.
func claimed(v *roomview.View, browser ordering.PersonKey, name string) (*roomview.Phone, error) {
	into, merged := v.MergedPeople.Into(browser)
	switch p := v.Phones.Find(into); {
	case merged && p == nil:
		return nil, chat.Errorf(chat.CodeForbidden,
			"An administrator has merged your phone's entry in the member list with your computer's entry.").
			WithHint("To write from this phone, choose “Use on my phone” in the settings of that computer.")
	case p != nil && p.Removed():
		return nil, roomview.ErrDismissed
	case merged:
		return p, nil
	case p != nil:
		return nil, chat.Errorf(chat.CodeInvalid, "This browser has already joined as %s.", p.Name).
			WithHint("An administrator can merge two entries in the member list.")
	}
	if p := holderOf(v, name); p != nil {
		return p, nil
	}
	return nil, chat.Errorf(chat.CodeInvalid, "Nobody with that name has joined from a phone.")
}

// openClaim creates or resumes a browser's claim, and counts one more waiting page.
func (cs *browserClaims) openClaim(v *roomview.View, key ed25519.PrivateKey, name string) (*claim, error) {
	browser := people.PersonKey(key)
	p, err := claimed(v, browser, name)
	if err != nil {
		return nil, err
	}
	cs.table.mu.Lock()
	defer cs.table.mu.Unlock()
	rm := cs.table.roomOf(v.Meta.ID)
	wanted := ordering.Claim{Browser: browser, Person: p.Person}
	c := rm.claims[wanted]
	if c == nil {
		maps.DeleteFunc(rm.claims, func(old ordering.Claim, c *claim) bool {
			return c.pages == 0 && (old.Browser == browser || len(rm.claims) >= ordering.MaxClaims)
		})
		if len(rm.claims) >= ordering.MaxClaims {
			return nil, chat.Errorf(chat.CodeBusy, "Too many browsers are waiting to be confirmed.").
				WithHint("Try again in a few minutes.")
		}
		c = &claim{Claim: wanted, key: key, until: cs.host.Now().Add(claimTTL), changed: make(chan struct{})}
		rm.claims[wanted] = c
		cs.wake.Wake()
	}
	c.pages++
	return c, nil
}

// openClaims returns the unanswered claims of this node's browsers, in a stable order.
func (rm *room) openClaims() (list []ordering.Claim) {
	for _, c := range rm.claims {
		if c.identity.Seed == nil && c.err == nil {
			list = append(list, c.Claim)
		}
	}
	slices.SortFunc(list, func(a, b ordering.Claim) int {
		return slices.Compare(slices.Concat(a.Browser[:], a.Person[:]), slices.Concat(b.Browser[:], b.Person[:]))
	})
	return list
}

// settleClaims applies the answers to this node's claims, wakes their pages, and drops expired claims and answers.
// It returns the next expiry time.
func (rm *room) settleClaims(v *roomview.View, now time.Time) (next time.Time) {
	rm.claimAnswers = slices.DeleteFunc(rm.claimAnswers, func(a claimAnswer) bool { return !now.Before(a.until) })
	if len(rm.claimAnswers) > 0 {
		next = rm.claimAnswers[0].until
	}
	for _, c := range rm.claims {
		was := *c
		if c.identity.Seed == nil && c.err == nil {
			rm.settle(v, c)
		}
		expired := !now.Before(c.until)
		switch {
		case expired && c.pages > 0 && c.status.Number == "": // a confirmed claim waits for the key without limit
			c.until = now.Add(claimTTL)
			expired = false
		case expired && c.identity.Seed == nil && c.err == nil:
			c.err = errClaimExpired
		}
		if c.differsFrom(&was) {
			close(c.changed)
			c.changed = make(chan struct{})
		}
		if expired {
			delete(rm.claims, c.Claim)
		} else {
			next = earlier(next, c.until)
		}
	}
	return next
}

// differsFrom reports whether the claim's outcome or status has changed since the copy old was made.
func (c *claim) differsFrom(old *claim) bool {
	sameOutcome := c.identity.Name == old.identity.Name && (c.err == nil) == (old.err == nil)
	sameStatus := c.status.Name == old.status.Name &&
		c.status.Number == old.status.Number &&
		slices.Equal(c.status.Holders, old.status.Holders)
	return !sameOutcome || !sameStatus
}

// settle updates an unanswered claim from the room's view and from the answers of all members.
func (rm *room) settle(v *roomview.View, c *claim) {
	p := v.Phones.Find(c.Person)
	into, confirmed := v.MergedPeople.Into(c.Browser)
	personIsGone := p == nil || p.Removed()
	browserHasJoined := !confirmed && v.Phones.Find(c.Browser) != nil
	switch {
	case v.SignedOutAt(c.Browser) > 0:
		c.err = chat.ErrSignedOut
		return
	case confirmed && into != c.Person: // the person was merged in turn
		c.err = errMerged
		return
	case personIsGone || browserHasJoined:
		c.err = chat.Errorf(chat.CodeInvalid, "Nobody with that name has joined from a phone.")
		return
	case confirmed:
		c.status = chat.ClaimStatus{Name: p.Name}
		for _, d := range keyHolders(v, p) {
			c.status.Holders = append(c.status.Holders, v.TitleOf(d))
		}
	default:
		c.status = chat.ClaimStatus{Name: p.Name, Number: numberOf(c.Claim)}
	}
	for by, a := range rm.answersTo(v, c.Claim) {
		text, err := roomkey.DecryptLetter(a.SealedKey, by, c.key)
		identity, isRight := c.identityIn(text)
		if err != nil || !isRight {
			continue
		}
		identity.Name = p.Name
		if confirmed {
			identity.Proof = c.key.Seed()
		}
		c.identity = identity
		return
	}
	if !confirmed && rm.isRefused(v, c.Claim) {
		c.err = errClaimRefused
	}
}

// keyHolders returns the current members at whose computers a phone user has written.
func keyHolders(v *roomview.View, p *roomview.Phone) []ordering.DeviceKey {
	return slices.DeleteFunc(slices.Clone(p.Devices), func(d ordering.DeviceKey) bool { return !v.Member[d] })
}
