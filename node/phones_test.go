package node

import (
	"context"
	"net"
	"net/url"
	"slices"
	"testing"

	"tertulia/chat"
)

// serving is a node whose page is on the loopback interface.
func serving(t testing.TB, name string) Config {
	cfg := loopback(t, name)
	cfg.Web.Listen = "127.0.0.1:0"
	return cfg
}

// hosts starts nodes that share the lobby, each with a person called as the node is.
func hosts(t testing.TB, names ...string) []*rig {
	t.Helper()
	var cfgs []Config
	for _, name := range names {
		cfgs = append(cfgs, serving(t, name))
	}
	nodes := gather(t, cfgs...)
	for _, r := range nodes {
		noError(t, r.SetUsername(t.Context(), r.NodeID()))
	}
	for _, r := range nodes {
		r.until("all have their names", func() bool { return len(r.inner().View().Authors) == len(nodes) })
	}
	return nodes
}

func noError(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (r *rig) openPhones() chat.PhoneAddress {
	r.t.Helper()
	return must(r.OpenPhones(r.t.Context(), chat.PhoneOptions{Room: lobby}))(r.t)
}

func secretOf(a chat.PhoneAddress) string {
	u, _ := url.Parse(a.URL)
	return u.Fragment[chat.PhoneCodeKey:]
}

func portOf(a chat.PhoneAddress) string {
	u, _ := url.Parse(a.URL)
	return u.Host
}

func listens(a chat.PhoneAddress) bool {
	c, err := net.Dial("tcp", portOf(a))
	if err == nil {
		c.Close()
	}
	return err == nil
}

func passOf(a chat.PhoneAddress, who int, name string) chat.Pass {
	return chat.Pass{Secret: secretOf(a), Seed: [32]byte{1, byte(who), byte(who >> 8)}, Name: name}
}

// phone is a page that is in.
type phone struct {
	chat.Visit
	at    *rig
	ctx   context.Context // of its calls
	close func()
}

func (r *rig) visit(pass chat.Pass) *phone {
	r.t.Helper()
	ctx, cancel := context.WithCancel(r.t.Context())
	v := must(r.Visit(ctx, pass, func(w chat.Waiting) {
		r.t.Errorf("%s waits: %+v", pass.Name, w)
		cancel()
	}))(r.t)
	return &phone{v, r, chat.WithGuest(r.t.Context(), v.Guest), cancel}
}

func (r *rig) refuses(pass chat.Pass, code chat.Code) {
	r.t.Helper()
	_, err := r.Visit(r.t.Context(), pass, func(chat.Waiting) {})
	wantCode(r.t, err, code)
}

func (p *phone) say(text string) chat.Sent {
	p.at.t.Helper()
	return must(p.at.Send(p.ctx, chat.Draft{Room: p.RoomID, Text: text}))(p.at.t)
}

func (p *phone) ends(code chat.Code) {
	p.at.t.Helper()
	within(p.Ended.Done())
	wantCode(p.at.t, context.Cause(p.Ended), code)
}

// allPhones is the context with which the page's server reads for all phones of the lobby.
func (r *rig) allPhones() context.Context {
	return chat.WithGuest(r.t.Context(), &chat.Guest{Grant: chat.Grant{Kind: chat.GrantPhone, Room: r.state(lobby).ID}})
}

// phoneLines returns the lines of a kind about people on phones.
func (r *rig) phoneLines(kind chat.Kind) []chat.Message {
	return slices.DeleteFunc(r.lines(), func(m chat.Message) bool { return m.Kind != kind || !m.Change.Phone })
}

// phonesAt returns the people on phones that are listed under a member.
func (r *rig) phonesAt(member *rig) []string {
	members := chat.MembersCalled(must(r.Members(r.t.Context(), lobby))(r.t), member.PeerID())
	return chat.NamesOf(slices.DeleteFunc(members[0].People, func(p chat.Person) bool { return !p.Phone }))
}

func TestAPhoneJoinsOnceAndWritesAsAnotherPerson(t *testing.T) {
	nodes := hosts(t, "Ana", "Bea")
	a, b := nodes[0], nodes[1]
	address := a.openPhones()
	if door := must(a.Door(t.Context(), secretOf(address), false))(t); door != (chat.Door{Room: lobby, RoomID: address.RoomID, Host: "Ana"}) {
		t.Errorf("the door says %+v", door)
	}
	a.refuses(passOf(address, 1, ""), chat.CodeInvalid)
	a.refuses(passOf(address, 1, "K\x00m"), chat.CodeInvalid)
	kim := a.visit(passOf(address, 1, "Kim"))
	sent := kim.say("hello")
	for _, r := range nodes {
		if m := r.untilShown(sent.ID); m.Sender != "Kim" || m.Mine || m.Received != 0 {
			t.Errorf("%s reads %+v", r.NodeID(), m)
		}
		if room := r.state(lobby); room.Unread != 1 || room.Phones != 1 || room.Members != 2 || !slices.Equal(r.phonesAt(a), []string{"Kim"}) {
			t.Errorf("%s has %+v, and %v at Ana's", r.NodeID(), room, r.phonesAt(a))
		}
	}
	if a.state(lobby).PhonesHere != 1 || b.state(lobby).PhonesHere != 0 {
		t.Error("the page is not counted where it is open")
	}
	kim.close()
	a.until("the page is closed", func() bool { return a.state(lobby).PhonesHere == 0 && !a.openPhones().People[0].Online })

	if again := a.visit(passOf(address, 1, "")); again.Person != kim.Person || !again.Person.Phone {
		t.Errorf("after a reload it is %+v", again.Person)
	}
	a.visit(passOf(address, 1, "Kimi"))
	b.until("the name is here", func() bool { return slices.Equal(b.phonesAt(a), []string{"Kimi"}) })
	joined, renamed := b.phoneLines(chat.KindJoined), b.phoneLines(chat.KindRenamed)
	if len(joined) != 1 || joined[0].Change.At != "Ana" || len(renamed) != 1 || renamed[0].Change.Old != "Kim" {
		t.Errorf("joined %+v, renamed %+v", joined, renamed)
	}
}
