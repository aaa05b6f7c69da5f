package status

import (
	"context"
	"sync"

	"tertulia/node/internal/host"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/p2p"
)

// Elsewhere records which members were in another network at their last connection. Their addresses do not show that, because most
// homes use the same private ranges.
type Elsewhere struct {
	host *host.Host

	mu     sync.Mutex
	cached map[ordering.DeviceKey]bool
}

// Note records where a peer is. It ignores a peer that is not a connected member.
func (e *Elsewhere) Note(ctx context.Context, p p2p.Peer) error {
	if !p.Member || p.State == p2p.Away {
		return nil
	}
	isElsewhere := !p.Near && (p.Relayed || p2p.ReachOf(p.Addr) == p2p.ReachWorld)
	if e.has(ctx, p.Device) == isElsewhere {
		return nil
	}
	e.mu.Lock()
	e.cached[p.Device] = isElsewhere
	e.mu.Unlock()
	var value []byte
	if isElsewhere {
		value = []byte{1}
	}
	return e.host.Store.Put(ctx, host.SettingElsewhere+p2p.PeerIDOf(p.Device), value)
}

// has reports whether d was last connected from another network. It returns false after a read error.
func (e *Elsewhere) has(ctx context.Context, d ordering.DeviceKey) bool {
	e.mu.Lock()
	isElsewhere, isCached := e.cached[d]
	e.mu.Unlock()
	if isCached {
		return isElsewhere
	}
	stored, err := e.host.Store.Get(ctx, host.SettingElsewhere+p2p.PeerIDOf(d))
	e.mu.Lock()
	defer e.mu.Unlock()
	if _, isCached := e.cached[d]; !isCached && err == nil {
		e.cached[d] = stored != nil
	}
	return e.cached[d]
}

// hasMemberOf reports whether a member of the room was last connected from another network.
func (e *Elsewhere) hasMemberOf(ctx context.Context, v *roomview.View) bool {
	for d := range v.Member {
		if e.has(ctx, d) {
			return true
		}
	}
	return false
}
