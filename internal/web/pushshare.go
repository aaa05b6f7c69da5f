package web

import (
	"bytes"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/web/webpush"
	"tertulia/ordering"
)

// Under chat.RulePhones, a member passes its subscriptions and its VAPID key to the other members. While it is offline,
// one of them sends its notifications. A subscription thus has one sender at a time.

const (
	// sendingTime is how long a member must have lived after a message to have sent its notifications.
	sendingTime = 2 * time.Second
	// maxHandoverWait limits how long a stand-in keeps a notification without a sign of life from the member. It covers
	// the time that is needed to notice that the member has gone.
	maxHandoverWait = time.Minute
	// catchUpTime is how long old messages may keep arriving after a member or a mailbox has come online.
	catchUpTime = 30 * time.Second
	// clockSlack allows for a message that was on its way when the connection was made.
	clockSlack = 2 * time.Second
)

// sharedSubscriptions is the format of chat.MemberPush.Data.
type sharedSubscriptions struct {
	Key     []byte                // the private VAPID key, which is useless without a subscription
	Records map[string]pushRecord // by id
}

// standInKey identifies another member's subscriptions in one room.
type standInKey struct{ room, peerID string }

// standIn is the state of this node as the substitute for one member in one room.
type standIn struct {
	data    []byte // from which the subscriptions were read
	sender  *webpush.Sender
	isDue   bool
	heardAt time.Time
}

// shareSubscriptions gives the node its own subscriptions of the shared rooms, if they may have changed.
func (p *pusher) shareSubscriptions(ctx context.Context) {
	maps.DeleteFunc(p.published, func(room string, _ bool) bool {
		_, isShared := p.shared[room]
		return !isShared
	})
	for room := range p.shared {
		if !p.published[room] {
			p.node.SharePush(ctx, room, p.encodeShared(room))
			p.published[room] = true
		}
	}
}

// encodeShared returns the newest of a room's own subscriptions that fit into a notice, or nil if there are none.
func (p *pusher) encodeShared(room string) []byte {
	var own []*subscription
	for _, s := range p.subscriptions {
		if s.Room == room && s.standIn == nil {
			own = append(own, s)
		}
	}
	slices.SortFunc(own, func(a, b *subscription) int { return b.Since.Compare(a.Since) })
	for len(own) > 0 {
		shared := sharedSubscriptions{Key: p.sender.PrivateKey(), Records: make(map[string]pushRecord, len(own))}
		for _, s := range own {
			record := s.pushRecord
			record.Browser = "" // only this node needs it
			shared.Records[s.id] = record
		}
		data, _ := json.Marshal(shared) // each record has been encoded before
		if len(data) <= ordering.MaxPush {
			return data
		}
		own = own[:len(own)*9/10]
	}
	return nil
}

// followMembers brings the subscriptions of other members in line with what the node knows of them.
func (p *pusher) followMembers() {
	p.shared = p.node.SharedPush()
	if len(p.shared)+len(p.standIns) == 0 {
		return
	}
	current := make(map[standInKey]bool)
	for room, shared := range p.shared {
		for _, member := range shared.Members {
			key := standInKey{room, member.PeerID}
			current[key] = true
			p.followMember(key, member)
		}
	}
	for key, in := range p.standIns {
		if !current[key] {
			maps.DeleteFunc(p.subscriptions, func(_ string, s *subscription) bool { return s.standIn == in })
			delete(p.standIns, key)
		}
	}
}

func (p *pusher) followMember(key standInKey, member chat.MemberPush) {
	in := p.standIns[key]
	if in == nil {
		in = &standIn{}
		p.standIns[key] = in
	}
	in.isDue = member.IsDue
	in.heardAt = member.HeardAt
	if bytes.Equal(in.data, member.Data) {
		return
	}
	in.data = member.Data
	listed := p.adopt(key, in)
	maps.DeleteFunc(p.subscriptions, func(id string, s *subscription) bool { return s.standIn == in && !listed[id] })
}

// adopt adds or updates the valid subscriptions in in.data, and returns their ids.
func (p *pusher) adopt(key standInKey, in *standIn) map[string]bool {
	var shared sharedSubscriptions
	if json.Unmarshal(in.data, &shared) != nil {
		return nil
	}
	sender, err := p.sender.WithKey(shared.Key)
	if err != nil {
		return nil
	}
	in.sender = sender
	listed := make(map[string]bool)
	for id, record := range shared.Records {
		to, err := record.Parse()
		if err != nil || record.Room != key.room || record.Local {
			continue
		}
		id = key.room + "/" + key.peerID + "/" + id // it cannot replace one of this node's own
		s := p.subscriptions[id]
		if s == nil {
			s = &subscription{id: id, standIn: in}
			p.subscriptions[id] = s
		}
		s.pushRecord = record
		s.to = to
		listed[id] = true
	}
	return listed
}

// isCatchingUp reports whether m was written while this node was not connected, so that another member has sent its
// notifications.
func (p *pusher) isCatchingUp(room string, m *chat.Message) bool {
	shared, isShared := p.shared[room]
	return isShared && shared.ConnectedFor < catchUpTime && time.Since(m.Time) > shared.ConnectedFor+clockSlack
}

// isOwed reports whether this node must notify s now.
func (s *subscription) isOwed() bool { return s.standIn == nil || s.standIn.isDue }

// hasSent reports whether the member has sent the notification of a message that arrived at the given time, or another
// stand-in has.
func (in *standIn) hasSent(arrived, now time.Time) bool {
	return in.heardAt.Sub(arrived) > sendingTime || now.Sub(arrived) > maxHandoverWait
}

// senderFor returns the sender whose key s is bound to.
func (p *pusher) senderFor(s *subscription) *webpush.Sender {
	if s.standIn != nil {
		return s.standIn.sender
	}
	return p.sender
}
