package gateway

import (
	"fmt"
	"net/netip"
	"testing"
)

func TestChannelQuotasPerAddressRoomLinkAndMailbox(t *testing.T) {
	var u usage
	var taken [][]share
	// fill takes channels until a limit is reached, and checks which one that is, and after how many.
	fill := func(count int, want limit, next func(i int) []share) {
		t.Helper()
		for i := 0; ; i++ {
			if reached := u.acquire(next(i)); reached != "" {
				if i != count || reached != want {
					t.Fatalf("the limit %q is reached after %d channels, want %q after %d", reached, i, want, count)
				}
				return
			}
			taken = append(taken, next(i))
		}
	}
	address := func(i int) netip.Prefix { return networkOf(fmt.Sprintf("10.0.%d.%d:443", i/256, i%256)) }
	hall := Route{Key: "ana", Room: "hall", Link: "school"}
	fill(maxAddressChannels, addressLimit, func(i int) []share { return sharesOf(hall, networkOf(fmt.Sprintf("[2001:db8::%x]:443", i))) })
	fill(MaxRoomChannels-maxAddressChannels, roomLimit, func(i int) []share {
		return sharesOf(Route{Key: fmt.Sprint("member ", i), Room: "hall", Link: "school"}, address(i))
	})
	fill(maxLinkChannels-MaxRoomChannels, linkLimit, func(i int) []share {
		return sharesOf(Route{Key: fmt.Sprint("member ", i), Room: fmt.Sprint("class ", i), Link: "school"}, address(0))
	})
	fill(MaxRoomChannels, roomLimit, func(int) []share { return doorShares(hall, netip.Prefix{}) })
	fill(maxChannels-maxLinkChannels-MaxRoomChannels, mailboxLimit, func(i int) []share {
		return sharesOf(Route{Key: "ana", Room: fmt.Sprint("club ", i), Link: fmt.Sprint("link ", i)}, address(0))
	})
	for _, shares := range taken {
		u.release(shares)
	}
	if len(u.used) > 0 {
		t.Errorf("%d counters remain", len(u.used))
	}
}
