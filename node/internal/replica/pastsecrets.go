package replica

import (
	"context"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// maxPastSecrets limits the past group secrets of a room under which members are sought, because each costs traffic.
const maxPastSecrets = 8

// PastSecrets says how to find the members and mailboxes that were away when the group secret changed. One that does
// not know this device either announces itself only under a secret that is no longer current.
type PastSecrets struct {
	Unmet []ordering.DeviceKey // the members and mailboxes that are not known to have an entry of this device
	Keys  [][32]byte           // the values of GroupSecret.Key that they may have, the newest first
	// Unaware has the members and mailboxes that are not known to have all departures. A device that one of them has admitted
	// may lack the current secret.
	Unaware []ordering.DeviceKey
}

// PastSecrets returns the room's past secrets. It fails only if the room has stopped.
func (r *Room) PastSecrets(ctx context.Context) (PastSecrets, error) {
	return ask(ctx, r.calls, func() (past PastSecrets) {
		g := r.core.Graph()
		past.Unmet = r.lacking(ordering.EntryID{Origin: r.self, Seq: 1})
		for _, era := range g.PastEras(maxPastSecrets) {
			past.Unaware = append(past.Unaware, r.unawareOf(ordering.EntryID{Origin: era.End.Origin, Seq: era.End.Seq})...)
			livedInEra := func(d ordering.DeviceKey) bool { return g.AdmittedAt(d) <= era.End.TS }
			if !slices.ContainsFunc(past.Unmet, livedInEra) {
				continue
			}
			for _, key := range r.keys.ofEra(era) {
				past.Keys = append(past.Keys, groupKey(key, hashGeneration(era.Departure, era.Former)))
			}
		}
		slices.SortFunc(past.Unaware, ordering.DeviceKey.Compare)
		past.Unaware = slices.Compact(past.Unaware)
		past.Keys = past.Keys[:min(len(past.Keys), maxPastSecrets)]
		return past
	})
}

// EarlierTickets returns the tickets that the links of an invite may have, other than the current one, the oldest first. The ticket
// changes with the group secret.
func (r *Room) EarlierTickets(ctx context.Context, invite ordering.InviteKey) ([]string, error) {
	return ask(ctx, r.calls, func() (tickets []string) {
		g := r.core.Graph()
		for _, era := range slices.Backward(g.PastEras(maxPastSecrets)) {
			if era.End.TS < g.InvitedAt(invite) {
				continue
			}
			for _, key := range r.keys.ofEra(era) {
				secret := GroupSecret{Key: groupKey(key, hashGeneration(era.Departure, era.Former))}
				tickets = append(tickets, secret.Ticket(invite))
			}
		}
		return tickets
	})
}

// unawareOf returns the other members and the mailboxes that are not known to have a departure. A device that has written an
// entry after it has it.
func (r *Room) unawareOf(departure ordering.EntryID) []ordering.DeviceKey {
	g := r.core.Graph()
	hash, _ := g.HashOf(departure)
	isAware := map[ordering.DeviceKey]bool{departure.Origin.Device: true}
	before := g.UnawareOf(ordering.Ref{EntryID: departure, Hash: hash})
	for origin, seq := range g.Have() {
		isAware[origin.Device] = isAware[origin.Device] || seq > before[origin]
	}
	return slices.DeleteFunc(r.lacking(departure), func(d ordering.DeviceKey) bool { return isAware[d] })
}

// lacking returns the other members and the mailboxes that are not known to have an entry.
func (r *Room) lacking(id ordering.EntryID) (devices []ordering.DeviceKey) {
	g := r.core.Graph()
	for _, m := range g.Members() {
		devices = append(devices, m.Device)
	}
	for _, mailbox := range g.Mailboxes() {
		if !mailbox.Former {
			devices = append(devices, mailbox.Device)
		}
	}
	return slices.DeleteFunc(devices, func(d ordering.DeviceKey) bool {
		return d == r.device || r.holders.by[d][id.Origin] >= id.Seq || r.core.Holds(d, id)
	})
}

// ofEra returns the locally available keys that members may have used during an era. There are several if members
// replaced the key concurrently.
func (ks *keys) ofEra(era dag.Era) (list []ordering.RoomKey) {
	isFormerMember := func(d ordering.DeviceKey) bool {
		isOfMailbox := func(b dag.Mailbox) bool { return b.Device == d }
		return !slices.ContainsFunc(ks.state.core.Graph().Mailboxes(), isOfMailbox)
	}
	if first, ok := ks.Ring.First(); ok && !slices.ContainsFunc(era.Former, isFormerMember) {
		return []ordering.RoomKey{first}
	}
	for _, g := range ks.Grants {
		isInEra := g.At.Compare(era.Departure) > 0 && g.At.Compare(era.End) < 0
		if key, ok := ks.Ring.Get(g.ID); ok && isInEra && !slices.Contains(list, key) {
			list = append(list, key)
		}
	}
	return list
}
