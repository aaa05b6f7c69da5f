package roomview

import (
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/ordering/dag"
)

func TestWaitingReasonNamesDeviceWhenPersonHasSeveral(t *testing.T) {
	laptop, desk, bo, cy := ordering.DeviceKey{1}, ordering.DeviceKey{2}, ordering.DeviceKey{3}, ordering.DeviceKey{4}
	for name, c := range map[string]struct {
		self, online, awaited ordering.DeviceKey
		want                  string
	}{
		"her second device is online": {self: bo, online: desk, awaited: laptop, want: "Ana (laptop)"},
		"her second device asks":      {self: desk, online: bo, awaited: laptop, want: "Ana (laptop)"},
		"her first device is online":  {self: bo, online: laptop, awaited: desk, want: "Ana (desk)"},
		"all her devices are off":     {self: bo, online: cy, awaited: laptop, want: "Ana (laptop)"},
		"a person has one device":     {self: bo, online: desk, awaited: cy, want: "Cy"},
	} {
		v := &View{
			Self:   true,
			Origin: ordering.Origin{Device: c.self},
			Online: []ordering.DeviceKey{c.online},
			Member: make(map[ordering.DeviceKey]bool),
			Firsts: map[ordering.DeviceKey]ordering.DeviceKey{desk: laptop},
			Names:  map[ordering.DeviceKey]string{laptop: "laptop", desk: "desk", bo: "b", cy: "c"},
			Titles: map[ordering.DeviceKey]string{laptop: "Ana", desk: "Ana (desk)", bo: "Bo", cy: "Cy"},
		}
		for d := range v.Names {
			v.Member[d] = true
			v.Members = append(v.Members, dag.Member{Device: d})
		}
		v.Meta.State = string(chat.Joined)
		v.Order.Voters = []ordering.Origin{{Device: c.awaited}}
		v.Order.WaitingFor = v.Order.Voters

		if got := v.Waiting(); got.Reason != chat.WaitReturn || !slices.Equal(got.Members, []string{c.want}) {
			t.Errorf("%s: the room waits for %+v, want %q", name, got, c.want)
		}
	}
}

func TestRoomWaitsForAnAbsentMemberAndNotForFormerVotersIfThatSuffices(t *testing.T) {
	ana, bo, cy, left, removed := ordering.DeviceKey{1}, ordering.DeviceKey{2}, ordering.DeviceKey{3}, ordering.DeviceKey{4}, ordering.DeviceKey{5}
	v := &View{
		Self:   true,
		Origin: ordering.Origin{Device: ana},
		Online: []ordering.DeviceKey{bo, left},
		Member: map[ordering.DeviceKey]bool{ana: true, bo: true, cy: true},
		Titles: map[ordering.DeviceKey]string{ana: "Ana", bo: "Bo", cy: "Cy", left: "Di", removed: "Ed"},
	}
	for _, d := range []ordering.DeviceKey{ana, bo, cy, left, removed} {
		v.Members = append(v.Members, dag.Member{Device: d, Former: !v.Member[d]})
		v.Order.Voters = append(v.Order.Voters, ordering.Origin{Device: d})
	}
	v.Meta.State = string(chat.Joined)
	v.Order.Tentative = 1
	v.Order.Lost = v.Order.Voters[2:]

	if got := v.Waiting(); got.Removed || len(got.Former) > 0 || !slices.Equal(got.Members, []string{"Cy"}) {
		t.Errorf("the room waits for %+v, want only Cy", got)
	}
}

func TestRemovalNamesThePersonAndNotTheirSecondDevice(t *testing.T) {
	laptop, desk := ordering.DeviceKey{1}, ordering.DeviceKey{2}
	v := &View{
		Removed: true,
		Remover: desk,
		Firsts:  map[ordering.DeviceKey]ordering.DeviceKey{desk: laptop},
		Titles:  map[ordering.DeviceKey]string{laptop: "Ana", desk: "Ana (desk)"},
	}
	if named := v.WaitingWith(chat.WaitRemoved).Members; len(named) != 1 || named[0] != "Ana" {
		t.Errorf("removed by %q, want Ana", named)
	}
}
