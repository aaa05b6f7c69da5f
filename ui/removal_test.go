package ui

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func TestRemovingMemberHidesRoomFromLANAndRevokesJoinCodeUnlessUnchecked(t *testing.T) {
	for _, ticked := range []bool{true, false} {
		n, s := inRooms(t)
		n.Mu.Lock()
		n.ChangeRoom("a", func(r *chat.Room) { r.Settings.Nearby = true })
		n.Addresses = []chat.PhoneAddress{{ID: "p1", RoomID: "a"}, {ID: "p2", RoomID: "b"}}
		bob := n.People[1]
		n.Mu.Unlock()
		n.Signal()
		s.Until("it is visible", func() bool { return s.room("a").Settings.Nearby })
		s.win.dialogs.Do(s.win.dialogs.Actions().Remove(s.room("a"), &bob))
		s.Until("both warnings", func() bool { return s.Reads("visible on this network") && s.Reads("could join again with the code") })
		s.picture("removal")
		if !ticked {
			for _, tick := range sheetstest.OnTop[*kit.Toggle](s) {
				tick.SetChecked(false)
			}
		}
		s.Press(phrase.Remove)
		s.WaitForCalls(n, "remove", "remove "+bob.PeerID+" from a")
		room, err := n.Room(t.Context(), "a")
		if stopped := n.CallsWithPrefix("phones revoke"); err != nil || room.Settings.Nearby == ticked || (len(stopped) == 1) != ticked {
			t.Errorf("ticked %t: visible %t, %q, %v", ticked, room.Settings.Nearby, stopped, err)
		}
	}
}
