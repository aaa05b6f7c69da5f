//go:build e2e

package e2e

import (
	"flag"
	"fmt"
	"strings"
	"testing"
	"time"
)

var (
	absentDevices = flag.Int("absent", 0, "measure the traffic of a node that looks for so many absent devices")
	absentMinutes = flag.Int("minutes", 60, "how long that measurement counts")
)

// TestMeasureAbsentMembers prints the traffic at the router of a node whose friends have all quit. Each room has one
// friend. The search backs off, so only the second half of the time counts for the steady rate.
func TestMeasureAbsentMembers(t *testing.T) {
	if *absentDevices == 0 {
		t.Skip("make absent runs it")
	}
	if *roomsMeasured < *absentDevices || *absentMinutes < 1 {
		t.Fatal("the measurement needs at least one minute, and one room for each device")
	}
	w := newInternet(t).withPublicDHT(*silentContacts)
	ana := w.home("ana", plainHome)
	ana.upWithDHT()
	for _, friend := range ana.makeFriends(*absentDevices, *roomsMeasured) {
		friend.stop()
		w.withdrawIP(friend.publicIP)
	}

	fmt.Println("| minute | DHT, bytes | dials, bytes |\n|---|---|---|")
	dht, dials := make([]int, *absentMinutes+1), make([]int, *absentMinutes+1) // totals after each minute
	dht[0], dials[0] = ana.traffic()
	minutes := time.Tick(time.Minute)
	for i := 1; i <= *absentMinutes; i++ {
		<-minutes
		dht[i], dials[i] = ana.traffic()
		fmt.Printf("| %d | %d | %d |\n", i, dht[i]-dht[i-1], dials[i]-dials[i-1])
	}
	ana.command("status") // fails if the node has ended
	half := *absentMinutes / 2
	dailyDHT, dailyDials := megabytesPerDay(dht[half:]), megabytesPerDay(dials[half:])
	fmt.Printf("\n%d absent devices in %d rooms, after minute %d: %.1f MB a day (DHT with %d%% silent contacts %.1f, dials %.1f)\n",
		*absentDevices, *roomsMeasured, half, dailyDHT+dailyDials, *silentContacts, dailyDHT, dailyDials)
}

// megabytesPerDay extrapolates from readings of a byte counter that are a minute apart.
func megabytesPerDay(totals []int) float64 {
	minutes := len(totals) - 1
	return float64(totals[minutes]-totals[0]) / float64(minutes) * 24 * 60 / 1e6
}

// makeFriends starts nodes in new homes, which take turns to invite h to a new room.
func (h *home) makeFriends(count, rooms int) (friends []*home) {
	for i := range count {
		friend := h.world.home(fmt.Sprint("friend", i), upnpHome)
		friend.upWithDHT()
		friends = append(friends, friend)
	}
	for i := range rooms {
		friend, room := friends[i%count], fmt.Sprint("room-", i)
		friend.command("rooms", "create", room)
		h.command("rooms", "join", strings.TrimSpace(friend.command("invite", room)), "--wait", "0s")
		h.untilRoom(room, "it has joined", hasJoined)
	}
	return friends
}
