package registry

import (
	"context"
	"crypto/rand"
	"fmt"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/storage"
)

// RefreshPeople refreshes names in all rooms and makes readers reload them. Call it after the user verifies
// or blocks somebody.
func (g *Registry) RefreshPeople(ctx context.Context) error {
	changed := chat.Changes{Node: true, Rooms: make(map[string]string)}
	for _, r := range g.Readable(ctx) {
		changed.Rooms[r.ID.String()] = chat.BeforeAll
		if !r.Running() {
			continue
		}
		if err := r.Refresh(ctx); err != nil { // verification affects who is shown without a tag
			return err
		}
	}
	g.Host.Notify(changed)
	return nil
}

// SetDisk records the disk's write error, or nil if the disk is writable again, and notifies rooms, peers and
// front ends.
func (g *Registry) SetDisk(err error) {
	defer g.Host.Notify(chat.Changes{Node: true})
	defer g.BroadcastHealth()
	g.Host.SetError(err)
}

// BroadcastHealth reports to peers and rooms whether this node is fit to lead.
func (g *Registry) BroadcastHealth() {
	g.Host.Net.SetHealth(g.Host.DiskOK(), g.Host.Draining.Load())
	for _, r := range g.All() {
		r.HealthChanged()
	}
}

// RenewCopiedInstance gives a copied data directory a new instance id. It must run before any entry is written,
// because the original may have written more and two writers must never share a chain.
func (g *Registry) RenewCopiedInstance(ctx context.Context) error {
	instance := &g.Host.Opened.Instance
	original := *instance
	rand.Read(instance[:])
	put := map[string][]byte{
		host.SettingInstance: instance[:],
		host.SettingOriginal: original[:],
		host.SettingMachine:  []byte(host.MachineID()),
	}
	for _, r := range g.All() {
		v, id := r.View(), r.ID.String()
		put[host.SettingKept+id] = nil
		put[host.SettingCopied+id] = nil
		voter, isOnly := v.OnlyVoter()
		switch {
		case g.Host.Mailbox && isOnly && voter == v.Origin: // a mailbox writes no entries, so it keeps its instance (M13)
			put[host.SettingKept+id] = voter.Instance[:]
			put[host.SettingCopied+id] = fmt.Append(nil, v.Order.Term)
		case g.Host.Mailbox:
		case isOnly && voter.Device == g.Host.Device: // the copy may be of an heir that was still waiting
			put[host.SettingHeirOf+id] = voter.Instance[:]
		default: // the original may have become the only voter since
			put[host.SettingHeirOf+id] = v.Origin.Instance[:]
		}
	}
	if err := g.Host.Store.Commit(ctx, &storage.Write{Put: put}); err != nil {
		return err
	}
	g.Host.Instance.Store(instance)
	for _, r := range g.All() {
		if err := r.Open(ctx); err != nil {
			return err
		}
	}
	return nil
}

// KeepAlone adds settings to put that pin the current instance id of each room in which this replica is the
// only voter. Nobody could make a new instance a voter there, so the room keeps the old id until a member
// reveals a rollback.
func (g *Registry) KeepAlone(put map[string][]byte) {
	for _, r := range g.All() {
		v := r.View()
		if voter, isOnly := v.OnlyVoter(); isOnly && voter == v.Origin {
			put[host.SettingKept+r.ID.String()] = v.Origin.Instance[:]
		}
	}
}

// RenewOthers switches every room except but to the data directory's instance id.
func (g *Registry) RenewOthers(but *replica.Room) {
	for _, r := range g.All() {
		if r != but {
			r.RenewSoon()
		}
	}
}
