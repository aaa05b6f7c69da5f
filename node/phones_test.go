package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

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

func listens(t testing.TB, a chat.PhoneAddress) bool {
	c, err := socketsOf(t).DialContext(t.Context(), "tcp", portOf(a))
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

func TestPhoneUserJoinsOnceWithIdentityDistinctFromHost(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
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
	})
}

func TestPhoneSeesOnlyItsRoomAndHasNoAdminRights(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := hosts(t, "Ana", "Bea")[0]
		other := a.create("staff")
		secret := must(a.Send(t.Context(), chat.Draft{Room: "staff", Text: "marks"}))(t)
		kim, ofAna := a.visit(passOf(a.openPhones(), 1, "Kim")), a.say("marks come later")
		rule(chat.RuleClass, true, a)
		for _, ctx := range []context.Context{kim.ctx, a.allPhones()} {
			if v := must(a.View(ctx))(t); len(v.Rooms) != 1 || v.Rooms[0].Admin || v.Rooms[0].Unread > 0 || len(v.Peers) > 0 {
				t.Errorf("a phone sees %+v", v)
			}
			if found := must(a.Search(ctx, chat.SearchQuery{Text: "marks"}))(t); len(found) != 1 || found[0].ID != ofAna.ID || found[0].Mine {
				t.Errorf("a phone finds %+v", found)
			}
			wantCode(t, second(a.Page(ctx, chat.PageQuery{Room: other.ID})), chat.CodeNotFound)
			wantCode(t, a.FetchFile(ctx, other.ID, secret.ID), chat.CodeNotFound)
			wantCode(t, a.SetRule(ctx, lobby, chat.RuleAsk, true), chat.CodeForbidden)
			wantCode(t, a.LeaveRoom(ctx, lobby), chat.CodeForbidden)
			wantCode(t, second(a.Invite(ctx, chat.InviteOptions{Room: lobby})), chat.CodeForbidden)
		}
		for d, code := range map[chat.Draft]chat.Code{
			{Room: other.ID, Text: "hello"}: chat.CodeNotFound, {Room: lobby, Forward: chat.Source{Room: other.ID, ID: secret.ID}}: chat.CodeNotFound,
			{Room: lobby, Kind: chat.KindPinned, ReplyTo: ofAna.ID}: chat.CodeForbidden, {Room: lobby, Kind: chat.KindDeleted, ReplyTo: ofAna.ID}: chat.CodeForbidden,
		} {
			wantCode(t, second(a.Send(kim.ctx, d)), code)
		}
		wantCode(t, second(a.Send(a.allPhones(), chat.Draft{Room: lobby, Text: "as the host"})), chat.CodeInvalid)

		changes := a.Changes(a.allPhones())
		must(a.Send(t.Context(), chat.Draft{Room: "staff", Text: "more"}))(t)
		noError(t, a.rooms.All()[1].Refresh(t.Context()))
		a.untilShown(kim.say("hello").ID)
		if c, _ := within(changes); len(c.Rooms) != 1 || c.Rooms[kim.RoomID] == "" {
			t.Errorf("a phone is told of %+v", c)
		}
	})
}

func TestPhoneCannotUseTakenNameAndStaysDistinctFromSameNamedHost(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := hosts(t, "Bea")[0]
		address := a.openPhones()
		other := a.visit(passOf(address, 1, "Ana"))
		for who, name := range map[int]string{1: "Bea", 2: "bea", 3: "ANA"} {
			a.refuses(passOf(address, who, name), chat.CodeInvalid)
		}
		noError(t, a.SetUsername(t.Context(), "Ana"))
		ofAna := must(a.Send(t.Context(), chat.Draft{Room: lobby, Text: "the real one"}))(t)
		a.visit(passOf(address, 1, "Ana"))
		sent := must(a.Send(other.ctx, chat.Draft{Room: lobby, Username: "Ana", Text: "@Ana hello", Bot: true}))(t)
		m := a.untilShown(sent.ID)
		if room := a.state(lobby); m.Mine || m.Bot || m.Tag == "" || room.Unread != 1 || !room.Mentioned {
			t.Errorf("the host reads %+v in %+v", m, room)
		}
		wantCode(t, second(a.Send(other.ctx, chat.Draft{Room: lobby, Kind: chat.KindEdited, ReplyTo: ofAna.ID, Text: "no"})), chat.CodeForbidden)
		noError(t, a.MarkRead(other.ctx, lobby, chat.BeforeTentative))
		a.until("the phone has read", func() bool { return len(a.state(lobby).Readers) == 1 })
		if room := a.state(lobby); room.Unread != 1 || room.Readers[0].ID != other.Person.ID {
			t.Errorf("after the phone has read: %+v", room)
		}
		noError(t, a.SetBlocked(t.Context(), lobby, other.Person.ID, true))
		if all := must(a.Page(a.allPhones(), chat.PageQuery{Room: lobby, Limit: 1}))(t).Messages; !a.untilShown(sent.ID).Blocked || all[0].Blocked {
			t.Error("the block is not the host's alone")
		}
	})
}

func TestPhoneUsersReadReceiptsAndTypingAreTrackedSeparatelyFromHost(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea")
		a, b := nodes[0], nodes[1]
		address := a.openPhones()
		var class []*phone
		for i := range 20 { // more than a device has places for others
			class = append(class, a.visit(passOf(address, i, fmt.Sprint("Kim ", 10+i))))
		}
		kim, shared := class[0], a.allPhones()
		sent := kim.say("hello")
		a.until("both members have it", func() bool {
			m := must(a.Page(shared, chat.PageQuery{Room: lobby, Limit: 1}))(t).Messages[0]
			return m.ID == sent.ID && m.Received == 2 && m.State == chat.Final && !m.Mine
		})
		last := a.untilShown(sent.ID)
		for _, p := range class {
			noError(t, a.MarkRead(p.ctx, lobby, last.Position))
		}
		noError(t, a.MarkRead(t.Context(), lobby, last.Position))
		haveRead := func(r *rig, ctx context.Context) int {
			return len(slices.DeleteFunc(slices.Clone(must(r.Room(ctx, lobby))(t).Readers), func(x chat.Reader) bool { return x.UpTo != last.Index }))
		}
		b.until("all have read", func() bool {
			return haveRead(b, t.Context()) == 21 && haveRead(a, shared) == 21 && haveRead(a, t.Context()) == 20
		})

		writing := func(r *rig, ctx context.Context) string {
			return fmt.Sprint(chat.NamesOf(must(r.Room(ctx, lobby))(t).Typing))
		}
		b.until("both are writing", func() bool {
			noError(t, errors.Join(a.Typing(kim.ctx, lobby), a.Typing(t.Context(), lobby)))
			return writing(b, t.Context()) == "[Ana Kim 10]" && writing(a, shared) == "[Ana Kim 10]" && writing(a, t.Context()) == "[Kim 10]"
		})
		a.untilShown(kim.say("done").ID)
		if got := writing(a, t.Context()); got != "[]" {
			t.Errorf("after the message, %s are writing", got)
		}
		b.stop()
		if b = b.again(); haveRead(b, t.Context()) != 21 {
			t.Error("receipts are lost at a start")
		}
	})
}

// crowd has people come at once, by as many addresses as that takes.
func (r *rig) crowd(count int) (last chat.PhoneAddress) {
	var all errgroup.Group
	for i := range count {
		if i%chat.MaxPhonePeople == 0 {
			last = must(r.OpenPhones(r.t.Context(), chat.PhoneOptions{Room: lobby, Expires: time.Hour}))(r.t)
		}
		pass := passOf(last, i, fmt.Sprint("Kim ", i))
		all.Go(func() error { return second(r.Visit(r.t.Context(), pass, nil)) })
	}
	noError(r.t, all.Wait())
	return last
}

func TestPhoneAddressAdmitsAtMostMaxPhonePeople(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := hosts(t, "Ana")[0]
		address := a.crowd(chat.MaxPhonePeople)
		a.stop()
		a = a.again()
		a.refuses(passOf(address, chat.MaxPhonePeople, "Lea"), chat.CodeBusy)
		a.visit(passOf(address, 7, ""))
		if room := a.state(lobby); room.Phones != chat.MaxPhonePeople || room.PhonesHere != 1 || room.Total != chat.MaxPhonePeople+1 {
			t.Errorf("the room is %+v", room)
		}
		next := a.openPhones()
		if all := must(a.PhoneAddresses(t.Context()))(t); next.ID == address.ID || len(all) != 2 || !all[0].Full || all[1].Full {
			t.Errorf("the full address is not marked, or is handed out again as %s", next.ID)
		}
	})
}

func TestPhoneUserIsAwayOnlyWhenAllTheirPagesAreAway(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := hosts(t, "Ana")[0]
		pass := passOf(a.openPhones(), 1, "Kim")
		ctx, closePage := context.WithCancel(t.Context())
		defer closePage()
		first, other := must(a.Visit(ctx, pass, nil))(t), a.visit(pass)
		check := func(when string, want bool) {
			t.Helper()
			listed := must(a.PhoneAddresses(t.Context()))(t)[0].People[0].Online
			if here := a.state(lobby).PhonesHere; listed != want || (here == 1) != want {
				t.Errorf("%s: Online is %t and PhonesHere is %d", when, listed, here)
			}
		}
		first.Presence.SetAway(true)
		first.Presence.SetAway(true)
		check("one page is away", true)
		other.Presence.SetAway(true)
		check("both pages are away", false)
		first.Presence.SetAway(false)
		check("one page is back", true)
		closePage()
		a.until("the visit has ended", func() bool { return a.state(lobby).PhonesHere == 0 })
		first.Presence.SetAway(false)
		check("a closed page is reported back", false)
	})
}

func BenchmarkThreeThousandPhonesJoin(b *testing.B) {
	for b.Loop() {
		nodes := hosts(b, "Ana", "Bea")
		nodes[0].crowd(3000)
		nodes[1].untilPhones(3000)
	}
}

func TestPhoneSendsFilesAndSeesOnlyItsRoomsPortraits(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := hosts(t, "Ana")[0]
		kim := a.visit(passOf(a.openPhones(), 1, "Kim"))
		file := must(a.AddFile(kim.ctx, "notes.txt", strings.NewReader("notes"), chat.FileOptions{}))(t)
		sent := must(a.Send(kim.ctx, chat.Draft{Room: lobby, File: file}))(t)
		var got strings.Builder
		if err := a.ReadFile(kim.ctx, lobby, sent.ID, &got); err != nil || got.String() != "notes" {
			t.Errorf("the file reads %q, %v", got.String(), err)
		}
		var photo bytes.Buffer
		noError(t, jpeg.Encode(&photo, image.NewGray(image.Rect(0, 0, 64, 64)), nil))
		noError(t, errors.Join(a.SetPortrait(t.Context(), "Ana", photo.Bytes()), a.SetPortrait(t.Context(), "Elsewhere", photo.Bytes())))
		if own, seen := must(a.View(t.Context()))(t).Portraits, must(a.View(a.allPhones()))(t).Portraits; len(own) != 2 || len(seen) != 1 || seen[0].Mine {
			t.Errorf("the host sees %+v, and phones %+v", own, seen)
		}
		if _, err := a.OpenDirect(t.Context(), lobby, "", kim.Person.ID); err == nil {
			t.Error("a direct conversation with a phone begins")
		}
	})
}
