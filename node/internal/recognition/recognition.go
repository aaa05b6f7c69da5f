// Package recognition lets two connected devices discover that they are in the same group, although neither has the
// other's admission (docs/protocol/members.md#recognition).
//
// That happens when two members each admit a newcomer while the other is away, and the newcomers meet. Each device sends
// its introduction for each of its groups, encrypted so that it means nothing to an outsider. A device that can decrypt an
// introduction, and accepts it, serves entries to the sender and introduces itself in return.
//
// The package also lets the holder of an invite discover a member that the link does not name.
package recognition

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// Call is the name of the request that carries the introductions.
const Call = "recognize"

const (
	maxGroups = 64 // groups that are tried for one peer, the newest first

	// introduceAfter leaves time for an ordinary introduction or a join, after which the peer is known.
	introduceAfter = 3 * time.Second
)

// Recognizer sends and examines encrypted introductions.
type Recognizer struct {
	Host  *host.Host
	Rooms *registry.Registry
}

// PeerUp sends a newly connected peer the introductions for the groups in which it may be an unknown member.
func (rc Recognizer) PeerUp(peer ordering.DeviceKey) {
	session := rc.Host.Connections.SessionOf(peer)
	rc.Host.Go(func(ctx context.Context) {
		select {
		case <-ctx.Done():
		case <-time.After(introduceAfter):
			if rc.Host.Connections.SessionOf(peer) == session {
				rc.introduce(ctx, peer)
			}
		}
	})
}

func (rc Recognizer) introduce(ctx context.Context, peer ordering.DeviceKey) {
	req := newRequest(rc.Host.Device, peer)
	for _, r := range rc.candidates(peer) {
		if r.View().Former(peer) { // the peer holds an old room key, and must not learn of a newcomer
			continue
		}
		if key, runs := r.Introduction(ctx); len(runs) > 0 {
			req.add(key, runs)
			rc.addForPeople(ctx, req, r, runs)
		}
	}
	if req.isEmpty() {
		return
	}
	if _, err := rc.Host.Net.Mail(ctx, peer, wire.MailRequest{Call: Call, Data: req.encode()}); err != nil {
		rc.Host.Log.Debug("could not send the introductions", "err", err)
	}
}

// addForPeople adds an introduction for each absent person who may have missed a departure. A new device of that person lacks
// the current room key.
func (rc Recognizer) addForPeople(ctx context.Context, req *request, r *replica.Room, runs []ordering.Run) {
	past, _ := r.PastSecrets(ctx) // fails only if the room has stopped
	for _, addressee := range r.Addressees(past.Unaware) {
		if key, err := r.PersonalIntroductionKey(rc.Host.Key, addressee); err == nil {
			req.add(key, runs)
		}
	}
}

// keysFor returns the keys with which peer may have encrypted its introduction. The peer uses an older room key if it does not
// know of a departure yet.
func keysFor(r *replica.Room, peer ordering.DeviceKey) []replica.IntroductionKey {
	keys := r.IntroductionKeys()
	if own := r.AddresseeKey(); own != nil {
		if key, err := r.PersonalIntroductionKey(own, peer); err == nil {
			keys = append(keys, key)
		}
	}
	return keys
}

// Serve examines a peer's introductions. The reply is always the same, so it tells the peer nothing.
func (rc Recognizer) Serve(ctx context.Context, peer ordering.DeviceKey, mail wire.MailRequest) wire.MailReply {
	req, isValid := decodeRequest(peer, rc.Host.Device, mail.Data)
	if !isValid {
		return wire.MailReply{}
	}
	for _, r := range rc.candidates(peer) {
		for _, key := range keysFor(r, peer) {
			if runs := req.find(key); len(runs) > 0 {
				r.Recognize(ctx, peer, runs)
				break
			}
		}
	}
	return wire.MailReply{}
}

// candidates returns the rooms in which peer may be a member whose admission this node lacks, the groups first. Only an absent
// member can have admitted somebody unnoticed. In a direct conversation, each person may have linked a device.
func (rc Recognizer) candidates(peer ordering.DeviceKey) (rooms []*replica.Room) {
	var direct []*replica.Room
	for _, r := range slices.Backward(rc.Rooms.All()) {
		v := r.View()
		switch {
		case !v.Inside() || v.Keeps(peer) || !rc.hasAbsentMember(v):
		case !v.Private():
			rooms = append(rooms, r)
		case v.Pair.Kind == chat.Direct && !v.Bars(peer):
			direct = append(direct, r)
		}
	}
	rooms = append(rooms, direct...)
	return rooms[:min(len(rooms), maxGroups)]
}

func (rc Recognizer) hasAbsentMember(v *roomview.View) bool {
	for d, isMember := range v.Member {
		if isMember && d != rc.Host.Device && !v.IsOnline(d) {
			return true
		}
	}
	return false
}
