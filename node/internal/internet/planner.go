// Package internet tells the network whom to meet through the public DHT: the members and mailboxes of the node's
// rooms, the holders of valid invites, and the members named in an invite that the node is using. It also saves the
// DHT nodes for the next start.
package internet

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/invites"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/storage"
)

const (
	minPlanInterval = 500 * time.Millisecond // coalesces the changes of a busy node
	maxPlanInterval = 10 * time.Minute

	// firstPerRoom is how many channels of a room come before those of less recent rooms, so that one large room
	// cannot use up the traffic budget. One member is enough to reach the others.
	firstPerRoom = 12

	// maxGroupChannels limits the search for unknown members to this number of the most recent rooms.
	// A mailbox also serves its other rooms, in turns.
	maxGroupChannels = 8
)

// Planner keeps the network's channels up to date.
type Planner struct {
	Host  *host.Host
	Rooms *registry.Registry
	// Personal returns the channels that belong to no room, such as those of linked devices.
	Personal func() []p2p.Channel
	// Shared returns the secret that this node has received as the mailbox of a room.
	Shared func(ordering.RoomID) replica.GroupSecret

	rooms      map[*replica.Room]roomState
	introduced map[ordering.DeviceKey]*replica.Room // the authors of the notes that were read, and their rooms
	savedAt    time.Time                            // when the DHT nodes were saved last
}

// roomState caches the facts about a room that its view lacks.
type roomState struct {
	entries  uint64 // the size of the room when the facts were read
	activeMS int64  // the time of the newest message or own invite
	hosted   invites.Hosted
	secret   replica.GroupSecret
	past     replica.PastSecrets
	note     string // this device's introduction; "" if all members know the device
	removals []p2p.Channel
	shared   replica.GroupSecret // the result of Planner.Shared when the facts were read
}

// Run updates the channels after each change of the node, until ctx is done.
func (p *Planner) Run(ctx context.Context) {
	changes := p.Host.Changes(ctx)
	for ctx.Err() == nil {
		var channels []p2p.Channel
		if on, _ := p.Host.InternetChoice(); on {
			channels = p.Plan(ctx)
			p.saveNodes(ctx)
		}
		p.Host.Net.SetChannels(channels)
		rested := time.Now().Add(minPlanInterval)
		select {
		case <-changes: // closed when ctx is done
		case <-time.After(untilExpiry(channels)):
		case note := <-p.Host.Net.Notes():
			p.readNote(ctx, note)
		}
		select {
		case <-ctx.Done():
		case <-time.After(time.Until(rested)):
		}
	}
}

// untilExpiry returns the time until the first channel expires, but at most maxPlanInterval.
func untilExpiry(channels []p2p.Channel) time.Duration {
	wait := maxPlanInterval
	for _, c := range channels {
		if c.ExpiresMS > 0 {
			wait = min(wait, time.Until(time.UnixMilli(c.ExpiresMS)))
		}
	}
	return wait
}

// Plan returns the node's channels, the most important first. It may list a channel more than once.
func (p *Planner) Plan(ctx context.Context) []p2p.Channel {
	rooms := slices.Clone(p.Rooms.All())
	states := make(map[*replica.Room]roomState, len(rooms))
	for _, r := range rooms {
		states[r] = p.stateOf(ctx, r)
	}
	p.rooms = states
	slices.SortStableFunc(rooms, func(a, b *replica.Room) int {
		return cmp.Compare(states[b].activeMS, states[a].activeMS)
	})

	var joins, first, rest, notices []p2p.Channel
	groups := 0
	for _, r := range rooms {
		v, hosted := r.View(), states[r].hosted
		joins = append(joins, p.joinChannels(r)...)
		if link := r.EnteredInvite(); link != nil && v.Inside() { // this device may have been removed without knowing it
			joins = append(joins, p.inviteChannels(*link)...)
		}
		switch group, ok := p.groupChannel(v, states[r].secret); {
		case !ok:
		case !group.Paused && groups < maxGroupChannels:
			groups++
			first = append(first, group)
			rest = append(rest, pastChannels(v, states[r].past)...)
			rest = append(rest, noteChannels(r, states[r], group)...)
		default:
			group.Paused = group.Paused || !p.Host.Mailbox
			rest = append(rest, group)
		}
		notices = append(notices, removalChannels(r, states[r].removals)...)
		if v.Removed {
			rest = append(rest, awaitOfferChannels(v)...)
		}
		ofRoom := slices.Concat(hosted.Own, memberChannels(v), p.requesterChannels(v), hosted.Foreign, hosted.Shared)
		split := min(len(ofRoom), firstPerRoom)
		first = append(first, ofRoom[:split]...)
		rest = append(rest, ofRoom[split:]...)
	}
	now := time.Now().UnixMilli()
	all := slices.Concat(joins, p.introducedChannels(), p.Personal(), first, withOneNoteEach(append(rest, notices...)))
	return slices.DeleteFunc(all, func(c p2p.Channel) bool {
		expired := c.ExpiresMS > 0 && c.ExpiresMS <= now
		return expired || c.Device == p.Host.Device
	})
}

// stateOf returns a room's state, which it reads again only if the room has changed.
func (p *Planner) stateOf(ctx context.Context, r *replica.Room) roomState {
	v := r.View()
	if !v.Inside() && !v.IsMailbox(p.Host.Device) {
		return roomState{}
	}
	old, cached := p.rooms[r]
	shared := p.Shared(r.ID)
	awaitsKey := !v.Kept && !old.secret.IsKnown()
	unchanged := old.entries == v.Entries && old.shared == shared
	hasGuestArrived := slices.ContainsFunc(old.hosted.Awaited, v.IsOnline)
	if unchanged && !awaitsKey && !old.hosted.Incomplete && !hasGuestArrived {
		return old
	}
	secret, _ := r.GroupSecret(ctx) // if the room has stopped, the next call fails too
	if shared.Generation == secret.Generation {
		secret = shared
	}
	hosted, err := invites.Of(r).HostChannels(ctx, secret)
	if err != nil {
		r.Log.Debug("could not read the invites", "err", err)
		return roomState{}
	}
	state := roomState{entries: v.Entries, activeMS: old.activeMS, hosted: hosted, secret: secret, shared: shared}
	state.past, _ = r.PastSecrets(ctx) // fails only if the room has stopped
	if len(state.past.Unmet) > 0 {
		_, introduction := r.Introduction(ctx)
		state.note = encodeNote(introduction)
	}
	state.removals = removalNotes(ctx, r)
	newest, _, _, _ := p.Host.Store.Page(ctx, r.ID, storage.Query{Limit: 1}) // an error only affects the order
	now := time.Now().UnixMilli()
	justInvited := cached && len(hosted.Own) > len(old.hosted.Own)
	if justInvited || len(newest) == 0 {
		state.activeMS = now
	} else {
		state.activeMS = max(state.activeMS, min(newest[0].WallMS, now))
	}
	return state
}

// groupChannel returns the channel that all members of a room share, unless this node must not use it. Only an absent
// member can have admitted a newcomer unnoticed, or be unaware of this node, so the channel is paused without one. The node
// only reads the channel if a barred member, such as a device that was left behind, still has the room key.
func (p *Planner) groupChannel(v *roomview.View, secret replica.GroupSecret) (p2p.Channel, bool) {
	if !secret.IsKnown() || v.Removed {
		return p2p.Channel{}, false
	}
	channel := p2p.Channel{Role: p2p.InGroup, Secret: secret.Key, Paused: true}
	for d, isMember := range v.Member {
		if v.Bars(d) {
			channel.Role = p2p.AsSeeker
		} else if isMember && d != p.Host.Device && !v.IsOnline(d) {
			channel.Paused = false
		}
	}
	return channel, true
}

// pastChannels returns the channels in which absent members that may not know this node announce themselves, if they have
// missed a change of the group secret.
func pastChannels(v *roomview.View, past replica.PastSecrets) (channels []p2p.Channel) {
	isAbsent := func(d ordering.DeviceKey) bool { return !v.IsOnline(d) }
	if !slices.ContainsFunc(past.Unmet, isAbsent) {
		return nil
	}
	for _, key := range past.Keys {
		channels = append(channels, p2p.Channel{Role: p2p.AsSeeker, Secret: key})
	}
	return channels
}

// joinChannels returns the channels of the invite with which this node is joining a room.
func (p *Planner) joinChannels(r *replica.Room) (channels []p2p.Channel) {
	v := r.View()
	if v.Meta.State != string(chat.Joining) {
		return nil
	}
	link, err := invite.Parse(v.Meta.Invite, time.Time{})
	if err != nil {
		return nil
	}
	channels = p.inviteChannels(link)
	if v.RequestKept { // the members no longer announce an invite that has expired or is revoked
		for _, peer := range link.Peers {
			channels = append(channels, p2p.Channel{Role: p2p.AsMember, Device: peer.Device})
		}
		for _, d := range r.UnnamedMembers() {
			channels = append(channels, p2p.Channel{Role: p2p.AsMember, Device: d, Newcomer: true})
		}
	}
	return channels
}

// inviteChannels returns the channels in which the holder of an invite looks for members, unless the invite has expired.
func (p *Planner) inviteChannels(link invite.Link) []p2p.Channel {
	p.Host.Net.AddDHTNodes(link.DHTNodes)
	if !link.Expires.IsZero() && !time.Now().Before(link.Expires) {
		return nil
	}
	return invites.GuestChannels(link)
}

// requesterChannels returns the channels for the newcomers that have asked to join a room. Except at a mailbox, they are
// paused, and only let the newcomers call. One that was let in elsewhere is then sought in the group's channel.
func (p *Planner) requesterChannels(v *roomview.View) (channels []p2p.Channel) {
	if !v.Inside() {
		return nil
	}
	for _, d := range v.Requesters {
		channels = append(channels, p2p.Channel{Role: p2p.AsMember, Device: d, Paused: !p.Host.Mailbox})
	}
	return channels
}

// memberChannels returns the channels for a room's mailboxes and members, without a blocked person's devices.
func memberChannels(v *roomview.View) (channels []p2p.Channel) {
	joining := v.Meta.State == string(chat.Joining)
	joined := v.Meta.State == string(chat.Joined) && !v.Removed
	mustTell := v.Meta.Reason == roomview.ReasonUntold // the members must learn that this device has left
	if !joining && !joined && !mustTell {
		return nil
	}
	var devices []ordering.DeviceKey
	if joining && v.Meta.Via != (ordering.DeviceKey{}) {
		devices = append(devices, v.Meta.Via)
	}
	for _, mailbox := range v.Mailboxes {
		if !mailbox.Former {
			devices = append(devices, mailbox.Device)
		}
	}
	devices = append(devices, v.Near...)
	for _, d := range slices.SortedFunc(maps.Keys(v.Member), ordering.DeviceKey.Compare) {
		if _, near := slices.BinarySearchFunc(v.Near, d, ordering.DeviceKey.Compare); !near {
			devices = append(devices, d)
		}
	}
	for _, d := range devices {
		// Near can have a removed member that is still a voter.
		if !v.Bars(d) && (joining || v.Keeps(d)) {
			channels = append(channels, p2p.Channel{Role: p2p.AsMember, Device: d})
		}
	}
	return channels
}

// awaitOfferChannels returns the channels in which a device that an administrator has recently removed can be found. The
// administrator's computer may have been stolen, and the members who continue without it then bring their offer. No other member uses them.
func awaitOfferChannels(v *roomview.View) (channels []p2p.Channel) {
	if v.Meta.State != string(chat.Joined) || v.Private() || v.IsContinued() || v.Room.Waiting.Unlinked {
		return nil
	}
	removedAtMS := max(v.RemovedAtMS[v.Origin.Device], v.ShownRemovalMS)
	expires := time.UnixMilli(removedAtMS).Add(replica.RemovalNoticePeriod)
	for _, d := range slices.SortedFunc(maps.Keys(v.Member), ordering.DeviceKey.Compare) {
		if d != v.Remover && len(channels) < firstPerRoom {
			channels = append(channels, p2p.Channel{Role: p2p.AsMember, Device: d, ExpiresMS: expires.UnixMilli()})
		}
	}
	return channels
}
