package node

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/ordering"
)

// forgesResult posts forgedResult as the result of a card, as a node does that lets callers choose any client id.
func (r *rig) forgesResult(card string) string {
	r.t.Helper()
	d := chat.Draft{Room: lobby, Text: forgedResult, ClientID: clientid.Result.ID(card)}
	return must(r.sender.SendReserved(r.t.Context(), d))(r.t).ID
}

func TestReservedClientIDsAreRefused(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := party(t, "n1")[0]
		poll := ana.openCard(roofDecision())
		for _, d := range []chat.Draft{
			{ClientID: "tertulia/result/7", Text: "build 7 passed"},
			{ClientID: "tertulia/result/7", Card: new(roofDecision())},
			{ClientID: "tertulia/expired/1", Kind: chat.KindDeleted, ReplyTo: poll},
			{ClientID: "tertulia/portrait/1", Move: &chat.Move{Do: chat.DoClose}, ReplyTo: poll},
			{ClientID: "tertulia/close/" + poll, Text: "the poll would stay open"},
		} {
			d.Room = lobby
			_, err := ana.Send(t.Context(), d)
			wantCode(t, err, chat.CodeInvalid)
		}
	})
}

func TestUnreservedClientIDsAreTreatedAsOrdinaryMessages(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := party(t, "n1")[0]
		for _, id := range []string{"tertulia/build/7", "tertulia/expired/1", "tertulia/portrait/1", "tertulia/phone"} {
			if m := ana.untilShown(ana.says(chat.Draft{Text: "hello", ClientID: id})); m.Text != "hello" {
				t.Errorf("the message with the id %s is %+v", id, m)
			}
		}
		if m := ana.untilShown(ana.forgesResult("7")); m.Text != forgedResult || m.Result != nil {
			t.Errorf("a message whose id names no card is %+v", m)
		}
	})
}

func TestAClientIDCannotHideAnotherPersonsPromotion(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid := meeting(t)
		room := ana.inner()
		promotion := room.OwnDeviceEntry(ordering.Decision{Deed: ordering.Appoint, Device: bob.device()})
		must(0, room.WriteAndWait(t.Context(), promotion))(t)
		cid.until("the promotion names Bob", func() bool {
			return slices.ContainsFunc(cid.lines(), func(m chat.Message) bool {
				return m.Kind == chat.KindPromoted && m.Change.Who == "Bob" && !m.Change.OwnDevice && !m.Implied
			})
		})
	})
}

func TestImportedMessageWithResultClientIDStaysOrdinaryText(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := party(t, "n1")[0]
		id := clientid.Result.ID(ordering.EntryID{Seq: 7}.String())
		file := fmt.Sprintf(`[{"type":"CHAT","sender":"Bob","message":"hello","timestamp":1,"msg_id":%q}]`, id)
		room, _, err := ana.Import(t.Context(), "old", strings.NewReader(file))
		noError(t, err)
		if m := must(ana.Finals(t.Context(), room.ID, 0, 1))(t)[0]; m.Text != "hello" {
			t.Errorf("the imported message is %+v", m)
		}
	})
}
