package node

import (
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/storage/files"
)

// fetchesOnRequest makes every file of the lobby wait until somebody asks for it, as a large file does.
func fetchesOnRequest(nodes ...*rig) {
	for _, r := range nodes {
		r.succeeds(r.SetRoomSettings(r.t.Context(), lobby, chat.RoomSettings{FetchBelow: -1}))
	}
}

func (r *rig) warnsOfUpload(name string) bool {
	return slices.ContainsFunc(must(r.Status(r.t.Context()))(r.t).Warnings, func(w chat.Warning) bool { return w.Kind == chat.WarnUpload && w.File == name })
}

// wantUnfetched fails unless an own message counts as delivered to nobody.
func (r *rig) wantUnfetched(id string) {
	r.t.Helper()
	if m := r.untilShown(id); m.Received != 1 || m.Mailed || !m.File.Unfetched {
		r.t.Errorf("%s: received %d, mailed %t, unfetched %t", r.NodeID(), m.Received, m.Mailed, m.File.Unfetched)
	}
}

func TestASenderIsWarnedUntilAMemberHasAllOfTheFile(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b, goOn := haltingPair(t)
		data := randomBytes(300 << 10)
		id := a.sends("beach.bin", data, "").ID
		a.until("the sender is warned", func() bool { return a.warnsOfUpload("beach.bin") })
		a.wantUnfetched(id)
		close(goOn)
		b.untilShown(id)
		b.receives(id, data)
		a.until("the warning ends", func() bool { return !a.warnsOfUpload("beach.bin") })
	})
}

func TestFileOfADeletedMessageIsErasedWithoutAMajority(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := allOff(t, "Ana", "Bob", "Cid")[0] // the last member to stop has the vote
		switchOn(ana)
		id := ana.sends("oops.bin", randomBytes(100), "").ID
		ana.until("the sender is warned", func() bool { return ana.warnsOfUpload("oops.bin") })
		file := files.ID(must(ana.Node.history.Row(t.Context(), ana.inner(), id))(t).Line.File.ID)
		must(ana.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindDeleted, ReplyTo: id}))(t)
		if ana.warnsOfUpload("oops.bin") || ana.state(lobby).UndeliveredFiles > 0 {
			t.Error("the file is said to wait")
		}
		ana.until("the file is erased without a majority", func() bool { return !ana.cache.Store.Has(file) })
	})
}

func TestFileThatAnAdministratorHasDeletedIsNeitherFetchedNorListed(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid", "Dan", "Eva") // five voters, so nothing becomes final
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		switchOn(ana, bob)
		id := bob.sends("oops.bin", randomBytes(100), "").ID
		time.Sleep(meetingTime)
		bob.stop()
		file := files.ID(must(ana.Node.history.Row(t.Context(), ana.inner(), id))(t).Line.File.ID)
		ana.does(chat.KindDeleted, id, "")
		if listed := must(ana.Space(t.Context()))(t).Largest; len(listed) > 0 {
			t.Errorf("the storage lists %+v", listed)
		}
		ana.stop()

		meetBriefly(ana, cid)
		switchOn(ana, cid)
		time.Sleep(meetingTime)
		if deleted := cid.shown(id); !deleted.Deleted() || cid.cache.Store.Has(file) {
			t.Errorf("Cid shows the deletion: %t; has the file: %t", deleted.Deleted(), cid.cache.Store.Has(file))
		}
	})
}

func TestAFileIsDeliveredOnlyToThoseWhoFetchedIt(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b := nodes[0], nodes[1]
		fetchesOnRequest(nodes...)
		data := randomBytes(1000)
		film, unwanted, text := a.sends("film", data, "").ID, a.sends("unwanted", data, "").ID, a.say("and a text").ID
		a.until("all have the text", func() bool { return a.shown(text).Received == 3 })
		a.wantUnfetched(film)
		if info := must(a.Info(t.Context(), lobby, film))(t); len(info.Missing) != 2 || a.state(lobby).UndeliveredFiles != 2 {
			t.Errorf("%v lack the film, and %d files are undelivered", info.Missing, a.state(lobby).UndeliveredFiles)
		}

		b.receives(film, data)
		a.until("one has the film", func() bool { return a.shown(film).Received == 2 })
		for _, r := range nodes {
			r.stop()
		}
		a = a.again()
		a.wantUnfetched(unwanted)
		a.until("it warns after a restart", func() bool { return a.warnsOfUpload("unwanted") })
		if m := a.shown(film); m.Received != 2 || m.File.Unfetched || a.warnsOfUpload("film") {
			t.Errorf("after a restart, %d have the film", m.Received)
		}
		a.does(chat.KindDeleted, unwanted, "")
		for _, r := range nodes[1:] { // a deletion erases the file once it is final
			r.again().host.Net.Meet(a.Addrs())
		}
		a.until("a deleted file is not waited for", func() bool { return a.state(lobby).UndeliveredFiles == 0 })
	})
}

func TestASenderLearnsOfADownloadThatHappenedWhileItWasAway(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, box, _ := mailboxOfTwo(t, false)
		fetchesOnRequest(bob)
		data := randomBytes(1000)
		id := ana.sends("film", data, "a film").ID
		ana.untilRead("a film", isMailed)
		bob.untilShown(id)
		ana.stop()
		bob.receives(id, data)
		bob.stop()
		box.stop()

		ana = ana.again()
		if m := ana.shown(id); !m.Mailed || m.Received != 1 || m.File.Unfetched || ana.state(lobby).UndeliveredFiles != 0 {
			t.Errorf("after a restart: mailed %t, received %d", m.Mailed, m.Received)
		}
		bob.again().host.Net.Meet(ana.Addrs())
		ana.until("Bob has the film", func() bool { return ana.shown(id).Received == 2 })
	})
}

func TestFileOnOwnLinkedDeviceDoesNotCountAsDelivered(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, bob := anaWithBob(t)
		laptop := desk.linkNew("laptop")
		laptop.untilLinked(laptop)
		fetchesOnRequest(bob)
		allConnected(desk, laptop, bob)
		data := randomBytes(1000)
		id := desk.sends("film", data, "").ID
		laptop.untilShown(id)
		desk.until("the laptop has the film", func() bool { return len(must(desk.Info(t.Context(), lobby, id))(t).Holders) == 2 })
		desk.wantUnfetched(id)
		laptop.wantUnfetched(id)
		bob.untilShown(id)
		bob.receives(id, data)
		for _, r := range []*rig{desk, laptop} {
			r.until("Bob has the film", func() bool { return r.shown(id).Received == 2 })
		}
	})
}

func TestFileInARequestIsUndeliveredOnADeviceThatWasLinkedLater(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, bob := anaWithBob(t)
		switchOff(bob)
		room, _ := desk.writeTo("Bob", "hello")
		file := must(desk.AddFile(t.Context(), "photo", strings.NewReader("a photo"), chat.FileOptions{}))(t)
		id := must(desk.Send(t.Context(), chat.Draft{Room: room, File: file}))(t).ID
		time.Sleep(time.Minute)
		laptop := desk.linkNew("laptop")
		time.Sleep(meetingTime)
		switchOff(desk, laptop)
		switchOn(laptop, bob)
		time.Sleep(meetingTime)
		if m := must(bob.Info(t.Context(), room, id))(t).Message; m.File.State == chat.FileHere {
			t.Fatal("Bob has downloaded the file of a request")
		}
		if m := must(laptop.Info(t.Context(), room, id))(t).Message; m.Received != 1 {
			t.Errorf("%d people are said to have the file", m.Received)
		}
		bob.succeeds(bob.AnswerRequest(t.Context(), room, true))
		laptop.until("the file is delivered", func() bool { return must(laptop.Info(t.Context(), room, id))(t).Message.Received == 2 })
	})
}

func TestPhoneUsersFileIsUndeliveredUntilAnotherMemberFetchesIt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bob")
		ana := nodes[0]
		fetchesOnRequest(nodes...)
		kim := ana.visit(passOf(ana.openPhones(), 1, "Kim"))
		file := must(ana.AddFile(kim.ctx, "film", strings.NewReader("a film"), chat.FileOptions{}))(t)
		id := must(ana.Send(kim.ctx, chat.Draft{Room: lobby, File: file}))(t).ID
		nodes[1].untilShown(id)
		unfetched := func() bool { return must(ana.Info(kim.ctx, lobby, id))(t).Message.File.Unfetched }
		if ana.succeeds(ana.ReadFile(kim.ctx, lobby, id, io.Discard)); !unfetched() {
			t.Error("the file counts as fetched by its own sender")
		}
		if ana.succeeds(ana.ReadFile(t.Context(), lobby, id, io.Discard)); unfetched() {
			t.Error("the host has opened the file, and that does not count")
		}
		if got := ana.state(lobby).UndeliveredFiles; got != 1 {
			t.Errorf("%d files wait for Bob", got)
		}
	})
}

func TestTextOnOwnLinkedDeviceDoesNotCountAsDelivered(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, bob := anaWithBob(t)
		laptop := desk.linkNew("laptop")
		laptop.untilLinked(laptop)
		allConnected(desk, laptop, bob)
		desk.until("the laptop counts as Ana's", func() bool { return desk.state(lobby).Members == 2 })
		bob.stop()
		id := must(desk.Send(t.Context(), chat.Draft{Room: lobby, Text: "hello"}))(t).ID
		desk.until("the laptop has the text", func() bool { return len(must(desk.Info(t.Context(), lobby, id))(t).Holders) == 2 })
		if n := desk.shown(id).Received; n != 1 {
			t.Errorf("%d members are said to have the text", n)
		}
		bob.again()
		desk.until("Bob has the text", func() bool { return desk.shown(id).Received == 2 })
	})
}
