package web

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/web/view"
	"tertulia/internal/web/webtest"
)

// claim opens a new browser that claims to be the person called name, and waits until it shows its number.
func (h *host) claim(name, browser string) phone {
	h.t.Helper()
	p := phone{must(webtest.Open(h.ctx, h.address.URL, webtest.Person{Name: name, Key: browser, Claim: true})), h.t}
	p.until("it shows a number", func() bool { return p.ClaimNumber != "" })
	return p
}

// refusalOf returns the error with which the node refuses a sign-in.
func (h *host) refusalOf(who webtest.Person) *webtest.Refusal {
	h.t.Helper()
	p := must(webtest.Open(h.ctx, h.address.URL, who))
	err := p.Until(func() bool { return p.Entered.Name != "" || p.ClaimNumber != "" })
	r, ok := errors.AsType[*webtest.Refusal](err)
	if !ok {
		h.t.Fatalf("%+v was not refused: %v", who, err)
	}
	return r
}

func (p phone) confirm(number string) error {
	_, err := p.Call(object{"call": "confirm", "text": number})
	return err
}

func TestConfirmedClaimSharesIdentityAndVoteWithFirstBrowser(t *testing.T) {
	h := newHost(t)
	poll := h.open(h.room.ID, lunch)
	first := h.phone("Kim")
	first.call(first.Vote(poll, 1))

	// A phone disconnects the new browser while its user types the number into the old one.
	waiting := h.claim("kim", "second")
	waiting.Close()
	h.ok(first.confirm(waiting.ClaimNumber))
	back := phone{must(webtest.Open(h.ctx, h.address.URL, webtest.Person{Name: "Kim", Key: "second", Claim: true})), t}
	back.until("it has the key", func() bool { return back.Continued.Seed != nil })

	second := h.enter(h.address.URL, webtest.Person{Name: "Kim", Seed: back.Continued.Seed})
	second.call(second.Vote(poll, 2))
	first.until("the one vote has moved", func() bool {
		return len(first.Docked) == 1 && first.Docked[0].Items[1].Chosen && first.Docked[0].Items[1].Count == "1" && first.Docked[0].Items[0].Count == "0"
	})
	owner := h.mine()
	owner.call(object{"call": "go", "room": h.room.ID})
	owner.until("the room is told", func() bool {
		return slices.ContainsFunc(owner.Rows, func(r view.Row) bool { return r.Text == "Kim confirmed another browser as their own" })
	})
	if phones := must(h.Room(h.ctx, h.room.ID)).Phones; phones != 1 {
		t.Errorf("the room has %d people on phones, want 1", phones)
	}
}

func TestBrowserClaimIsConfirmedOnlyByClaimedUserWithCorrectNumber(t *testing.T) {
	h := newHost(t)
	kim, lee := h.phone("Kim"), h.phone("Lee")
	impostor, genuine := h.claim("Kim", "impostor"), h.claim("Kim", "real")
	for what, err := range map[string]error{
		"another person": lee.confirm(impostor.ClaimNumber),
		"no number":      kim.confirm(""),
		"half a number":  kim.confirm(impostor.ClaimNumber[:4]),
	} {
		if codeOf(err) != chat.CodeNotFound {
			t.Errorf("%s: %v", what, err)
		}
	}
	if err := h.mine().confirm(impostor.ClaimNumber); codeOf(err) != chat.CodeForbidden {
		t.Errorf("the owner's page: %v", err)
	}
	h.ok(kim.confirm(genuine.ClaimNumber))
	if err := kim.confirm(genuine.ClaimNumber); codeOf(err) != chat.CodeNotFound {
		t.Errorf("a number is used twice: %v", err)
	}
	// The other claim is still unconfirmed, or its number would be unknown now.
	h.ok(kim.confirm(impostor.ClaimNumber))
}

func TestOnlyCurrentPhoneUsersNameCanBeClaimed(t *testing.T) {
	h := newHost(t)
	h.phone("Kim")
	h.phone("Lee")
	h.ok(h.RemoveMember(h.ctx, h.room.ID, "Lee"))
	if r := h.refusalOf(webtest.Person{Name: "KIM", Key: "new"}); r.Holder != "Kim" {
		t.Errorf("Kim is not offered: %+v", r)
	}
	for _, name := range []string{"Ana", "Lee"} {
		if r := h.refusalOf(webtest.Person{Name: name, Key: "new"}); r.Holder != "" {
			t.Errorf("%s is offered: %+v", name, r)
		}
	}
	for _, name := range []string{"Ana", "Lee", "Nobody", ""} {
		if r := h.refusalOf(webtest.Person{Name: name, Key: "new", Claim: true}); r.Code != string(chat.CodeInvalid) {
			t.Errorf("a claim on %q: %+v", name, r)
		}
	}
}

func TestAPhoneIsWarnedOnlyIfItsCodeEndsSoon(t *testing.T) {
	h := newHost(t)
	brief := must(h.OpenPhones(h.ctx, chat.PhoneOptions{Room: h.room.ID, Expires: time.Hour}))
	if soon, later := h.enter(brief.URL, webtest.Person{Name: "Eva"}).Entered.Notice, h.phone("Kim").Entered.Notice; !strings.Contains(soon, "ask Ana") || later != "" {
		t.Errorf("the notices are %q and %q", soon, later)
	}
}
