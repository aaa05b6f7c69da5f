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

// An index mark means nothing once a recovery has replaced the order, and its signer may stay away for weeks. So a replica
// that starts over notes which messages the marks covered. It shows them as read, but cannot forward that knowledge.

// maxEarlierReads limits the people whose reading is noted.
const maxEarlierReads = 1024

func (p *presence) earlierReadsSetting() string { return host.SettingEarlierReads + p.ID.String() }

// encodeReads returns what each person has read in a form that does not depend on the order.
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

// readers returns what each person has read, by the current marks and by those of an earlier order.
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
