package node

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/internal/testing/testenv"
	"tertulia/node/internal/host"
	"tertulia/ordering"
	"tertulia/storage/files"
)

const (
	timerPeriod = 2 * time.Minute
	timerSlack  = 15 * time.Second // enough to connect, to catch up, and for the rounding of timerPeriod
	wrongByYear = 365 * host.Day
)

// timerTest runs a parallel test in virtual time.
func timerTest(t *testing.T, test func(*testing.T)) {
	t.Helper()
	t.Parallel()
	inVirtualTime(t, test)
}

func dateOffBy(d time.Duration) func(*Config) { return func(c *Config) { c.clock.Offset = d } }

func stopNodes(nodes ...*rig) {
	for _, r := range nodes {
		r.stop()
	}
}

// timedParty returns the members of a lobby whose timer is timerPeriod.
func timedParty(t *testing.T, names ...string) []*rig {
	t.Helper()
	nodes := party(t, names...)
	nodes[0].setsTimer(timerPeriod, slices.Clone(nodes[1:])...)
	return nodes
}

// wantOnPage checks the texts of the messages that the lobby shows now.
func (r *rig) wantOnPage(want ...string) {
	r.t.Helper()
	var got []string
	for _, m := range r.history() {
		got = append(got, m.Text)
	}
	if !slices.Equal(got, want) {
		r.t.Fatalf("%s shows %q, want %q", r.NodeID(), got, want)
	}
}

// showsForAPeriod waits for a text, and checks that it stays for timerPeriod and no longer.
func (r *rig) showsForAPeriod(text string) {
	r.t.Helper()
	r.untilRead(text, func(chat.Message) bool { return true })
	time.Sleep(timerPeriod - time.Second)
	r.wantOnPage(text)
	time.Sleep(timerSlack)
	r.wantOnPage()
}

// neverStores checks, after each change during a call of do, that no line in the database contains a word.
func (r *rig) neverStores(word string, do func()) {
	r.t.Helper()
	ctx, cancel := context.WithCancel(r.t.Context())
	found := make(chan bool, 1)
	changes := r.Changes(ctx)
	go func() {
		stored := r.storesText(word)
		for range changes {
			stored = stored || r.storesText(word)
		}
		found <- stored
	}()
	do()
	time.Sleep(timerSlack)
	cancel()
	if <-found {
		r.t.Errorf("%s has stored %q", r.NodeID(), word)
	}
}

func (r *rig) storesText(word string) bool {
	var texts []string
	for _, room := range r.rooms.All() {
		rows, _ := r.store.Since(r.t.Context(), room.ID, 0, chat.MaxPage)
		for _, row := range rows {
			texts = append(texts, row.Line.Text)
		}
		page, _ := r.Page(r.t.Context(), chat.PageQuery{Room: room.ID.String()}) // includes previews
		for _, m := range page.Messages {
			texts = append(texts, m.Text)
		}
	}
	return strings.Contains(strings.Join(texts, " "), word)
}

func TestDisappearingMessageIsKeptUntilOnlyRecipientReceivesIt(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes := timedParty(t, "n1", "n2")
		ana, bob := nodes[0], nodes[1]
		bob.stop()
		id := ana.say("secret").ID
		time.Sleep(2 * timerPeriod)
		ana.stop()
		ana = ana.again(dateOffBy(wrongByYear))
		time.Sleep(timerPeriod)
		ana.stop()
		time.Sleep(chat.DeliveryLimit - host.Day)
		ana = ana.again(dateOffBy(0))
		if m := ana.untilShown(id); m.Timer != timerPeriod || !m.Disappears.IsZero() {
			t.Errorf("the waiting message has the timer %s, until %s", m.Timer, m.Disappears)
		}
		bob = bob.again()
		bob.showsForAPeriod("secret")
		ana.wantOnPage()
		if ana.decrypts("secret") || bob.decrypts("secret") {
			t.Error("the ciphertext has stayed")
		}
	})
}

func TestLateMemberGetsDisappearingTextEditAndFileWhileAuthorIsOffline(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes := timedParty(t, "n1", "n2", "n3")
		ana, bob, eva := nodes[0], nodes[1], nodes[2]
		eva.fetchesBelow(1)
		eva.stop()
		data := randomBytes(1000)
		id := bob.sends("plan.bin", data, "secret").ID
		file := files.ID(bob.rowSaying("secret").Line.File.ID)
		bob.does(chat.KindEdited, id, "another secret")
		ana.showsForAPeriod("another secret")
		stopNodes(ana, bob)
		time.Sleep(chat.DeliveryLimit - host.Day)
		ana, eva = ana.again(), eva.again()
		eva.untilShown(id)
		time.Sleep(timerPeriod - timerSlack)
		eva.wantOnPage("another secret")
		eva.receives(id, data)
		time.Sleep(2 * timerSlack)
		eva.wantOnPage()
		time.Sleep(time.Minute) // a member that has just served the file keeps it a little longer
		for _, r := range []*rig{ana, eva} {
			if r.storesText("secret") || r.decrypts("secret") || r.cache.Store.Has(file) {
				t.Errorf("%s still has the message or its file", r.NodeID())
			}
		}
	})
}

func TestDisappearingMessageIsDeliveredByMailboxWithWrongDate(t *testing.T) {
	t.Parallel()
	for name, settles := range map[string]bool{"voting": true, "not voting": false} {
		t.Run(name, func(t *testing.T) {
			timerTest(t, func(t *testing.T) {
				ana, bob, box, _ := mailboxOfTwo(t, settles)
				ana.setsTimer(timerPeriod, bob)
				bob.stop()
				data := randomBytes(1000)
				id := ana.sends("plan.bin", data, "secret").ID
				row := ana.rowSaying("secret")
				time.Sleep(2 * timerPeriod)
				ana.wantOnPage("secret")
				stopNodes(ana, box)
				box = box.again(dateOffBy(wrongByYear))
				bob = bob.again()
				bob.untilShown(id)
				bob.receives(id, data)
				bob.showsForAPeriod("secret")
				if box.hasBody(row.ID) || box.cache.Store.Has(files.ID(row.Line.File.ID)) {
					t.Error("the mailbox still has the message or its file")
				}
				bob.stop()
				ana.again().showsForAPeriod("secret")
			})
		})
	}
}

func TestAuthorIsWarnedOfDisappearingMessageErasedUndelivered(t *testing.T) {
	t.Parallel()
	for name, authorGivesUp := range map[string]bool{"by itself": true, "by the late member": false} {
		t.Run(name, func(t *testing.T) {
			timerTest(t, func(t *testing.T) {
				ana, bob, box, _ := mailboxOfTwo(t, true)
				eva := start(t, loopback(t, "n3"))
				eva.join(ana.invite(chat.InviteOptions{}))
				ana.setsTimer(timerPeriod, bob, eva)
				eva.stop()
				ana.say("secret")
				row := ana.rowSaying("secret")
				time.Sleep(timerSlack)
				stopNodes(ana, bob, box)
				time.Sleep(chat.DeliveryLimit)
				bob, box = bob.again(), box.again()
				if authorGivesUp {
					ana = ana.again()
				}
				time.Sleep(time.Minute)
				if bob.decrypts("secret") || box.hasBody(row.ID) {
					t.Error("the ciphertext has stayed")
				}
				if !authorGivesUp {
					eva = eva.again()
					time.Sleep(timerSlack)
					eva.wantOnPage()
					ana = ana.again()
				}
				w := ana.untilWarned(chat.WarnUndelivered)
				isShown := func(shown chat.Warning) bool { return shown.Kind == w.Kind && shown.RoomID == w.RoomID }
				if !slices.ContainsFunc(must(ana.View(t.Context()))(t).Warnings, isShown) {
					t.Error("the view for the window lacks the warning")
				}
				if w.Count != 1 || w.Room != lobby || !slices.Equal(w.Members, []string{"n3"}) {
					t.Errorf("the warning is %+v", w)
				}
			})
		})
	}
}

func TestMemberWithFastClockDoesNotExpireMessagesForOthers(t *testing.T) {
	testenv.Slow(t)
	timerTest(t, func(t *testing.T) {
		nodes := timedParty(t, "n1", "n2", "n3")
		ana, bob, eva := nodes[0], nodes[1], nodes[2]
		eva.stop()
		bob.say("secret")
		time.Sleep(timerSlack)
		bob.stop()
		bob = bob.again(dateOffBy(wrongByYear))
		time.Sleep(time.Minute)
		ana.wantOnPage("secret")
		bob.stop()
		bob.again(dateOffBy(0))
		time.Sleep(time.Minute)
		ana.stop()
		eva.again().showsForAPeriod("secret")
	})
}

func TestDisappearingMessageKeepsItsLifetimeWhenSystemDateIsCorrected(t *testing.T) {
	t.Parallel()
	for name, offset := range map[string]time.Duration{"ahead": wrongByYear, "behind": -wrongByYear} {
		t.Run(name, func(t *testing.T) {
			timerTest(t, func(t *testing.T) {
				nodes := timedParty(t, "n1", "n2")
				ana, bob := nodes[0], nodes[1]
				ana.setsTimer(host.Day, bob)
				stopNodes(ana, bob)
				time.Sleep(3 * host.Day)
				ana = ana.again()
				id := ana.say("secret").ID
				bob = bob.again(dateOffBy(offset))
				bob.untilShown(id)
				ana.untilShown(bob.say("secret answer").ID)
				time.Sleep(timerSlack)
				stopNodes(ana, bob)
				time.Sleep(23 * time.Hour)
				bob = bob.again(dateOffBy(0))
				bob.wantOnPage("secret", "secret answer")
				bob.stop()
				time.Sleep(time.Hour + time.Minute)
				if bob.again().storesText("secret") || ana.again().storesText("secret") {
					t.Error("expired text is stored after the start")
				}
			})
		})
	}
}

func TestTimerShowsNewcomersOnlyWhatHasNotExpired(t *testing.T) {
	testenv.Slow(t)
	timerTest(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Eva")
		ana, bob, eva := nodes[0], nodes[1], nodes[2]
		ana.setsTimer(timerPeriod, bob, eva)
		stopNodes(bob, eva)
		bob = bob.again(dateOffBy(timerPeriod))
		secret := bob.say("secret").ID
		bob.does(chat.KindEdited, secret, "another secret")
		time.Sleep(timerPeriod + timerSlack)
		recent := must(ana.Send(t.Context(), chat.Draft{Room: lobby, Text: "recent", ReplyTo: secret}))(t).ID
		ana.does(chat.KindEdited, recent, "recent news")

		cid, laptop := start(t, loopback(t, "n4")), start(t, loopback(t, "n5"))
		cid.neverStores("secret", func() { cid.join(ana.invite(chat.InviteOptions{})) })
		laptop.neverStores("secret", func() {
			laptop.succeeds(laptop.LinkDevice(t.Context(), must(ana.LinkCode(t.Context(), ""))(t)))
		})
		for _, r := range []*rig{ana, cid, laptop} {
			if m := r.untilShown(recent); m.Text != "recent news" || !m.OriginalDisappeared {
				t.Errorf("%s shows %+v", r.NodeID(), m)
			}
			if hits := must(r.Search(t.Context(), chat.SearchQuery{Text: "news"}))(t); len(hits) != 1 {
				t.Errorf("%s finds %d messages", r.NodeID(), len(hits))
			}
		}
		time.Sleep(timerPeriod - timerSlack)
		if cid.storesText("recent") || laptop.storesText("recent") {
			t.Error("a newcomer got a new period")
		}
	})
}

func TestDirectRequestRecipientSeesDisappearingMessageForFullPeriod(t *testing.T) {
	testenv.Slow(t)
	timerTest(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		noError(t, bob.SetVerified(t.Context(), lobby, "Ana", true))
		bob.stop()
		room, _ := ana.writeTo("Bob", "before")
		noError(t, ana.SetTimer(t.Context(), room, timerPeriod))
		ana.writeTo("Bob", "secret")
		time.Sleep(2 * timerPeriod)
		bob = bob.again()
		time.Sleep(timerPeriod - time.Second)
		if unread := bob.untilDirect(room, "", "before", "", "secret").Unread; unread != 2 {
			t.Errorf("%d messages are unread", unread)
		}
		bob.untilDirect(room, "", "before", "")
		ana.untilDirect(room, "", "before", "")
	})
}

func TestExpiredMessagesStayErasedAfterRestoreFromBackup(t *testing.T) {
	t.Parallel()
	for _, kind := range []string{"backup", "copied directory"} {
		t.Run(kind, func(t *testing.T) {
			timerTest(t, func(t *testing.T) {
				nodes := timedParty(t, "n1", "n2", "n3")
				ana, bob, eva := nodes[0], nodes[1], nodes[2]
				eva.stop() // so the ciphertext stays
				bob.untilShown(ana.say("secret in the backup").ID)
				saved := bob.backup()
				if kind != "backup" {
					bob.stop()
					saved = bob.copyDir()
					bob = bob.again()
				}
				ana.say("secret after the backup")
				bob.say("own secret")
				time.Sleep(timerPeriod + timerSlack)
				bob.stop()
				ana.say("unseen")
				time.Sleep(2 * timerPeriod)
				bob.restore(saved)
				bob = bob.again()
				bob.neverStores("secret", func() { time.Sleep(timerSlack) })
				bob.wantOnPage("unseen")
			})
		})
	}
}

func TestAShortTimerSurvivesARestoreThatFollowsAtOnce(t *testing.T) {
	testenv.Slow(t)
	timerTest(t, func(t *testing.T) {
		const period = 5 * time.Second // much shorter than the interval between reports
		nodes := party(t, "n1", "n2", "n3", "n4", "n5")
		ana, bob := nodes[0], nodes[1]
		ana.setsTimer(period, nodes[1:]...)
		nodes[4].stop() // so the ciphertext stays
		saved := bob.backup()
		bob.untilShown(ana.say("first secret").ID)
		time.Sleep(2 * time.Second)
		bob.untilShown(ana.say("second secret").ID)
		time.Sleep(2 * period)
		bob.stop()
		bob.restore(saved)
		bob = bob.again()
		bob.neverStores("secret", func() { time.Sleep(timerSlack) })
	})
}

func TestEarlyExpiryIsIgnoredAndExpiryOfLastingMessageActsAsDeletion(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		ana, bob := nodes[0], nodes[1]
		declareExpired := func(text string) {
			row, room := ana.rowSaying(text), ana.inner()
			key, _ := ana.people.KeyOf(row.ClientKey)
			p := ordering.Payload{Name: row.Line.Sender, ReplyTo: &row.ID}
			line := room.StampedEntry(key, ordering.LineDeleted, clientid.Expired.ID(row.ID.String()), p)
			noError(t, room.WriteAndWait(t.Context(), line))
		}
		ana.say("lasting")
		ana.setsTimer(timerPeriod, bob)
		ana.say("secret")
		declareExpired("lasting")
		declareExpired("secret")
		time.Sleep(timerPeriod - time.Second)
		bob.wantOnPage("", "secret")
		time.Sleep(timerSlack)
		bob.wantOnPage("") // the placeholder of an ordinary deletion
	})
}

func TestLateEditOfExpiredMessageIsErasedAndIdleRoomAddsNoEntries(t *testing.T) {
	testenv.Slow(t)
	timerTest(t, func(t *testing.T) {
		ana, bob, _, _ := mailboxOfTwo(t, true)
		ana.setsTimer(timerPeriod, bob)
		bob.stop()
		id := ana.say("secret").ID
		ana.untilRead("secret", isMailed)
		ana.stop()
		bob = bob.again()
		bob.showsForAPeriod("secret")
		ana = ana.again()
		bob.neverStores("secret", func() { ana.does(chat.KindEdited, id, "late secret") })
		time.Sleep(timerPeriod + timerSlack)
		if ana.decrypts("secret") || bob.decrypts("secret") {
			t.Error("the ciphertext has stayed")
		}
		for _, m := range must(bob.Since(t.Context(), lobby, 0, chat.MaxPage))(t) {
			if m.Kind == chat.KindPortrait {
				t.Errorf("%s looks like a new profile picture", m.ClientID)
			}
		}
		entries := bob.inner().View().Entries
		time.Sleep(timerPeriod)
		if added := bob.inner().View().Entries - entries; added > 0 {
			t.Errorf("the idle room has %d new entries", added)
		}
	})
}

func TestTimerErasesMoreThanAPageOfMessages(t *testing.T) {
	if testing.Short() {
		t.Skip("writes and erases thousands of entries")
	}
	timerTest(t, func(t *testing.T) {
		ana, bob, box, _ := mailboxOfTwo(t, true)
		ana.setsTimer(timerPeriod, bob)
		drafts := slices.Repeat([]chat.Draft{{Room: lobby, Text: "secret"}}, chat.MaxPage+1)
		last := ana.SendAll(t.Context(), drafts)[chat.MaxPage]
		noError(t, last.Err)
		row := must(ana.Node.history.Row(t.Context(), ana.inner(), last.ID))(t)
		time.Sleep(timerPeriod + timerSlack)
		bob.wantOnPage()
		if ana.decrypts("secret") || bob.decrypts("secret") || box.hasBody(row.ID) {
			t.Error("ciphertext has stayed")
		}
	})
}

func TestDeliveryToOwnLinkedDeviceDoesNotStartDisappearingTimer(t *testing.T) {
	testenv.Slow(t)
	timerTest(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		laptop := ana.linkNew("n3")
		ana.setsTimer(timerPeriod, bob, laptop)
		bob.stop()
		ana.say("secret")
		time.Sleep(2 * timerPeriod)
		ana.wantOnPage("secret")
		laptop.wantOnPage("secret")
		ana.stop()
		bob.again().showsForAPeriod("secret")
		laptop.wantOnPage()
	})
}

func TestExpiredTextIsErasedOnOpenBeforeNodeRuns(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		ana := timedParty(t, "n1")[0]
		ana.say("secret")
		time.Sleep(timerSlack)
		ana.stop()
		time.Sleep(timerPeriod)
		opened := &rig{t: t, Node: must(Open(ana.cfg))(t)}
		if opened.storesText("secret") {
			t.Error("the text is still stored")
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		noError(t, opened.Run(ctx))
	})
}

func TestUndeliveredDisappearingMessageIsHiddenFromLaterJoiners(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes := hosts(t, "n1", "n2")
		ana, bob := nodes[0], nodes[1]
		ana.setsTimer(timerPeriod, bob)
		bob.stop()
		address := ana.openPhones()
		ana.visit(passOf(address, 1, "Kim"))
		secret := ana.say("secret").ID
		time.Sleep(timerPeriod + timerSlack)
		ana.say("recent")
		cid := start(t, loopback(t, "n3"))
		cid.join(ana.invite(chat.InviteOptions{}))
		kim, lee := ana.visit(passOf(address, 1, "Kim")), ana.visit(passOf(address, 2, "Lee"))
		time.Sleep(timerSlack)

		for guest, want := range map[*phone][]string{kim: {"secret", "recent"}, lee: {"recent"}} {
			page := must(ana.Page(guest.ctx, chat.PageQuery{Room: lobby}))(t).Messages
			var shown []string
			for _, m := range page {
				if m.Kind.Said() {
					shown = append(shown, m.Text)
				}
			}
			hits := must(ana.Search(guest.ctx, chat.SearchQuery{Room: lobby, Text: "secret"}))(t)
			if !slices.Equal(shown, want) || len(hits) != len(want)-1 {
				t.Errorf("%s sees %q and finds %d, want %q", guest.Person.Name, shown, len(hits), want)
			}
			noError(t, ana.MarkRead(guest.ctx, lobby, page[len(page)-1].Position))
		}
		time.Sleep(timerSlack)
		info := must(ana.Info(t.Context(), lobby, secret))(t)
		if info.Message.Received != 1 || len(info.Holders) != 1 || len(info.Missing) != 1 {
			t.Errorf("%d have the message: %q, but not %q", info.Message.Received, info.Holders, info.Missing)
		}
		if len(info.Readers) != 1 || info.Readers[0].Name != "Kim" {
			t.Errorf("the message was read by %+v", info.Readers)
		}
	})
}

func TestUploadWarningEndsWhenUnfetchedFileDisappears(t *testing.T) {
	testenv.Slow(t)
	timerTest(t, func(t *testing.T) {
		nodes := timedParty(t, "n1", "n2", "n3")
		ana, bob, eva := nodes[0], nodes[1], nodes[2]
		bob.fetchesBelow(1)
		eva.stop() // so the file stays
		ana.sends("secret.bin", randomBytes(1000), "")
		time.Sleep(timerSlack)
		if !ana.warnsOfUpload("secret.bin") {
			t.Error("there is no warning")
		}
		time.Sleep(timerPeriod + 3*timerSlack) // the timer first gives bob time to fetch the file
		if ana.warnsOfUpload("secret.bin") {
			t.Error("the warning names a file that has disappeared")
		}
	})
}
