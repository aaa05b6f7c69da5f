package node

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/node/internal/host"
)

// untilWarned waits until the status has a warning of a kind, and returns it.
func (r *rig) untilWarned(kind chat.WarningKind) (found chat.Warning) {
	r.t.Helper()
	r.until("it warns of "+string(kind), func() bool {
		return slices.ContainsFunc(must(r.Status(r.t.Context()))(r.t).Warnings, func(w chat.Warning) bool {
			found = w
			return w.Kind == kind
		})
	})
	return found
}

func TestFullMailboxWarnsItsOwnerAndIsNotCountedAsMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := party(t, "n1")[0]
		box, link := postOffice(t, "box")
		notes := must(ana.OpenDirect(t.Context(), "", "ana", ""))(t)
		must(ana.AddMailbox(t.Context(), chat.MailboxOptions{Link: link}))(t)
		box.until("it keeps the notes of one member", func() bool { return len(box.keeps()) == 1 && box.kept().View().Present() == 1 })
		if k := box.keeps()[0]; k.Online != 1 || k.Members != 1 {
			t.Errorf("%d of %d are online", k.Online, k.Members)
		}
		box.limitsTo(1)
		if w := box.untilWarned(chat.WarnMailboxFull); w.RoomID != notes.ID || len(w.Members) > 0 {
			t.Errorf("it warns: %+v", w)
		}
	})
}

func TestFullMailboxWarningReportsQuotaAndWhetherFinalityStops(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		for _, settle := range []bool{false, true} {
			ana := party(t, "n1")[0]
			box, link := postOffice(t, "box")
			ana.uses(link, settle)
			box.limitsTo(1)
			for _, r := range []*rig{ana, box} {
				if w := r.untilWarned(chat.WarnMailboxFull); w.Shortage != chat.ShortOfQuota || w.StopsSettling() != settle {
					t.Errorf("%s warns: %+v", r.NodeID(), w)
				}
			}
		}
	})
}

func TestMemberIsWarnedWhenConnectedMailboxDropsRoom(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		for _, settle := range []bool{false, true} {
			ana := party(t, "n1")[0]
			box, link := postOffice(t, "box")
			ana.uses(link, settle)
			must(ana.AddMailbox(t.Context(), chat.MailboxOptions{Room: ana.create("other").ID, Link: link}))(t)
			must(0, box.DropKeptRoom(t.Context(), lobby))(t)
			ana.say("after it")
			ana.until("the room's view has lost the mailbox", func() bool { // the warning may come a moment earlier
				v := ana.inner().View()
				away, _ := v.VotersAway(v.Online)
				return len(away) > 0 == settle
			})
			if w := ana.untilWarned(chat.WarnMailboxDropped); w.Room != lobby || w.Enough > 0 != settle || ana.isWarned(chat.WarnMailboxAway, time.Now()) {
				t.Errorf("it warns: %+v", w)
			}
			if !settle {
				ana.uses(link, false)
				ana.untilRead("after it", isMailed)
			}
		}
	})
}

func TestOfflineSoleVoterWarningIdentifiesItAsMemberNotMailbox(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := party(t, "n1", "n2")
		ana, server := all[0], all[1]
		must(0, ana.Settle(t.Context(), chat.SettleOptions{Room: lobby, Who: "n2", On: true}))(t)
		ana.until("the member votes alone", func() bool {
			o := ana.inner().View().Order
			return len(o.Voters) == 1 && len(o.Outgoing) == 0 && o.Voters[0].Device == server.device()
		})
		server.stop()
		ana.say("meanwhile")
		if w := ana.untilWarned(chat.WarnMailboxAway); !w.Member || w.PeerID == "" {
			t.Errorf("it warns: %+v", w)
		}
		later := time.Now().Add(2 * time.Hour)
		ana.until("the warning says since when", func() bool {
			return slices.ContainsFunc(ana.reporter.CausesAt(t.Context(), later), func(w chat.Warning) bool { return w.Kind == chat.WarnMailboxAway && w.Time > time.Hour })
		})
	})
}

func TestNonCreatorAdminCanReaddMailboxThatDroppedRoom(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := party(t, "n1", "n2")
		ana, bob := all[0], all[1]
		box, link := postOffice(t, "box")
		must(0, ana.PromoteMember(t.Context(), lobby, "n2"))(t)
		ana.uses(link, true, bob)
		must(bob.AddMailbox(t.Context(), chat.MailboxOptions{Room: bob.create("other").ID, Link: link}))(t) // keeps the connection
		ana.stop()
		must(0, box.DropKeptRoom(t.Context(), lobby))(t)
		bob.untilWarned(chat.WarnMailboxDropped)
		must(0, bob.RemoveMailbox(t.Context(), lobby, "box"))(t)
		bob.until("it misses the mailbox", func() bool { return len(bob.inner().View().Order.WaitingFor) > 0 })
		must(0, bob.RecoverRoom(t.Context(), lobby))(t)
		bob.uses(link, true)
		bob.say("after it")
		bob.untilRead("after it", func(m chat.Message) bool { return m.Mailed && isFinal(m) })
		bob.stop()
		ana.again().untilRead("after it", isFinal)
	})
}

func TestReaddedMailboxThatMissedItsRemovalKeepsRoom(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := party(t, "n1")[0]
		box, link := postOffice(t, "box")
		box.stop()
		backup := box.copyDir()
		box = box.again()
		ana.uses(link, false)
		box.stop()
		must(0, ana.RemoveMailbox(t.Context(), lobby, "box"))(t)
		box.restore(backup)
		box = box.again()
		ana.uses(link, false)
		ana.say("again")
		ana.untilRead("again", isMailed)

		// It may see the removal long before the decision that follows it.
		var kept struct{ Again time.Time }
		must(0, json.Unmarshal(must(box.host.Store.Get(t.Context(), host.SettingMailboxRoom+ana.inner().ID.String()))(t), &kept))(t)
		if kept.Again.IsZero() {
			t.Error("it would drop the room at the sight of the old removal")
		}
	})
}

func TestIdleRoomWarnsWhileRestoredMailboxAwaitsMembers(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := party(t, "n1", "n2")
		ana, bob := all[0], all[1]
		box, link := postOffice(t, "box")
		ana.uses(link, true, bob)
		ana.until("all is final", func() bool { return ana.inner().View().Order.Tentative == 0 })
		box.stop()
		bob.stop()
		moveToAnotherMachine(t, box.cfg.Dir)
		box.again().untilWarned(chat.WarnRestored)
		ana.untilWarned(chat.WarnMailboxWaits)
		bob.again()
		ana.until("the warning is gone", func() bool { return !ana.isWarned(chat.WarnMailboxWaits, time.Now()) })
	})
}

func TestFullMailboxOfAKeeperIsNamedAfterTheKeeper(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, _ := familyWithKeeper(t)
		bob.leavesDirectMessage("Cid", "hello")
		switchOn(bob)
		(&rig{t: t, Node: ana.keeper.mailbox.node}).limitsTo(1)
		bob.writeTo("Cid", "is there space?")
		if w := bob.untilWarned(chat.WarnMailboxFull); !w.Member || !slices.Equal(w.Members, []string{"Ana"}) {
			t.Errorf("Bob is warned: %+v", w)
		}
	})
}
