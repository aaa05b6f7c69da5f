package status

import (
	"testing"

	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	core "tertulia/ordering/room"
)

func TestNoMemberIsReportedBehindWhileVotersAreOffline(t *testing.T) {
	bruno, pi := ordering.Origin{Device: ordering.DeviceKey{1}}, ordering.Origin{Device: ordering.DeviceKey{2}}
	v := &roomview.View{Connected: []ordering.DeviceKey{bruno.Device}, Online: []ordering.DeviceKey{bruno.Device}}
	v.Order = core.Order{FinalIndex: 5, Voters: []ordering.Origin{pi}, Replicas: []core.Replica{{Origin: bruno, FinalIndex: 4}}}
	if names, _, err := new(Reporter).behind(t.Context(), ordering.RoomID{}, v); names != nil || err != nil { // it has no store to look into
		t.Errorf("behind are %q: %v", names, err)
	}
}
