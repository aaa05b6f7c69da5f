package filecache

import (
	"testing"

	"tertulia/chat"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

func TestOnlyVotersCarryFilesInACrowd(t *testing.T) {
	v := &roomview.View{Self: true, Heard: make(map[ordering.DeviceKey]bool)}
	v.Meta.State = string(chat.Joined)
	for i := range byte(maxCarriers) {
		v.Heard[ordering.DeviceKey{1, i}] = true
	}
	if !carriesIn(v) {
		t.Errorf("a member does not carry beside %d others", maxCarriers)
	}
	v.Heard[ordering.DeviceKey{2}] = true
	if carriesIn(v) {
		t.Error("a member without a vote carries in a crowd")
	}
	v.Order.Voters = []ordering.Origin{v.Origin}
	if !carriesIn(v) {
		t.Error("a voter does not carry in a crowd")
	}
}
