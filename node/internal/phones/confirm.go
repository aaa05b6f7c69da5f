package phones

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/roomkey"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// This file answers the claims that claims.go describes.

// maxReadMark limits the read mark that accompanies a key, in bytes. A longer one is left out.
const maxReadMark = 256

// claimAnswer is this node's answer to a claim at any member.
type claimAnswer struct {
	ordering.ClaimAnswer
	until time.Time
}

// allClaims yields the open claims at this node and at the online members that serve the room, each with its device.
func (rm *room) allClaims(v *roomview.View, now time.Time) iter.Seq2[ordering.DeviceKey, ordering.Claim] {
	return func(yield func(ordering.DeviceKey, ordering.Claim) bool) {
		for _, m := range v.Members {
			for _, c := range rm.claimsAt(v, m.Device, now) {
				if !yield(m.Device, c) {
					return
				}
			}
		}
	}
}

// claimsAt returns the open claims at device d. Another member's claims count only while it is online and serves the
// room.
func (rm *room) claimsAt(v *roomview.View, d ordering.DeviceKey, now time.Time) []ordering.Claim {
	if d == v.Origin.Device {
		return rm.openClaims()
	}
	n := rm.notices[d]
	if n == nil || len(n.Claims) == 0 {
		return nil
	}
	if !n.serves(v, now) || !v.IsOnline(d) {
		return nil
	}
	return n.Claims
}

// answersTo returns the members' answers to a claim.
func (rm *room) answersTo(v *roomview.View, c ordering.Claim) map[ordering.DeviceKey]ordering.ClaimAnswer {
	found := make(map[ordering.DeviceKey]ordering.ClaimAnswer)
	for d, n := range rm.notices {
		i := slices.IndexFunc(n.ClaimAnswers, func(a ordering.ClaimAnswer) bool { return a.Claim == c })
		if i >= 0 && d != v.Origin.Device {
			found[d] = n.ClaimAnswers[i]
		}
	}
	if i := slices.IndexFunc(rm.claimAnswers, func(a claimAnswer) bool { return a.Claim == c }); i >= 0 {
		found[v.Origin.Device] = rm.claimAnswers[i].ClaimAnswer
	}
	return found
}

// isRefused reports whether an administrator has refused a claim.
func (rm *room) isRefused(v *roomview.View, c ordering.Claim) bool {
	for by, a := range rm.answersTo(v, c) {
		isAnsweringAdmin := func(m dag.Member) bool { return m.Device == by && m.Admin != 0 }
		if len(a.SealedKey) == 0 && slices.ContainsFunc(v.Members, isAnsweringAdmin) {
			return true
		}
	}
	return false
}

// undecidedClaims yields the claims that nobody has confirmed or refused, each with the device that serves its browser.
func (rm *room) undecidedClaims(v *roomview.View, now time.Time) iter.Seq2[ordering.DeviceKey, ordering.Claim] {
	return func(yield func(ordering.DeviceKey, ordering.Claim) bool) {
		for at, c := range rm.allClaims(v, now) {
			if rm.isUndecided(v, c) && !yield(at, c) {
				return
			}
		}
	}
}

// isUndecided reports whether a claim is still valid and has been neither confirmed nor refused.
func (rm *room) isUndecided(v *roomview.View, c ordering.Claim) bool {
	if _, merged := v.MergedPeople[c.Browser]; merged {
		return false
	}
	if p := v.Phones.Find(c.Person); p == nil || p.Removed() {
		return false
	}
	if v.Phones.Find(c.Browser) != nil { // the browser has joined as a person of its own
		return false
	}
	ownAnswer := rm.answersTo(v, c)[v.Origin.Device]
	return ownAnswer.Claim != c && !rm.isRefused(v, c)
}

// listClaims updates the claims that a local administrator sees, and queues an event for each new one. It reports
// whether the list has changed.
func (rm *room) listClaims(v *roomview.View, now time.Time) bool {
	var list []chat.Claim
	for at, c := range rm.undecidedClaims(v, now) {
		who := v.PersonOf(c.Person, v.Phones.Find(c.Person).Name)
		same := func(c chat.Claim) bool { return c.PersonID == who.ID }
		if !v.Room.Admin || len(list) == ordering.MaxClaims || slices.ContainsFunc(list, same) {
			continue
		}
		list = append(list, chat.Claim{Name: who.Called(), PersonID: who.ID, Through: v.TitleOf(at)})
		if !slices.ContainsFunc(rm.listedClaims, same) {
			rm.pendingEvents = append(rm.pendingEvents, chat.Event{
				Type:     chat.EventClaim,
				Room:     v.Meta.Name,
				RoomID:   v.Room.ID,
				Title:    who.Called(),
				PersonID: who.ID,
			})
		}
	}
	changed := !slices.Equal(list, rm.listedClaims)
	rm.listedClaims = list
	return changed
}

// claimsOn returns the undecided claims on a person.
func (cs *browserClaims) claimsOn(v *roomview.View, person ordering.PersonKey) (list []ordering.Claim) {
	cs.table.mu.Lock()
	defer cs.table.mu.Unlock()
	for _, c := range cs.table.roomOf(v.Meta.ID).undecidedClaims(v, cs.host.Now()) {
		if c.Person == person && !slices.Contains(list, c) {
			list = append(list, c)
		}
	}
	return list
}

// claimNumbered returns the undecided claim on a person that has the typed number. If two claims share the number,
// one of them may be an imitation, so neither is returned.
func (cs *browserClaims) claimNumbered(
	v *roomview.View,
	person ordering.PersonKey,
	typed string,
) (ordering.Claim, error) {
	number := strings.Join(strings.Fields(strings.ReplaceAll(typed, "-", " ")), "")
	found := slices.DeleteFunc(cs.claimsOn(v, person), func(c ordering.Claim) bool { return numberOf(c) != number })
	if len(found) != 1 {
		return ordering.Claim{}, chat.Errorf(chat.CodeNotFound,
			"No browser is waiting to be confirmed with this number.").
			WithHint("Check the number. If it is right, choose “That is me” again in the new browser.")
	}
	return found[0], nil
}

// answerClaim publishes this node's answer to a claim. A nil key refuses the claim.
func (cs *browserClaims) answerClaim(
	v *roomview.View,
	c ordering.Claim,
	key ed25519.PrivateKey,
	read string,
	p proof,
) (err error) {
	a := claimAnswer{ordering.ClaimAnswer{Claim: c}, cs.host.Now().Add(claimTTL)}
	if len(read) > maxReadMark || strings.Contains(read, proofSeparator) {
		read = ""
	}
	if key != nil {
		identity := encodeIdentity(v, key, read, p)
		a.SealedKey, err = roomkey.EncryptLetter(identity, cs.host.Key, ordering.DeviceKey(c.Browser))
		if err != nil {
			return err
		}
	}
	cs.table.mu.Lock()
	defer cs.table.mu.Unlock()
	rm := cs.table.roomOf(v.Meta.ID)
	rm.claimAnswers = slices.DeleteFunc(rm.claimAnswers, func(old claimAnswer) bool { return old.Claim == c })
	excess := max(0, len(rm.claimAnswers)+1-ordering.MaxClaimAnswers)
	rm.claimAnswers = append(rm.claimAnswers[excess:], a)
	return nil
}

// ConfirmBrowser sends the calling phone user's key and read mark to the browser that shows number.
func (cs *browserClaims) ConfirmBrowser(ctx context.Context, number, read string) error {
	guest := host.PhoneOf(ctx)
	if guest == nil || guest.Key == nil {
		return chat.Errorf(chat.CodeForbidden, "Only a person on a phone can confirm another browser.")
	}
	r, err := cs.rooms.Find(ctx, guest.Room)
	if err != nil {
		return err
	}
	p := r.View().Phones.Find(people.PersonKey(guest.Key))
	if p == nil || p.Removed() {
		return roomview.ErrDismissed
	}
	c, err := cs.claimNumbered(r.View(), p.Person, number)
	if err != nil {
		return err
	}
	// The line is written first, so that a key is never passed on without the room's knowledge.
	id := clientid.Browser.ID(uuid.NewString())
	line := r.StampedEntry(guest.Key, ordering.LineJoined, id, ordering.Payload{Name: p.Name})
	if err := r.WriteAndWait(ctx, line); err != nil {
		return err
	}
	defer cs.wake.Wake()
	cs.table.mu.Lock()
	ownProof := cs.table.roomOf(r.ID).proofs[p.Person]
	cs.table.mu.Unlock()
	return cs.answerClaim(r.View(), c, guest.Key, read, ownProof)
}

// ConfirmClaim implements chat.Claims.
func (cs *browserClaims) ConfirmClaim(ctx context.Context, room, person, number string) error {
	r, p, err := cs.decisions.administered(ctx, room, person)
	if err != nil {
		return err
	}
	body, err := cs.confirmation(ctx, r.View(), p, number)
	if err != nil {
		return err
	}
	return cs.decisions.decide(ctx, r, clientid.None, body)
}

// confirmation checks that the browser which shows number can continue as p, and returns the body of that decision.
func (cs *browserClaims) confirmation(
	ctx context.Context,
	v *roomview.View,
	p *roomview.Phone,
	number string,
) (func(by string) []byte, error) {
	c, err := cs.claimNumbered(v, p.Person, number)
	if err != nil {
		return nil, err
	}
	key, err := cs.host.PhoneKey(ctx, v.Meta.ID, p.Person)
	if err != nil {
		return nil, err
	}
	isOtherDevice := func(d ordering.DeviceKey) bool { return d != cs.host.Device }
	if key == nil && !slices.ContainsFunc(keyHolders(v, p), isOtherDevice) {
		return nil, chat.Errorf(chat.CodeInvalid, "No member's computer stores the key of %s.", p.Name).
			WithHint(
				"Remove that person from the member list, so that they are not counted twice when they join again.")
	}
	return func(by string) []byte {
		return ordering.Merge{
			Dismissal: ordering.Dismissal{By: by, Person: c.Browser},
			Into:      p.Person,
			IntoName:  nameInLine(v, p.Person, p.Name),
		}.Encode()
	}, nil
}

// RefuseClaim implements chat.Claims.
func (cs *browserClaims) RefuseClaim(ctx context.Context, room, person string) error {
	r, p, err := cs.decisions.administered(ctx, room, person)
	if err != nil {
		return err
	}
	claims := cs.claimsOn(r.View(), p.Person)
	if len(claims) == 0 {
		return chat.Errorf(chat.CodeNotFound, "No browser is asking to continue as %s.", p.Name)
	}
	defer cs.reconcile()
	for _, c := range claims {
		err = cmp.Or(err, cs.answerClaim(r.View(), c, nil, "", proof{}))
	}
	return err
}

// sendKeys answers the claims that an administrator has confirmed, if this node stores the person's key.
func (cs *browserClaims) sendKeys(ctx context.Context) {
	due := make(map[ordering.RoomID][]ordering.Claim)
	cs.table.mu.Lock()
	for id, rm := range cs.table.served {
		r := cs.rooms.Room(id)
		if r == nil || len(r.View().MergedPeople) == 0 {
			continue
		}
		v := r.View()
		for _, c := range rm.allClaims(v, cs.host.Now()) {
			into, confirmed := v.MergedPeople.Into(c.Browser)
			isEntitled := confirmed && into == c.Person && v.SignedOutAt(c.Browser) == 0
			p := v.Phones.Find(into)
			if !isEntitled || p == nil || p.Removed() {
				continue
			}
			if ownAnswer := rm.answersTo(v, c)[cs.host.Device]; ownAnswer.SealedKey == nil {
				due[id] = append(due[id], c)
			}
		}
	}
	cs.table.mu.Unlock()
	for id, claims := range due {
		for _, c := range claims {
			key, err := cs.host.PhoneKey(ctx, id, c.Person)
			if r := cs.rooms.Room(id); r != nil && key != nil {
				err = cs.answerClaim(r.View(), c, key, "", proof{})
			}
			if err != nil {
				cs.host.Log.Debug("could not send a key to a confirmed browser", "err", err)
			}
		}
	}
}

// eraseKeys erases the stored keys of phone users in the rooms of which this node is no longer a member. It marks each
// finished room in erased, so that later calls skip that room.
func (cs *browserClaims) eraseKeys(ctx context.Context, erased map[ordering.RoomID]bool) {
	for _, r := range cs.rooms.All() {
		if v := r.View(); v == nil || !membershipEnded(v) {
			delete(erased, r.ID)
			continue
		}
		for !erased[r.ID] {
			keys, err := cs.host.Store.Settings(ctx, host.SettingPhoneKey+r.ID.String()+"/")
			for name := range keys {
				keys[name] = nil
			}
			if len(keys) > 0 {
				err = cs.host.Store.Commit(ctx, &storage.Write{Put: keys})
			}
			if err != nil {
				cs.host.Log.Debug("could not erase the keys of phone users", "err", err)
				return
			}
			erased[r.ID] = len(keys) == 0
		}
	}
}

// membershipEnded reports whether this node has left a room or was removed from it.
func membershipEnded(v *roomview.View) bool {
	wasRemoved := v.Meta.State == string(chat.Joined) && !v.Self
	return v.Meta.State == roomview.StateLeft || wasRemoved
}
