package internet

import (
	"context"
	"net/netip"
	"strings"
	"time"

	"tertulia/node/internal/host"
	"tertulia/p2p"
)

const (
	savedNodes   = 16
	saveInterval = time.Hour
)

// RestoreNodes gives the network the DHT nodes of the last run, so that it does not depend on the seeds.
func RestoreNodes(ctx context.Context, h *host.Host) error {
	saved, err := h.Store.Get(ctx, host.SettingDHTNodes)
	if err != nil {
		return err
	}
	var nodes []netip.AddrPort
	for field := range strings.FieldsSeq(string(saved)) {
		if node, err := netip.ParseAddrPort(field); err == nil {
			nodes = append(nodes, node)
		}
	}
	h.Net.AddDHTNodes(nodes)
	return nil
}

// saveNodes stores the DHT nodes once the DHT answers, and then after every saveInterval.
func (p *Planner) saveNodes(ctx context.Context) {
	state := p.Host.Net.Internet()
	answers := state == p2p.InternetReady || state == p2p.InternetRandomPorts
	if !answers || time.Since(p.savedAt) < saveInterval {
		return
	}
	p.savedAt = time.Now()
	var fields []string
	for _, node := range p.Host.Net.DHTNodes(savedNodes) {
		fields = append(fields, node.String())
	}
	err := p.Host.Store.Put(ctx, host.SettingDHTNodes, []byte(strings.Join(fields, " ")))
	if err != nil && ctx.Err() == nil {
		p.Host.Log.Warn("could not save the DHT nodes", "err", err)
	}
}
