package rooms

import (
	"testing"

	"tertulia/chat"
)

func TestAwaitedDeviceOfCurrentMemberIsNotTreatedAsFormerVoter(t *testing.T) {
	members := []chat.Member{{Title: "Ana", Name: "laptop"}}
	for awaited, isFormer := range map[string]bool{"Ana": false, "Ana (laptop)": false, "Ana (box)": true} {
		room := chat.Room{Waiting: chat.Waiting{Reason: chat.WaitReturn, Members: []string{awaited}}}
		if got := waitsForFormer(&room, members); got != isFormer {
			t.Errorf("%s counts as a former voter: %t", awaited, got)
		}
	}
}
