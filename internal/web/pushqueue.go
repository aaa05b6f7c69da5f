package web

import (
	"context"
	"encoding/json"
	"errors"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/backoff"
	"tertulia/internal/locale"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/web/webpush"
)

// This file coalesces notifications, and posts them with retries.

// Limits of posting.
const (
	pushDelay         = time.Second      // before a push, so that a burst is one push and an open page can read it first
	importantInterval = 3 * time.Second  // between a browser's pushes for the important messages of a room
	ordinaryInterval  = 15 * time.Second // the same for other messages
	pushTTL           = 24 * time.Hour   // how long a push service keeps a push for a phone that is offline
	firstRetry        = time.Second
	maxRetry          = 10 * time.Minute // also caps Retry-After
	maxFailures       = 15               // in a row, which takes about an hour; the pending notifications are then dropped
	maxPosting        = 32               // requests in flight to one push service
	pushIdle          = time.Minute      // how long an unused connection stays open
	maxTitleBytes     = 200              // with the limit on the text, keeps a payload below webpush.MaxPayload
)

// pushTopic groups the messages that share a notification. Important ones have their own, so that ordinary messages
// neither replace nor delay a mention.
type pushTopic struct {
	room      string
	important bool
}

// pendingPush is the next notification of a topic.
type pendingPush struct {
	count  int // of the messages that it covers; 0 means that only notBefore is valid
	text   func(lang locale.Language, count int) present.Notification
	newest time.Time // when the last of those messages was queued

	notBefore time.Time
	isOwed    bool // false while the notification is left to the member that owns the subscription
}

// pushQueue holds the unsent notifications of one browser, at most one per topic.
type pushQueue struct {
	pending  map[pushTopic]*pendingPush
	inFlight bool // one request at a time, so that pushes arrive in order
	failures int
	retryAt  time.Time
}

// add merges a message into the pending notification of its topic.
func (s *subscription) add(topic pushTopic, text func(locale.Language, int) present.Notification, now time.Time) {
	if s.pending == nil {
		s.pending = make(map[pushTopic]*pendingPush)
	}
	n := s.pending[topic]
	if n == nil {
		n = &pendingPush{}
		s.pending[topic] = n
	}
	if !n.isOwed {
		n.count = 0 // the owner has had the time to send the earlier messages
	}
	n.isOwed = n.isOwed || s.isOwed()
	if n.count == 0 {
		n.notBefore = later(n.notBefore, now.Add(pushDelay))
	}
	n.count++
	n.text = text
	n.newest = now
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// postDue starts the requests that are due. It returns when it must be called again, or zero. The end of a request
// also leads to a call.
func (p *pusher) postDue(ctx context.Context, now time.Time) (next time.Time) {
	if len(p.standIns) > 0 {
		p.followMembers()
	}
	watching := sync.OnceValue(p.pages.watching)
	for _, s := range p.subscriptions {
		for topic, n := range s.pending {
			if n.count == 0 || s.inFlight || p.posting[s.to.Service()] >= maxPosting {
				continue
			}
			at := later(n.notBefore, s.retryAt)
			n.isOwed = n.isOwed || s.isOwed()
			switch {
			case !n.isOwed && s.standIn.hasSent(n.newest, now):
				*n = pendingPush{}
				continue
			case !n.isOwed:
				at = now.Add(pushDelay) // to look for a sign of life again
			case !at.After(now):
				heard, visible := watching()[s.subscriber()]
				switch {
				case heard.After(n.newest) || s.Room == "" && p.ownerHasRead(ctx, topic.room):
					*n = pendingPush{}
					continue
				case !visible:
					p.post(ctx, s, topic, now)
					continue
				}
				// The page seems visible, but has sent no frame since the message. Wait until it does or counts as away.
				n.notBefore = now.Add(pushDelay)
				at = n.notBefore
			}
			if next.IsZero() || at.Before(next) {
				next = at
			}
		}
	}
	return next
}

// ownerHasRead reports whether nothing waits for the owner in a room, for example because the window shows it.
func (p *pusher) ownerHasRead(ctx context.Context, room string) bool {
	r, err := p.node.Room(ctx, room)
	if err != nil {
		return true
	}
	return r.Unread == 0 && len(r.Newcomers) == 0 && r.Waiting.Reason != chat.WaitRequest
}

// pushPayload corresponds to Note in page/src/worker.ts.
type pushPayload struct {
	notification
	Tag string `json:"tag"`
}

// post sends the pending notification of a topic on a goroutine of its own.
func (p *pusher) post(ctx context.Context, s *subscription, topic pushTopic, now time.Time) {
	n := s.pending[topic]
	sent := *n
	tag, interval := topic.room, ordinaryInterval
	if topic.important {
		tag, interval = tag+"!", importantInterval
	}
	*n = pendingPush{notBefore: now.Add(interval)}
	to := s.to
	lang := s.Lang
	sender := p.senderFor(s)
	m := webpush.Message{TTL: pushTTL, Topic: tag, Contact: contactAt(s.Origin)}
	s.inFlight = true
	p.posting[to.Service()]++
	p.posts.Go(func() {
		note := sent.text(lang, sent.count)
		// Encoding strings cannot fail.
		m.Payload, _ = json.Marshal(pushPayload{notification{
			Room:  topic.room,
			Title: markup.Cut(note.Title, maxTitleBytes),
			Text:  note.Text,
		}, tag})
		err := sender.Send(ctx, to, m)
		_ = p.do(ctx, func() error { // fails only if the server is stopping
			s.inFlight = false
			p.posting[to.Service()]--
			p.settle(ctx, s, n, sent, err)
			return nil
		})
	})
}

// settle acts on the result of posting sent. n is the topic's next notification, which a retry is merged into.
func (p *pusher) settle(ctx context.Context, s *subscription, n *pendingPush, sent pendingPush, err error) {
	temporary, retry := errors.AsType[*webpush.TemporaryError](err)
	switch {
	case errors.Is(err, webpush.ErrGone):
		p.discard(ctx, s.id)
	case retry && s.failures < maxFailures:
		delay := backoff.Delay(firstRetry, maxRetry, s.failures)
		requested := min(temporary.RetryAfter, maxRetry)
		s.retryAt = time.Now().Add(max(delay, requested))
		s.failures++
		if n.count > 0 {
			sent.count += n.count
			sent.text = n.text
			sent.newest = n.newest
		}
		*n = sent
	case retry:
		s.pushQueue = pushQueue{}
		fallthrough
	default:
		s.failures = 0
		p.warn(ctx, "push notification not delivered", err)
	}
}
