package node

import (
	"errors"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/memnet"
	"tertulia/internal/testing/testenv"
	"tertulia/storage/files"
)

// sendsWithoutFile delivers a message to reader, but not its file, and stops the author. It returns the message's id.
func sendsWithoutFile(author, relay, reader *rig, data []byte) (id string, _ *rig) {
	relay.fetchesBelow(1)
	reader.stop()
	id = author.sends("plan.bin", data, "secret").ID
	relay.untilShown(id)
	author.stop()
	reader = reader.again()
	reader.untilShown(id)
	return id, reader
}

func TestDisappearingMessageIsKeptUntilItsFileIsAvailable(t *testing.T) {
	t.Parallel()
	for name, fetchBelow := range map[string]int64{"automatic download": chat.DefaultFetchBelow, "on request": 1} {
		t.Run(name, func(t *testing.T) {
			timerTest(t, func(t *testing.T) {
				nodes := timedParty(t, "n1", "n2", "n3")
				ana, bob, eva := nodes[0], nodes[1], nodes[2]
				eva.fetchesBelow(fetchBelow)
				data := randomBytes(1000)
				id, eva := sendsWithoutFile(ana, bob, eva, data)
				time.Sleep(3 * timerPeriod)
				eva.wantOnPage("secret")
				ana = ana.again()
				time.Sleep(timerPeriod - timerSlack)
				eva.receives(id, data)
				time.Sleep(6 * timerSlack)
				eva.wantOnPage()
				ana.wantOnPage()
			})
		})
	}
}

func TestAuthorKeepsDisappearingFileForAReaderThatItHasNotMet(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes := timedParty(t, "n1", "n2", "n3")
		ana, bob, eva := nodes[0], nodes[1], nodes[2]
		data := randomBytes(1000)
		id, eva := sendsWithoutFile(ana, bob, eva, data)
		bob.untilShown(eva.say("this line shows that I have the message").ID)
		time.Sleep(timerSlack)
		eva.stop()
		ana.again()
		time.Sleep(4 * timerPeriod)

		eva = eva.again()
		time.Sleep(timerSlack)
		eva.receives(id, data)
	})
}

func TestDisappearingMessageIsKeptWhileOnlyOfflineAuthorDeviceHasFile(t *testing.T) {
	testenv.Slow(t)
	timerTest(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Eva")
		ana, bob, eva := nodes[0], nodes[1], nodes[2]
		laptop := ana.linkNew("laptop")
		ana.setsTimer(timerPeriod, bob, eva, laptop)
		laptop.stop()
		data := randomBytes(1000)
		id, eva := sendsWithoutFile(ana, bob, eva, data)
		laptop.again()
		time.Sleep(4 * timerPeriod)
		eva.wantOnPage("secret")
		ana.again()
		time.Sleep(timerSlack)
		eva.receives(id, data)
	})
}

func TestAuthorIsWarnedOfDisappearingFileThatNeverArrived(t *testing.T) {
	testenv.Slow(t)
	timerTest(t, func(t *testing.T) {
		nodes := timedParty(t, "n1", "n2", "n3")
		ana, bob, eva := nodes[0], nodes[1], nodes[2]
		_, eva = sendsWithoutFile(ana, bob, eva, randomBytes(1000))
		file := files.ID(eva.rowSaying("secret").Line.File.ID)
		eva.say("an answer") // tells ana that eva has the message
		bob.untilRead("an answer", func(chat.Message) bool { return true })
		eva.stop()
		ana = ana.again()
		time.Sleep(3 * timerPeriod)
		if ana.cache.Store.Has(file) {
			t.Fatal("the file has stayed")
		}
		eva = eva.again()
		if w := ana.untilWarned(chat.WarnUndelivered); !slices.Equal(w.Members, []string{"n3"}) {
			t.Errorf("the warning is %+v", w)
		}
		time.Sleep(timerPeriod + timerSlack)
		eva.wantOnPage()
	})
}

func TestAuthorIsWarnedWhenAwayPhoneUserMissesDisappearingMessage(t *testing.T) {
	t.Parallel()
	for name, hostIsOff := range map[string]bool{"host runs": false, "host is off": true} {
		t.Run(name, func(t *testing.T) {
			timerTest(t, func(t *testing.T) {
				nodes := hosts(t, "n1", "n2")
				ana, bob := nodes[0], nodes[1]
				ana.setsTimer(timerPeriod, bob)
				address := bob.openPhones()
				kim := bob.visit(passOf(address, 1, "Kim"))
				bob.visit(passOf(address, 2, "Lee")).close()
				ana.untilPhones(2)
				id := ana.say("secret").ID
				bob.untilRead("secret", isFinal)
				noError(t, bob.MarkRead(kim.ctx, lobby, bob.untilShown(id).Position))
				bob.visit(passOf(address, 3, "Newcomer")).close()
				time.Sleep(timerSlack)
				if info := must(ana.Info(t.Context(), lobby, id))(t); !slices.Equal(info.Missing, []string{"Lee"}) {
					t.Errorf("the message is missing at %q", info.Missing)
				}
				if hostIsOff {
					bob.stop()
				}
				time.Sleep(timerPeriod)
				if hostIsOff {
					bob.again()
				}
				if w := ana.untilWarned(chat.WarnUndelivered); w.Count != 1 || !slices.Equal(w.Members, []string{"Lee"}) {
					t.Errorf("the warning is %+v", w)
				}
			})
		})
	}
}

func TestAuthorIsWarnedWhenPhoneUserMissesEditOfDisappearingMessage(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes := hosts(t, "n1", "n2")
		ana, bob := nodes[0], nodes[1]
		ana.setsTimer(timerPeriod, bob)
		address := bob.openPhones()
		kim, lee := bob.visit(passOf(address, 1, "Kim")), bob.visit(passOf(address, 2, "Lee"))
		ana.untilPhones(2)
		id := ana.say("secret").ID
		bob.untilRead("secret", isFinal)
		noError(t, bob.MarkRead(kim.ctx, lobby, bob.untilShown(id).Position))
		noError(t, bob.MarkRead(lee.ctx, lobby, bob.untilShown(id).Position))
		lee.close()
		ana.does(chat.KindEdited, id, "another secret")
		time.Sleep(timerSlack)
		kim.close()
		time.Sleep(timerPeriod)
		if w := ana.untilWarned(chat.WarnEditUndelivered); w.Count != 1 || !slices.Equal(w.Members, []string{"Lee"}) {
			t.Errorf("the warning is %+v", w)
		}
	})
}

func TestNewcomersReadReceiptDoesNotCoverEarlierDisappearingMessage(t *testing.T) {
	testenv.Slow(t)
	timerTest(t, func(t *testing.T) {
		nodes := hosts(t, "n1", "n2")
		ana, bob := nodes[0], nodes[1]
		ana.setsTimer(timerPeriod, bob)
		early := ana.say("secret").ID
		bob.untilShown(early)
		cid := start(t, loopback(t, "n3"))
		noError(t, cid.SetUsername(t.Context(), "Cid"))
		cid.join(ana.invite(chat.InviteOptions{}))
		time.Sleep(timerSlack)
		late := ana.say("welcome").ID
		cid.untilRead("welcome", isFinal)
		noError(t, cid.MarkRead(t.Context(), lobby, cid.untilShown(late).Position))
		time.Sleep(timerSlack)
		for id, want := range map[string]int{early: 0, late: 1} {
			if readers := must(ana.Info(t.Context(), lobby, id))(t).Readers; len(readers) != want {
				t.Errorf("%s is read by %+v", id, readers)
			}
		}
	})
}

func TestDisappearingMessageReachesMemberWhoseRejoinAuthorMissed(t *testing.T) {
	testenv.Slow(t)
	timerTest(t, func(t *testing.T) {
		nodes := timedParty(t, "n1", "n2", "n3")
		ana, bob, eva := nodes[0], nodes[1], nodes[2]
		bob.stop()
		noError(t, eva.LeaveRoom(t.Context(), lobby))
		ana.until("n3 has left", func() bool { return ana.state(lobby).Members == 2 })
		eva.join(ana.invite(chat.InviteOptions{}))
		stopNodes(ana, eva)
		bob.again().say("secret")
		ana.again().showsForAPeriod("secret")
		eva.again().showsForAPeriod("secret")
	})
}

func TestExpiredMessageIsHiddenFromNewcomerInvitedByLaggingMember(t *testing.T) {
	testenv.Slow(t)
	timerTest(t, func(t *testing.T) {
		nodes := timedParty(t, "n1", "n2", "n3")
		ana, bob, eva := nodes[0], nodes[1], nodes[2]
		eva.stop()
		ana.sayMany("raises the clock", 10)
		ana.say("secret")
		time.Sleep(timerPeriod + timerSlack)
		stopNodes(ana, bob)
		eva = eva.again()
		cid := start(t, loopback(t, "n4"))
		cid.join(eva.invite(chat.InviteOptions{}))
		cid.neverStores("secret", func() {
			ana.again()
			eva.untilRead("secret", func(chat.Message) bool { return true })
		})
	})
}

func TestAuthorIsWarnedOfEditSentAfterMessageDisappearedForRecipient(t *testing.T) {
	testenv.Slow(t)
	timerTest(t, func(t *testing.T) {
		ana, bob, _, _ := mailboxOfTwo(t, true)
		ana.setsTimer(timerPeriod, bob)
		bob.stop()
		id := ana.say("at five").ID
		ana.untilRead("at five", isFinal)
		ana.stop()
		bob = bob.again()
		bob.showsForAPeriod("at five")
		ana = ana.again()
		ana.does(chat.KindEdited, id, "at seven")
		if w := ana.untilWarned(chat.WarnEditUndelivered); w.Count != 1 {
			t.Errorf("the warning is %+v", w)
		}
	})
}

func TestAuthorIsWarnedOfEditThatExpiredWhileRecipientWasOffline(t *testing.T) {
	testenv.Slow(t)
	timerTest(t, func(t *testing.T) {
		nodes := timedParty(t, "n1", "n2", "n3")
		ana, bob := nodes[0], nodes[1]
		id := ana.say("at five").ID
		bob.untilShown(id)
		time.Sleep(timerSlack)
		bob.stop()
		ana.does(chat.KindEdited, id, "at seven")
		time.Sleep(3 * timerPeriod)
		bob.again()
		if w := ana.untilWarned(chat.WarnEditUndelivered); !slices.Equal(w.Members, []string{"n2"}) {
			t.Errorf("the warning is %+v", w)
		}
	})
}

func TestMessageDisappearsOnLinkedDeviceThatMissedItsEdit(t *testing.T) {
	testenv.Slow(t)
	timerTest(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		laptop := ana.linkNew("laptop")
		ana.setsTimer(timerPeriod, bob, laptop)
		bob.stop()
		id := ana.say("secret at five").ID
		laptop.untilShown(id)
		time.Sleep(timerSlack)
		laptop.stop()
		ana.does(chat.KindEdited, id, "secret at seven")
		bob.again()
		time.Sleep(3 * timerPeriod)
		laptop = laptop.again()
		time.Sleep(2 * timerSlack)
		laptop.wantOnPage()
	})
}

func TestDisappearingMessageIsKeptWhileItsFileIsDownloading(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const period = 5 * time.Second
	onVirtualNetwork(t, memnet.Quality{RoundTrip: 2 * time.Second}, func(t *testing.T, _ *memnet.Network) {
		nodes := party(t, "n1", "n2")
		ana, bob := nodes[0], nodes[1]
		ana.setsTimer(period, bob)
		data := randomBytes(40 << 20)
		id := ana.sends("video.bin", data, "secret").ID
		bob.untilShown(id)
		began := time.Now()
		noError(t, bob.FetchFile(t.Context(), lobby, id))
		for must(bob.Info(t.Context(), lobby, id))(t).Message.File.State != chat.FileHere {
			time.Sleep(time.Second / 2)
			bob.wantOnPage("secret")
			if t.Failed() {
				t.Fatalf("the message has gone after %s", time.Since(began))
			}
		}
		if took := time.Since(began); took < 40*time.Second {
			t.Fatalf("the download took only %s, so the author had no reason to erase the file", took)
		}
		time.Sleep(period - time.Second)
		bob.receives(id, data)
		time.Sleep(2 * period)
		if err := bob.FetchFile(t.Context(), lobby, id); !errors.Is(err, chat.ErrDisappeared) {
			t.Errorf("after the period, the file gives %v", err)
		}
	})
}

func TestDownloadDoesNotProlongAMessageFromBeforeANewcomerJoined(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const period = time.Minute
	onVirtualNetwork(t, memnet.Quality{RoundTrip: 2 * time.Second}, func(t *testing.T, _ *memnet.Network) {
		ana := party(t, "n1")[0]
		ana.setsTimer(period)
		id := ana.sends("video.bin", randomBytes(20<<20), "secret").ID
		written := time.Now()
		time.Sleep(time.Second)
		bob := start(t, loopback(t, "n2"))
		bob.join(ana.invite(chat.InviteOptions{}))
		bob.untilShown(id)
		time.Sleep(period - 10*time.Second - time.Since(written))
		noError(t, bob.FetchFile(t.Context(), lobby, id))
		time.Sleep(8 * time.Second)
		bob.wantOnPage("secret")
		bob.wantFile(id, chat.FileComing)
		time.Sleep(5 * time.Second)
		bob.wantOnPage()
	})
}

func TestPhoneAddressAndTimerWarningSurviveTemporarilyWrongDate(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		ana := hosts(t, "n1")[0]
		ana.setsTimer(timerPeriod)
		address := ana.openPhones()
		ana.visit(passOf(address, 1, "Kim")).close()
		ana.untilPhones(1)
		time.Sleep(time.Second)
		ana.say("secret")
		time.Sleep(timerPeriod)
		ana.untilWarned(chat.WarnUndelivered)
		ana.stop()

		dateOffBy(40 * 24 * time.Hour)(&ana.cfg)
		ana = ana.again()
		time.Sleep(time.Minute)
		if listed := must(ana.PhoneAddresses(t.Context()))(t); len(listed) > 0 {
			t.Errorf("by the wrong date, %+v is valid", listed)
		}
		ana.stop()

		dateOffBy(0)(&ana.cfg)
		ana = ana.again()
		ana.visit(passOf(address, 1, "Kim"))
		ana.untilWarned(chat.WarnUndelivered)
	})
}
