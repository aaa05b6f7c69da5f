package rendezvous

import (
	"fmt"
	"testing"
	"time"
)

func TestHotspotMeetsAnOrdinaryHome(t *testing.T) {
	for _, routers := range [][2]router{{plain, random}, {random, plain}} {
		t.Run(fmt.Sprint(routers), func(t *testing.T) {
			times := joinTimes(t, 58, 0, routers[0], routers[1])
			if times[len(times)/2] > 30*time.Second || times[len(times)*9/10] > 2*time.Minute {
				t.Errorf("the guests took %v", times)
			}
		})
	}
}

func (c *computer) probesSent() int {
	c.w.mu.Lock()
	defer c.w.mu.Unlock()
	return c.sent
}

func TestSweepsThatNeverHitEndAfterAFewRounds(t *testing.T) {
	play(t, func(w *world) {
		host := w.start(1, plain, hosting)
		w.start(2, strict, invited)
		time.Sleep(2 * time.Hour)
		perRound := int(sweepDuration / sweepInterval)
		if sent := host.probesSent(); sent < perRound || sent > (sweepRounds+1)*perRound {
			w.Errorf("%d probes", sent)
		}
	})
}

func TestAllSweepsTogetherKeepTheRateAndTheAllowance(t *testing.T) {
	const guests, slack = 12, 1.5 // the normal probes come on top
	play(t, func(w *world) {
		host := w.start(1, plain, hosting)
		for n := range byte(guests) {
			w.start(2+n, strict, invited)
		}
		for range 600 {
			before := host.probesSent()
			time.Sleep(time.Second)
			if sent := host.probesSent() - before; float64(sent) > slack*float64(time.Second/sweepInterval) {
				w.Fatalf("%d probes in a second", sent)
			}
		}
		if sent := host.probesSent(); sent > slack*sweepBurst {
			w.Errorf("%d probes in ten minutes", sent)
		}
	})
}

func TestTwoHotspotsDoNotSweep(t *testing.T) {
	play(t, func(w *world) {
		host := w.start(1, random, hosting)
		w.start(2, random, invited)
		time.Sleep(5 * time.Minute)
		if sent := host.probesSent(); sent > 200 || len(host.Sightings()) != 1 {
			w.Errorf("%d probes, and the sightings %v", sent, host.Sightings())
		}
	})
}
