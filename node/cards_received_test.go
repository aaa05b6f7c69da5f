package node

import (
	"testing"

	"tertulia/chat"
)

// The window tells by this count that a vote waits to be sent.
func TestVoteInfoCountsMembersThatReceivedIt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, _, _ := meeting(t)
		vote := chat.Draft{Room: lobby, Kind: chat.KindMove, ReplyTo: ana.openCard(lunch()), Move: &chat.Move{Do: chat.DoVote, Choices: []int{1}}}
		id := must(ana.Send(t.Context(), vote))(t).ID
		ana.until("all have the vote", func() bool { return must(ana.Info(t.Context(), lobby, id))(t).Message.Received == 3 })
	})
}
