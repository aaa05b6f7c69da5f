package replica

import (
	"context"
	"crypto/hmac"
	"maps"
	"slices"
	"sync"
	"time"

	"tertulia/node/internal/host"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// A link names only the members that were online when it was made. If those are off, its holder asks the connected peers whether
// they know the invite (docs/protocol/members.md#unnamed).

// InviteCall is the name of the request by which the holder of a link looks for members that the link does not name.
const InviteCall = "knows-invite"

const (
	inviteCallTimeout  = 5 * time.Second
	inviteCallInterval = 10 * time.Minute // for one connection, because the invite may reach the peer later
)

// InviteProofs returns the data of an [InviteCall] from guest to member, and the data of the reply. Both mean nothing to a
// device that does not know the invite.
func InviteProofs(key ordering.InviteKey, guest, member ordering.DeviceKey) (request, reply []byte) {
	pair := slices.Concat(guest[:], member[:])
	ofGuest, ofMember := derive(key[:], "tertulia invite guest 1", pair), derive(key[:], "tertulia invite member 1", pair)
	return ofGuest[:], ofMember[:]
}

// askAnyMember makes one join attempt. If no member that l names is reachable, it also asks the unnamed ones.
func (j *joining) askAnyMember(
	ctx context.Context,
	l invite.Link,
	unnamed *unnamedMembers,
) (wire.JoinReply, ordering.DeviceKey, error) {
	if v := j.View(); v.Private() || v.Removed || v.SeeksNewAdmission() { // not every member can admit this device
		return j.askOnce(ctx, l, false)
	}
	reply, via, err := j.askOnce(ctx, l, false, unnamed.found(l)...)
	if err != nil && unnamed.search(ctx, l) {
		return j.askOnce(ctx, l, false, unnamed.found(l)...)
	}
	return reply, via, err
}

// unnamedMembers finds the members that a link does not name. One goroutine owns it.
type unnamedMembers struct {
	host  *host.Host
	calls map[ordering.DeviceKey]inviteCall // the last call to each connected peer
}

type inviteCall struct {
	invite   ordering.InviteKey
	session  uint64
	at       time.Time
	isMember bool
}

// found returns the connected peers that have proved to know the invite of l.
func (u *unnamedMembers) found(l invite.Link) (members []ordering.DeviceKey) {
	for d, call := range u.calls {
		if call.isMember && call.invite == l.PublicKey() && call.session == u.host.Connections.SessionOf(d) {
			members = append(members, d)
		}
	}
	return members
}

// search calls the connected peers that were not asked recently, and reports whether one of them knows the invite of l.
func (u *unnamedMembers) search(ctx context.Context, l invite.Link) (isNew bool) {
	ctx, cancel := context.WithTimeout(ctx, inviteCallTimeout)
	defer cancel()
	peers := u.host.Connections.Where(func(host.Peer) bool { return true })
	key := l.PublicKey()
	maps.DeleteFunc(u.calls, func(d ordering.DeviceKey, call inviteCall) bool {
		isOutdated := !call.isMember && time.Since(call.at) >= inviteCallInterval
		return isOutdated || call.invite != key || call.session != peers[d].Session
	})
	maps.DeleteFunc(peers, func(d ordering.DeviceKey, _ host.Peer) bool {
		_, wasAsked := u.calls[d]
		return wasAsked || slices.ContainsFunc(l.Peers, func(named invite.Peer) bool { return named.Device == d })
	})
	var mu sync.Mutex // guards u.calls and isNew
	var calls sync.WaitGroup
	for d, peer := range peers {
		calls.Go(func() {
			isMember := u.knowsInvite(ctx, d, key)
			mu.Lock()
			defer mu.Unlock()
			u.calls[d] = inviteCall{invite: key, session: peer.Session, at: time.Now(), isMember: isMember}
			isNew = isNew || isMember
		})
	}
	calls.Wait()
	return isNew
}

func (u *unnamedMembers) knowsInvite(ctx context.Context, d ordering.DeviceKey, key ordering.InviteKey) bool {
	request, want := InviteProofs(key, u.host.Device, d)
	reply, err := u.host.Net.Mail(ctx, d, wire.MailRequest{Call: InviteCall, Data: request})
	return err == nil && hmac.Equal(reply.Data, want)
}
