package node

import (
	"strings"
	"testing"

	"tertulia/chat"
)

func TestMinutesRightAfterACloseWaitUntilItIsFinal(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid := meeting(t)
		caughtUp(ana, bob, cid)
		ana.until("three have seats", func() bool { o := ana.inner().View().Order; return len(o.Voters) == 3 && len(o.Outgoing) == 0 })
		for range 5 {
			poll := ana.openCard(lunch())
			must(ana.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindMove, ReplyTo: poll, Move: &chat.Move{Do: chat.DoClose}}))(t)
			id := ana.openCard(chat.CardSpec{Type: chat.CardMinutes, Title: "Lunch", First: poll})
			if text := string(ana.minutesAs(id, chat.MinutesText)); !strings.Contains(text, "Closed by Ana.") {
				t.Fatalf("the minutes say:\n%s", text)
			}
		}
	})
}
