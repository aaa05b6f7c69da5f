package replica

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"tertulia/ordering"
	"tertulia/ordering/linear"
)

// Metrics has how long messages take that are written at this node.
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

// maxTimed is how many messages that are not final a room times.
const maxTimed = 1024

// timed is a message of this node that is not final yet.
type timed struct {
	id    ordering.EntryID
	by    ordering.PersonKey
	at    time.Time     // when it was written
	final chan<- uint64 // as in saying
}

// timeFinals measures how long those of o.timed took that are in finals, and tells their senders. The entries of
// an origin become final in their order.
func (o *outbox) timeFinals(finals []linear.Final) {
	for _, f := range finals {
		if f.ID.Origin != o.self {
			continue
		}
		for len(o.Timed) > 0 && o.Timed[0].id.Seq <= f.ID.Seq {
			if t := o.Timed[0]; t.id == f.ID {
				o.Metrics.Final.Observe(time.Since(t.at).Seconds())
				if t.final != nil {
					t.final <- f.Index
				}
			}
			o.Timed = o.Timed[1:]
			o.finalAt = time.Now()
		}
	}
	o.letGo()
}
