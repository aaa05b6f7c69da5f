package rendezvous

import (
	"flag"
	"fmt"
	"slices"
	"testing"
	"testing/cryptotest"
	"testing/synctest"
	"time"

	"tertulia/internal/testing/dhttest"
	"tertulia/internal/testing/testenv"
	"tertulia/p2p/internal/mainline"
)

// These tests use a DHT of the public one's size. All their times are virtual.

var meetings = flag.Int("meetings", 20, "how many meetings are simulated in each model of the public DHT")

func playInPublic(t *testing.T, silentPercent int, seed uint64, story func(w *world)) {
	cryptotest.SetGlobalRandom(t, seed)
	synctest.Test(t, func(t *testing.T) {
		story(&world{T: t, dht: dhttest.NewUnder(dhttest.Public(silentPercent)), rtt: 80 * time.Millisecond, isPublic: true})
	})
}

// joinTimes returns how long each of several guests needs to reach a host that has waited for the given time, sorted.
func joinTimes(t *testing.T, silentPercent int, waited time.Duration, host, guest router) (times []time.Duration) {
	var traffic int64
	for i := range *meetings {
		playInPublic(t, silentPercent, uint64(i), func(w *world) {
			hosting, invited := hosting, invited
			hosting.Secret = [32]byte{byte(i), byte(i >> 8), byte(silentPercent)}
			invited.Secret = hosting.Secret
			w.start(1, host, hosting)
			time.Sleep(waited)
			began := time.Now()
			c := w.start(2, guest, invited)
			c.meets(1, 5*time.Minute)
			times = append(times, time.Since(began))
			traffic += c.traffic()
		})
	}
	slices.Sort(times)
	t.Logf("median %s, 90%% within %s, 99%% within %s, all within %s; %d kB for each guest",
		times[len(times)/2], times[len(times)*9/10], times[(len(times)-1)*99/100], times[len(times)-1], traffic/int64(len(times))/1000)
	return times
}

func TestGuestsJoinAlthoughMostContactsInTheDHTAreSilent(t *testing.T) {
	for silentPercent, wantMedian := range map[int]time.Duration{58: 15 * time.Second, 78: 30 * time.Second} {
		for _, waited := range []time.Duration{0, 30 * time.Second, 70 * time.Minute} {
			t.Run(fmt.Sprintf("%d%% silent, invite made %s ago", silentPercent, waited), func(t *testing.T) {
				times := joinTimes(t, silentPercent, waited, plain, plain)
				if times[len(times)/2] > wantMedian || times[len(times)*9/10] > time.Minute {
					t.Errorf("the guests took %v", times)
				}
			})
		}
	}
}

func TestWaitingForTwentyMembersStaysWithinTheBudgetAndFindsThem(t *testing.T) {
	if !testenv.Long() {
		t.Skip("simulates a whole day")
	}
	for _, silentPercent := range []int{58, 78} {
		playInPublic(t, silentPercent, 1, func(w *world) {
			var channels []Channel
			for n := range byte(20) {
				channels = append(channels, member(2+n))
			}
			a := w.start(1, plain, append(channels, group)...)
			time.Sleep(time.Hour)
			firstHour := a.traffic()
			time.Sleep(24 * time.Hour)
			w.Logf("%d%% silent: %.1f MB in the first hour, then %.1f MB a day",
				silentPercent, float64(firstHour)/1e6, float64(a.traffic()-firstHour)/1e6)
			if !a.budget.hasLeft(reserveForOthers) {
				w.Error("the budget is running out")
			}
			var late []byte
			for n := range byte(20) {
				if !w.start(2+n, plain, member(1)).meets(1, 3*time.Minute) {
					late = append(late, 2+n)
				}
			}
			if len(late) > 1 { // about one announcement in 400 loses all its reachable holders within an hour
				w.Errorf("the members %v were not found within three minutes", late)
			}
			for _, n := range late {
				a.mustMeet(n, itemLifetime)
			}
		})
	}
}

func TestNewInviteIsAnnouncedAlthoughTheBudgetIsUsedUp(t *testing.T) {
	playInPublic(t, 58, 1, func(w *world) {
		host := w.start(1, plain, member(3))
		time.Sleep(time.Minute)
		host.punchBytes.Add(burstBytes)
		host.SetChannels([]Channel{hosting, member(4), member(3)})
		time.Sleep(time.Minute)
		if got := host.Announcements(); got.Needed != 3 || got.Stored != 2 || got.Fewest < mainline.EnoughHolders {
			w.Errorf("the announcements are %+v", got)
		}
		guest := w.start(2, plain)
		guest.punchBytes.Add(2 * burstBytes)
		guest.SetChannels([]Channel{invited})
		guest.mustMeet(1, 2*time.Minute)
	})
}

func TestAnnouncementFarFromItsTargetDoesNotCountAndIsRepeated(t *testing.T) {
	play(t, func(w *world) {
		healthy := dhttest.Public(58)
		outdated := healthy
		outdated.Stale = 1
		w.dht = dhttest.NewUnder(outdated)
		host := w.start(1, plain, hosting)
		time.Sleep(time.Minute)
		if got := host.Announcements(); got != (Announcements{Needed: 1}) {
			w.Errorf("the announcements are %+v", got)
		}
		w.mu.Lock()
		w.dht = dhttest.NewUnder(healthy)
		w.mu.Unlock()
		time.Sleep(2 * time.Minute)
		if got := host.Announcements(); got.Stored != 1 {
			w.Errorf("later, the announcements are %+v", got)
		}
	})
}

func TestSearchKeepsToItsDailyRateWhileTheBudgetIsUsedUp(t *testing.T) {
	playInPublic(t, 58, 1, func(w *world) {
		var channels []Channel
		for n := range byte(favourites) {
			channels = append(channels, member(2+n))
		}
		a := w.start(1, plain)
		a.budget.hasLeft(0) // starts the budget's clock
		a.punchBytes.Add(burstBytes)
		a.SetChannels(channels)
		time.Sleep(2 * time.Hour)
		if sent := a.traffic() - burstBytes; sent > dailyBytes/12+maxDebtBytes {
			w.Errorf("%d bytes in two hours", sent)
		}
	})
}
