package node

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// postOffice starts a mailbox, and returns it with a link.
func postOffice(t *testing.T, name string) (*rig, string) {
	t.Helper()
	cfg := loopback(t, name)
	cfg.Mailbox = true
	box := start(t, cfg)
	return box, must(box.mailbox.NewLink(t.Context(), ""))(t).Link
}

// uses adds a mailbox to the lobby, and waits until everybody has met it, and it votes if it is to.
func (r *rig) uses(link string, settle bool, others ...*rig) {
	r.t.Helper()
	added := must(r.AddMailbox(r.t.Context(), chat.MailboxOptions{Room: lobby, Link: link, Settle: settle}))(r.t)
	for _, m := range append(others, r) {
		m.until("the mailbox is in use", func() bool {
			v := m.inner().View()
			return slices.ContainsFunc(v.Room.Mailboxes, func(b chat.Mailbox) bool { return b.PeerID == added.PeerID && b.Online && b.Votes == settle }) &&
				(!settle || len(v.Order.Voters) == 1 && len(v.Order.Outgoing) == 0)
		})
	}
}

// untilRead waits until a text can be read here, and something is so of its message.
func (r *rig) untilRead(text string, so func(chat.Message) bool) {
	r.t.Helper()
	r.until("it reads "+text, func() bool {
		return slices.ContainsFunc(r.history(), func(m chat.Message) bool { return m.Text == text && so(m) })
	})
}

func isFinal(m chat.Message) bool  { return m.State == chat.Final }
func isMailed(m chat.Message) bool { return m.Mailed }

func (r *rig) kept() *replica.Room { return r.rooms.All()[0] }

func TestMailboxDeliversMessageToOfflineMemberWithoutHoldingRoomKey(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := party(t, "n1", "n2")
		ana, bob := all[0], all[1]
		box, link := postOffice(t, "box")
		ana.uses(link, false, bob)
		bob.stop()
		ana.say("for later")
		ana.untilRead("for later", isMailed)

		key, _ := ana.inner().Keyring().First()
		if reply := (handler{ana.Node}).ServeKeys(t.Context(), box.device(), wire.KeysRequest{Room: ana.inner().ID, IDs: []ordering.KeyID{key.ID()}}); len(reply.Keys) > 0 {
			t.Error("a member gives the mailbox a key")
		}
		if len(box.kept().Keyring().All()) > 0 || len(must(box.Rooms(t.Context()))(t)) > 0 || len(box.kept().View().Order.Learners) > 0 {
			t.Error("the mailbox has a key, lists the room, or has a seat")
		}
		ana.stop()
		bob.again().untilRead("for later", func(chat.Message) bool { return true })
	})
}

func TestSettlingMailboxFinalizesMessagesOfOnlyOnlineMember(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := party(t, "n1", "n2", "n3")
		ana, bob, cid := all[0], all[1], all[2]
		_, link := postOffice(t, "box")
		ana.uses(link, true, bob, cid)
		bob.stop()
		cid.stop()
		must(0, ana.RemoveMember(t.Context(), lobby, "n3"))(t)
		ana.say("under a new key")
		ana.untilRead("under a new key", isFinal)
		ana.stop()

		bob = bob.again()
		bob.untilRead("under a new key", isFinal)
		bob.say("an answer")
		bob.untilRead("an answer", isFinal)
		cid = cid.again()
		cid.until("it knows of its removal", func() bool { return cid.inner().View().Removed })
		if slices.ContainsFunc(cid.history(), func(m chat.Message) bool { return m.Text == "under a new key" }) {
			t.Error("the removed member reads on")
		}

		ana = ana.again()
		must(0, ana.RemoveMailbox(t.Context(), lobby, "box"))(t)
		ana.until("the members order by themselves again", func() bool { return ana.state(lobby).Order == chat.Lamport })
		bob.say("without it")
		ana.untilRead("without it", isFinal)
	})
}

func TestAdminRecoversRoomAfterSettlingMailboxIsLost(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := party(t, "n1", "n2")
		ana, bob := all[0], all[1]
		box, link := postOffice(t, "box")
		must(0, ana.PromoteMember(t.Context(), lobby, "n2"))(t)
		ana.uses(link, true, bob)
		box.stop()
		ana.stop()
		bob.say("meanwhile")
		bob.until("it is told whom it waits for", func() bool { return bob.isWarned(chat.WarnMailboxAway, time.Now()) })
		wantCode(t, bob.RecoverRoom(t.Context(), lobby), chat.CodeForbidden)
		must(0, bob.RemoveMailbox(t.Context(), lobby, "box"))(t)
		bob.until("it misses the mailbox", func() bool { return len(bob.inner().View().Order.WaitingFor) > 0 })
		must(0, bob.RecoverRoom(t.Context(), lobby))(t)
		bob.untilRead("meanwhile", isFinal)
		ana.again().untilRead("meanwhile", isFinal)
	})
}

func (r *rig) isWarned(kind chat.WarningKind, at time.Time) bool {
	return slices.ContainsFunc(r.reporter.CausesAt(r.t.Context(), at), func(w chat.Warning) bool { return w.Kind == kind })
}

func TestNeedsMailboxWarningAppearsAfterADayWithoutFinality(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := party(t, "n1", "n2")
		ana, bob := all[0], all[1]
		bob.stop()
		ana.stop() // the only voter, and nobody is there to take over
		bob = bob.again()
		bob.say("anybody there?")
		tomorrow := time.Now().Add(25 * time.Hour)
		bob.until("it would be told tomorrow", func() bool { return bob.isWarned(chat.WarnNeedsMailbox, tomorrow) })
		if bob.isWarned(chat.WarnNeedsMailbox, time.Now()) {
			t.Error("it is told at once")
		}
	})
}

func TestRestoredMailboxFinalizesNothingUntilAllMembersReconnect(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := party(t, "n1", "n2", "n3")
		ana, bob, cid := all[0], all[1], all[2]
		box, link := postOffice(t, "box")
		must(0, ana.PromoteMember(t.Context(), lobby, "n2"))(t)
		ana.uses(link, true, bob, cid)
		ana.stop()
		cid.stop()
		box.stop()
		backup := box.copyDir()
		box = box.again()
		bob.say("after the backup")
		bob.untilRead("after the backup", isFinal)
		bob.stop()
		box.stop()

		box.restore(backup)
		moveToAnotherMachine(t, box.cfg.Dir)
		box = box.again()
		was := box.kept().View().Origin
		cid = cid.again()
		cid.say("alone")
		cid.untilRead("alone", isMailed)
		box.until("it names those that it waits for", func() bool { return len(box.untilWarned(chat.WarnRestored).Members) == 2 })
		cid.untilWarned(chat.WarnMailboxWaits)
		bob = bob.again()
		box.until("it learns that it was set back", func() bool { return box.kept().View().Origin != was })
		box.untilWarned(chat.WarnMailboxWaits)
		if w := bob.untilWarned(chat.WarnMailboxRestored); !w.Admin || !slices.Equal(w.Members, []string{"box"}) {
			t.Errorf("%+v", w)
		}
		if err := bob.RecoverRoom(t.Context(), lobby); chat.CodeOf(err) != chat.CodeForbidden {
			t.Errorf("before the votes are taken back: %v", err)
		}
		must(0, bob.Settle(t.Context(), chat.SettleOptions{Room: lobby, Who: "box"}))(t)
		bob.until("it goes on", func() bool { return bob.RecoverRoom(t.Context(), lobby) == nil })
		must(0, bob.Settle(t.Context(), chat.SettleOptions{Room: lobby, Who: "box", On: true, Force: true}))(t)
		bob.uses(link, true, cid)
		sameFinals(2, bob, cid, ana.again())
		bob.until("the warnings are gone", func() bool {
			return !bob.isWarned(chat.WarnMailboxRestored, time.Now()) && !box.isWarned(chat.WarnRestored, time.Now()) && !box.isWarned(chat.WarnMailboxWaits, time.Now())
		})
	})
}

func TestRepeatedMailboxRemovalAddsNoSecondSystemLine(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := party(t, "n1")[0]
		box, link := postOffice(t, "box")
		ana.uses(link, false)
		for range 2 {
			ana.succeeds(ana.mailing.Remove(t.Context(), ana.inner(), box.device()))
		}
		shown := slices.DeleteFunc(ana.lines(), func(m chat.Message) bool { return m.Hidden })
		if last := shown[len(shown)-1]; last.Kind != chat.KindMailboxRemoved || shown[len(shown)-2].Kind != chat.KindMailboxAdded {
			t.Errorf("the room ends with %+v", last)
		}
	})
}

func TestMemberLearnsFinalityFromMailboxAttestation(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := party(t, "n1", "n2")
		ana, bob := all[0], all[1]
		box, link := postOffice(t, "box")
		ana.uses(link, false, bob)
		bob.stop()
		id := ana.say("for later").ID
		ana.untilRead("for later", isFinal)
		index := ana.untilShown(id).Index
		box.until("it has the final list", func() bool { return box.kept().View().Order.FinalIndex >= index })
		ana.stop()
		box.until("it has saved the attestation", func() bool {
			return must(box.host.Store.Get(t.Context(), host.SettingAttestations+box.kept().ID.String()))(t) != nil
		})
		box.stop()
		box.again()
		bob.again().untilRead("for later", isFinal)
	})
}

// A busy mailbox may notice that a member has gone before it handles that member's last messages.
func TestMailboxSavesAttestationProcessedAfterSignerDisconnected(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := party(t, "n1")[0]
		box, link := postOffice(t, "box")
		ana.uses(link, false)
		ana.say("for later")
		ana.untilRead("for later", isMailed)
		ana.stop()
		box.until("the signer has gone", func() bool { return len(box.kept().View().Connected) == 0 })

		v := ana.inner().View()
		last := &ordering.Attestation{From: v.Origin, FinalIndex: v.Order.FinalIndex + 1}
		last.Sign(ana.host.Key, v.Meta.ID)
		box.kept().HandleMessage(ana.device(), last)
		box.until("it has saved the attestation", func() bool {
			saved := must(box.host.Store.Get(t.Context(), host.SettingAttestations+v.Meta.ID.String()))(t)
			return bytes.Contains(saved, ordering.EncodeSignal(last))
		})
	})
}

func TestStoredAtMailboxStatusSurvivesAuthorsRestart(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		for _, settle := range []bool{false, true} {
			all := party(t, "n1", "n2")
			ana, bob := all[0], all[1]
			box, link := postOffice(t, "box")
			ana.uses(link, settle, bob)
			bob.stop()
			mailed := ana.say("for later").ID
			ana.untilRead("for later", func(m chat.Message) bool { return m.Mailed && isFinal(m) })
			box.stop()
			unmailed := ana.say("too late").ID
			ana.stop()
			ana = ana.again()
			if settle { // A node that was killed at once has saved no receipts.
				ana.succeeds(ana.host.Store.Put(t.Context(), host.SettingMailed+ana.inner().ID.String(), nil))
				ana.stop()
				ana = ana.again()
			}
			for _, id := range []string{mailed, unmailed} {
				if m := ana.untilShown(id); m.Mailed != (id == mailed) || m.Received != 1 {
					t.Errorf("settle %t, %q: mailed %t, received %d", settle, m.Text, m.Mailed, m.Received)
				}
			}
		}
	})
}
