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

// ShowPeopleAnew is called when the person here has decided something about another.
func (g *Registry) ShowPeopleAnew(ctx context.Context) error {
	changed := chat.Changes{Node: true, Rooms: make(map[string]string)}
	for _, r := range g.Readable(ctx) {
		changed.Rooms[r.ID.String()] = chat.BeforeAll
		if !r.Running() {
			continue
		}
		if err := r.Refresh(ctx); err != nil { // the person keeps the plain name
			return err
		}
	}
	g.Host.Notify(changed)
	return nil
}

// SetDisk notes whether the disk takes writes; nil means that it does.
func (g *Registry) SetDisk(err error) {
	defer g.Host.Notify(chat.Changes{Node: true})
	defer g.TellHealth()
	g.Host.SetError(err)
}

// TellHealth tells peers and rooms whether this node can lead.
func (g *Registry) TellHealth() {
	g.Host.Net.SetHealth(g.Host.DiskOK(), g.Host.Draining.Load())
	for _, r := range g.All() {
		r.HealthChanged()
	}
}

// LeaveOriginal has a copied directory go on as a new instance before it says anything:
// the original may have written more, and two writers never share a chain.
func (g *Registry) LeaveOriginal(ctx context.Context) error {
	instance := &g.Host.Opened.Instance
	rand.Read(instance[:])
	put := map[string][]byte{host.SettingInstance: instance[:], host.SettingMachine: []byte(host.MachineID())}
	for _, r := range g.All() {
		put[host.SettingKept+r.ID.String()] = nil
	}
	g.KeepAlone(put)
	for _, r := range g.All() {
		if put[host.SettingKept+r.ID.String()] != nil {
			put[host.SettingCopied+r.ID.String()] = fmt.Append(nil, r.View().Order.Term)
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

// KeepAlone puts the instance of each room in which this replica is the only
// voter: nobody else could ever seat another, so such a room goes on as it is until
// somebody remembers more of it.
func (g *Registry) KeepAlone(put map[string][]byte) {
	for _, r := range g.All() {
		v := r.View()
		if len(v.Order.Voters) == 1 && v.Order.Voters[0] == v.Origin && len(v.Order.Outgoing) == 0 {
			put[host.SettingKept+r.ID.String()] = v.Origin.Instance[:]
		}
	}
}

// RenewOthers has all rooms but one go on under the directory's instance.
func (g *Registry) RenewOthers(but *replica.Room) {
	for _, r := range g.All() {
		if r != but {
			r.RenewSoon()
		}
	}
}
