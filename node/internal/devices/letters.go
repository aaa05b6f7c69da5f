package devices

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"time"

	"tertulia/internal/async/backoff"
	"tertulia/node/devicebook"
	"tertulia/node/internal/host"
	"tertulia/node/internal/invites"
	"tertulia/node/internal/mailbox"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomkey"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// letter is a sync message for a linked device that is offline. It is stored at a mailbox (M12).
type letter struct {
	To      [32]byte
	Facts   []wire.Fact
	Invites []string // invite links to the person's groups
}

// route identifies a linked device and a mailbox through which to reach it.
type route struct{ mailbox, device ordering.DeviceKey }

// routeState is the sync state of a route during one connection to its mailbox.
type routeState struct {
	session uint64
	read    bool
	told    devicebook.Book
	// mailed lists the groups that had a mailbox when the last letter was sent. Invites include the
	// mailboxes, so a change requires a new letter.
	mailed []ordering.RoomID
	pause  time.Duration // current retry backoff; 0 if nothing has failed
	again  time.Time
}

// syncViaMailboxes exchanges letters with linked devices through the connected mailboxes. It returns the time until
// the next retry for each failed route.
func (ds *Devices) syncViaMailboxes(ctx context.Context, posts map[route]routeState) (waits []time.Duration) {
	for box, peer := range ds.host.Connections.Where(func(p host.Peer) bool { return !p.Vital.Suspected }) {
		secret, used := ds.node.MailboxSecret(box)
		for _, d := range ds.Book().Linked() {
			if !used || !ds.Has(d.Key) {
				continue
			}
			at := route{box, d.Key}
			p := posts[at]
			if p.session != peer.Session {
				p = routeState{session: peer.Session}
			}
			if !time.Now().Before(p.again) {
				if err := ds.syncRoute(ctx, at, secret, &p); err == nil {
					p.pause = 0
				} else {
					ds.host.Log.Debug("could not reach a linked device through a mailbox", "err", err)
					p.pause = max(minRetryDelay, backoff.Double(p.pause, maxRetryDelay))
				}
				p.again = time.Now().Add(p.pause)
			}
			posts[at] = p
			if p.pause > 0 {
				waits = append(waits, time.Until(p.again))
			}
		}
	}
	return waits
}

// syncRoute fetches the other device's letter once per connection. If that device is offline and something has
// changed, it also uploads a letter, which requires the secret of the mailbox link.
func (ds *Devices) syncRoute(ctx context.Context, at route, secret string, p *routeState) (errs error) {
	if !p.read {
		errs = ds.read(ctx, at)
		p.read = errs == nil
	}
	b := ds.Book()
	mailed := ds.mailedGroups()
	if secret == "" || !ds.Has(at.device) || !ds.host.Connections.Silent(at.device) {
		return errs
	}
	if maps.Equal(p.told, b) && slices.Equal(p.mailed, mailed) { // the last letter is up to date
		return errs
	}
	err := ds.write(ctx, at, secret, b)
	if err == nil {
		p.told, p.mailed = b, mailed
	}
	return errors.Join(errs, err)
}

// groups returns the person's group rooms. Private rooms are omitted because a mailbox announces them itself
// (M11).
func (ds *Devices) groups() []*replica.Room {
	return slices.DeleteFunc(slices.Clone(ds.rooms.All()), func(r *replica.Room) bool {
		return !r.View().Inside() || r.View().Private() || ds.LeftElsewhere(r.ID)
	})
}

func (ds *Devices) mailedGroups() (ids []ordering.RoomID) {
	for _, r := range ds.groups() {
		if len(r.View().Room.Mailboxes) > 0 {
			ids = append(ids, r.ID)
		}
	}
	return ids
}

func (ds *Devices) write(ctx context.Context, at route, secret string, b devicebook.Book) error {
	l := letter{To: at.device, Facts: b.Facts()}
	_, removable := b.Consent(at.device, ds.host.Device)
	for _, r := range ds.groups() {
		if !removable || r.View().Former(at.device) { // a former member rejoins only at its own request
			continue
		}
		link, err := invites.Of(r).InviteLinkedDevice(ctx, at.device, naming.Shown(b.NameOf(at.device), "?"))
		if err != nil {
			r.Log.Warn("could not bring in a linked device", "err", err)
			continue
		}
		l.Invites = append(l.Invites, link.String())
	}
	for _, r := range ds.rooms.All() {
		if link := linkToLeave(ctx, r, at.device); link != "" {
			l.Invites = append(l.Invites, link)
		}
	}
	text, err := json.Marshal(l)
	if err == nil {
		text, err = roomkey.EncryptLetter(text, ds.host.Key, at.device)
	}
	if err == nil {
		_, err = mailbox.LeaveLetter.Ask(ctx, ds.host.Net, at.mailbox, ordering.RoomID{}, mailbox.Letter{
			Secret: secret,
			To:     at.device,
			Sealed: text,
		})
	}
	return err
}

func (ds *Devices) read(ctx context.Context, at route) error {
	sealed, err := mailbox.ReadLetter.Ask(ctx, ds.host.Net, at.mailbox, ordering.RoomID{}, at.device)
	if err != nil || len(sealed) == 0 {
		return err
	}
	text, err := roomkey.DecryptLetter(sealed, at.device, ds.host.Key)
	if err != nil {
		return roomkey.ErrLetter
	}
	var l letter
	if err := json.Unmarshal(text, &l); err != nil || l.To != ds.host.Device {
		return roomkey.ErrLetter
	}
	if err := ds.merge(ctx, at.device, l.Facts); err != nil || !ds.Has(at.device) {
		return err
	}
	b := ds.Book()
	wanted := ds.askedRooms(ctx, b)
	return ds.join(ctx, b, slices.DeleteFunc(l.Invites, func(link string) bool {
		to, err := invite.Parse(link, time.Time{})
		return err != nil || !slices.Contains(wanted, to.Room)
	}))
}
