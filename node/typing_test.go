package node

import (
	"testing"

	"tertulia/chat"
)

func TestTypingIndicatorEndsWhenEditIsSent(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		called(map[*rig]string{a: "Ana"})
		id := a.say("tha").ID
		b.untilFinal(id)
		a.succeeds(a.Typing(t.Context(), lobby))
		b.until("Ana is writing", func() bool { return len(b.state(lobby).Typing) == 1 })
		sent, err := a.Send(t.Context(), chat.Draft{Room: lobby, Username: "Ana", Kind: chat.KindEdited, ReplyTo: id, Text: "the"})
		a.succeeds(err)
		b.untilFinal(sent.ID)
		if w := b.state(lobby).Typing; len(w) != 0 {
			t.Errorf("after the correction %+v is writing", w)
		}
	})
}
