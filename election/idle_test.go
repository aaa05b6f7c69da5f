package election

import (
	"testing"
	"time"
)

func TestLinkIdlesEarlyOnlyIfBothSidesOfferIt(t *testing.T) {
	for name, c := range map[string]struct {
		peerOffers      bool
		rtt, beatsUntil time.Duration
		interval        time.Duration
		suspected       bool
	}{
		"both":               {true, 0, time.Hour, time.Second, false},
		"an earlier version": {false, 0, time.Hour, Interval, false},
		"a distant peer":     {true, 2 * Interval, time.Hour, Interval, false},
		"a silent peer":      {true, 0, time.Second, Interval, true},
	} {
		began := time.Unix(1e9, 0)
		d, now, suspected := NewDetector(began), began, false
		for ; now.Sub(began) < 3*time.Second; now = now.Add(Interval) {
			if now.Sub(began) < c.beatsUntil {
				d.PeerOffersIdle(now, c.peerOffers)
				d.Beat(now)
			}
			if d.OfferIdle(now, c.rtt) && now.Sub(began) < offerAfter {
				t.Errorf("%s: an offer after %s", name, now.Sub(began))
			}
			suspected = d.Suspects(now)
		}
		if d.Interval() != c.interval || suspected != c.suspected {
			t.Errorf("%s: a heartbeat every %s, suspected: %t", name, d.Interval(), suspected)
		}
		d.Said(now)
		if d.PeerOffersIdle(now, true); d.Interval() != Interval {
			t.Errorf("%s: an offer that crossed a message slows the link", name)
		}
	}
}
