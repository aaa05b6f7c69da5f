package node

import (
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
)

// A creator whose room has lost most of its voters goes on without them. When they return
// after all, having gone on by themselves, there is one order again, and all that was said is in it.
func TestCreatorRecoversRoomAfterQuorumIsLost(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes, _ := court(t, "n1", "n2", "n3", "n4", "n5")
		creator, survivor, lost := nodes[0], nodes[1], nodes[2:]
		wantCode(t, creator.RecoverRoom(t.Context(), lobby), chat.CodeInvalid)
		lost[0].untilFinal(lost[0].say("together").ID)

		for _, r := range nodes[:2] {
			r.stop()
		}
		lost[0].untilFinal(lost[0].say("there").ID)
		for _, r := range lost {
			r.stop()
		}
		creator, survivor = creator.again(), survivor.again()
		allConnected(creator, survivor)
		here := survivor.say("here").ID
		wantCode(t, survivor.RecoverRoom(t.Context(), lobby), chat.CodeForbidden)
		creator.until("it waits for the others", func() bool { return creator.state(lobby).Waiting.Reason == chat.WaitReturn })
		if err := creator.RecoverRoom(t.Context(), lobby); err != nil {
			t.Fatal(err)
		}
		survivor.untilFinal(here)
		creator.stop()
		survivor.stop()

		for i, r := range lost {
			lost[i] = r.again()
		}
		for range 20 { // more than the recovery has written
			lost[0].untilFinal(lost[0].say("meanwhile").ID)
		}
		creator, survivor = creator.again(), survivor.again()
		all := append([]*rig{creator, survivor}, lost...)
		allConnected(all...)
		for _, r := range all { // one that begins anew takes no message meanwhile, and may say it under another id
			text := "again from " + r.NodeID()
			r.until("it takes a message", func() bool {
				_, err := r.Send(t.Context(), chat.Draft{Room: lobby, Text: text})
				return err == nil
			})
			r.until("it is final", func() bool {
				return slices.ContainsFunc(r.finals(), func(m chat.Message) bool { return m.Text == text })
			})
		}
		sameLists(3+20+5, all...)
		var texts []string
		for _, m := range creator.finals() {
			if m.Kind == chat.KindText {
				texts = append(texts, m.Text)
			}
		}
		for _, want := range []string{"together", "there", "here", "again from n1", "again from n5"} {
			if n := len(slices.DeleteFunc(slices.Clone(texts), func(s string) bool { return s != want })); n != 1 {
				t.Errorf("%q is in the list %d times: %q", want, n, texts)
			}
		}
	})
}
