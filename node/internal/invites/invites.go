// Package invites makes and lists the invites of a room. Each is a key that an entry names. Whoever has its secret may
// ask any member to be admitted, until it ends: by its time, its uses, a Revoke, or the removal of a member that may
// know it. The secret stays with the node that made it. The package admits no stranger: the replica does.
package invites

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"slices"
	"time"

	"tertulia/node/internal/replica"
	core "tertulia/ordering/room"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/p2p"
)

// Book has the invites of one room.
type Book struct{ *replica.Room }

// Of returns the invites of a room.
func Of(r *replica.Room) Book { return Book{r} }

// inviteRenewed is the part of an invite's life after which another is handed out in
// its place.
const inviteRenewed = 1.0 / 7

// mailboxesNamed is how many mailboxes an invite names.
const mailboxesNamed = 2

// Secret is the seed of an invite's key.
type Secret [32]byte

// BringIn returns an invite for another device of the person. It admits the device at once where it may.
// Elsewhere the device asks an administrator, as any newcomer does.
func (r Book) BringIn(ctx context.Context, d ordering.DeviceKey, name string) (invite.Link, error) {
	v := r.View()
	admin := v.IsAdmin(v.Origin.Device)
	var secret Secret
	rand.Read(secret[:])
	if !admin && slices.Contains(v.Rules, chat.RuleClass) { // the invite by which this device came may still be open
		came, _ := invite.Parse(v.Meta.Invite, time.Time{}) // members say so if it is none
		return r.Link(ordering.Invite{}, came.Secret), nil
	}
	link := r.Link(ordering.Invite{}, secret)
	if v.Member[d] { // a member is welcome with any secret
		return link, nil
	}
	i := ordering.Invite{Key: secret.key(), Uses: 1, ExpiresMS: time.Now().Add(chat.InviteLife).UnixMilli()}
	if err := r.SayAndWait(ctx, replica.Act(ordering.KindInvite, i.Encode(), nil)); err != nil {
		return link, err
	}
	may, err := replica.Inspect(ctx, r.Room, func(c *core.Core) bool { return c.Graph().CheckInvite(i.Key, r.Host.Device, d, 0) == "" })
	if !may {
		return link, err
	}
	says := []*replica.Saying{replica.Act(ordering.KindAdmit, ordering.Admit{Device: d, Invite: i.Key, Name: name}.Encode(), nil)}
	if admin {
		says = append(says, r.AboutOwnDevice(ordering.Decision{Deed: ordering.Appoint, Device: d}))
	}
	return link, r.SayAndWait(ctx, says...)
}

// Invite returns a link by which nobody was refused.
func (r Book) Invite(ctx context.Context, o chat.InviteOptions) (string, error) {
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

// OpenInvite returns an invite with the limits that are asked for. One for any number of
// devices is handed out again while most of its time is left, unless it is among not; else a new
// one is written into the room.
func (r Book) OpenInvite(ctx context.Context, o chat.InviteOptions, not []ordering.InviteKey) (i ordering.Invite, secret Secret, err error) {
	if err := r.View().MayInvite(); err != nil {
		return i, secret, err
	}
	standing, secrets, err := r.Invites(ctx)
	if err != nil {
		return i, secret, err
	}
	for _, i := range slices.Backward(standing) {
		if known, own := secrets[i.Key]; own && i.Uses == 0 && o.Uses == 0 && lasts(i, o.Expires) && !slices.Contains(not, i.Key) {
			return i.Invite, known, nil
		}
	}
	rand.Read(secret[:])
	i = ordering.Invite{Key: secret.key(), Uses: uint32(o.Uses)}
	if o.Expires > 0 {
		i.ExpiresMS = time.Now().Add(o.Expires).UnixMilli()
	}
	if err = r.SayAndWait(ctx, replica.Act(ordering.KindInvite, i.Encode(), nil)); err != nil {
		return i, secret, err
	}
	return i, secret, r.Host.Store.Put(ctx, r.SecretAt(i.Key), secret[:])
}

// lasts reports whether an invite ends about when a new one with that life would.
func lasts(i dag.Invite, life time.Duration) bool {
	if i.ExpiresMS == 0 || life < 0 {
		return i.ExpiresMS == 0 && life < 0
	}
	left := time.Until(time.UnixMilli(i.ExpiresMS))
	return left <= life && left > life-time.Duration(inviteRenewed*float64(life))
}

func (s Secret) key() ordering.InviteKey { return invite.Link{Secret: s}.PublicKey() }

// SecretAt names the setting that keeps an invite's secret.
func (r Book) SecretAt(k ordering.InviteKey) string {
	return host.SettingInvite + r.ID.String() + "/" + ID(k)
}

// ID is how people name an invite.
func ID(k ordering.InviteKey) string { return hex.EncodeToString(k[:6]) }

// Invites returns the room's invites that stand, and the secrets of those that this
// node made.
func (r Book) Invites(ctx context.Context) ([]dag.Invite, map[ordering.InviteKey]Secret, error) {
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
	now := time.Now().UnixMilli()
	standing, err := replica.Inspect(ctx, r.Room, func(c *core.Core) []dag.Invite { return c.Graph().Invites() })
	standing = slices.DeleteFunc(standing, func(i dag.Invite) bool { return i.ExpiresMS > 0 && i.ExpiresMS <= now })
	return standing, secrets, err
}

// Link makes the link of an invite.
func (r Book) Link(i ordering.Invite, secret Secret) invite.Link {
	v := r.View()
	l := invite.Link{Room: r.ID, Name: v.Meta.Name, Secret: secret, Peers: r.Inviters()}
	if i.ExpiresMS > 0 {
		l.Expires = time.UnixMilli(i.ExpiresMS)
	}
	return l
}

// Inviters names this node, the room's mailboxes, and other members that are connected, with where they
// listen. Of the members, those come first that other machines can reach.
func (r Book) Inviters() []invite.Peer {
	v := r.View()
	var boxes, far, near []invite.Peer
	for _, b := range v.Mailboxes {
		if b.Former || len(boxes) == mailboxesNamed {
			continue
		}
		at := invite.Peer{Device: b.Device, Addrs: b.Addrs}
		if now := host.WorthTelling(r.Host.Net.AddrsOf(b.Device)); len(now) > 0 && slices.Contains(v.Connected, b.Device) {
			at.Addrs = now // the mailbox may have moved since the decision that names it
		}
		boxes = append(boxes, at)
	}
	for _, d := range v.Connected {
		switch addrs := host.WorthTelling(r.Host.Net.AddrsOf(d)); {
		case len(addrs) == 0 || v.IsMailbox(d):
		case p2p.ReachOf(addrs[0]) == p2p.ReachMachine:
			near = append(near, invite.Peer{Device: d, Addrs: addrs})
		default:
			far = append(far, invite.Peer{Device: d, Addrs: addrs})
		}
	}
	peers := slices.Concat([]invite.Peer{{Device: r.Host.Device, Addrs: host.WorthTelling(r.Host.Net.Addrs())}}, boxes, far, near)
	return peers[:min(len(peers), host.MaxInviters)]
}
