// Package invites creates and lists a room's invites. An invite is a public key announced in an entry; only
// the node that created it stores the secret. Anybody with the secret can ask any member for admission until
// the invite expires, is used up or is revoked, or until a member who may know it is removed. Package replica
// handles those requests.
package invites

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"slices"
	"time"

	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	core "tertulia/ordering/room"

	"tertulia/chat"
	"tertulia/node/devicebook"
	"tertulia/node/internal/host"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/p2p"
)

// Manager manages the invites of one room.
type Manager struct{ *replica.Room }

// Of returns the invites of a room.
func Of(r *replica.Room) Manager { return Manager{r} }

// inviteRenewed is the fraction of an invite's lifetime during which it is reused instead of creating a new
// invite.
const inviteRenewed = 1.0 / 7

// mailboxesNamed is the maximum number of mailboxes in an invite.
const mailboxesNamed = 2

// Secret is the seed of an invite's key.
type Secret [32]byte

// InviteLinkedDevice returns an invite for a linked device, and admits the device immediately if this node is allowed
// to. Otherwise the device must ask an administrator, like any newcomer.
func (r Manager) InviteLinkedDevice(ctx context.Context, d ordering.DeviceKey, name string) (invite.Link, error) {
	var secret Secret
	rand.Read(secret[:])
	if r.wasLinkedWhileLost(d) {
		return r.Link(ordering.Invite{}, secret), nil // no invite has that secret
	}
	if claim := r.ClaimEntries(d); len(claim) > 0 { // also shows an administrator whose device asks for approval
		if err := r.WriteAndWait(ctx, claim...); err != nil {
			return invite.Link{}, err
		}
	}
	v := r.View()
	admin := v.IsAdmin(v.Origin.Device)
	needsAdminInvite := slices.Contains(v.Rules, chat.RuleClass) || v.Expelled(d)
	if !admin && needsAdminInvite { // reuse the invite we joined with; it may still be valid
		came, _ := invite.Parse(v.Meta.Invite, time.Time{}) // members reject the invite if it is invalid
		return r.Link(ordering.Invite{}, came.Secret), nil
	}
	link := r.Link(ordering.Invite{}, secret)
	if v.Member[d] && !v.Bars(d) { // existing members are accepted with any secret
		return link, nil
	}
	return link, r.admitLinkedDevice(ctx, d, name, secret)
}

// wasLinkedWhileLost reports whether the room is a successor to which this device has returned after its loss, and d was linked in
// between. Such a d may be the finder's, so it needs an invite of its own.
func (r Manager) wasLinkedWhileLost(d ordering.DeviceKey) bool {
	v := r.View()
	lostMS, wasLost := r.Siblings.LostSinceMS(v)
	return wasLost && !v.Member[d] && slices.ContainsFunc(r.People.Linked.Book().Linked(), func(linked devicebook.Device) bool {
		linkedMS := linked.Since.UnixMilli()
		return linked.Key == d && lostMS < linkedMS && linkedMS < v.AdmittedAtMS[r.Host.Device]
	})
}

// AdmitLinkedDeviceAgain writes another Admit entry for a linked device that is a member, if this node is allowed to.
func (r Manager) AdmitLinkedDeviceAgain(ctx context.Context, d ordering.DeviceKey, name string) error {
	var secret Secret
	rand.Read(secret[:])
	return r.admitLinkedDevice(ctx, d, name, secret)
}

// admitLinkedDevice makes an invite for one use with the secret, and admits d with it if this node is allowed to.
func (r Manager) admitLinkedDevice(ctx context.Context, d ordering.DeviceKey, name string, secret Secret) error {
	i := ordering.Invite{Key: secret.key(), Uses: 1, ExpiresMS: r.Host.Now().Add(chat.InviteLife).UnixMilli()}
	if err := r.WriteAndWait(ctx, replica.PlainEntry(ordering.KindInvite, i.Encode(), nil)); err != nil {
		return err
	}
	may, err := replica.Inspect(ctx, r.Room, func(c *core.Core) bool {
		return c.Graph().CheckInvite(i.Key, r.Host.Device, d, 0) == ""
	})
	if !may {
		return err
	}
	admit := ordering.Admit{Device: d, Invite: i.Key, Name: name}
	entry := replica.PlainEntry(ordering.KindAdmit, admit.Encode(), nil)
	entry.WallMS = r.admissionDate(d)
	says := []*replica.PendingEntry{entry}
	if r.View().IsAdmin(r.Host.Device) {
		says = append(says, r.OwnDeviceEntry(ordering.Decision{Deed: ordering.Appoint, Device: d}))
	}
	return r.WriteAndWait(ctx, says...)
}

// admissionDate returns the wall clock of a linked device's Admit entry. A device that is off may have joined and left a group
// unknown to this one. Its first Admit therefore has the date of the person's choice to be there, and does not undo that Leave.
func (r Manager) admissionDate(d ordering.DeviceKey) int64 {
	v, now := r.View(), r.Host.Now().UnixMilli()
	choice := r.People.Linked.Book()[people.ChoiceOf(people.ChoiceRoom, r.ID)]
	isInAdvance := !v.Member[d] && !v.Former(d) && r.Host.Connections.Silent(d)
	if v.Private() || !isInAdvance || choice.Value != people.Chosen {
		return now
	}
	return min(choice.At, now)
}

// RevokeLinkedDeviceInvites revokes the unused invites that this device has made for linked devices. That also ends the requests
// that were made with them. Unlike those of other invites, their secrets are not stored.
func (r Manager) RevokeLinkedDeviceInvites(ctx context.Context) error {
	_, secrets, err := r.Invites(ctx)
	if err != nil {
		return err
	}
	// A request outlives its invite, so expired invites count too.
	open, err := replica.Inspect(ctx, r.Room, func(c *core.Core) []dag.Invite { return c.Graph().Invites() })
	var revocations []*replica.PendingEntry
	for _, i := range open {
		if _, hasSecret := secrets[i.Key]; i.By == r.Host.Device && i.Uses == 1 && !hasSecret {
			revocations = append(revocations, replica.PlainEntry(ordering.KindRevoke, ordering.Revoke{Key: i.Key}.Encode(), nil))
		}
	}
	if len(revocations) == 0 {
		return err
	}
	return r.WriteAndWait(ctx, revocations...)
}

// AbsentLinkedDevices returns the linked devices that are off and were never in the room. It leaves out a device that has
// not consented to its removal by this one, because such a device could not be claimed.
func (r Manager) AbsentLinkedDevices() []devicebook.Device {
	v, book := r.View(), r.People.Linked.Book()
	return slices.DeleteFunc(book.Linked(), func(d devicebook.Device) bool {
		_, hasConsented := book.Consent(d.Key, r.Host.Device)
		isKnown := v.Member[d.Key] || v.Former(d.Key)
		return !hasConsented || isKnown || !r.Host.Connections.Silent(d.Key)
	})
}

// Invite returns an invite link. It never reuses an invite with which somebody was refused.
func (r Manager) Invite(ctx context.Context, o chat.InviteOptions) (string, error) {
	refused, err := r.RefusedInvites(ctx)
	if err != nil {
		return "", err
	}
	i, secret, err := r.OpenInvite(ctx, o, refused)
	if err != nil {
		return "", err
	}
	return r.Link(i, secret).String(), nil
}

// OpenInvite returns an invite with the requested limits. It reuses an unlimited-use invite that has most of
// its lifetime left and is not listed in not. Otherwise it writes a new invite to the room.
func (r Manager) OpenInvite(
	ctx context.Context,
	o chat.InviteOptions,
	not []ordering.InviteKey,
) (i ordering.Invite, secret Secret, err error) {
	if err := r.View().MayInvite(); err != nil {
		return i, secret, err
	}
	standing, secrets, err := r.Invites(ctx)
	if err != nil {
		return i, secret, err
	}
	for _, open := range slices.Backward(standing) {
		known, own := secrets[open.Key]
		unlimited := open.Uses == 0 && o.Uses == 0
		reusable := own && unlimited && r.lasts(open, o.Expires) && !slices.Contains(not, open.Key)
		if reusable && !r.missesRemoval(ctx, open.Key) && !r.predatesApproval(ctx, open.Key) {
			return open.Invite, known, nil
		}
	}
	rand.Read(secret[:])
	i = ordering.Invite{Key: secret.key(), Uses: uint32(o.Uses)}
	if o.Expires > 0 {
		i.ExpiresMS = r.Host.Now().Add(o.Expires).UnixMilli()
	}
	if err = r.WriteAndWait(ctx, replica.PlainEntry(ordering.KindInvite, i.Encode(), nil)); err != nil {
		return i, secret, err
	}
	err = r.Host.Store.Put(ctx, r.SecretAt(i.Key), secret[:])
	r.Host.Notify(chat.Changes{Node: true}) // the invite can now be announced in the public DHT
	return i, secret, err
}

// missesRemoval reports whether a new invite could readmit a removed device, and the given one cannot. That is so if this
// administrator made it without knowing of the removal.
func (r Manager) missesRemoval(ctx context.Context, key ordering.InviteKey) bool {
	v, self := r.View(), r.Host.Device
	if !v.IsAdmin(self) {
		return false
	}
	misses, err := replica.Inspect(ctx, r.Room, func(c *core.Core) bool {
		return slices.ContainsFunc(v.Members, func(m dag.Member) bool {
			return m.Removed && c.Graph().CheckInvite(key, self, m.Device, 0) == dag.Removed
		})
	})
	return misses || err != nil
}

// predatesApproval reports whether a member who was away could admit the holder of an invite without the approval that the
// room requires. Such a member does not know a new invite either. It also reports whether the invite has ended with that rule.
func (r Manager) predatesApproval(ctx context.Context, key ordering.InviteKey) bool {
	predates, err := replica.Inspect(ctx, r.Room, func(c *core.Core) bool {
		return c.Graph().PredatesApproval(key) || c.Graph().PredatesLapse(key)
	})
	return predates || err != nil
}

// lasts reports whether i expires at about the same time as a new invite with the given lifetime would.
func (r Manager) lasts(i dag.Invite, life time.Duration) bool {
	if i.ExpiresMS == 0 || life < 0 {
		return i.ExpiresMS == 0 && life < 0
	}
	left := r.Host.Until(time.UnixMilli(i.ExpiresMS))
	return left <= life && left > life-time.Duration(inviteRenewed*float64(life))
}

func (s Secret) key() ordering.InviteKey { return invite.Link{Secret: s}.PublicKey() }

// SecretAt returns the settings key of an invite's secret.
func (r Manager) SecretAt(k ordering.InviteKey) string {
	return host.SettingInvite + r.ID.String() + "/" + ID(k)
}

// ID returns the short, user-facing ID of an invite.
func ID(k ordering.InviteKey) string { return hex.EncodeToString(k[:6]) }

// Invites returns the room's valid invites, and the secrets of those that this node created.
func (r Manager) Invites(ctx context.Context) ([]dag.Invite, map[ordering.InviteKey]Secret, error) {
	seeds, err := r.Host.Store.Settings(ctx, host.SettingInvite+r.ID.String())
	if err != nil {
		return nil, nil, err
	}
	secrets := make(map[ordering.InviteKey]Secret, len(seeds))
	for _, seed := range seeds {
		if len(seed) == len(Secret{}) {
			s := Secret(seed)
			secrets[s.key()] = s
		}
	}
	now := r.Host.Now().UnixMilli()
	standing, err := replica.Inspect(ctx, r.Room, func(c *core.Core) []dag.Invite { return c.Graph().Invites() })
	standing = slices.DeleteFunc(standing, func(i dag.Invite) bool { return i.ExpiresMS > 0 && i.ExpiresMS <= now })
	return standing, secrets, err
}

// Link makes the link of an invite.
func (r Manager) Link(i ordering.Invite, secret Secret) invite.Link {
	v := r.View()
	l := invite.Link{Room: r.ID, Name: v.Meta.Name, Secret: secret}
	r.addInternet(&l) // waits for the first replies of the DHT, which ownAddrs needs too
	l.Peers = r.Inviters()
	if i.ExpiresMS > 0 {
		l.Expires = time.UnixMilli(i.ExpiresMS)
	}
	return l
}

// Inviters returns the peers to list in an invite, with their addresses: this node, the room's mailboxes,
// then the connected members that are easiest to reach.
func (r Manager) Inviters() []invite.Peer {
	v := r.View()
	var boxes, members []invite.Peer
	for _, b := range v.Mailboxes {
		if b.Former || len(boxes) == mailboxesNamed {
			continue
		}
		at := invite.Peer{Device: b.Device, Addrs: b.Addrs}
		current := host.InviteAddrs(r.Host.Net.AddrsOf(b.Device))
		if len(current) > 0 && slices.Contains(v.Connected, b.Device) {
			at.Addrs = current // the mailbox may have moved since the decision that names it
		}
		boxes = append(boxes, at)
	}
	for _, d := range v.Connected {
		if addrs := host.InviteAddrs(r.Host.Net.AddrsOf(d)); len(addrs) > 0 && !v.IsMailbox(d) {
			members = append(members, invite.Peer{Device: d, Addrs: addrs})
		}
	}
	sortByReach(members, v.IsKeeper)
	self := invite.Peer{Device: r.Host.Device, Addrs: r.ownAddrs()}
	peers := slices.Concat([]invite.Peer{self}, boxes, members)
	return peers[:min(len(peers), host.MaxInviters)]
}

// sortByReach puts the peers first that strangers can dial, and last those with only loopback addresses. Of the others,
// keepers come first, because a guest may find a keeper only if the invite names it.
func sortByReach(peers []invite.Peer, isKeeper func(ordering.DeviceKey) bool) {
	rank := func(p invite.Peer) int {
		switch {
		case slices.ContainsFunc(p.Addrs, host.IsDialable):
			return 0
		case p2p.ReachOf(p.Addrs[0]) == p2p.ReachMachine:
			return 3
		case isKeeper(p.Device):
			return 1
		}
		return 2
	}
	slices.SortStableFunc(peers, func(a, b invite.Peer) int { return rank(a) - rank(b) })
}
