package replica

import (
	"context"
	"encoding/json"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/receipts"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// A read receipt usually names a position in the final order. A recovery replaces that order, which makes the receipt invalid,
// and the reader may not send a new one for weeks. So before a replica adopts the new order, it converts the receipts to
// message IDs and stores those. The result is not signed, so it is only shown here, and never forwarded.

// maxEarlierReads is the number of people whose receipts are kept across a recovery.
const maxEarlierReads = 1024

func (p *presence) earlierReadsSetting() string { return host.SettingEarlierReads + p.ID.String() }

// encodeReads returns the current read receipts as JSON, with message IDs in place of positions.
func (p *presence) encodeReads() ([]byte, error) {
	readers := slices.Clone(p.durable[:min(len(p.durable), maxEarlierReads)])
	covered := make(map[uint64]chat.MessageSet) // most people have read equally far
	for i := range readers {
		r := &readers[i]
		if _, isKnown := covered[r.UpTo]; !isKnown && r.UpTo > 0 {
			covered[r.UpTo] = receipts.MessageSetOf(p.newestChains(r.UpTo))
		}
		r.Beyond = r.Beyond.Union(covered[r.UpTo])
		r.UpTo = 0
	}
	return json.Marshal(readers)
}

// loadEarlierReads reads the stored result of encodeReads.
func (p *presence) loadEarlierReads(ctx context.Context) error {
	p.earlierReads = nil
	stored, err := p.Host.Store.Get(ctx, p.earlierReadsSetting())
	if err != nil || stored == nil {
		return err
	}
	return json.Unmarshal(stored, &p.earlierReads)
}

// readers returns one receipt per person, which combines the current receipts with those from before a recovery.
func (p *presence) readers() []roomview.Reader {
	current := p.Readers(p.lines.Authors, p.admittedAt)
	if len(p.earlierReads) == 0 {
		return current
	}
	for _, r := range p.earlierReads {
		if name, isKnown := p.lines.Authors.NameOf(ordering.DeviceKey{}, r.Key); isKnown {
			r.Name = name
		}
		current = append(current, r)
	}
	return roomview.OnePerPerson(current)
}
