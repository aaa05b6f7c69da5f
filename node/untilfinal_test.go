package node

import (
	"context"
	"testing"

	"tertulia/chat"
	"tertulia/node/internal/replica"
)

func TestSendUntilFinalReturnsFinalIndexOrZeroOnTimeout(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes, _ := court(t, "n1", "n2", "n3")
		a := nodes[0]
		d := chat.Draft{Room: lobby, Text: "where am I?", ClientID: "1", UntilFinal: true}
		for _, duplicate := range []bool{false, true} {
			sent := must(a.Send(t.Context(), d))(t)
			if m := nodes[1].untilFinal(sent.ID); sent.Index != m.Index || sent.Duplicate != duplicate {
				t.Errorf("the answer is %+v, and the index %d", sent, m.Index)
			}
		}

		nodes[1].stop()
		nodes[2].stop()
		d.ClientID = "2"
		a.untilShown(must(a.Send(t.Context(), chat.Draft{Room: lobby, Text: d.Text, ClientID: d.ClientID}))(t).ID)
		ctx, cancel := context.WithTimeout(t.Context(), 2*replica.FinalPollInterval)
		defer cancel()
		if sent := must(a.Send(ctx, d))(t); sent.Index != 0 || ctx.Err() == nil {
			t.Errorf("without a majority the answer is %+v, %v", sent, ctx.Err())
		}
	})
}
