package roomview

import (
	"reflect"
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

func TestClaimedFormerNameOfAnotherPersonIsIgnored(t *testing.T) {
	ana, mal := ordering.DeviceKey{1}, ordering.DeviceKey{2}
	as := Authors{ana: {{Device: ana, Person: ordering.PersonKey{1}, Name: "Ana"}}}
	if got := as.FormerName(mal, ordering.PersonKey{2}, "Ana"); got == "Ana" {
		t.Errorf("a newcomer was %q before", got)
	}
	as[mal] = []storage.Author{{Device: mal, Person: ordering.PersonKey{2}, Name: "Mal"}}
	for claimed, want := range map[string]string{"Ana": "Mal", "Mal": "Mal", "Leo": "Leo"} {
		if got := as.FormerName(mal, ordering.PersonKey{2}, claimed); got != want {
			t.Errorf("who was %q by his own words was %q, want %q", claimed, got, want)
		}
	}
	if got := as.FormerName(ana, ordering.PersonKey{1}, "Ana"); got != "Ana" {
		t.Errorf("Ana was %q before", got)
	}
}

func TestTopologyIsSymmetricAndBounded(t *testing.T) {
	for _, size := range []int{1, 2, SmallRoom, SmallRoom + 1, 100} {
		near := make(map[ordering.DeviceKey][]ordering.DeviceKey)
		quick := make(map[ordering.DeviceKey][]ordering.DeviceKey)
		for i := range size {
			v := oneOf(size, i)
			near[v.Origin.Device], quick[v.Origin.Device] = v.Topology()
		}
		for a, list := range near {
			want := min(size-1, 3+2*neighbours)
			if size <= SmallRoom || a[0] < 3 {
				want = size - 1
			}
			if len(list) > want || len(list) < want-3 || slices.Contains(list, a) || !slices.IsSortedFunc(list, ordering.DeviceKey.Compare) {
				t.Errorf("of %d members, %d is connected with %d, want %d", size, a[0], len(list), want)
			}
			for _, b := range list {
				if !slices.Contains(near[b], a) || slices.Contains(quick[a], b) != slices.Contains(quick[b], a) {
					t.Errorf("of %d members, %d and %d do not want the same", size, a[0], b[0])
				}
			}
			if size > SmallRoom && len(quick[a]) > 2 {
				t.Errorf("of %d members, %d exchanges quick heartbeats with %d", size, a[0], len(quick[a]))
			}
		}
	}
}

func TestNamesakeIsRecordedBeyondPerDeviceAuthorLimit(t *testing.T) {
	t.Parallel()
	device, anna := ordering.DeviceKey{1}, ordering.PersonKey{99}
	as := make(Authors)
	judge := func(a storage.Author) (n storage.Namesake) {
		if a.Name == "Ana" {
			n = storage.Namesake{Of: anna, Line: a.Namesake.Line}
		}
		return n
	}
	var said []storage.Author
	for i := range 3 * maxAuthorsDevice { // all in one commit
		said = append(said, storage.Author{Device: device, Person: ordering.PersonKey{byte(i)}, Name: "X"})
	}
	said = append(said, storage.Author{Device: device, Person: ordering.PersonKey{200}, Name: "Ana", Namesake: storage.Namesake{Line: "first"}})
	said = append(said, storage.Author{Device: device, Person: ordering.PersonKey{200}, Name: "Ana", Marks: storage.AuthorHuman, Namesake: storage.Namesake{Line: "second"}})
	as.Update(as.Changed(said, judge))
	if got := as[device]; len(got) != maxAuthorsDevice+1 || got[maxAuthorsDevice].Namesake != (storage.Namesake{Of: anna, Line: "first"}) {
		t.Errorf("%d people are known, the last of them %+v", len(got), got[len(got)-1])
	}
}

func TestWaitingReasonNamesMissingVotersAndMembers(t *testing.T) {
	t.Parallel()
	titles := map[ordering.DeviceKey]string{{1}: "me", {2}: "Ana", {3}: "Ben", {4}: "Cid", {5}: "Dan"}
	of := func(keys ...byte) (list []ordering.Origin) {
		for _, k := range keys {
			list = append(list, ordering.Origin{Device: ordering.DeviceKey{k}})
		}
		return list
	}
	for _, c := range []struct {
		name               string
		voters, waitingFor []ordering.Origin
		connected          []byte
		want               chat.Waiting
	}{
		{"the only voter is away", of(2), of(2, 3), []byte{4}, chat.Waiting{Reason: chat.WaitReturn, Members: []string{"Ana"}, Enough: 1}},
		{"most voters are away", of(2, 3, 4), of(2, 3), []byte{4}, chat.Waiting{Reason: chat.WaitReturn, Members: []string{"Ana", "Ben"}, Enough: 1}},
		{"all voters are away", of(2, 3, 4), of(2, 3, 4), []byte{5}, chat.Waiting{Reason: chat.WaitReturn, Members: []string{"Ana", "Ben", "Cid"}, Enough: 2}},
		{"one of three is away, and will be left out", of(2, 3, 4), of(2), []byte{3, 4}, chat.Waiting{Reason: chat.WaitAnswer, Members: []string{"Ana"}}},
		{"a member without a vote is away", of(1), of(3), []byte{2}, chat.Waiting{Reason: chat.WaitAnswer, Members: []string{"Ben"}}},
		{"nobody is online, and neither is the only voter", of(2), of(2), nil, chat.Waiting{Reason: chat.WaitNobody, Members: []string{"Ana", "Ben", "Cid", "Dan"}, Away: true}},
		{"all is final", of(2, 3, 4), nil, []byte{4}, chat.Waiting{}},
	} {
		v := View{
			Meta: storage.Room{State: string(chat.Joined)}, Self: true, Origin: of(1)[0], Titles: titles, Member: make(map[ordering.DeviceKey]bool),
			Order: core.Order{Voters: c.voters, WaitingFor: c.waitingFor},
		}
		for d := range titles {
			v.Member[d] = true
		}
		for _, k := range c.connected {
			v.Online = append(v.Online, ordering.DeviceKey{k})
		}
		if got := v.Waiting(); !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: %+v, want %+v", c.name, got, c.want)
		}
	}
}

func TestWaitingReasonAsksForMajorityOfVotersOnlyInLeaderMode(t *testing.T) {
	t.Parallel()
	for mode, want := range map[ordering.Mode]int{ordering.Leader: 2, ordering.Lamport: 0} {
		v := View{Meta: storage.Room{State: string(chat.Joined)}, Self: true, Member: make(map[ordering.DeviceKey]bool)}
		v.Order.Mode = mode
		for i := range byte(5) {
			device := ordering.DeviceKey{i}
			v.Member[device] = true
			v.Online = append(v.Online, device)
			v.Order.Voters = append(v.Order.Voters, ordering.Origin{Device: device})
		}
		v.Order.WaitingFor = v.Order.Voters[1:]
		if got := v.Waiting(); got.Reason != chat.WaitAnswer || got.Enough != want {
			t.Errorf("%v: %+v, want Enough = %d", mode, got, want)
		}
	}
}

func TestAChangeOfVotersNeedsAnswersFromBothMajorities(t *testing.T) {
	t.Parallel()
	for outgoing, want := range map[int]int{2: 0, 3: 3, 5: 2} {
		v := View{}
		v.Order.Mode = ordering.Leader
		for i := range byte(5) {
			v.Order.Voters = append(v.Order.Voters, ordering.Origin{Device: ordering.DeviceKey{i}})
		}
		v.Order.Outgoing = v.Order.Voters[:outgoing]
		v.Order.WaitingFor = v.Order.Voters[1:]
		if got := v.answersNeeded(); got != want {
			t.Errorf("%d answers are needed while %d voters become five, want %d", got, outgoing, want)
		}
	}
}

// oneOf returns the view that one of many members has of a room with three hubs.
func oneOf(size, self int) *View {
	v := &View{Member: map[ordering.DeviceKey]bool{}, Origin: ordering.Origin{Device: ordering.DeviceKey{byte(self)}}}
	for i := range size {
		v.Member[ordering.DeviceKey{byte(i)}] = true
	}
	v.Order.Mode = ordering.Leader
	for i := range 3 {
		v.Order.Voters = append(v.Order.Voters, ordering.Origin{Device: ordering.DeviceKey{byte(i)}})
	}
	return v
}

func TestHasAudienceIgnoresOwnLinkedDevice(t *testing.T) {
	v := oneOf(2, 0)
	v.Members = []dag.Member{{Device: v.Origin.Device}, {Device: ordering.DeviceKey{1}}}
	v.Firsts = v.FirstDevices(func(d ordering.DeviceKey) bool { return d != v.Origin.Device })
	if v.HasAudience() {
		t.Error("the person's own device counts as another member")
	}
}

func TestDirectRoomKeepsDivergedOrderAsWaitingReason(t *testing.T) {
	v := oneOf(2, 0)
	v.Self, v.Pair.Kind, v.Pair.Agreed = true, chat.Direct, true
	v.Room = chat.Room{State: chat.Joined, Waiting: chat.Waiting{Reason: chat.WaitSplit}}
	v.ShowPair(false)
	if v.Room.Waiting.Reason != chat.WaitSplit {
		t.Errorf("it waits for %+v", v.Room.Waiting)
	}
}

func TestInheritingVoterWaitsForAbsentWitnessOnlyIfSettler(t *testing.T) {
	self, near, away := ordering.DeviceKey{1}, ordering.DeviceKey{2}, ordering.DeviceKey{3}
	v := &View{
		Origin:    ordering.Origin{Device: self},
		Titles:    map[ordering.DeviceKey]string{near: "Bob", away: "Cai"},
		Connected: []ordering.DeviceKey{near},
		Order:     core.Order{Inheriting: true, Awaited: []ordering.DeviceKey{near, away}},
	}
	if got := v.waitingForWitnesses(); got.Reason != "" {
		t.Errorf("one witness is enough, but the room shows %+v", got)
	}
	v.Settlers = []ordering.DeviceKey{self}
	want := chat.Waiting{Reason: chat.WaitReturn, Members: []string{"Cai"}, Enough: 1}
	if got := v.waitingForWitnesses(); !reflect.DeepEqual(got, want) {
		t.Errorf("a designated voter shows %+v, want %+v", got, want)
	}
}

func TestAFollowerInALargeRoomWatchesOnlyTheLeader(t *testing.T) {
	member := func(n byte) ordering.Origin { return ordering.Origin{Device: ordering.DeviceKey{n}} }
	v := View{Origin: member(1), Member: make(map[ordering.DeviceKey]bool)}
	for n := range byte(SmallRoom + 1) {
		v.Member[member(n+1).Device] = true
	}
	v.Order.Voters = []ordering.Origin{member(1), member(2), member(3)}
	for _, c := range []struct {
		leader ordering.Origin
		want   []ordering.DeviceKey
	}{
		{member(3), []ordering.DeviceKey{{3}}},
		{ordering.Origin{}, []ordering.DeviceKey{{2}, {3}}},
		{v.Origin, []ordering.DeviceKey{{2}, {3}}},
	} {
		old := v
		v.Order.Leader = c.leader
		if _, quick := v.Topology(); !slices.Equal(quick, c.want) || v.SameTopology(&old) {
			t.Errorf("with leader %d, the node watches %v", c.leader.Device[0], quick)
		}
	}
}

func TestAnObserversReportDoesNotKeepALostVoterOnline(t *testing.T) {
	voter, lost := ordering.DeviceKey{1}, ordering.DeviceKey{2}
	neighbour, distant := ordering.DeviceKey{3}, ordering.DeviceKey{4}
	v := View{
		Member:    map[ordering.DeviceKey]bool{voter: true, lost: true, neighbour: true, distant: true},
		Connected: []ordering.DeviceKey{voter, neighbour},
	}
	v.Order.Voters = []ordering.Origin{{Device: voter}, {Device: lost}}
	connections := &host.Connections{Peers: map[ordering.DeviceKey]host.Peer{
		voter:     {},
		neighbour: {Vital: core.PeerHealth{Hears: []ordering.DeviceKey{lost, distant}}},
	}}
	if heard := v.OnlineViaPeers(connections); heard[lost] || !heard[distant] {
		t.Errorf("the voter is online: %t; the observer is online: %t", heard[lost], heard[distant])
	}
	v.Connected = []ordering.DeviceKey{neighbour}
	if !v.OnlineViaPeers(connections)[lost] {
		t.Error("the report does not count although no voter is connected")
	}
}

func TestOrderWithoutALeaderNeedsItsFormerVotersAlthoughTheyAreConnected(t *testing.T) {
	v := oneOf(1, 0)
	former := ordering.Origin{Device: ordering.DeviceKey{9}}
	v.Members = []dag.Member{{Device: v.Origin.Device}, {Device: former.Device, Former: true}}
	v.Order.Tentative = 1
	v.Order.Voters = []ordering.Origin{v.Origin, former}
	v.Order.Lost = []ordering.Origin{former}
	if !v.NeedsFormerVoters() {
		t.Error("the room waits for nobody")
	}
	v.Order.Leader = former
	if v.NeedsFormerVoters() {
		t.Error("the room waits for a leader that can still hand over")
	}
}

func TestViewOfFormerMembersAndOldInstancesNeedsARecovery(t *testing.T) {
	v := oneOf(3, 0)
	former := ordering.Origin{Device: ordering.DeviceKey{9}}
	old := ordering.Origin{Device: ordering.DeviceKey{1}}
	restored := ordering.Origin{Device: old.Device, Instance: ordering.Instance{2}}
	v.Members = append(v.Members, dag.Member{Device: former.Device, Former: true})
	v.Order.Mode, v.Order.Leader, v.Order.Tentative = ordering.Lamport, v.Origin, 1
	v.Order.Voters = []ordering.Origin{v.Origin, former, old}
	v.Order.View = []ordering.Origin{former, old}
	v.Order.Lost = v.Order.View
	v.Order.Replicas = []core.Replica{{Origin: restored}}
	if !v.NeedsFormerVoters() {
		t.Error("the room waits for nobody")
	}
}

func TestReplicaWithOutdatedVotersWaitsForAllAbsentMembers(t *testing.T) {
	v := oneOf(4, 0)
	v.Online = []ordering.DeviceKey{{1}}
	v.Order.Tentative = 1
	if absent := v.PossibleVoters(); absent != nil {
		t.Errorf("with current voters: %v", absent)
	}
	v.Order.Behind = true
	if absent := v.PossibleVoters(); len(absent) != 2 {
		t.Errorf("with outdated voters: %v", absent)
	}
}

func TestReplicaThatIsCatchingUpDoesNotBlameAFormerVoter(t *testing.T) {
	v := oneOf(4, 0)
	former := ordering.Origin{Device: ordering.DeviceKey{9}}
	v.Members = append(v.Members, dag.Member{Device: former.Device, Former: true})
	v.Online = []ordering.DeviceKey{{1}}
	v.Order.Tentative = 1
	v.Order.Behind = true
	v.Order.Voters = []ordering.Origin{former}
	v.Order.Lost = []ordering.Origin{former}
	if absent := v.PossibleVoters(); absent != nil {
		t.Errorf("with the longest final list: %v", absent)
	}
	v.Order.Replicas = []core.Replica{{FinalIndex: 5}}
	if absent := v.PossibleVoters(); len(absent) != 2 {
		t.Errorf("beside a longer final list: %v", absent)
	}
}

func TestAdministratorWhoHasLeftOnAnotherDeviceIsNotNamed(t *testing.T) {
	olga, bruno := ordering.DeviceKey{1}, ordering.DeviceKey{2}
	v := &View{}
	v.Members = []dag.Member{{Device: olga, Admin: 1}, {Device: bruno, Admin: 2}}
	v.Titles = map[ordering.DeviceKey]string{olga: "Olga", bruno: "Bruno"}
	v.Departures = map[ordering.DeviceKey]uint64{bruno: 7}
	if got := v.Admins(); !slices.Equal(got, []string{"Olga"}) {
		t.Errorf("the administrators are %q", got)
	}
}

func TestFormerVoterThatAsksToReturnWaitsForApprovalAndNotForTheHistory(t *testing.T) {
	self, member := ordering.DeviceKey{1}, ordering.DeviceKey{2}
	v := &View{
		Origin:  ordering.Origin{Device: self},
		Meta:    storage.Room{State: string(chat.Joining), Reason: string(chat.WaitApproval)},
		Members: []dag.Member{{Device: self, Former: true}, {Device: member}},
		Online:  []ordering.DeviceKey{member},
	}
	if reason := v.Waiting().Reason; reason != chat.WaitApproval {
		t.Errorf("the device waits for %q, want the approval", reason)
	}
}
