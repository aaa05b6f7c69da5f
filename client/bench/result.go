package bench

import (
	"slices"
	"time"

	"tertulia/chat"
)

// Result holds the measurements of one run.
type Result struct {
	Order    chat.Order
	Nodes    int
	Clients  int           // number of writers
	Interval time.Duration // time between a client's messages

	Messages  int    // messages that a node persisted
	Lost      int    // persisted messages that did not become final at every client
	Repeated  int    // messages delivered to a client as final more than once
	Misplaced int    // messages ordered differently between clients, or from how they were sent
	OrderHash string // the nodes' last order hash; "" if they did not converge

	Took time.Duration // from the first message until the last one was final everywhere
	// Message latencies, each list sorted. Clients of a killed node are excluded.
	Sent  []time.Duration // until the sender's node persisted the message
	Shown []time.Duration // until all clients of the other nodes could read it
	Final []time.Duration // until it was final at all clients

	Death *Death // nil if no node was killed
}

// Death describes the outage that clients of the surviving nodes saw when the leader was killed. Points in
// time are relative to the kill.
type Death struct {
	Node string
	Gap  time.Duration // the time without a new final message, at the client that waited longest
	From time.Duration // start of the gap; may be negative
	Back time.Duration // when the node was up again
	// Finals lists when messages became final at the client with the longest gap.
	Finals []time.Duration
}

// maxGapDelay is how long after a kill the resulting gap may begin. Until then, messages in flight can still
// become final.
const maxGapDelay = 500 * time.Millisecond

// Sound reports whether every message is final once, and in the same order everywhere.
func (r Result) Sound() bool {
	return r.Lost+r.Repeated+r.Misplaced == 0 && r.OrderHash != ""
}

// killedRole describes the killed node's role, for the report.
func (r Result) killedRole() string {
	if r.Order == chat.Lamport {
		return "advanced the epochs"
	}
	return "led"
}

// PerSecond returns how many messages became final in a second.
func (r Result) PerSecond() float64 {
	if r.Took <= 0 {
		return 0 // no message became final
	}
	return float64(r.Messages-r.Lost) / r.Took.Seconds()
}

// Percentile returns the given percentile of a sorted list, or 0 if the list is empty.
func Percentile(times []time.Duration, hundredths int) time.Duration {
	if len(times) == 0 {
		return 0
	}
	return times[max(0, (len(times)*hundredths+99)/100-1)]
}

// evaluate computes a Result by comparing what the users sent with what each received. d is nil unless a node
// was killed.
func evaluate(users []*user, d *death) Result {
	var r Result
	var begin, end time.Time
	for _, u := range users {
		r.Misplaced += differences(users[0].order, u.order)
		before := uint64(0) // index of this user's previous message
		for _, m := range u.sent {
			r.Messages++
			f := summarizeDelivery(m, u, users, d)
			switch {
			case f.lost:
				r.Lost++
				continue
			case f.repeated:
				r.Repeated++
			case f.index < before:
				r.Misplaced++
			}
			before = f.index
			if begin.IsZero() || m.at.Before(begin) {
				begin = m.at
			}
			end = latest(end, f.final)
			if !d.of(u) {
				r.Sent = append(r.Sent, m.took)
				r.Final = append(r.Final, f.final.Sub(m.at))
				if !f.shown.IsZero() { // there are other nodes
					r.Shown = append(r.Shown, f.shown.Sub(m.at))
				}
			}
		}
	}
	r.Took = end.Sub(begin)
	slices.Sort(r.Sent)
	slices.Sort(r.Shown)
	slices.Sort(r.Final)
	if d != nil {
		r.Death = d.seenBy(users)
	}
	return r
}

// differences counts the positions at which a and b differ, up to the length of the shorter.
func differences(a, b []string) (count int) {
	for i := range min(len(a), len(b)) {
		if a[i] != b[i] {
			count++
		}
	}
	return count
}

// deliverySummary summarises the delivery of one message across all clients.
type deliverySummary struct {
	lost, repeated bool
	index          uint64
	shown, final   time.Time // when the last client had it
}

func summarizeDelivery(m sentMessage, author *user, users []*user, d *death) (f deliverySummary) {
	for _, u := range users {
		a := u.read[m.text]
		if a == nil || a.times == 0 {
			f.lost = true
			continue
		}
		f.repeated = f.repeated || a.times > 1
		f.index = a.index
		if d.of(u) {
			continue
		}
		f.final = latest(f.final, a.final)
		if u.node != author.node {
			f.shown = latest(f.shown, a.shown)
		}
	}
	return f
}

func latest(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// of reports whether the node of u died.
func (d *death) of(u *user) bool { return d != nil && d.node == u.node }

// seenBy measures the outage as seen by the users of the surviving nodes.
func (d *death) seenBy(users []*user) *Death {
	seen := &Death{Node: d.node.name, Back: d.back.Sub(d.at)}
	for _, u := range users {
		if d.of(u) {
			continue
		}
		finals := []time.Duration{}
		for _, a := range u.read {
			if a.times > 0 {
				finals = append(finals, a.final.Sub(d.at))
			}
		}
		slices.Sort(finals)
		for i, next := range finals[min(1, len(finals)):] {
			if gap := next - finals[i]; next > 0 && finals[i] < maxGapDelay && gap > seen.Gap {
				seen.Gap = gap
				seen.From = finals[i]
				seen.Finals = finals
			}
		}
	}
	return seen
}
