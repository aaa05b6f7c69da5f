package node

import (
	"bytes"
	"testing"

	"tertulia/chat"
)

func TestPinnedArchivedAndUnreadSettingsSurviveRestartForAllRoomKinds(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := acquainted(t, "Ana", "Bob")[0]
		ana.untilFinal(ana.say("kept").ID)
		imported, _, err := ana.Import(t.Context(), "file", bytes.NewReader(bytes.Join(ana.exported(lobby), []byte("\n"))))
		ana.succeeds(err)
		direct, _ := ana.writeTo("Bob", "hello")
		rooms, place := []string{ana.state(lobby).ID, imported.ID, direct}, chat.RoomSettings{Pinned: true, Archived: true, MarkedUnread: true}
		for _, room := range rooms {
			ana.succeeds(ana.SetRoomSettings(t.Context(), room, place))
		}
		wantCode(t, ana.SetRoomSettings(t.Context(), imported.ID, chat.RoomSettings{KeepDays: 1}), chat.CodeForbidden)
		ana.stop()
		ana = ana.again()
		for _, room := range rooms {
			if r := ana.state(room); r.Settings != place {
				t.Errorf("%s, %s, has the settings %+v", r.Name, r.State, r.Settings)
			}
		}
	})
}

func TestAMessageOfAnotherPersonBringsAnArchivedRoomBackUnlessItIsMuted(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		direct, _ := ana.writeTo("Bob", "hello")
		bob.untilDirect(direct, chat.WaitRequest, "hello")
		bob.succeeds(bob.AnswerRequest(t.Context(), direct, true))
		// The node looks at its rooms in turn: once the direct one is back, it has looked at the lobby.
		stays := func(why string) {
			t.Helper()
			for range 2 {
				ana.succeeds(ana.SetRoomSettings(t.Context(), direct, chat.RoomSettings{Archived: true, Pinned: true}))
				must(bob.Send(t.Context(), chat.Draft{Room: direct, Text: why}))(t)
				ana.until("the direct room is back", func() bool { return ana.state(direct).Settings == chat.RoomSettings{Pinned: true} })
			}
			if !ana.state(lobby).Settings.Archived {
				t.Fatalf("%s brings the room back", why)
			}
		}
		ana.succeeds(ana.SetRoomSettings(t.Context(), lobby, chat.RoomSettings{Archived: true, Notify: chat.NotifyNone}))
		ana.untilFinal(must(bob.Send(t.Context(), chat.Draft{Room: lobby, Text: "muted"}))(t).ID)
		stays("a message in a muted room")
		ana.succeeds(ana.SetRoomSettings(t.Context(), lobby, chat.RoomSettings{Archived: true}))
		ana.untilFinal(must(ana.Send(t.Context(), chat.Draft{Room: lobby, Text: "own"}))(t).ID)
		stays("an earlier or an own message")
		bob.say("news")
		ana.until("the lobby is back", func() bool { return !ana.state(lobby).Settings.Archived })
	})
}
