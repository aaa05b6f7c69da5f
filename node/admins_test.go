package node

import (
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/status"
	"tertulia/ordering"
)

// promote makes a member an administrator and waits until it knows.
func (r *rig) promote(who *rig) {
	r.t.Helper()
	if err := r.PromoteMember(r.t.Context(), lobby, who.NodeID()); err != nil {
		r.t.Fatal(err)
	}
	who.until("it is an administrator", func() bool { return who.inner().View().IsAdmin(who.device()) })
}

func TestSecondAdminManagesRoomWhileCreatorIsOffline(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b, c := nodes[0], nodes[1], nodes[2]
		if err := b.RemoveMember(t.Context(), lobby, "n3"); status.InWords(err) != "Only an administrator of lobby can remove other members. Ask n1." {
			t.Errorf("told %q", status.InWords(err))
		}
		a.promote(b)
		a.say("n2 is one, too")
		sameLists(1, nodes...)
		a.stop()

		b.expel(c)
		c.until("it is told who removed it", func() bool { return slices.Equal(c.state(lobby).Waiting.Members, []string{"n2"}) })
		c.join(b.invite(chat.InviteOptions{}))
		c.until("it is back", func() bool { return c.inner().View().Self })
		b.say("welcome back")
		if err := b.RenameRoom(t.Context(), lobby, "salon"); err != nil {
			t.Fatal(err)
		}

		a = a.again()
		for _, r := range []*rig{a, b, c} {
			r.until("it has the new name", func() bool { return r.inner().View().Meta.Name == "salon" }, a, b, c)
			var told []chat.Change
			for _, m := range must(r.Page(t.Context(), chat.PageQuery{Room: "salon"}))(t).Messages {
				if !m.Kind.Said() && m.Kind != chat.KindJoined {
					told = append(told, m.Change)
				}
			}
			if want := []chat.Change{{Who: "n2", By: "n1"}, {Who: "n3", By: "n2"}, {New: "salon", By: "n2"}}; !slices.Equal(told, want) {
				t.Errorf("%s tells %+v", r.NodeID(), told)
			}
		}
	})
}

func TestJuniorAdminCannotDemoteOrRemoveSeniorAdmin(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b, c := nodes[0], nodes[1], nodes[2]
		a.promote(b)
		b.promote(c)
		err := c.DemoteMember(t.Context(), lobby, "n2")
		wantCode(t, err, chat.CodeForbidden)
		if want := "n2 has been an administrator for longer than you, so you cannot remove them or their rights. Ask n1."; status.InWords(err) != want {
			t.Errorf("told %q", status.InWords(err))
		}
		wantCode(t, b.RemoveMember(t.Context(), lobby, "n1"), chat.CodeForbidden)
		if err := b.DemoteMember(t.Context(), lobby, "n3"); err != nil {
			t.Fatal(err)
		}
		c.until("it is none any more", func() bool { return !c.inner().View().IsAdmin(c.device()) })
		wantCode(t, c.SwitchOrder(t.Context(), lobby, chat.Leader), chat.CodeForbidden)
	})
}

func TestJuniorDeviceOfASeniorAdminNamesTheDeviceThatMayDemote(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, bob := anaWithBob(t)
		desk.promote(bob)
		laptop := desk.linkNew("laptop")
		laptop.until("it is an administrator", func() bool { return laptop.state(lobby).Admin })
		err := laptop.DemoteMember(t.Context(), lobby, "Bob")
		if want := "Bob became an administrator before this device did. Do this on your device desk."; status.InWords(err) != want {
			t.Errorf("told %q", status.InWords(err))
		}
	})
}

func TestDecisionWithoutEffectIsNeitherInAPageNorTheLastMessage(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		ana.promote(bob)
		r := ana.inner()
		ana.succeeds(r.WriteAndWait(t.Context(), r.OwnDeviceEntry(ordering.Decision{Deed: ordering.Appoint, Device: bob.device()})))
		time.Sleep(time.Minute)
		page := must(bob.Page(t.Context(), chat.PageQuery{Room: lobby}))(t)
		for _, m := range append(page.Messages, *bob.state(lobby).Last) {
			if m.Kind == chat.KindUnknown {
				t.Errorf("Bob is shown %+v", m)
			}
		}
	})
}

func TestRenameConcurrentWithAdminsDemotionIsOverruled(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b, c := nodes[0], nodes[1], nodes[2]
		a.promote(b)
		a.say("n2 is one")
		sameLists(1, nodes...)
		a.stop()
		c.stop()
		if err := b.RenameRoom(t.Context(), lobby, "salon"); err != nil {
			t.Fatal(err)
		}
		b.stop()
		a, c = a.again(), c.again()
		if err := a.DemoteMember(t.Context(), lobby, "n2"); err != nil {
			t.Fatal(err)
		}
		b = b.again()
		for _, r := range []*rig{a, b, c} {
			r.until("the line is final and has no effect", func() bool {
				page := must(r.Page(t.Context(), chat.PageQuery{Room: r.inner().ID.String()}))(t)
				return slices.ContainsFunc(page.Messages, func(m chat.Message) bool {
					return m.State == chat.Final && m.Change == chat.Change{New: "salon", By: "n2", Overruled: true}
				})
			}, a, b, c)
			if name := r.inner().View().Meta.Name; name != lobby {
				t.Errorf("%s calls the room %s", r.NodeID(), name)
			}
		}
	})
}
