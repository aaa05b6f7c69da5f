package upkeep

import (
	"runtime"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/cli/internal/command"
)

// bundle is a diagnostic report that is safe to share. It must contain no user-supplied data: every new field
// must be a number or a string defined by this program.
type bundle struct {
	Time    time.Time       `json:"time"`
	Version string          `json:"version"`
	Commit  string          `json:"commit"`
	Build   string          `json:"build"`
	System  string          `json:"system"`
	Checks  map[string]bool `json:"checks"` // whether each check passed
	Key     string          `json:"key"`
	Used    uint64          `json:"disk_used_bytes"`
	Free    uint64          `json:"disk_free_bytes"`
	Write   float64         `json:"durable_write_ms"`
	Node    *bundleNode     `json:"node"` // null if no node responds
}

type bundleNode struct {
	Uptime   float64            `json:"uptime_s"`
	Outside  string             `json:"reachable_from_outside"`
	Warnings []chat.WarningKind `json:"warnings"`
	Refused  uint64             `json:"refused"`
	Peers    []bundlePeer       `json:"peers"`
	Rooms    []bundleRoom       `json:"rooms"`
}

type bundlePeer struct {
	State     string  `json:"state"`
	RTT       float64 `json:"rtt_ms"`
	Relayed   bool    `json:"relayed"`
	Transport string  `json:"transport"`
}

type bundleRoom struct {
	Ordering   string   `json:"ordering"`
	State      string   `json:"state"`
	Epoch      uint64   `json:"epoch"`
	Term       uint64   `json:"term"`
	Leads      bool     `json:"leads"`
	Led        bool     `json:"led"`
	View       int      `json:"view"`
	Voters     int      `json:"voters"`
	WaitingFor int      `json:"waiting_for"`
	Final      uint64   `json:"final_index"`
	Tentative  uint64   `json:"tentative"`
	Parked     int      `json:"parked"`
	Diverged   uint64   `json:"diverged"`
	Forked     int      `json:"forked"`
	Replicas   []uint64 `json:"replicas"` // each replica's final index, this node's first
}

func bundleOf(env command.Env, x *examination) bundle {
	b := bundle{
		Time:    time.Now().UTC().Truncate(time.Second),
		Version: env.Build.Version,
		Commit:  env.Build.Commit,
		Build:   env.Build.Kind,
		System:  runtime.GOOS + "/" + runtime.GOARCH,
		Checks:  make(map[string]bool),
		Key:     string(x.key),
		Used:    x.used,
		Free:    x.free,
		Write:   milliseconds(x.write),
	}
	for _, f := range x.findings {
		ok, seen := b.Checks[f.Check]
		b.Checks[f.Check] = f.OK && (ok || !seen)
	}
	if x.status == nil {
		return b
	}
	b.Node = &bundleNode{Uptime: x.status.Uptime.Seconds(), Outside: string(x.status.Outside)}
	for _, w := range x.status.Warnings {
		b.Node.Warnings = append(b.Node.Warnings, w.Kind)
	}
	for _, n := range x.status.Refused {
		b.Node.Refused += n
	}
	for _, p := range x.status.Peers {
		peer := bundlePeer{State: string(p.State), RTT: milliseconds(p.RTT), Relayed: p.Relayed}
		for _, transport := range []string{"tcp", "quic-v1"} {
			if strings.Contains(p.Addr, "/"+transport) {
				peer.Transport = transport
			}
		}
		b.Node.Peers = append(b.Node.Peers, peer)
	}
	for _, r := range x.status.Rooms {
		room := bundleRoom{
			Ordering:   string(r.Order),
			State:      string(r.State),
			Epoch:      r.Epoch,
			Term:       r.Term,
			Leads:      r.Leads,
			Led:        r.Leader != "",
			View:       len(r.View),
			Voters:     len(r.Voters),
			WaitingFor: len(r.WaitingFor),
			Final:      r.FinalIndex,
			Tentative:  r.Tentative,
			Parked:     r.Parked,
			Diverged:   r.Diverged,
			Forked:     len(r.Forked),
		}
		for _, replica := range r.Replicas {
			room.Replicas = append(room.Replicas, replica.FinalIndex)
		}
		b.Node.Rooms = append(b.Node.Rooms, room)
	}
	return b
}

func milliseconds(d time.Duration) float64 { return float64(d) / float64(time.Millisecond) }
