package node

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"net"
	"net/url"
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

func (r *rig) opens(a chat.PhoneAddress) bool {
	_, err := r.Door(r.t.Context(), secretOf(a), false)
	return err == nil
}

func (r *rig) untilOpens(a chat.PhoneAddress) {
	r.t.Helper()
	r.until("the address of another member opens", func() bool { return r.opens(a) })
}

func (r *rig) untilPhones(count int) {
	r.t.Helper()
	r.until(fmt.Sprintf("%d people are on phones", count), func() bool { return r.inner().View().Room.Phones == count })
}

// rule turns a rule of the lobby on or off at the first node, and waits for the others.
func rule(rule chat.Rule, on bool, nodes ...*rig) {
	noError(nodes[0].t, nodes[0].SetRule(nodes[0].t.Context(), lobby, rule, on))
	for _, r := range nodes {
		r.until("the rule is known", func() bool { return slices.Contains(r.state(lobby).Rules, rule) == on })
	}
}

// asker is a page that may have to wait.
type asker struct {
	t     testing.TB
	told  chan chat.Waiting
	in    chan error
	close func()
}

func (r *rig) ask(pass chat.Pass) *asker {
	ctx, cancel := context.WithCancel(r.t.Context())
	x := &asker{r.t, make(chan chat.Waiting, 64), make(chan error, 1), cancel}
	go func() {
		_, err := r.Visit(ctx, pass, func(w chat.Waiting) { x.told <- w })
		x.in <- err
	}()
	return x
}

func (x *asker) waits(reason chat.WaitReason, away bool) chat.Waiting {
	x.t.Helper()
	for {
		w, ok := within(x.told)
		if !ok {
			x.t.Fatalf("the page is never told %q", reason)
		}
		if w.Reason == reason && w.Away == away {
			return w
		}
	}
}

func (x *asker) comesIn() {
	x.t.Helper()
	if err, ok := within(x.in); !ok || err != nil {
		x.t.Fatalf("in: %t, %v", ok, err)
	}
}

func (r *rig) untilNewcomers(count int) []chat.Newcomer {
	r.t.Helper()
	r.until(fmt.Sprintf("%d wait", count), func() bool { return len(r.state(lobby).Newcomers) == count })
	return r.state(lobby).Newcomers
}

func keyOfPass(p chat.Pass) ordering.PersonKey {
	return people.PersonKey(ed25519.NewKeyFromSeed(p.Seed[:]))
}

func TestPhonePageFailsOverToAnotherServingMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea")
		a, b := nodes[0], nodes[1]
		first := a.openPhones()
		sent := must(a.Send(a.visit(passOf(first, 1, "Kim")).ctx, chat.Draft{Room: lobby, Text: "once", ClientID: "1"}))(t)
		b.untilShown(sent.ID)
		b.until("Ana serves", func() bool { return len(b.PageServers(t.Context(), first.RoomID)) == 1 })
		if b.opens(first) {
			t.Error("a member without an address lets phones in")
		}
		second := b.openPhones()
		a.untilOpens(second)
		u := must(url.Parse(second.URL))(t)
		if got, want := a.PageServers(a.allPhones(), first.RoomID), (chat.PageServer{Origin: "http://" + u.Host, Key: u.Fragment[:chat.PhoneCodeKey], Host: "Bea"}); len(got) != 1 || got[0] != want {
			t.Errorf("the others are %+v, want %+v", got, want)
		}

		a.stop()
		b.until("nobody else serves", func() bool { return len(b.PageServers(t.Context(), first.RoomID)) == 0 })
		b.stop()
		b = b.again()
		kim := b.visit(passOf(first, 1, ""))
		if again := must(b.Send(kim.ctx, chat.Draft{Room: lobby, Text: "once", ClientID: "1"}))(t); !again.Duplicate {
			t.Error("the message is sent twice")
		}
		b.untilShown(kim.say("twice").ID)
		if len(b.phoneLines(chat.KindJoined)) != 1 || len(b.phonesAt(a)) != 1 || len(b.phonesAt(b)) != 1 || b.state(lobby).Phones != 1 {
			t.Errorf("%v at Ana's, %v at Bea's; lines %v", b.phonesAt(a), b.phonesAt(b), b.list())
		}
	})
}

func TestPhoneAddressRevocationReachesMemberThatWasOffline(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea")
		a, b := nodes[0], nodes[1]
		first, second := a.openPhones(), must(a.OpenPhones(t.Context(), chat.PhoneOptions{Room: lobby, Expires: chat.NeverExpires}))(t)
		b.openPhones()
		b.untilOpens(second)
		kim, lea := b.visit(passOf(first, 1, "Kim")), b.visit(passOf(second, 2, "Lea"))
		noError(t, a.RevokePhones(t.Context(), first.ID))
		kim.ends(chat.CodeExpired)
		if lea.Ended.Err() != nil {
			t.Error("the other address has ended, too")
		}
		b.stop()
		noError(t, a.RevokePhones(t.Context(), second.ID))
		a.stop()
		a.again()
		b = b.again()
		b.until("the address has ended", func() bool { return !b.opens(second) })
	})
}

func TestLateJoinerLearnsPhoneAddressesOfOfflineMembers(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea")
		a, b := nodes[0], nodes[1]
		address := b.openPhones()
		a.until("Bea serves", func() bool { return len(a.PageServers(t.Context(), lobby)) == 1 })
		b.stop()
		c := start(t, serving(t, "Cai"))
		c.join(a.invite(chat.InviteOptions{}))
		c.openPhones()
		c.untilOpens(address)
	})
}

func TestMemberListeningOnAllInterfacesIsListedWithItsConnectionsIP(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "Ana", "Bea")
		address := nodes[1].openPhones()
		a := nodes[0]
		a.until("Bea serves", func() bool { return len(a.PageServers(t.Context(), address.RoomID)) == 1 })
		_, port, _ := net.SplitHostPort(nodes[1].PageListener().Addr().String())
		if got := a.PageServers(t.Context(), address.RoomID)[0].Origin; got != "http://127.0.0.1:"+port {
			t.Error(got)
		}
	})
}

func TestJoinAddressesExpireWhenTheirOwnerLosesRightToInvite(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea", "Cai")
		a, b, c := nodes[0], nodes[1], nodes[2]
		own, ofBea, ofCai := a.openPhones(), b.openPhones(), c.openPhones()
		a.untilOpens(ofBea)
		a.untilOpens(ofCai)
		kim, lea, mia := b.visit(passOf(ofBea, 1, "Kim")), c.visit(passOf(ofCai, 2, "Lea")), a.visit(passOf(ofCai, 3, "Mia"))
		noError(t, a.RemoveMember(t.Context(), lobby, "Cai"))
		lea.ends(chat.CodeExpired)
		mia.ends(chat.CodeExpired)
		rule(chat.RuleClass, true, a, b)
		kim.ends(chat.CodeExpired)
		_, err := b.OpenPhones(t.Context(), chat.PhoneOptions{Room: lobby})
		wantCode(t, err, chat.CodeForbidden)
		b.until("the port is released", func() bool { return !listens(t, ofBea) })
		if a.opens(ofBea) || !a.opens(own) || len(must(b.PhoneAddresses(t.Context()))(t)) > 0 {
			t.Error("a pupil still has an address")
		}
		noError(t, b.LeaveRoom(t.Context(), lobby))
		a.until("Bea has left", func() bool { return a.state(lobby).Members == 1 })
		if left := a.phoneLines(chat.KindLeft); len(left) > 0 {
			t.Errorf("phones leave with their host: %+v", left)
		}
	})
}

func TestAdminOnAnotherNodeAcceptsOrRefusesPhoneJoinRequest(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea")
		a, b := nodes[0], nodes[1]
		rule(chat.RuleAsk, true, a, b)
		events, address := a.Events(t.Context()), b.openPhones()
		kim := b.ask(passOf(address, 1, "Kim"))
		if w := kim.waits(chat.WaitApproval, false); !slices.Equal(w.Members, []string{"Ana"}) {
			t.Errorf("it waits for %+v", w)
		}
		who := a.untilNewcomers(1)[0]
		if !who.Phone || who.Name != "Kim" || who.InvitedBy != "Bea" || len(b.state(lobby).Newcomers) > 0 || !b.openPhones().People[0].Waiting {
			t.Errorf("%+v waits", who)
		}
		if room := must(a.Room(a.allPhones(), lobby))(t); room.Admin || len(room.Newcomers) > 0 {
			t.Errorf("phones see %+v", room)
		}
		for e, ok := within(events); e.Type != chat.EventNewcomer || e.Title != "Kim"; e, ok = within(events) {
			if !ok {
				t.Fatal("no event tells of Kim")
			}
		}
		wantCode(t, b.AcceptNewcomer(t.Context(), lobby, who.PeerID), chat.CodeForbidden)
		noError(t, a.RefuseNewcomer(t.Context(), lobby, "Kim"))
		kim.waits(chat.WaitDeclined, false)
		if room := a.state(lobby); len(room.Newcomers) > 0 || len(room.Refused) != 1 || room.Refused[0].RefusedBy != "Ana" || room.Phones > 0 {
			t.Errorf("after a refusal: %+v", room)
		}
		noError(t, a.AcceptNewcomer(t.Context(), lobby, who.PeerID))
		kim.comesIn()
		a.untilPhones(1)
		a.visit(passOf(a.openPhones(), 1, "")) // needs no second approval

		lea := b.ask(passOf(address, 2, "Lea"))
		a.untilNewcomers(1)
		a.stop()
		lea.waits(chat.WaitApproval, true)
		a = a.again()
		a.untilNewcomers(1)
		rule(chat.RuleAsk, false, a)
		lea.comesIn()
		a.untilNewcomers(0)
	})
}

func TestPhonesAwaitingApprovalAreLimitedToMaxAskers(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea")
		a, b := nodes[0], nodes[1]
		rule(chat.RuleAsk, true, a, b)
		address := b.openPhones()
		var class []*asker
		for i := range ordering.MaxAskers {
			class = append(class, b.ask(passOf(address, i, fmt.Sprint("Kim ", i))))
		}
		waiting := a.untilNewcomers(len(class))
		b.refuses(passOf(address, len(class), "Lea"), chat.CodeBusy)
		b.refuses(passOf(address, len(class), "Kim 7"), chat.CodeInvalid)
		for _, who := range waiting {
			noError(t, a.AcceptNewcomer(t.Context(), lobby, who.PeerID))
		}
		for _, x := range class {
			x.comesIn()
		}
		a.untilPhones(len(class))
	})
}

func TestRemovedPhoneUserIsRefusedByEveryMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea", "Cai")
		a, b, c := nodes[0], nodes[1], nodes[2]
		address, ofCai := b.openPhones(), c.openPhones()
		kim, lea, other := b.visit(passOf(address, 1, "Kim")), b.visit(passOf(address, 2, "Lea")), b.visit(passOf(address, 3, "Dan"))
		c.untilPhones(3)
		a.untilPhones(3)
		wantCode(t, c.RemoveMember(t.Context(), lobby, "Kim"), chat.CodeForbidden)
		wantCode(t, b.RemoveMember(lea.ctx, lobby, "Kim"), chat.CodeForbidden)
		c.stop()

		noError(t, a.RemoveMember(t.Context(), lobby, "Kim"))
		kim.ends(chat.CodeForbidden)
		noError(t, b.RemoveMember(t.Context(), lobby, lea.Person.ID))
		lea.ends(chat.CodeForbidden)
		wantCode(t, second(b.Send(lea.ctx, chat.Draft{Room: lobby, Text: "still here"})), chat.CodeForbidden)
		if people := b.openPhones().People; len(people) != 1 || other.Ended.Err() != nil || !slices.Equal(b.phonesAt(b), []string{other.Person.Called()}) {
			t.Errorf("%+v are left", people)
		}
		b.stop()
		b, c = b.again(), c.again()
		b.refuses(passOf(address, 1, "Kim"), chat.CodeForbidden)
		c.untilPhones(1)
		c.refuses(passOf(ofCai, 1, "Kimi"), chat.CodeForbidden)
		c.refuses(passOf(ofCai, 2, ""), chat.CodeForbidden)
		var told []chat.Change
		for _, m := range c.phoneLines(chat.KindRemoved) {
			told = append(told, m.Change)
		}
		if want := []chat.Change{{Who: "Kim", By: "Ana", Phone: true}, {Who: "Lea", By: "Bea", Phone: true}}; !slices.Equal(told, want) {
			t.Errorf("the lines say %+v", told)
		}
		noError(t, c.SetUsername(t.Context(), "Dan"))
		a.until("a member has the phone's name", func() bool {
			return slices.ContainsFunc(must(a.Members(t.Context(), lobby))(t), func(m chat.Member) bool { return m.Title != "Cai" && m.Name == "Cai" })
		})
		noError(t, a.RemoveMember(t.Context(), lobby, other.Person.ID))
		if room := a.state(lobby); room.Members != 3 || room.Phones != 0 {
			t.Errorf("the wrong Dan was removed: %+v", room)
		}
	})
}

func TestPhoneUserStaysRemovedAfterRemovingAdminIsDemoted(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea")
		a, b := nodes[0], nodes[1]
		a.visit(passOf(a.openPhones(), 1, "Kim"))
		noError(t, a.PromoteMember(t.Context(), lobby, "Bea"))
		b.until("Bea is an administrator", func() bool { return b.state(lobby).Admin })
		noError(t, b.RemoveMember(t.Context(), lobby, "Kim"))
		a.untilPhones(0)
		noError(t, a.DemoteMember(t.Context(), lobby, "Bea"))
		c := start(t, serving(t, "Cai"))
		c.join(a.invite(chat.InviteOptions{}))
		c.refuses(passOf(c.openPhones(), 1, "Kim"), chat.CodeForbidden)
	})
}

func TestAHistoryWithPhonesIsExportedAndImported(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := hosts(t, "Ana")[0]
		a.visit(passOf(a.openPhones(), 1, "Kim")).say("hello")
		noError(t, a.RemoveMember(t.Context(), lobby, "Kim"))
		a.until("all is final", func() bool { return a.state(lobby).FinalIndex == 4 })
		var file bytes.Buffer
		noError(t, a.Export(t.Context(), lobby, false, func(object []byte) error { return second(fmt.Fprintf(&file, "%s\n", object)) }))
		b := start(t, loopback(t, "Bea"))
		room, added, err := b.Import(t.Context(), "", &file)
		if err != nil || added != 4 || room.Last.Kind != chat.KindRemoved || room.Last.Change != (chat.Change{Who: "Kim", By: "Ana", Phone: true}) {
			t.Errorf("%d lines, the last is %+v: %v", added, room.Last, err)
		}
	})
}

// claim hands another node a notice, as the network does.
func (r *rig) claim(to *rig, m *ordering.Notice) {
	handler{to.Node}.Message(r.device(), r.inner().ID, m)
}

func (r *rig) notice(version uint64, says ordering.Serving) *ordering.Notice {
	return ordering.SignNotice(r.host.Key, r.inner().ID, 1<<62+version, says.Encode())
}

func TestForgedPhoneRemovalsAndNoticesAreIgnored(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Eve")
		a, eve := nodes[0], nodes[1]
		address := a.openPhones()
		kim := a.visit(passOf(address, 1, "Kim"))
		rule(chat.RuleAsk, true, a, eve)
		lea := a.ask(passOf(address, 2, "Lea"))
		a.untilNewcomers(1)

		room := eve.inner()
		own, _ := eve.people.Profile()
		entry := replica.PlainEntry(ordering.LineDecision, ordering.Dismissal{By: "Ana", Person: keyOfPass(passOf(address, 1, "")), Name: "Kim"}.Encode(), nil)
		entry.Client = ordering.SignClient(own.Key, room.ID, 0, eve.device(), rand.Text(), entry.Body)
		noError(t, room.WriteAndWait(t.Context(), entry))
		a.untilShown(eve.say("after that").ID)
		if kim.Ended.Err() != nil || a.state(lobby).Phones != 1 || len(a.phoneLines(chat.KindRemoved)) > 0 {
			t.Error("a member without the right has removed Kim")
		}

		const secret = "aaaaaaaaaaaaaaaa"
		opens := func() bool { return chat.CodeOf(second(a.Door(t.Context(), secret, false))) == "" }
		says := ordering.Serving{
			Addresses: []ordering.Address{{Hash: sha256.Sum256(slices.Concat([]byte("tertulia address v1\x00"), room.ID[:], []byte(secret)))}},
			Answers:   []ordering.Answer{{Person: keyOfPass(passOf(address, 2, "")), Accepted: true}},
		}
		forged, long, script := eve.notice(1, says), says, says
		forged.Device = a.device()
		long.Addresses = slices.Repeat(says.Addresses, ordering.MaxAddresses+1)
		script.Page.URL = "javascript:alert(1)"
		for i, m := range []*ordering.Notice{forged, eve.notice(2, long), eve.notice(3, script), ordering.SignNotice(people.NewClientKey(), room.ID, 1, says.Encode())} {
			if eve.claim(a, m); opens() {
				t.Fatalf("notice %d was taken", i)
			}
		}
		eve.stop() // else its honest program would take the claim back
		if eve.claim(a, eve.notice(4, says)); !opens() {
			t.Fatal("the address of a member that may invite does not open")
		}
		noError(t, a.RefuseNewcomer(t.Context(), lobby, "Lea"))
		lea.waits(chat.WaitDeclined, false)
		if rule(chat.RuleClass, true, a); opens() {
			t.Error("the address of a pupil opens")
		}
	})
}

func second[T any](_ T, err error) error { return err }

func TestThePhonesOfAMemberThatLeavesAreTakenOffTheListOfSpeakers(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := gather(t, serving(t, "n1"), serving(t, "n2"))
		ana, server := nodes[0], nodes[1]
		must(0, ana.SetUsername(t.Context(), "Ana"))(t)
		eve := server.visit(passOf(server.openPhones(), 1, "Eve"))
		hands := ana.openCard(chat.CardSpec{Type: chat.CardSpeakers, Title: "Debate"})
		caughtUp(ana, server)
		must(server.Send(eve.ctx, chat.Draft{Room: eve.RoomID, Kind: chat.KindMove, ReplyTo: hands, Move: &chat.Move{Do: chat.DoHand}}))(t)
		ana.untilCard(hands, "Eve is on the list", func(c chat.Card) bool { return len(c.Items) == 1 })
		must(0, server.LeaveRoom(t.Context(), lobby))(t)
		ana.untilCard(hands, "Eve is off the list", func(c chat.Card) bool { return len(c.Items) == 0 })
	})
}

func TestSoleChairRemovesItsUsersFromSpeakerListBeforeLeaving(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid, eve := meetingWithAPhone(t)
		hands := ana.openCard(chat.CardSpec{Type: chat.CardSpeakers, Title: "Debate"})
		must(0, ana.move(hands, chat.Move{Do: chat.DoHand}))(t)
		must(0, bob.move(hands, chat.Move{Do: chat.DoHand}))(t)
		must(ana.Send(eve.ctx, chat.Draft{Room: eve.RoomID, Kind: chat.KindMove, ReplyTo: hands, Move: &chat.Move{Do: chat.DoHand}}))(t)
		caughtUp(ana, bob, cid)
		bob.untilCard(hands, "all hands are up", func(c chat.Card) bool { return len(c.Items) == 3 })
		must(0, ana.LeaveRoom(t.Context(), lobby))(t)
		bob.untilCard(hands, "only Bob is on the list", func(c chat.Card) bool { return len(c.Items) == 1 && c.Items[0].By.Name == "Bob" })
	})
}
