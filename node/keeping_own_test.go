package node

import (
	"bytes"
	"context"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
)

// rosaAndBob returns Rosa's first computer, another that she has linked, and Bob's.
func rosaAndBob(t *testing.T) (laptop, desk, bob *rig) {
	t.Helper()
	all := acquainted(t, "laptop", "Bob")
	laptop, bob = all[0], all[1]
	laptop.succeeds(laptop.SetUsername(t.Context(), "Rosa"))
	desk = laptop.linkNew("desk")
	time.Sleep(time.Minute)
	return laptop, desk, bob
}

func TestOwnKeeperDeliversWhileItIsConnectedAndHasEverything(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		laptop, desk, bob := rosaAndBob(t)
		switchOff(bob)
		want := func(delivers bool, when string) {
			t.Helper()
			if got := laptop.state(lobby).KeeperDelivers; got != delivers {
				t.Errorf("%s: KeeperDelivers = %t", when, got)
			}
		}
		want(false, "without a keeper")
		desk.keepsGoing(chat.KeepOptions{On: true})
		must(laptop.Send(t.Context(), chat.Draft{Room: lobby, Text: "hello"}))(t)
		time.Sleep(2 * time.Second)
		want(true, "after a text")
		laptop.sends("video.bin", video, "")
		time.Sleep(time.Second / 2)
		want(false, "before the file is carried")
		time.Sleep(handOverTime)
		want(true, "after the file is carried")
		switchOff(desk)
		time.Sleep(time.Minute)
		want(false, "with the keeper off")
	})
}

func TestKeeperCarriesTheLargeFileOfItsOwnersRequest(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		laptop, desk, bob := rosaAndBob(t)
		desk.keepsGoing(chat.KeepOptions{On: true})
		time.Sleep(meetingTime)
		switchOff(bob)
		direct := must(laptop.OpenDirect(t.Context(), "", "", "Bob"))(t).ID
		file := must(laptop.AddFile(t.Context(), "video.bin", bytes.NewReader(video), chat.FileOptions{}))(t)
		id := must(laptop.Send(t.Context(), chat.Draft{Room: direct, File: file}))(t).ID
		time.Sleep(time.Minute)
		desk.wantCarried(1)
		if !laptop.state(direct).KeeperDelivers {
			t.Error("the laptop does not know that the keeper delivers")
		}
		switchOff(laptop)
		switchOn(bob)
		bob.until("the request is here", func() bool { return bob.directWith("Rosa").Waiting.Reason == chat.WaitRequest })
		time.Sleep(time.Minute)
		bob.wantCarried(0)
		noError(t, bob.AnswerRequest(t.Context(), direct, true))
		time.Sleep(meetingTime)
		var got bytes.Buffer
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if err := bob.ReadFile(ctx, direct, id, &got); err != nil || !bytes.Equal(got.Bytes(), video) {
			t.Errorf("Bob reads %d bytes, %v", got.Len(), err)
		}
	})
}

func TestSettlingLinesNameTheComputerOfAPersonWithSeveral(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		laptop, desk, _ := rosaAndBob(t)
		laptop.keepsGoing(chat.KeepOptions{On: true, Settle: true})
		time.Sleep(meetingTime)
		laptop.keepsGoing(chat.KeepOptions{})
		time.Sleep(meetingTime)
		lines := must(desk.Page(t.Context(), chat.PageQuery{Room: lobby}))(t).Messages
		for _, kind := range []chat.Kind{chat.KindSettles, chat.KindUnsettled} {
			i := slices.IndexFunc(lines, func(m chat.Message) bool { return m.Kind == kind })
			if want := "Rosa (laptop)"; i < 0 {
				t.Errorf("no line of kind %s", kind)
			} else if got := lines[i].Change.Who; got != want {
				t.Errorf("the line of kind %s is about %q, want %q", kind, got, want)
			}
		}
	})
}

func TestMailboxOnALinkedKeeperIsNamedAfterThePerson(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		_, desk, bob := rosaAndBob(t)
		desk.keepsGoing(chat.KeepOptions{On: true, Settle: true})
		time.Sleep(meetingTime)
		mailbox, _ := desk.inner().View().OwnKeeperMailbox()
		if keeper, _ := bob.rooms.KeeperOf(mailbox); keeper.Title != "Rosa" {
			t.Errorf("the mailbox is named after %q", keeper.Title)
		}
	})
}
