package mailing

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"sync/atomic"

	"tertulia/chat"
	"tertulia/internal/async/longlock"
	"tertulia/internal/async/wake"
	"tertulia/node/internal/direct"
	"tertulia/node/internal/host"
	"tertulia/node/internal/mailbox"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/replica"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/p2p/wire"
)

// Personal manages the mailboxes that the user has chosen for direct conversations and notes. This file
// maintains the list, and rounds.go applies it to the rooms.
type Personal struct {
	client         *Client
	directs        *direct.Conversations
	onPeersChanged func()      // called when the set of mailboxes to connect to changes
	wakeup         wake.Signal // wakes Run

	mu   longlock.Mutex // serializes edits of the list; held across the commit
	kept atomic.Pointer[list]
}

// list is the stored form of the user's mailboxes.
type list struct {
	Choices []choice
	Version int64 // increases when the user changes the list on this device
}

// choice is one of the user's mailboxes, with its settings.
type choice struct {
	Link          string
	Settle, Force bool
	Removed       bool  // tombstone, until the mailbox is removed from all rooms
	Made          int64 // Unix milliseconds; each version is applied once per room

	at invite.Mailbox // the link, parsed
}

func (c choice) device() ordering.DeviceKey { return c.at.Node.Device }

// used returns the choices that are not removed.
func (l *list) used() []choice {
	return slices.DeleteFunc(slices.Clone(l.Choices), func(c choice) bool { return c.Removed })
}

// LoadPersonal loads the user's mailboxes. The caller must call Run.
func LoadPersonal(ctx context.Context, c *Client, directs *direct.Conversations, retie func()) (*Personal, error) {
	p := &Personal{client: c, directs: directs, onPeersChanged: retie, wakeup: wake.New()}
	var l list
	b, err := c.host.Store.Get(ctx, host.SettingMailboxes)
	if b != nil {
		err = json.Unmarshal(b, &l)
	}
	for i := 0; i < len(l.Choices) && err == nil; i++ {
		l.Choices[i].at, err = invite.ParseMailbox(l.Choices[i].Link)
	}
	p.kept.Store(&l)
	return p, err
}

// edit changes the list, persisting it before updating memory.
func (p *Personal) edit(ctx context.Context, change func(*list) error) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	l := *p.kept.Load()
	l.Choices = slices.Clone(l.Choices)
	if err := change(&l); err != nil {
		return err
	}
	b, err := json.Marshal(l)
	if err == nil {
		err = p.client.host.Store.Put(ctx, host.SettingMailboxes, b)
	}
	if err != nil {
		return err
	}
	p.kept.Store(&l)
	p.onPeersChanged()
	p.Wake()
	p.client.host.Notify(chat.Changes{Node: true})
	return nil
}

// choose adds c to the list, replacing any entry for the same mailbox. here is true if the change was made on
// this device.
func (p *Personal) choose(ctx context.Context, c choice, here bool) error {
	return p.edit(ctx, func(l *list) error {
		same := func(old choice) bool { return old.device() == c.device() }
		if used := l.used(); !c.Removed && len(used) >= chat.MaxMailboxes && !slices.ContainsFunc(used, same) {
			return chat.Errorf(chat.CodeInvalid, "You have reached the limit of %d mailboxes.", chat.MaxMailboxes).
				WithHint("Remove one first.")
		}
		c.Link = c.at.String()
		c.Made = p.client.host.Now().UnixMilli()
		if i := slices.IndexFunc(l.Choices, same); i >= 0 {
			c.Made = max(c.Made, l.Choices[i].Made+1)
			l.Choices[i] = c
		} else {
			l.Choices = append(l.Choices, c)
		}
		l.Version = max(l.Version, 1)
		if here {
			l.Version = max(l.Version+1, c.Made)
		}
		return nil
	})
}

// Add checks a link with its mailbox and adds the mailbox to the user's list. The rooms are updated in the
// background.
func (p *Personal) Add(ctx context.Context, l invite.Mailbox, settle, force bool) (chat.Mailbox, error) {
	h := p.client.host
	if h.Mailbox {
		return chat.Mailbox{}, chat.Errorf(chat.CodeInvalid, "A mailbox cannot use other mailboxes.")
	}
	checksVersions := settle && !force
	for _, r := range p.client.rooms.All() {
		v := r.View()
		isAffected := checksVersions && v.Private()
		if isAffected && v.Inside() && !v.Over() {
			if err := p.client.AllKnowSettling(r); err != nil {
				return chat.Mailbox{}, err
			}
		}
	}
	h.Net.Remember(l.Node.Device, host.FullAddrs(l.Node))
	checkLink := func() error {
		_, err := mailbox.CheckLink.Ask(ctx, h.Net, l.Node.Device, ordering.RoomID{}, l.Secret)
		return err
	}
	if err := retryOnce(checkLink); err != nil {
		return chat.Mailbox{}, explain(err, l.Username)
	}
	c := choice{at: l, Settle: settle, Force: force}
	if old, found := p.find(p2p.PeerIDOf(c.device())); found && !settle {
		c.Settle, c.Force = old.Settle, old.Force
	}
	if err := p.choose(ctx, c, true); err != nil {
		return chat.Mailbox{}, err
	}
	return p.show(c), nil
}

// Moved updates the addresses of one of the user's mailboxes. The change is then sent to the user's groups
// and linked devices. Other mailboxes are ignored.
func (p *Personal) Moved(ctx context.Context, to invite.Peer) error {
	if c, found := p.find(p2p.PeerIDOf(to.Device)); !found || slices.Equal(c.at.Node.Addrs, to.Addrs) {
		return nil
	}
	return p.edit(ctx, func(l *list) error {
		for i := range l.Choices {
			if c := &l.Choices[i]; c.device() == to.Device {
				c.at.Node = to
				c.Link = c.at.String()
			}
		}
		l.Version = max(l.Version+1, p.client.host.Now().UnixMilli())
		return nil
	})
}

// Remove takes a mailbox off the list, by name or peer ID. The rooms are updated in the background.
func (p *Personal) Remove(ctx context.Context, name string) error {
	return p.change(ctx, name, func(c *choice) { c.Removed = true })
}

// Settle sets whether one of the user's mailboxes is a designated voter. The rooms are updated in the
// background.
func (p *Personal) Settle(ctx context.Context, o chat.SettleOptions) error {
	if c, found := p.find(o.Who); found && o.On {
		_, err := p.Add(ctx, c.at, true, o.Force)
		return err
	}
	return p.change(ctx, o.Who, func(c *choice) { c.Settle = false })
}

func (p *Personal) change(ctx context.Context, name string, edit func(*choice)) error {
	c, found := p.find(name)
	if !found {
		return chat.Errorf(chat.CodeNotFound, "You have no mailbox called %q.", name).
			WithHint("`tertulia mailbox list` lists the mailboxes.")
	}
	edit(&c)
	return p.choose(ctx, c, true)
}

func (p *Personal) find(name string) (choice, bool) {
	for _, c := range p.kept.Load().used() {
		if shown := p.show(c); name == shown.Name || name == shown.PeerID {
			return c, true
		}
	}
	return choice{}, false
}

func (p *Personal) show(c choice) chat.Mailbox {
	b := chat.Mailbox{
		Name:    naming.Shown(c.at.Username, "?"),
		PeerID:  p2p.PeerIDOf(c.device()),
		Online:  p.client.host.Connections.SeemsOnline(c.device()),
		Settles: c.Settle,
	}
	for _, r := range p.client.rooms.All() {
		for _, in := range r.View().Room.Mailboxes {
			if r.View().Private() && in.PeerID == b.PeerID {
				b.Votes = b.Votes || in.Votes
				if in.Full != "" && b.Full != chat.FullForAll {
					b.Full = in.Full
				}
			}
		}
	}
	return b
}

// List returns the user's mailboxes. Votes and Full are set if they apply in any private room.
func (p *Personal) List() (shown []chat.Mailbox) {
	for _, c := range p.kept.Load().used() {
		shown = append(shown, p.show(c))
	}
	return shown
}

// Peers returns the mailboxes to which this node stays connected: the user's own, and those that keepers of the user's groups offer.
func (p *Personal) Peers() (peers []invite.Peer) {
	for _, c := range p.kept.Load().Choices {
		peers = append(peers, c.at.Node)
	}
	keepers := p.keeperMailboxes(ordering.PersonKey{})
	for _, d := range slices.SortedFunc(maps.Keys(keepers), ordering.DeviceKey.Compare) {
		peers = append(peers, keepers[d].Node)
	}
	return peers
}

// Uses reports whether a device is a mailbox of the person, or of a room here.
func (p *Personal) Uses(d ordering.DeviceKey) bool {
	_, found := p.find(p2p.PeerIDOf(d))
	usesMailbox := func(r *replica.Room) bool { return r.View().Inside() && r.View().IsMailbox(d) }
	return found || slices.ContainsFunc(p.client.rooms.All(), usesMailbox)
}

// Secret returns the link secret of the user's mailbox d, or "" if d is not one.
func (p *Personal) Secret(d ordering.DeviceKey) string {
	c, _ := p.find(p2p.PeerIDOf(d))
	return c.at.Secret
}

// Prefixes of a mailbox's value in the device book, which linked devices share. The link follows the prefix.
const (
	factKeeps   = "k"
	factSettles = "s"
	factForced  = "f" // designated voter even if members run old versions
)

// Facts encodes the user's mailboxes for the device book. Addresses that exceed the size limit of a value are
// omitted.
func (p *Personal) Facts() map[ordering.DeviceKey]string {
	facts := make(map[ordering.DeviceKey]string)
	for _, c := range p.kept.Load().used() {
		how := factKeeps
		if c.Settle && c.Force {
			how = factForced
		} else if c.Settle {
			how = factSettles
		}
		l := c.at
		l.Node.Addrs = nil
		for _, a := range c.at.Node.Addrs {
			longer := l
			longer.Node.Addrs = append(slices.Clone(l.Node.Addrs), a)
			if fact := how + longer.String(); len(fact) <= wire.MaxFactValue {
				l, facts[c.device()] = longer, fact
			}
		}
	}
	return facts
}

// Follow applies a mailbox setting received from a linked device. An empty fact removes the mailbox.
func (p *Personal) Follow(ctx context.Context, d ordering.DeviceKey, fact string) error {
	if fact == p.Facts()[d] {
		return nil
	}
	if fact == "" {
		c, found := p.find(p2p.PeerIDOf(d))
		c.Removed = true
		if !found {
			return nil
		}
		return p.choose(ctx, c, false)
	}
	how := fact[:1]
	l, err := invite.ParseMailbox(fact[1:])
	if err != nil || l.Node.Device != d {
		return err
	}
	return p.choose(ctx, choice{at: l, Settle: how != factKeeps, Force: how == factForced}, false)
}
