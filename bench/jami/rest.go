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
	restFrom, restTo         = 5 * time.Second, 25 * time.Second
	longRestFrom, longRestTo = 45 * time.Second, 105 * time.Second
)

// rest sends a message, and returns a member's processor time shortly afterwards.
func (g *group) rest(ctx context.Context) (float64, error) {
	g.restBegan = time.Now()
	if _, err := g.deliver(ctx, 1); err != nil {
		return 0, err
	}
	if time.Since(g.restBegan) > restFrom {
		return 0, fmt.Errorf("the message took more than %v", restFrom)
	}
	return g.measureRest(ctx, restFrom, restTo)
}

// longRest continues the last rest.
func (g *group) longRest(ctx context.Context) (float64, error) {
	return g.measureRest(ctx, longRestFrom, longRestTo)
}

func (g *group) lastTraffic(context.Context) (float64, error) { return g.traffic, nil }

// measureRest returns the percentage of a core that a member uses in a period of the rest, and sets g.traffic.
func (g *group) measureRest(ctx context.Context, from, to time.Duration) (float64, error) {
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

// usage is what all members have used since their start.
type usage struct {
	threads map[string]time.Duration
	bytes   float64
}

// usageAt waits until the rest has lasted for the given time, and returns the usage then.
func (g *group) usageAt(ctx context.Context, rested time.Duration) (u usage, err error) {
	if err := sleep(ctx, rested-time.Since(g.restBegan)); err != nil {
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
// to another passes the loopback interface, and counts for both. Multicast leaves by the cable, and counts for all.
func trafficBytes() (float64, error) {
	table, err := os.ReadFile("/proc/self/net/dev")
	if err != nil {
		return 0, err
	}
	const sentColumn = 8 // the columns before it count what was received
	membersOf := map[string]float64{"lo": 2, "cable": size}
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
		total += sent * membersOf[strings.TrimSpace(name)]
	}
	return total, nil
}
