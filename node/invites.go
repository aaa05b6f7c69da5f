package node

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/p2p"
)

// Invites: each is a key that an entry of its room names. Whoever has its secret may
// ask any member to be admitted, until it ends: by its time, its uses, a Revoke, or the
// removal of a member that may know it. The secret stays with the node that made it.

// inviteRenewed is the part of an invite's life after which another is handed out in
// its place.
const inviteRenewed = 1.0 / 7

// What an invite names, so that it stays short enough for a chat or a code.
const (
	maxInviters     = 3
	maxInviterAddrs = 4 // of each
)

// Invite returns a link to a room.
func (n *Node) Invite(ctx context.Context, o chat.InviteOptions) (string, error) {
	r, err := n.findOpen(ctx, o.Room)
	if err != nil {
		return "", err
	}
	v := r.view.Load()
	if v.meta.State != string(chat.Joined) || !v.self {
		return "", r.outbox.whyClosed(ctx)
	}
	if o.Uses < 0 || o.Uses > 1<<31-1 {
		return "", chat.Errorf(chat.CodeInvalid, "An invite's number of uses is above zero.").WithHint("Leave it out for any number.")
	}
	if o.Expires == 0 {
		o.Expires = chat.InviteLife
	}
	refused, err := ask(ctx, r.shared, r.requests.refusedBy)
	if err != nil {
		return "", err
	}
	i, secret, err := r.openInvite(ctx, o, refused)
	if err != nil {
		return "", err
	}
	return n.link(r, i, secret).String(), nil
}

// openInvite returns an invite with the limits that are asked for. One for any number of
// devices is handed out again while most of its time is left, unless it is among not; else a new
// one is written into the room.
func (r *room) openInvite(ctx context.Context, o chat.InviteOptions, not []ordering.InviteKey) (i ordering.Invite, secret inviteSecret, err error) {
	if err := r.n.mayInvite(r.view.Load()); err != nil {
		return i, secret, err
	}
	standing, secrets, err := r.invites(ctx)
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
	if err = r.outbox.sayAndWait(ctx, act(ordering.KindInvite, i.Encode(), nil)); err != nil {
		return i, secret, err
	}
	return i, secret, r.n.store.Put(ctx, r.secretAt(i.Key), secret[:])
}

// lasts reports whether an invite ends about when a new one with that life would.
func lasts(i dag.Invite, life time.Duration) bool {
	if i.ExpiresMS == 0 || life < 0 {
		return i.ExpiresMS == 0 && life < 0
	}
	left := time.Until(time.UnixMilli(i.ExpiresMS))
	return left <= life && left > life-time.Duration(inviteRenewed*float64(life))
}

// inviteSecret is the seed of an invite's key.
type inviteSecret [32]byte

func (s inviteSecret) key() ordering.InviteKey { return invite.Link{Secret: s}.PublicKey() }

// secretAt names the setting that keeps an invite's secret.
func (r *room) secretAt(k ordering.InviteKey) string {
	return settingInvite + r.id.String() + "/" + inviteID(k)
}

// inviteID is how people name an invite.
func inviteID(k ordering.InviteKey) string { return hex.EncodeToString(k[:6]) }

// invites returns the room's invites that stand, and the secrets of those that this
// node made.
func (r *room) invites(ctx context.Context) ([]dag.Invite, map[ordering.InviteKey]inviteSecret, error) {
	seeds, err := r.n.store.Settings(ctx, settingInvite+r.id.String())
	if err != nil {
		return nil, nil, err
	}
	secrets := make(map[ordering.InviteKey]inviteSecret, len(seeds))
	for _, seed := range seeds {
		if len(seed) == len(inviteSecret{}) {
			s := inviteSecret(seed)
			secrets[s.key()] = s
		}
	}
	now := time.Now().UnixMilli()
	standing, err := ask(ctx, r.shared, func() []dag.Invite { return r.core.Graph().Invites() })
	standing = slices.DeleteFunc(standing, func(i dag.Invite) bool { return i.ExpiresMS > 0 && i.ExpiresMS <= now })
	return standing, secrets, err
}

// link makes the link of an invite.
func (n *Node) link(r *room, i ordering.Invite, secret inviteSecret) invite.Link {
	v := r.view.Load()
	l := invite.Link{Room: r.id, Name: v.meta.Name, Secret: secret, Peers: n.inviters(v)}
	if i.ExpiresMS > 0 {
		l.Expires = time.UnixMilli(i.ExpiresMS)
	}
	return l
}

// Invites lists the invites by which somebody can come into a room now, the newest
// last.
func (n *Node) Invites(ctx context.Context, ref string) ([]chat.Invite, error) {
	r, err := n.findOpen(ctx, ref)
	if err != nil {
		return nil, err
	}
	standing, secrets, err := r.invites(ctx)
	if err != nil {
		return nil, err
	}
	v := r.view.Load()
	list := make([]chat.Invite, len(standing))
	for at, i := range standing {
		c := chat.Invite{ID: inviteID(i.Key), By: v.titles[i.By], Uses: int(i.Uses), Used: int(i.Used), Revocable: v.self && n.mayRevoke(v, i)}
		if i.ExpiresMS > 0 {
			c.Expires = time.UnixMilli(i.ExpiresMS)
		}
		if secret, own := secrets[i.Key]; own {
			c.Link = n.link(r, i.Invite, secret).String()
		}
		list[at] = c
	}
	return list, nil
}

// mayRevoke reports whether this node may end an invite: its own, and any as an
// administrator.
func (n *Node) mayRevoke(v *roomView, i dag.Invite) bool {
	return i.By == n.id.origin.Device || n.administrator(v, "") == nil
}

// RevokeInvite ends an invite. It returns when that is on this node's disk; members
// that are away take the invite until they are told.
func (n *Node) RevokeInvite(ctx context.Context, ref, id string) error {
	r, err := n.findOpen(ctx, ref)
	if err != nil {
		return err
	}
	standing, _, err := r.invites(ctx)
	if err != nil {
		return err
	}
	v := r.view.Load()
	at := slices.IndexFunc(standing, func(i dag.Invite) bool { return inviteID(i.Key) == id })
	switch {
	case at < 0:
		return chat.Errorf(chat.CodeNotFound, "%s has no invite %q.", v.meta.Name, id).WithHint("`tertulia invite list` lists those that are open.")
	case !n.mayRevoke(v, standing[at]):
		return chat.Errorf(chat.CodeForbidden, "Only the member that made this invite, or an administrator of %s, can revoke it.", v.meta.Name).
			WithHint("It was made by %s.", v.titles[standing[at].By])
	}
	key := standing[at].Key
	s := act(ordering.KindRevoke, ordering.Revoke{Key: key}.Encode(), nil)
	if standing[at].By != n.id.origin.Device {
		if s, err = n.decides(ctx, r, ordering.Decision{Deed: ordering.EndInvite, Invite: key}, s.Kind, s.Body); err != nil {
			return err
		}
	}
	if err := r.outbox.sayAndWait(ctx, s); err != nil {
		return err
	}
	return n.store.Put(ctx, r.secretAt(key), nil)
}

// inviters names this node and other members that are connected, with where they
// listen: those first that other machines can reach.
func (n *Node) inviters(v *roomView) []invite.Peer {
	var far, near []invite.Peer
	for _, d := range v.connected {
		switch addrs := worthTelling(n.net.AddrsOf(d)); {
		case len(addrs) == 0:
		case p2p.ReachOf(addrs[0]) == p2p.ReachMachine:
			near = append(near, invite.Peer{Device: d, Addrs: addrs})
		default:
			far = append(far, invite.Peer{Device: d, Addrs: addrs})
		}
	}
	peers := slices.Concat([]invite.Peer{{Device: n.id.origin.Device, Addrs: worthTelling(n.net.Addrs())}}, far, near)
	return peers[:min(len(peers), maxInviters)]
}

// worthTelling returns addresses as an invite has them: without the peer's id, at most
// maxInviterAddrs, of each reach one before there is a second of any, and those of the
// loopback interface only where there are no others. The first of addrs is always among them.
func worthTelling(addrs []string) []string {
	var first, again []string // a second way to one host is worth less than a way to another
	for _, a := range addrs {
		a = withoutPeer(a)
		if slices.ContainsFunc(first, func(b string) bool { return hostOf(a) == hostOf(b) && p2p.ReachOf(a) == p2p.ReachOf(b) }) {
			again = append(again, a)
		} else {
			first = append(first, a)
		}
	}
	var by [p2p.ReachMachine + 1][]string
	for _, a := range append(first, again...) {
		reach := p2p.ReachOf(a)
		by[reach] = append(by[reach], a)
	}
	near := by[p2p.ReachMachine]
	by[p2p.ReachMachine] = nil
	var told []string
	for turn := range len(addrs) {
		for _, list := range by {
			if turn < len(list) {
				told = append(told, list[turn])
			}
		}
	}
	if len(told) == 0 {
		told = near
	}
	return told[:min(len(told), maxInviterAddrs)]
}

// hostOf cuts the port and all after it off a multiaddr.
func hostOf(addr string) string {
	host, _, _ := strings.Cut(strings.Replace(addr, "/udp/", "/tcp/", 1), "/tcp/")
	return host
}

// addrsOf returns the full multiaddrs that an invite names; none if it cannot be
// read.
func addrsOf(link string) []string {
	l, _ := invite.Parse(link, time.Time{}) // an expired one still names addresses
	var addrs []string
	for _, p := range l.Peers {
		addrs = append(addrs, fullAddrs(p)...)
	}
	return addrs
}

func fullAddrs(p invite.Peer) (addrs []string) {
	for _, a := range p.Addrs {
		addrs = append(addrs, a+"/p2p/"+p2p.PeerIDOf(p.Device))
	}
	return addrs
}
