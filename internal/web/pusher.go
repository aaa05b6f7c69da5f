package web

import (
	"context"
	"log/slog"
	"net/http"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/internal/web/webpush"
)

// pushPause is the minimum time between two checks for new messages, so that a burst of changes costs one.
const pushPause = 250 * time.Millisecond

// pushNode is what Web Push needs of a node, besides the calls of a page.
type pushNode interface {
	PushSubscriptions(ctx context.Context) (map[string][]byte, error)
	SavePushSubscriptions(ctx context.Context, records map[string][]byte) error
	PhoneUsers(ctx context.Context, roomID string) (map[string]chat.Person, error)
	PhoneSignOuts(ctx context.Context, roomID string) (map[string]uint64, error)
	SharePush(ctx context.Context, roomID string, data []byte)
	SharedPush() map[string]chat.SharedPush
}

// pusher notifies browsers by Web Push. One goroutine, in run, owns the subscriptions (pushstore.go), reads each new
// message once for all subscribers (pushnews.go), and schedules the requests (pushqueue.go). It never waits for a push
// service, and has no timer while nothing is pending.
//
// A browser has one subscription per room, which is bound to the VAPID key of one node. When the page fails over, it
// replaces the subscription, so only the node that it used last can notify it, or a stand-in for that node (pushshare.go).
type pusher struct {
	node   Node
	log    *slog.Logger
	sender *webpush.Sender
	pages  openPages
	calls  chan func() // work for the goroutine of run

	subscriptions map[string]*subscription // by id
	feeds         map[feedKey]*pushFeed
	followsOwner  bool                    // feeds has had all rooms of the owner, so a missing room is a new one
	posting       map[webpush.Service]int // requests in flight
	posts         sync.WaitGroup

	shared    map[string]chat.SharedPush // by room, as of the last check
	standIns  map[standInKey]*standIn
	published map[string]bool // the shared rooms for which the node has the current own subscriptions
}

// newPusher loads the subscriptions. The messages that the node has now count as history.
func newPusher(ctx context.Context, n Node, cfg Config, sessions *sync.Map) (*pusher, error) {
	transport := cfg.pushTransport
	if transport == nil {
		transport = &http.Transport{
			Proxy:               http.ProxyFromEnvironment,
			ForceAttemptHTTP2:   true,
			MaxIdleConnsPerHost: maxPosting,
			IdleConnTimeout:     pushIdle,
		}
	}
	sender, err := webpush.NewSender(n.PageKey().Bytes(), transport)
	if err != nil {
		return nil, err
	}
	p := &pusher{
		node:          n,
		log:           cfg.Log,
		sender:        sender,
		pages:         openPages{sessions: sessions},
		calls:         make(chan func()),
		subscriptions: make(map[string]*subscription),
		feeds:         make(map[feedKey]*pushFeed),
		posting:       make(map[webpush.Service]int),
		standIns:      make(map[standInKey]*standIn),
		published:     make(map[string]bool),
	}
	if err := p.load(ctx); err != nil && ctx.Err() == nil {
		return nil, err
	}
	p.readNews(ctx, chat.Changes{All: true})
	return p, nil
}

// run notifies the subscribers until ctx is done.
func (p *pusher) run(ctx context.Context) {
	defer p.posts.Wait()
	var (
		changes = p.node.Changes(ctx)
		changed = chat.Changes{All: true} // since the last check
		check   = time.After(0)           // nil while no check is scheduled
		due     <-chan time.Time          // nil while no push is scheduled
	)
	for {
		select {
		case <-ctx.Done():
			return
		case c, open := <-changes:
			if !open {
				changes = nil // the node has stopped; ctx ends next
			} else if check != nil || p.mayHaveWork() {
				changed = changed.And(c)
				if check == nil {
					check = time.After(pushPause)
				}
			}
			continue
		case <-check:
			p.readNews(ctx, changed)
			changed, check = chat.Changes{}, nil
		case call := <-p.calls:
			call()
		case <-due:
		}
		due = nil
		if next := p.postDue(ctx, time.Now()); !next.IsZero() {
			due = time.After(time.Until(next))
		}
	}
}

// mayHaveWork reports whether a change at the node can concern a subscription.
func (p *pusher) mayHaveWork() bool {
	return len(p.subscriptions)+len(p.shared) > 0 || len(p.node.SharedPush()) > 0
}

// do calls f on the goroutine of run, and returns its error.
func (p *pusher) do(ctx context.Context, f func() error) error {
	done := make(chan error, 1)
	select {
	case p.calls <- func() { done <- f() }:
		return <-done
	case <-ctx.Done():
		return ctx.Err()
	}
}

// warn logs a failure, unless the server is stopping.
func (p *pusher) warn(ctx context.Context, message string, err error) {
	if err != nil && ctx.Err() == nil {
		p.log.Warn(message, "err", err)
	}
}
