package node

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
)

// pass returns what a browser presents once its claim has been answered.
func (x *claimant) pass(before chat.Pass) chat.Pass {
	after := chat.Pass{Secret: before.Secret, Name: x.who.Name}
	copy(after.Seed[:], x.who.Seed)
	copy(after.Proof[:], x.who.Proof)
	return after
}

func (r *rig) refusesSignedOut(pass chat.Pass) {
	r.t.Helper()
	if _, err := r.Visit(r.t.Context(), pass, func(chat.Waiting) {}); !errors.Is(err, chat.ErrSignedOut) {
		r.t.Errorf("a browser that was signed out gets: %v", err)
	}
}

func (r *rig) untilSignOuts(count int) {
	r.t.Helper()
	r.until("the sign-out is shown", func() bool { return len(r.phoneLines(chat.KindSignedOut)) == count })
}

func TestLostPhoneIsSignedOutEverywhereAndUserContinuesInNewBrowser(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea", "Cai")
		a, b, c := nodes[0], nodes[1], nodes[2]
		c.openPhones()
		lost := passOf(b.openPhones(), 1, "Kim")
		kim := b.visit(lost)
		a.untilPhones(1)
		c.untilPhones(1)
		c.stop()

		wantCode(t, b.SignOut(t.Context(), lobby, "Kim", ""), chat.CodeForbidden)
		wantCode(t, a.SignOut(t.Context(), lobby, "Kim", "0000 0000"), chat.CodeNotFound)
		noError(t, a.SignOut(t.Context(), lobby, "Kim", ""))
		b.until("the session ends", func() bool { return errors.Is(context.Cause(kim.Ended), chat.ErrSignedOut) })
		b.stop()
		b, c = b.again(), c.again()
		c.untilSignOuts(1)
		b.refusesSignedOut(lost)
		c.until("the code is known", func() bool { return len(c.PageServers(t.Context(), lobby)) > 0 })
		c.refusesSignedOut(lost)

		fresh := passOf(b.openPhones(), 2, "Kim")
		browser := b.claims(fresh)
		number := browser.shows().Number
		a.untilClaims(1)
		noError(t, a.ConfirmClaim(t.Context(), lobby, "Kim", number))
		browser.becomes(lost)
		again := b.visit(browser.pass(fresh))
		if again.Person.ID != kim.Person.ID || again.SignOut <= kim.SignOut {
			t.Errorf("the new browser is %+v", again.Visit)
		}
		b.refusesSignedOut(lost)

		// The new browser can confirm a further one by itself.
		third := passOf(c.openPhones(), 3, "Kim")
		tablet := c.claims(third)
		number = tablet.shows().Number
		b.until("the number is accepted", func() bool { return b.ConfirmBrowser(again.ctx, number, "a mark") == nil })
		tablet.becomes(lost)
		c.visit(tablet.pass(third))
		if tablet.who.Read != "a mark" {
			t.Errorf("the read mark is %q", tablet.who.Read)
		}
	})
}

func TestSignOutAlsoRevokesPreviouslyConfirmedOrMergedBrowsers(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := hosts(t, "Ana")[0]
		address := a.openPhones()
		first, twin := passOf(address, 1, "Kim"), passOf(address, 2, "Kim 2")
		a.visit(first)
		a.visit(twin)
		noError(t, a.MergePeople(t.Context(), lobby, "Kim 2", "Kim"))
		merged := a.claims(twin)
		merged.becomes(first)

		fresh := passOf(address, 3, "Kim")
		browser := a.claims(fresh)
		noError(t, a.SignOut(t.Context(), lobby, "Kim", browser.shows().Number))
		browser.becomes(first)
		a.visit(browser.pass(fresh))
		a.refusesSignedOut(merged.pass(twin))
		if err := a.claims(twin).end(); !errors.Is(err, chat.ErrSignedOut) {
			t.Errorf("the merged browser asks for the key again, and gets: %v", err)
		}

		// Merging the entry does not give the lost phone another key, but the confirmed browser follows.
		other := passOf(address, 4, "Kim Lee")
		a.visit(other)
		noError(t, a.MergePeople(t.Context(), lobby, "Kim", "Kim Lee"))
		if err := a.claims(first).end(); !errors.Is(err, chat.ErrSignedOut) {
			t.Errorf("the lost phone asks for the other key, and gets: %v", err)
		}
		a.claims(browser.pass(fresh)).becomes(other)
	})
}

func TestMembersServeOfflineAdminsJoinCodeWhenPhonesRuleIsOn(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea", "Cai")
		a, b, c := nodes[0], nodes[1], nodes[2]
		noError(t, a.SetRule(t.Context(), lobby, chat.RuleClass, true))
		address := a.openPhones()
		pass := passOf(address, 1, "Kim")
		a.visit(pass)
		serves := func(r *rig) bool {
			_, err := r.Door(t.Context(), pass.Secret, false)
			return err == nil
		}
		wantCode(t, b.SetRule(t.Context(), lobby, chat.RulePhones, true), chat.CodeForbidden)
		caughtUp(a, b, c)
		if serves(b) {
			t.Fatal("a member serves phones without being asked to")
		}
		noError(t, a.SetRule(t.Context(), lobby, chat.RulePhones, true))
		a.SharePush(t.Context(), lobby, []byte("subscriptions"))
		a.until("the others serve", func() bool { return len(a.PageServers(t.Context(), lobby)) == 2 })
		if own := must(b.PhoneAddresses(t.Context()))(t); len(own) > 0 || !slices.Contains(b.state(lobby).Rules, chat.RulePhones) {
			t.Errorf("the member has the codes %+v, and the rules %v", own, b.state(lobby).Rules)
		}
		standIns := func() (count int) {
			for _, r := range []*rig{b, c} {
				for _, member := range r.SharedPush()[address.RoomID].Members {
					if member.IsDue && string(member.Data) == "subscriptions" {
						count++
					}
				}
			}
			return count
		}
		time.Sleep(time.Second)
		if standIns() != 0 {
			t.Error("a member stands in for one that is online")
		}

		a.stop()
		b.stop()
		b = b.again()
		b.until("exactly one member stands in", func() bool { return serves(b) && standIns() == 1 })
		b.visit(pass)
		c.visit(pass)

		a = a.again()
		noError(t, a.SetRule(t.Context(), lobby, chat.RulePhones, false))
		b.until("the members stop serving", func() bool { return !serves(b) && !serves(c) && len(b.SharedPush()) == 0 })
	})
}

func TestPhoneUsersTimedPollIsClosedByAnotherNodeWhenHostIsOffline(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea")
		a, b := nodes[0], nodes[1]
		kim := a.visit(passOf(a.openPhones(), 1, "Kim"))
		b.visit(passOf(b.openPhones(), 1, "Kim"))
		spec := &chat.CardSpec{Type: chat.CardPoll, Title: "Lunch?", Options: []string{"Soup", "Salad"}, Until: time.Now().Add(time.Minute)}
		id := must(a.Send(kim.ctx, chat.Draft{Room: lobby, Card: spec}))(t).ID
		b.card(id)
		a.stop()
		time.Sleep(time.Minute)
		b.until("the poll is closed", func() bool { return b.card(id).Closed })
	})
}

func TestBrowserConfirmedByAnotherNodeAfterSignOutCanSignIn(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea", "Cai")
		a, b, c := nodes[0], nodes[1], nodes[2]
		lost := passOf(a.openPhones(), 1, "Kim")
		a.visit(lost)
		b.untilPhones(1)
		noError(t, a.SignOut(t.Context(), lobby, "Kim", ""))
		c.untilSignOuts(1)
		behind := c.openPhones()
		c.stop()

		fresh := passOf(b.openPhones(), 2, "Kim")
		browser := b.claims(fresh)
		number := browser.shows().Number
		a.untilClaims(1)
		noError(t, a.SignOut(t.Context(), lobby, "Kim", number))
		browser.becomes(lost)
		b.untilSamePerson(chat.Change{Who: "Kim", By: "Ana", Phone: true})
		b.visit(browser.pass(fresh))

		// A member that has missed the confirmation must not tell the browser that it is signed out.
		a.stop()
		b.stop()
		c = c.again()
		_, err := c.Visit(t.Context(), browser.pass(passOf(behind, 2, "Kim")), func(chat.Waiting) {})
		wantCode(t, err, chat.CodeBusy)
	})
}

func TestDataVerifiesAfterDecisionsAboutPhones(t *testing.T) {
	t.Parallel()
	for name, decide := range map[string]func(context.Context, *rig) error{
		"sign-out": func(ctx context.Context, a *rig) error { return a.SignOut(ctx, lobby, "Kim", "") },
		"merge":    func(ctx context.Context, a *rig) error { return a.MergePeople(ctx, lobby, "Kim 2", "Kim") },
		"sharing":  func(ctx context.Context, a *rig) error { return a.SetRule(ctx, lobby, chat.RulePhones, true) },
	} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T) {
				a := hosts(t, "Ana")[0]
				address := a.openPhones()
				a.visit(passOf(address, 1, "Kim"))
				a.visit(passOf(address, 2, "Kim 2"))
				noError(t, decide(t.Context(), a))
				must(a.Send(t.Context(), chat.Draft{Room: lobby, Username: "Ana", Text: "Done.", UntilFinal: true}))(t)
				a.stop()

				checked := savedAt(t, a.cfg.Dir)[0].Check(t.Context(), func(uint64) {})
				noError(t, checked.Err)
			})
		})
	}
}
