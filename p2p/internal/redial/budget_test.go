package redial

import (
	"testing"
	"time"
)

// The costs of a peer with three IP addresses.
const (
	dialCost  = 57_000
	knockCost = 420
)

var start = time.Unix(1e9, 0)

// searchFor looks for absent peers every 30 s. It returns the bytes spent, and the longest time for which a peer was
// not tried.
func searchFor(b *Budget, peers int, from time.Time, length time.Duration) (bytes int, longest time.Duration) {
	tried := map[*Search]time.Time{}
	for range peers {
		tried[b.Begin(from)] = from
	}
	for now := from; now.Sub(from) < length; now = now.Add(30 * time.Second) {
		for s, last := range tried {
			longest = max(longest, now.Sub(last))
			switch {
			case s.Dial(now, dialCost):
				bytes += dialCost
			case s.Knock(now, knockCost):
				bytes += knockCost
			default:
				continue
			}
			tried[s] = now
		}
	}
	for s := range tried {
		s.End()
	}
	return bytes, longest
}

func TestRedialTrafficStaysUnder5MBADayForAnyNumberOfAbsentPeers(t *testing.T) {
	for _, peers := range []int{1, 5, 50, 500} {
		bytes, longest := searchFor(&Budget{}, peers, start, day)
		t.Logf("%d peers: %d bytes, each tried every %v", peers, bytes, longest)
		if bytes > 5e6 {
			t.Errorf("%d peers cost %d bytes", peers, bytes)
		}
	}
}

func TestHourlyNetworkChangesDoNotRenewTheBudget(t *testing.T) {
	var b Budget
	total := 0
	for hour := range 72 {
		bytes, _ := searchFor(&b, 50, start.Add(time.Duration(hour)*time.Hour), time.Hour)
		total += bytes
	}
	if total/3 > 5e6 {
		t.Errorf("a day costs %d bytes", total/3)
	}
}

func TestAFewAbsentPeersAreTriedEveryMinute(t *testing.T) {
	var b Budget
	searchFor(&b, 50, start, time.Hour) // searches that have ended take no share
	if _, longest := searchFor(&b, 4, start.Add(time.Hour), day); longest > time.Minute {
		t.Errorf("a peer was not tried for %v", longest)
	}
}

func TestLongAbsentPeersLeaveBudgetForANewlyLostPeer(t *testing.T) {
	var b Budget
	searchFor(&b, 50, start, day)
	now := start.Add(day)
	s := b.Begin(now)
	for i := range 6 {
		if !s.Dial(now, dialCost) {
			t.Fatalf("dial %d is refused", i)
		}
	}
}

func TestFreeDialsNeedNoBudget(t *testing.T) {
	s := new(Budget).Begin(start)
	s.Dial(start, 2*bucketSize)
	if s.Dial(start, dialCost) || !s.Dial(start, 0) {
		t.Error("an empty budget must refuse exactly the dials that have a cost")
	}
}

func TestLocalDialsLeaveTheBudgetOfRemotePeersAlone(t *testing.T) {
	var b Budget
	b.Begin(start).DialLocally(start, 2*bucketSize)
	if b.Begin(start).DialLocally(start, dialCost) {
		t.Error("local dials are unlimited")
	}
	if !b.Begin(start).Dial(start, dialCost) {
		t.Error("a remote dial is refused")
	}
}

func TestFullDialsPauseFromTheFourthMinuteToTheTenth(t *testing.T) {
	s := new(Budget).Begin(start)
	for absent := time.Duration(0); absent < 10*time.Minute; absent += 5 * time.Second {
		if s.Dial(start.Add(absent), 1) && absent > 3*time.Minute {
			t.Errorf("a full dial after %v", absent)
		}
	}
}

func TestLocalPeerGetsNoFullDialFromTheFourthMinuteForAnHour(t *testing.T) {
	s := new(Budget).Begin(start)
	for absent := time.Duration(0); absent < time.Hour; absent += 5 * time.Second {
		if s.DialLocally(start.Add(absent), dialCost) && absent > recentFor {
			t.Fatalf("the peer is dialled after %s", absent)
		}
	}
}
