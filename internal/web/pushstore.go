package web

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/web/webpush"
)

// Limits on subscriptions.
const (
	maxSubscriptions       = 4096 // of a node; the store returns no more
	maxPersonSubscriptions = 8    // of a subscriber; one more replaces the oldest
)

var errPushFull = errors.New("web: too many push subscriptions")

// pushRecord is the stored form of a subscription. A subscription is bound to the node that the page used last, so nodes
// share no private key and send no duplicates. The browser gets no notifications while that node is off.
type pushRecord struct {
	webpush.Subscription
	Room   string // "" for the owner's page, which has all rooms
	Person string // Visit.Person.ID
	All    bool   // notify of every message, not only of important ones
	Lang   locale.Language
	Since  time.Time

	// Secret and Local are the arguments of Node.Door. The subscription ends when they no longer give access.
	Secret string
	Local  bool

	// Origin and Browser are the page's origin and user agent. A browser has separate subscriptions at each origin, so
	// these fields recognize one that has moved to another address and would be notified twice.
	Origin, Browser string

	SignOut uint64 `json:",omitempty"` // Visit.SignOut; the subscription ends with a later sign-out
}

func (r *pushRecord) subscriber() subscriber { return subscriber{r.Room, r.Person} }

// subscription is a stored subscription with its unsent notifications.
type subscription struct {
	pushRecord
	pushQueue
	id string
	to *webpush.Recipient

	standIn *standIn // set if the subscription is another member's, and so not stored here
}

// load reads the stored subscriptions. It validates them again, because a later version may drop a push service.
func (p *pusher) load(ctx context.Context) error {
	records, err := p.node.PushSubscriptions(ctx)
	var invalid []string
	for id, record := range records {
		s := &subscription{id: id}
		if json.Unmarshal(record, &s.pushRecord) == nil {
			s.to, _ = s.Parse() // nil if invalid
		}
		p.subscriptions[id] = s
		if s.to == nil {
			invalid = append(invalid, id)
		}
	}
	p.discard(ctx, invalid...)
	return err
}

// subscribe adds or updates a subscription, and returns once it is durable. Repeating a call writes nothing.
func (p *pusher) subscribe(ctx context.Context, id string, to *webpush.Recipient, r pushRecord) error {
	// Memory must match the disk even if the page closes meanwhile, and the feeds are not read as this page's guest.
	whole := chat.WithGuest(context.WithoutCancel(ctx), nil)
	return p.do(ctx, func() error {
		s := p.subscriptions[id]
		if s == nil {
			s = &subscription{id: id, pushRecord: pushRecord{Since: time.Now()}}
		}
		r.Since = s.Since
		if r == s.pushRecord {
			return nil
		}
		replaced := p.replacedBy(id, &r)
		if s.to == nil && p.countOwn()-len(replaced) >= maxSubscriptions {
			return errPushFull
		}
		record, err := json.Marshal(r)
		if err != nil {
			return err
		}
		if err := p.save(whole, map[string][]byte{id: record}, replaced); err != nil {
			return err
		}
		s.pushRecord = r
		s.to = to
		p.subscriptions[id] = s
		p.readNews(whole, chat.Changes{}) // starts the feeds that the subscription needs
		return nil
	})
}

// countOwn returns the number of stored subscriptions.
func (p *pusher) countOwn() int {
	if len(p.standIns) == 0 {
		return len(p.subscriptions)
	}
	count := 0
	for _, s := range p.subscriptions {
		if s.standIn == nil {
			count++
		}
	}
	return count
}

// replacedBy returns the ids of the subscriber's other subscriptions that r makes obsolete or pushes over the limit.
func (p *pusher) replacedBy(id string, r *pushRecord) (ids []string) {
	var others []*subscription
	for _, s := range p.subscriptions {
		switch {
		case s.id == id || s.standIn != nil || s.subscriber() != r.subscriber():
		case s.Browser == r.Browser && s.Origin != r.Origin:
			ids = append(ids, s.id)
		default:
			others = append(others, s)
		}
	}
	if len(others) >= maxPersonSubscriptions {
		ids = append(ids, slices.MinFunc(others, func(a, b *subscription) int { return a.Since.Compare(b.Since) }).id)
	}
	return ids
}

// unsubscribe deletes a subscription, and returns once that is durable. Knowing the endpoint authorizes the caller.
func (p *pusher) unsubscribe(ctx context.Context, id string) error {
	return p.do(ctx, func() error {
		if p.subscriptions[id] == nil {
			return nil
		}
		whole := chat.WithGuest(context.WithoutCancel(ctx), nil)
		defer p.shareSubscriptions(whole)
		return p.save(whole, map[string][]byte{}, []string{id})
	})
}

// save stores records and deletes the subscriptions with the ids in deleted, in one commit. It then removes the deleted
// subscriptions from memory.
func (p *pusher) save(ctx context.Context, records map[string][]byte, deleted []string) error {
	clear(p.published)
	for _, id := range deleted {
		records[id] = nil
	}
	if err := p.node.SavePushSubscriptions(ctx, records); err != nil {
		return err
	}
	for _, id := range deleted {
		delete(p.subscriptions, id)
	}
	return nil
}

// discard deletes subscriptions that must not be used again, even if the disk fails.
func (p *pusher) discard(ctx context.Context, ids ...string) {
	if len(ids) > 0 {
		p.warn(ctx, "push subscriptions not deleted", p.save(ctx, map[string][]byte{}, ids))
	}
	for _, id := range ids {
		delete(p.subscriptions, id)
	}
}

// audience is the subscriptions of one room's phone users, or those of the owner.
type audience struct {
	subscriptions []*subscription
	users         map[string]chat.Person // the room's phone users, by id
	signOuts      map[string]uint64
}

// includes reports whether the browser of a phone user's subscription is still signed in.
func (a *audience) includes(s *subscription) bool {
	_, isPresent := a.users[s.Person]
	return isPresent && s.SignOut >= a.signOuts[s.Person]
}

// audiences deletes the subscriptions whose code has ended, or whose person was removed or signed out. It returns the others by
// pushRecord.Room.
func (p *pusher) audiences(ctx context.Context) map[string]*audience {
	type pass struct {
		secret string
		local  bool
	}
	byRoom, refusals := make(map[string]*audience), make(map[pass]error)
	var ended []string
	for _, s := range p.subscriptions {
		key := pass{s.Secret, s.Local}
		refusal, known := refusals[key]
		if !known {
			_, refusal = p.node.Door(ctx, s.Secret, s.Local)
			refusals[key] = refusal
		}
		if chat.CodeOf(refusal) == chat.CodeExpired {
			if s.standIn == nil { // for another member's subscription, the code may only be unknown here so far
				ended = append(ended, s.id)
			}
			continue
		}
		a := byRoom[s.Room]
		if a == nil {
			a = &audience{}
			byRoom[s.Room] = a
			if s.Room != "" {
				a.users, _ = p.node.PhoneUsers(ctx, s.Room) // fails only if the room is gone, which ends its subscriptions
				a.signOuts, _ = p.node.PhoneSignOuts(ctx, s.Room)
			}
		}
		switch {
		case s.Room == "" || a.includes(s):
			a.subscriptions = append(a.subscriptions, s)
		case s.standIn == nil:
			ended = append(ended, s.id)
		default: // the person's line may not have arrived yet
			clear(s.pending)
		}
	}
	p.discard(ctx, ended...)
	return byRoom
}
