package devices

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"tertulia/internal/async/backoff"
	"tertulia/node/devicebook"
	"tertulia/node/internal/host"
	"tertulia/node/internal/mailbox"
	"tertulia/ordering"
)

// route identifies a linked device and a mailbox through which to reach it.
type route struct{ mailbox, device ordering.DeviceKey }

// routeState is the sync state of a route during one connection to its mailbox.
type routeState struct {
	session uint64
	read    bool
	told    devicebook.Book
	drafts  uint64 // the value of Devices.draftEdits at the last letter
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
	drafts := ds.draftEdits.Load()
	if maps.Equal(p.told, b) && slices.Equal(p.mailed, mailed) && p.drafts == drafts { // the last letter is up to date
		return errs
	}
	err := ds.write(ctx, at, secret, b)
	if err == nil {
		p.told, p.mailed, p.drafts = b, mailed, drafts
	}
	return errors.Join(errs, err)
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
	drafts, err := ds.loadDrafts(ctx)
	if err != nil {
		return err
	}
	l := letter{To: at.device, Facts: b.Facts(), Drafts: drafts.Newest()}
	for _, r := range ds.rooms.All() {
		if link := ds.linkFor(ctx, b, at.device, r); link != "" {
			l.Invites = append(l.Invites, link)
		}
	}
	sealed, err := ds.seal(l)
	if err != nil {
		return err
	}
	_, err = mailbox.LeaveLetter.Ask(ctx, ds.host.Net, at.mailbox, ordering.RoomID{}, mailbox.Letter{
		Secret: secret,
		To:     at.device,
		Sealed: sealed,
	})
	return err
}

func (ds *Devices) read(ctx context.Context, at route) error {
	sealed, err := mailbox.ReadLetter.Ask(ctx, ds.host.Net, at.mailbox, ordering.RoomID{}, at.device)
	if err != nil || len(sealed) == 0 {
		return err
	}
	l, err := ds.unseal(sealed, at.device)
	if err != nil {
		return err
	}
	return ds.receive(ctx, at.device, l)
}
