package main

import (
	"context"
	"fmt"
	"os"
	"strings"
	"time"
)

// The periods after a message in which the cost of idle members is measured.
const (
	idleFrom, idleTo         = 5 * time.Second, 25 * time.Second
	longIdleFrom, longIdleTo = 45 * time.Second, 105 * time.Second
)

// idleCPU sends a message, and returns the percentage of a core that an idle member uses shortly afterwards.
func (g *group) idleCPU(ctx context.Context) (float64, error) {
	g.idleSince = time.Now()
	if _, err := g.deliver(ctx, 1); err != nil {
		return 0, err
	}
	if time.Since(g.idleSince) > idleFrom {
		return 0, fmt.Errorf("the message took more than %v", idleFrom)
	}
	return g.measureIdle(ctx, idleFrom, idleTo)
}

// longIdleCPU is like idleCPU for a later period. It sends no message, and so must run right after idleCPU.
func (g *group) longIdleCPU(ctx context.Context) (float64, error) {
	return g.measureIdle(ctx, longIdleFrom, longIdleTo)
}

// lastTraffic returns the traffic that the previous step measured, in MB per member and day.
func (g *group) lastTraffic(context.Context) (float64, error) { return g.traffic, nil }

// measureIdle returns the percentage of a core that a member uses in a period, and sets g.traffic. The bounds of the
// period are relative to g.idleSince.
func (g *group) measureIdle(ctx context.Context, from, to time.Duration) (float64, error) {
	before, err := g.usageAt(ctx, from)
	if err != nil {
		return 0, err
	}
	after, err := g.usageAt(ctx, to)
	if err != nil {
		return 0, err
	}
	var used time.Duration
	for thread, ran := range after.threads {
		used += ran - before.threads[thread]
	}
	memberSeconds := size * (to - from).Seconds()
	day := 24 * time.Hour
	g.traffic = (after.bytes - before.bytes) / memberSeconds * day.Seconds() / 1e6
	return 100 * used.Seconds() / memberSeconds, nil
}

// usage holds the resources that all members together have used since their start.
type usage struct {
	threads map[string]time.Duration // CPU time of each thread
	bytes   float64                  // network traffic
}

// usageAt waits until the given time has elapsed since g.idleSince, and returns the usage at that moment.
func (g *group) usageAt(ctx context.Context, elapsed time.Duration) (u usage, err error) {
	if err := sleep(ctx, elapsed-time.Since(g.idleSince)); err != nil {
		return u, err
	}
	u.threads, err = threadTimes(g.members)
	if err != nil {
		return u, err
	}
	u.bytes, err = trafficBytes()
	return u, err
}

// trafficBytes returns the bytes that the members have sent and received. They share one address, so a packet from one
// to another passes the loopback interface, and counts for both. Multicast leaves by the interface named cable, and
// counts for all members.
func trafficBytes() (float64, error) {
	table, err := os.ReadFile("/proc/self/net/dev")
	if err != nil {
		return 0, err
	}
	const sentColumn = 8 // the columns before it count what was received
	membersPerPacket := map[string]float64{"lo": 2, "cable": size}
	var total float64
	for line := range strings.Lines(string(table)) {
		name, counters, _ := strings.Cut(line, ":")
		columns := strings.Fields(counters)
		if len(columns) <= sentColumn {
			continue // a heading
		}
		var sent float64
		if _, err := fmt.Sscan(columns[sentColumn], &sent); err != nil {
			return 0, fmt.Errorf("read the traffic: %w", err)
		}
		total += sent * membersPerPacket[strings.TrimSpace(name)]
	}
	return total, nil
}
