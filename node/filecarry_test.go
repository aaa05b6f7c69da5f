package node

import (
	"bytes"
	"context"
	"io"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/node/internal/host"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/p2p/wire"
	"tertulia/storage/files"
)

const (
	videoSize   = chat.DefaultFetchBelow
	videoPieces = 32
	// handOverTime is enough for two nodes to connect, and to exchange some videos.
	handOverTime = 30 * time.Second
)

var video = make([]byte, videoSize)

// fileTap counts the file requests that a node gets and the pieces that it sends, and can delay the pieces.
type fileTap struct {
	requests, pieces atomic.Int64
	delay            atomic.Int64 // before each piece, as a time.Duration
}

type tapped struct {
	handler
	tap *fileTap
}

func (h tapped) ServeFile(ctx context.Context, d ordering.DeviceKey, req wire.FileRequest, send func(wire.Frame) error) error {
	h.tap.requests.Add(1)
	return h.handler.ServeFile(ctx, d, req, func(f wire.Frame) error {
		if _, isPiece := f.(*wire.FilePiece); !isPiece {
			return send(f)
		}
		select {
		case <-time.After(time.Duration(h.tap.delay.Load())):
		case <-ctx.Done():
			return ctx.Err()
		}
		h.tap.pieces.Add(1)
		return send(f)
	})
}

// tappedParty is like party, and has one tap for all nodes.
func tappedParty(t *testing.T, names ...string) ([]*rig, *fileTap) {
	t.Helper()
	tap := new(fileTap)
	var cfgs []Config
	for _, name := range names {
		cfg := loopback(t, name)
		cfg.answers = func(h handler) p2p.Handler { return tapped{h, tap} }
		cfgs = append(cfgs, cfg)
	}
	return gather(t, cfgs...), tap
}

// sendsVideo sends a video, and waits until the members that are online had time to carry it.
func (r *rig) sendsVideo() string {
	r.t.Helper()
	id := r.sends("video.bin", video, "").ID
	time.Sleep(handOverTime)
	return id
}

// arrives starts a stopped node, and waits for the time of a meeting.
func (r *rig) arrives() *rig {
	r.t.Helper()
	r = r.again()
	time.Sleep(handOverTime)
	return r
}

func (r *rig) limitsFiles(l chat.FileLimits) chat.Cleared {
	r.t.Helper()
	return must(r.SetFileLimits(r.t.Context(), l))(r.t)
}

// wantStored checks which of some messages have their file here.
func (r *rig) wantStored(ids []string, want ...bool) {
	r.t.Helper()
	var got []bool
	for _, id := range ids {
		got = append(got, r.untilShown(id).File.State == chat.FileHere)
	}
	if !slices.Equal(got, want) {
		r.t.Errorf("%s has the files %v, want %v", r.NodeID(), got, want)
	}
}

func (r *rig) wantCarried(videos int64) {
	r.t.Helper()
	if got := must(r.Space(r.t.Context()))(r.t).Carried; got != videos*videoSize {
		r.t.Errorf("%s carries %d bytes, want %d videos", r.NodeID(), got, videos)
	}
}

func (r *rig) wantNoFiles() {
	r.t.Helper()
	if left, _ := os.ReadDir(filepath.Join(r.cfg.Dir, files.Dir)); len(left) > 0 {
		r.t.Errorf("%s stores %v", r.NodeID(), left)
	}
}

func TestVideoTravelsAlongAChainOfMeetingsWithoutAMajority(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes := party(t, "ana", "ben", "cai", "dan", "eva")
		ana, ben, cai, dan := nodes[0], nodes[1], nodes[2], nodes[3]
		time.Sleep(time.Minute) // everybody gets a vote
		stopNodes(nodes...)
		ana, ben = ana.again(), ben.arrives()
		id := ana.sendsVideo()
		if m := ana.shown(id); m.File.Unfetched || ana.warnsOfUpload("video.bin") {
			t.Error("the sender is still asked to stay online")
		}
		stopNodes(ana, ben)
		time.Sleep(7 * host.Day)
		ben, cai = ben.again(), cai.arrives()
		ben.wantCarried(1)
		ben.stop()
		dan = dan.arrives()
		cai.stop()
		dan.wantFile(id, chat.FileHere)
		dan.receives(id, video)
		if dan.shown(id).State == chat.Final {
			t.Error("the message is final, so the room had a majority")
		}
	})
}

func TestCarriedVideoIsResumedOverShortMeetings(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes, tap := tappedParty(t, "ana", "ben", "cai")
		ana, ben := nodes[0], nodes[1]
		nodes[2].stop()
		tap.delay.Store(int64(time.Second))
		id := ana.sends("video.bin", video, "").ID
		const meetings = 4
		for i := range int64(meetings - 1) {
			ben.until("a part has come", func() bool { return tap.pieces.Load() >= (i+1)*videoPieces/meetings })
			ben.wantFile(id, chat.FileElsewhere)
			stopNodes(ana, ben)
			time.Sleep(host.Day)
			ben, ana = ben.again(), ana.again()
		}
		time.Sleep(handOverTime)
		ben.wantFile(id, chat.FileHere)
		ben.wantCarried(1)
		if sent := tap.pieces.Load(); sent > videoPieces+2*meetings {
			t.Errorf("%d pieces were sent for a file of %d", sent, videoPieces)
		}
	})
}

func TestCarryQuotaEvictsTheOldestCarriedFileAndNoRequestedOne(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes, tap := tappedParty(t, "ana", "ben", "cai")
		ana, ben := nodes[0], nodes[1]
		nodes[2].stop()
		ben.limitsFiles(chat.FileLimits{Carry: 2 * videoSize})
		ids := []string{ana.sendsVideo(), ana.sendsVideo()}
		ben.receives(ids[0], video)
		ids = append(ids, ana.sendsVideo())
		ben.stop()
		ben = ben.arrives()
		ids = append(ids, ana.sendsVideo())
		ben.wantStored(ids, true, false, true, true)
		ben.wantCarried(2)

		ids = append(ids, ana.sends("long.bin", make([]byte, 2*videoSize+1), "").ID)
		time.Sleep(handOverTime)
		ben.wantStored(ids, true, false, true, true, false)
		if sent := tap.pieces.Load(); sent != 4*videoPieces {
			t.Errorf("%d pieces were sent for four videos", sent)
		}

		must(ben.Send(t.Context(), chat.Draft{Room: lobby, Forward: chat.Source{Room: lobby, ID: ids[2]}}))(t)
		if c := ben.limitsFiles(chat.FileLimits{Carry: chat.CarryNothing}); c.Files != 1 {
			t.Errorf("%+v", c)
		}
		ben.limitsFiles(chat.FileLimits{}) // as a program does that does not know the quota
		time.Sleep(handOverTime)
		ben.wantStored(ids, true, false, true, false, false)
	})
}

func TestCarriedFilesUseOnlyWhatOtherFilesLeaveOfTheSizeLimit(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes := party(t, "ana", "ben", "cai")
		ana, ben := nodes[0], nodes[1]
		nodes[2].stop()
		ben.limitsFiles(chat.FileLimits{Bytes: 5 * videoSize / 2})
		ids := []string{ana.sendsVideo()}
		ben.receives(ids[0], video)
		ids = append(ids, ana.sendsVideo(), ana.sendsVideo())
		time.Sleep(time.Hour)
		ben.wantStored(ids, true, false, true)
		ben.receives(ids[1], video)
		time.Sleep(time.Hour)
		ben.wantStored(ids, true, true, false)
	})
}

func TestVideoIsNotCarriedAgainstTheUsersChoiceOrForNobody(t *testing.T) {
	t.Parallel()
	for name, prepare := range map[string]func(ben, cai *rig){
		"only on request": func(ben, _ *rig) { fetchesOnRequest(ben) },
		"low threshold":   func(ben, _ *rig) { ben.fetchesBelow(1e6) },
		"no quota":        func(ben, _ *rig) { ben.limitsFiles(chat.FileLimits{Carry: chat.CarryNothing}) },
		"no third member": func(ben, cai *rig) {
			noError(cai.t, cai.LeaveRoom(cai.t.Context(), lobby))
			ben.until("cai has left", func() bool { return ben.state(lobby).Members == 2 })
		},
	} {
		t.Run(name, func(t *testing.T) {
			timerTest(t, func(t *testing.T) {
				nodes := party(t, "ana", "ben", "cai")
				ben := nodes[1]
				prepare(ben, nodes[2])
				nodes[2].stop()
				ben.wantFile(nodes[0].sendsVideo(), chat.FileElsewhere)
				ben.wantNoFiles()
			})
		})
	}
}

func TestCarryingBeginsWhenTheUserAllowsItAndSkipsAClearedFile(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes := party(t, "ana", "ben", "cai")
		ana, ben := nodes[0], nodes[1]
		nodes[2].stop()
		fetchesOnRequest(ben)
		id := ana.sendsVideo()
		ben.fetchesBelow(0)
		time.Sleep(handOverTime)
		ben.wantFile(id, chat.FileHere)
		must(ben.ClearFiles(t.Context(), chat.Clearing{Room: lobby}))(t)
		ben.wantCarried(0)
		ben.stop()
		ben.arrives().wantFile(id, chat.FileElsewhere)
	})
}

func TestSenderDoesNotClearAFileThatOthersOnlyCarry(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes := party(t, "ana", "ben", "cai")
		ana, ben := nodes[0], nodes[1]
		nodes[2].stop()
		id := ana.sendsVideo()
		ben.wantFile(id, chat.FileHere)
		if c := must(ana.ClearFiles(t.Context(), chat.Clearing{Room: lobby}))(t); c != (chat.Cleared{Kept: 1}) {
			t.Errorf("with a carried copy: %+v", c)
		}
		ben.receives(id, video)
		if c := must(ana.ClearFiles(t.Context(), chat.Clearing{Room: lobby}))(t); c.Files != 1 {
			t.Errorf("with an opened copy: %+v", c)
		}
	})
}

func TestCarriedFileIsErasedByATentativeDeletion(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes := party(t, "ana", "ben", "cai", "dan", "eva")
		time.Sleep(time.Minute) // everybody gets a vote
		stopNodes(nodes...)
		ana, ben := nodes[0].again(), nodes[1].arrives()
		id := ana.sendsVideo()
		ben.wantCarried(1)
		ana.does(chat.KindDeleted, id, "")
		time.Sleep(handOverTime)
		ben.wantNoFiles()
		ben.stop()
		cai := nodes[2].arrives()
		if m := cai.untilShown(id); !m.Deleted() || m.State == chat.Final {
			t.Errorf("the message is %+v", m)
		}
		cai.wantNoFiles()
	})
}

func TestCarriedFileOutlastsItsDisappearingTextUntilEverybodyHasTheMessage(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes := timedParty(t, "ana", "ben", "cai")
		ana, ben, cai := nodes[0], nodes[1], nodes[2]
		cai.stop()
		id := ana.sendsVideo()
		time.Sleep(timerPeriod)
		ben.wantOnPage()
		stopNodes(ana, ben)
		ben, cai = ben.again(), cai.arrives()
		ben.wantCarried(1)
		cai.wantFile(id, chat.FileHere)
		time.Sleep(3 * timerPeriod)
		for _, r := range []*rig{ben, cai} {
			r.wantNoFiles()
			r.wantCarried(0)
		}
	})
}

func TestVideoIsCarriedForAPhoneUser(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Ben")
		ana, ben := nodes[0], nodes[1]
		pass := passOf(ben.openPhones(), 1, "Kim")
		ben.visit(pass).close()
		id := ana.sendsVideo()
		ana.stop()
		ctx, cancel := context.WithTimeout(ben.visit(pass).ctx, handOverTime)
		defer cancel()
		var got bytes.Buffer
		if err := ben.ReadFile(ctx, lobby, id, &got); err != nil || !bytes.Equal(got.Bytes(), video) {
			t.Errorf("the phone reads %d bytes, %v", got.Len(), err)
		}
	})
}

func TestCarrierPassesAVideoToAMailbox(t *testing.T) {
	testenv.Slow(t)
	timerTest(t, func(t *testing.T) {
		nodes := party(t, "ana", "ben", "cai")
		ana, ben, cai := nodes[0], nodes[1], nodes[2]
		box, link := postOffice(t, "box")
		ana.uses(link, false, ben, cai)
		stopNodes(box, cai)
		id := ana.sendsVideo()
		ana.stop()
		box = box.arrives()
		ben.stop()
		cai.arrives().wantFile(id, chat.FileHere)
		if s := must(box.Space(t.Context()))(t); s.Carried != 0 || s.CarryQuota != 0 {
			t.Errorf("the mailbox carries %d of %d bytes", s.Carried, s.CarryQuota)
		}
	})
}

func TestCarryingPausesForARequestedDownload(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes, tap := tappedParty(t, "ana", "ben", "cai")
		ana, ben := nodes[0], nodes[1]
		nodes[2].stop()
		tap.delay.Store(int64(time.Second / 2))
		wanted, carried := ana.sends("wanted.bin", video, "").ID, ana.sends("carried.bin", video, "").ID
		ben.until("the newer file is arriving", func() bool { return tap.pieces.Load() >= 2 })
		ben.receives(wanted, video)
		if sent := tap.pieces.Load(); sent > videoPieces+6 {
			t.Errorf("%d pieces were sent until the requested %d had come", sent, videoPieces)
		}
		time.Sleep(handOverTime)
		ben.wantFile(carried, chat.FileHere)
	})
}

func TestRequestTakesOverTheDownloadOfACarriedFile(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes, tap := tappedParty(t, "ana", "ben", "cai")
		ana, ben := nodes[0], nodes[1]
		nodes[2].stop()
		tap.delay.Store(int64(time.Second / 2))
		id := ana.sends("video.bin", video, "").ID
		ben.until("half has come", func() bool { return tap.pieces.Load() >= videoPieces/2 })
		ben.receives(id, video)
		ben.wantCarried(0)
		if sent := tap.pieces.Load(); sent > videoPieces+3 {
			t.Errorf("%d pieces were sent for a file of %d", sent, videoPieces)
		}
	})
}

func TestMissingVideoIsNotPolledForAndIsAnnouncedWhenAPeerGetsIt(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes, tap := tappedParty(t, "ana", "ben", "cai", "dan")
		ana, ben, cai := nodes[0], nodes[1], nodes[2]
		stopNodes(cai, nodes[3])
		fetchesOnRequest(ben)
		id := ana.sendsVideo()
		ana.stop()
		cai = cai.arrives()
		cai.wantFile(id, chat.FileElsewhere)
		before := tap.requests.Load()
		time.Sleep(time.Hour)
		if sent := tap.requests.Load() - before; sent > 0 {
			t.Errorf("%d file requests were sent at rest", sent)
		}

		// Only Ben can get the file from Ana, and Cai's connections do not change when he does.
		ana.again(func(c *Config) {
			c.answers = func(h handler) p2p.Handler { return servingOnly{h, ben.device()} }
		})
		time.Sleep(5 * time.Minute)
		cai.wantFile(id, chat.FileElsewhere)
		noError(t, ben.ReadFile(t.Context(), lobby, id, io.Discard))
		time.Sleep(handOverTime)
		cai.wantFile(id, chat.FileHere)
	})
}

// servingOnly answers the file requests of one device.
type servingOnly struct {
	handler
	device ordering.DeviceKey
}

func (h servingOnly) ServeFile(ctx context.Context, d ordering.DeviceKey, req wire.FileRequest, send func(wire.Frame) error) error {
	if d != h.device {
		return nil
	}
	return h.handler.ServeFile(ctx, d, req, send)
}

func TestRequestForAnOldFileSurvivesARestartAndCompletesAtTheNextMeeting(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes, tap := tappedParty(t, "ana", "ben", "cai")
		ana, ben, cai := nodes[0], nodes[1], nodes[2]
		fetchesOnRequest(ben, cai)
		data := randomBytes(1000)
		id := ana.sends("old.bin", data, "").ID
		newer := must(ana.AddFile(t.Context(), "newer.bin", bytes.NewReader(data), chat.FileOptions{}))(t)
		for range 201 { // more than are checked for automatic downloads at startup
			must(ana.Send(t.Context(), chat.Draft{Room: lobby, File: newer}))(t)
		}
		sameLists(202, nodes...)
		ana.stop()
		noError(t, ben.FetchFile(t.Context(), lobby, id))
		ben.stop()
		ben = ben.arrives()
		time.Sleep(time.Hour)
		before := tap.requests.Load()
		time.Sleep(time.Hour)
		if sent := tap.requests.Load() - before; sent > 4 {
			t.Errorf("%d file requests were sent in an hour", sent)
		}
		if f := ben.untilShown(id).File; f.State != chat.FileComing || f.Arriving {
			t.Errorf("while no holder is online, the file is %+v", f)
		}
		ana.arrives()
		ben.wantFile(id, chat.FileHere)
	})
}

func TestCarriedFileOfASenderWhoHasLeftIsNotEvictedForANewerOneOrALowerLimit(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes, _ := tappedParty(t, "ana", "ben", "cai", "dan")
		ana, ben, cai := nodes[0], nodes[1], nodes[2]
		nodes[3].stop()
		ana.limitsFiles(chat.FileLimits{Carry: chat.CarryNothing})
		ben.limitsFiles(chat.FileLimits{Carry: videoSize})
		ids := []string{cai.sendsVideo()}
		cai.succeeds(cai.LeaveRoom(t.Context(), lobby))
		time.Sleep(handOverTime)
		cai.stop()
		ids = append(ids, ana.sendsVideo())
		ben.wantStored(ids, true, false)
		for _, lower := range []chat.FileLimits{{Bytes: 1}, {Carry: chat.CarryNothing}} {
			ben.limitsFiles(lower)
			ben.wantStored(ids, true, false)
		}
	})
}

func TestCarriedFileOfARemovedComputerIsNotEvictedForALowerQuota(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes, _ := tappedParty(t, "ana", "ben", "cai")
		ana, ben, cai := nodes[0], nodes[1], nodes[2]
		ana.limitsFiles(chat.FileLimits{Carry: chat.CarryNothing})
		ids := []string{cai.sendsVideo()}
		ben.wantStored(ids, true)
		cai.stop()
		ana.expel(cai, ben)
		ben.limitsFiles(chat.FileLimits{Carry: chat.CarryNothing})
		ben.wantStored(ids, true)
	})
}

func TestSenderLearnsThatANewcomerHasTheVideoAtTheirFirstMeeting(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		ana, desk := nodes[0], nodes[1]
		laptop := desk.linkNew("laptop")
		time.Sleep(time.Minute)
		switchOff(ana)
		id := desk.sendsVideo()
		switchOff(desk)
		cid := start(t, loopback(t, "Cid"))
		cid.join(laptop.invite(chat.InviteOptions{}))
		cid.receives(id, video)
		switchOff(laptop, cid)
		switchOn(cid, desk)
		time.Sleep(meetingTime)
		if n := desk.state(lobby).UndeliveredFiles; n != 0 {
			t.Errorf("%d files count as undelivered", n)
		}
	})
}

func TestMemberStartsCarryingWhenAPhoneUserJoins(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Ben")
		ana, ben := nodes[0], nodes[1]
		code := ana.openPhones()
		ids := []string{ana.sendsVideo()}
		ben.wantStored(ids, false)
		ana.visit(passOf(code, 1, "Kim"))
		time.Sleep(handOverTime)
		ben.wantStored(ids, true)
	})
}

func TestFileIsUndeliveredAgainOnceItsOnlyCarrierHasEvictedIt(t *testing.T) {
	t.Parallel()
	for name, isSenderOn := range map[string]bool{"the sender is on": true, "the sender is off": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				nodes := allOff(t, "Ana", "Bob", "Cid")
				ana, bob := nodes[0], nodes[1]
				switchOn(ana, bob)
				id := ana.sends("rota.bin", video, "").ID
				wantHolders := func(want int) {
					t.Helper()
					time.Sleep(handOverTime)
					_, isWarned := ana.warned(chat.WarnUpload)
					if got := ana.shown(id).Received - 1; got != want || isWarned != (want == 0) {
						t.Fatalf("%d others have the file, want %d; the upload warning is shown: %t", got, want, isWarned)
					}
				}
				wantHolders(1)

				if !isSenderOn {
					switchOff(ana)
				}
				bob.limitsFiles(chat.FileLimits{Carry: chat.CarryNothing})
				if !isSenderOn {
					switchOn(ana)
				}
				wantHolders(0)
				switchOff(ana)
				switchOn(ana)
				wantHolders(0)

				bob.receives(id, video)
				wantHolders(1)
			})
		})
	}
}
