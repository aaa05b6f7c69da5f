package node

import (
	"bytes"
	"context"
	"crypto/rand"
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/internal/meeting/minutes"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// claimant is a browser that asks to continue as somebody.
type claimant struct {
	t      testing.TB
	status chan chat.ClaimStatus
	ended  chan error
	who    chat.PhoneIdentity // set before ended receives
	close  func()
}

func (r *rig) claims(pass chat.Pass) *claimant {
	ctx, cancel := context.WithCancel(r.t.Context())
	x := &claimant{t: r.t, status: make(chan chat.ClaimStatus, 64), ended: make(chan error, 1), close: cancel}
	go func() {
		var err error
		x.who, err = r.Claim(ctx, lobby, pass, func(s chat.ClaimStatus) { x.status <- s })
		x.ended <- err
	}()
	return x
}

func (x *claimant) shows() chat.ClaimStatus {
	x.t.Helper()
	s, ok := within(x.status)
	if !ok {
		x.t.Fatal("the browser shows nothing new")
	}
	return s
}

func (x *claimant) end() error {
	x.t.Helper()
	err, ok := within(x.ended)
	if !ok {
		x.t.Fatal("the claim never ends")
	}
	return err
}

// becomes waits until the browser has the key of the pass want.
func (x *claimant) becomes(want chat.Pass) {
	x.t.Helper()
	if err := x.end(); err != nil || !bytes.Equal(x.who.Seed, want.Seed[:]) || x.who.Name != want.Name {
		x.t.Fatalf("the browser continues as %q, and not with the key of %s: %v", x.who.Name, want.Name, err)
	}
}

func (r *rig) untilClaims(count int) []chat.Claim {
	r.t.Helper()
	r.until("the claims are listed", func() bool { return len(r.state(lobby).Claims) == count })
	return r.state(lobby).Claims
}

func (r *rig) untilSamePerson(want ...chat.Change) {
	r.t.Helper()
	r.until("the room is told who is the same person", func() bool {
		return slices.EqualFunc(r.phoneLines(chat.KindSamePerson), want, func(m chat.Message, c chat.Change) bool { return m.Change == c })
	})
}

func (r *rig) phoneVotes(p *phone, card string, choices ...int) {
	r.t.Helper()
	must(r.Send(p.ctx, chat.Draft{Room: lobby, Kind: chat.KindMove, ReplyTo: card, Move: &chat.Move{Do: chat.DoVote, Choices: choices}}))(r.t)
}

func TestAdminConfirmsNewBrowserWhoseUsersKeyIsOnAThirdNode(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea", "Cai")
		a, b, c := nodes[0], nodes[1], nodes[2]
		lost := passOf(b.openPhones(), 1, "Kim")
		kim := b.visit(lost)
		a.untilPhones(1)
		c.untilPhones(1)
		b.stop()

		pass := passOf(c.openPhones(), 2, "kim")
		browser := c.claims(pass)
		number := browser.shows().Number
		if got, want := a.untilClaims(1)[0], (chat.Claim{Name: "Kim", PersonID: kim.Person.ID, Through: "Cai"}); got != want {
			t.Errorf("the administrator sees %+v, want %+v", got, want)
		}
		if room := c.state(lobby); len(room.Claims)+len(a.state(lobby).Newcomers) > 0 {
			t.Errorf("the claim is shown to a member without rights, or as a newcomer: %+v", room)
		}
		wantCode(t, c.ConfirmClaim(t.Context(), lobby, "Kim", number), chat.CodeForbidden)
		wantCode(t, a.ConfirmClaim(t.Context(), lobby, "Kim", "0000 0000"), chat.CodeNotFound)
		noError(t, a.ConfirmClaim(t.Context(), lobby, "Kim", number))
		a.untilClaims(0)
		if s := browser.shows(); s.Number != "" || !slices.Equal(s.Holders, []string{"Bea"}) {
			t.Errorf("the browser is told %+v", s)
		}

		// The confirmation and the key both survive a restart.
		c.stop()
		b, c = b.again(), c.again()
		if !c.IsMerged(t.Context(), lobby, pass) {
			t.Fatal("the confirmation was lost")
		}
		c.claims(pass).becomes(lost)
		for _, r := range []*rig{a, b, c} {
			r.untilSamePerson(chat.Change{Who: "Kim", By: "Ana", Phone: true})
			r.untilPhones(1)
		}
	})
}

func TestPhoneUserConfirmsNewBrowserConnectedToAnotherNode(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea", "Cai")
		a, b, c := nodes[0], nodes[1], nodes[2]
		old := passOf(b.openPhones(), 1, "Kim")
		kim := b.visit(old)
		c.untilPhones(1)
		browser := c.claims(passOf(c.openPhones(), 2, "Kim"))
		number := browser.shows().Number
		b.until("the number is accepted", func() bool { return b.ConfirmBrowser(kim.ctx, number, "a mark") == nil })
		if browser.becomes(old); browser.who.Read != "a mark" {
			t.Errorf("the read mark is %q", browser.who.Read)
		}
		a.untilClaims(0)
	})
}

func TestBrowserWithRefusedClaimGetsErrorAndCanJoinUnderAnotherName(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea")
		a, b := nodes[0], nodes[1]
		address := b.openPhones()
		b.visit(passOf(address, 1, "Kim"))
		browser := b.claims(passOf(address, 2, "Kim"))
		number := browser.shows().Number
		a.untilClaims(1)
		wantCode(t, b.RefuseClaim(t.Context(), lobby, "Kim"), chat.CodeForbidden)
		noError(t, a.RefuseClaim(t.Context(), lobby, "Kim"))
		wantCode(t, browser.end(), chat.CodeInvalid)
		wantCode(t, a.ConfirmClaim(t.Context(), lobby, "Kim", number), chat.CodeNotFound)
		b.visit(passOf(address, 2, "Kim B"))
		a.untilPhones(2)
	})
}

func TestPendingBrowserClaimsAreLimitedToMaxClaims(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := hosts(t, "Ana")[0]
		address := a.openPhones()
		a.visit(passOf(address, 0, "Kim"))
		var last *claimant
		for i := range ordering.MaxClaims {
			last = a.claims(passOf(address, 1+i, "Kim"))
			last.shows()
		}
		late := passOf(address, 100, "Kim")
		wantCode(t, a.claims(late).end(), chat.CodeBusy)
		last.close()
		_ = last.end()
		a.claims(late).shows() // a claim without an open page makes way
	})
}

func TestMergedUsersHaveOneVoteAndClosedResultsAreUnchanged(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea")
		a, b := nodes[0], nodes[1]
		address := b.openPhones()
		first, again := passOf(address, 1, "Kim"), passOf(address, 2, "Kim 2")
		kim, twin := b.visit(first), b.visit(again)
		a.untilPhones(2)
		closed, both, once := a.openCard(lunch()), a.openCard(chat.CardSpec{Type: chat.CardPoll, Title: "Roof", Majority: chat.MajoritySimple}), a.openCard(lunch())
		b.untilCard(once, "the polls are here", func(chat.Card) bool { return true })
		for _, id := range []string{closed, both} {
			b.phoneVotes(kim, id, 1)
			b.phoneVotes(twin, id, 2)
		}
		b.phoneVotes(twin, once, 2)
		a.untilCard(once, "the votes are here", func(c chat.Card) bool { return c.Voted == 1 })
		noError(t, a.move(closed, chat.Move{Do: chat.DoClose}))
		before := countsOf(a.untilCard(closed, "the result is final", func(c chat.Card) bool { return c.State == chat.Final }))

		wantCode(t, b.MergePeople(t.Context(), lobby, "Kim 2", "Kim"), chat.CodeForbidden)
		wantCode(t, a.MergePeople(t.Context(), lobby, "Kim", "Kim"), chat.CodeInvalid)
		wantCode(t, a.MergePeople(t.Context(), lobby, "Bea", "Kim"), chat.CodeNotFound)
		noError(t, a.MergePeople(t.Context(), lobby, "Kim 2", "Kim"))
		twin.ends(chat.CodeBusy)
		b.claims(again).becomes(first)
		if users := must(b.PhoneUsers(t.Context(), lobby))(t); users[twin.Person.ID].ID != kim.Person.ID {
			t.Errorf("the merged browser would not be notified as Kim: %+v", users)
		}
		for _, r := range nodes {
			r.untilSamePerson(chat.Change{Who: "Kim", Old: "Kim 2", By: "Ana", Phone: true})
			r.untilPhones(1)
			r.untilCard(both, "the second vote is withdrawn", func(c chat.Card) bool { return slices.Equal(countsOf(c), []int{1, 0, 0}) })
			r.untilCard(once, "the only vote has moved", func(c chat.Card) bool {
				return c.Voted == 1 && len(c.Items[1].People) == 1 && c.Items[1].People[0].ID == kim.Person.ID
			})
			r.untilResult(closed, before...)
		}

		noError(t, a.move(both, chat.Move{Do: chat.DoClose}))
		caughtUp(a, b)
		record := a.openCard(chat.CardSpec{Type: chat.CardMinutes, Title: "Minutes"})
		b.untilCard(record, "the minutes are here", func(chat.Card) bool { return true })
		noError(t, b.move(record, chat.Move{Do: chat.DoSign}))
		must(minutes.Verify(b.minutesAs(record, chat.MinutesPage)))(t)
	})
}

func TestPhoneUserMergedIntoDesktopUserLosesVoteAndGetsNoKey(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := hosts(t, "Ana")[0]
		pass := passOf(a.openPhones(), 1, "Ana on her phone")
		p := a.visit(pass)
		alone := a.openCard(chat.CardSpec{Type: chat.CardPoll, Title: "Roof", Majority: chat.MajoritySimple, Voters: []string{p.Person.ID}})
		wantCode(t, a.MergePeople(t.Context(), lobby, p.Person.ID, "Ana"), chat.CodeInvalid) // the person would lose their place
		noError(t, a.move(alone, chat.Move{Do: chat.DoClose}))

		absolute := a.openCard(chat.CardSpec{Type: chat.CardPoll, Title: "Van", Majority: chat.MajorityAbsolute})
		wantCode(t, a.MergePeople(t.Context(), lobby, p.Person.ID, "Ana"), chat.CodeInvalid) // the empty place would count against
		must(a.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindDeleted, ReplyTo: absolute}))(t)

		poll := a.openCard(lunch())
		a.vote(poll, 1)
		a.phoneVotes(p, poll, 1)
		noError(t, a.MergePeople(t.Context(), lobby, p.Person.ID, "Ana"))
		if c := a.cardsOf(chat.CardQuery{IDs: []string{poll}})[0]; c.Voted != 1 {
			t.Errorf("%d have voted", c.Voted)
		}
		wantCode(t, a.claims(pass).end(), chat.CodeForbidden)
	})
}

func TestIdentityMergeByNonAdminIsIgnored(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Eve")
		a, eve := nodes[0], nodes[1]
		kim := passOf(a.openPhones(), 1, "Kim")
		a.visit(kim)
		eve.untilPhones(1)
		address := eve.openPhones()
		browser, joined := passOf(address, 2, "Kim"), passOf(address, 3, "Eve's phone")
		eve.visit(joined)
		room := eve.inner()
		own, _ := eve.people.Profile()
		for _, from := range []ordering.Dismissal{{By: "Ana", Person: keyOfPass(browser)}, {By: "Ana", Person: keyOfPass(joined), Name: joined.Name}} {
			entry := replica.PlainEntry(ordering.LineDecision, ordering.Merge{Dismissal: from, Into: keyOfPass(kim), IntoName: "Kim"}.Encode(), nil)
			entry.Client = ordering.SignClient(own.Key, room.ID, 0, eve.device(), rand.Text(), entry.Body)
			noError(t, room.WriteAndWait(t.Context(), entry))
		}
		a.untilShown(eve.say("after that").ID)
		if a.IsMerged(t.Context(), lobby, browser) || a.IsMerged(t.Context(), lobby, joined) || len(a.phoneLines(chat.KindSamePerson)) > 0 {
			t.Error("a member without the right has merged somebody into Kim")
		}
		a.untilPhones(1) // as in older versions, Eve has removed the person on her own page
	})
}
