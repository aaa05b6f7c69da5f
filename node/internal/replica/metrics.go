package replica

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"tertulia/ordering"
	"tertulia/ordering/linear"
)

// Metrics holds latency histograms for locally written messages.
type Metrics struct {
	Tentative prometheus.Histogram
	Final     prometheus.Histogram
}

// NewMetrics returns histograms that are still empty.
func NewMetrics() Metrics {
	return Metrics{
		Tentative: prometheus.NewHistogram(prometheus.HistogramOpts{
			Name:    "tertulia_tentative_latency_seconds",
			Help:    "Time from when somebody sent a message at this node until it was on the disk and shown.",
			Buckets: prometheus.ExponentialBuckets(5e-4, 2, 15), // 0.5 ms to 8.2 s
		}),
		Final: prometheus.NewHistogram(prometheus.HistogramOpts{
			Name:    "tertulia_final_latency_seconds",
			Help:    "Time from when a message of this node was written until it was final.",
			Buckets: prometheus.ExponentialBuckets(1e-3, 2, 22), // 1 ms to 35 min
		}),
	}
}

// maxTimed is the maximum number of tentative messages per room whose latency is tracked.
const maxTimed = 1024

// inFlightMessage tracks a locally written message until it is final.
type inFlightMessage struct {
	id    ordering.EntryID
	by    ordering.PersonKey
	at    time.Time     // when it was written
	final chan<- uint64 // receives the final index; may be nil
}

// timeFinals records the latency of the messages in o.Timed that have become final, and notifies their
// senders. It relies on an origin's entries becoming final in sequence order.
func (o *outbox) timeFinals(finals []linear.Final) {
	for _, f := range finals {
		if f.ID.Origin != o.state.self {
			continue
		}
		for len(o.Timed) > 0 && o.Timed[0].id.Seq <= f.ID.Seq {
			if t := o.Timed[0]; t.id == f.ID {
				o.Metrics.Final.Observe(o.Host.Since(t.at).Seconds())
				if t.final != nil {
					t.final <- f.Index
				}
			}
			o.Timed = o.Timed[1:]
			o.finalAt = o.Host.Now()
		}
	}
	o.releasePaused()
}
