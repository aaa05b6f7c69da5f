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

// AnswerInviteCall returns the reply to an [InviteCall] from guest, or nil. It answers for a revoked or expired invite only if
// the guest has made a request with it. A removed person knows such invites, and must not learn who is a member.
func (r *Room) AnswerInviteCall(ctx context.Context, guest ordering.DeviceKey, request []byte) []byte {
	keys, _ := ask(ctx, r.calls, func() (keys []ordering.InviteKey) { // none if the room has stopped
		for _, i := range r.core.Graph().UnrevokedInvites() {
			if i.ExpiresMS == 0 || r.Host.Now().UnixMilli() < i.ExpiresMS {
				keys = append(keys, i.Key)
			}
		}
		for _, x := range r.requests.book.byKey {
			if x.Device == guest {
				keys = append(keys, x.Invite)
			}
		}
		return keys
	})
	for _, key := range keys {
		if want, reply := InviteProofs(key, guest, r.Host.Device); hmac.Equal(request, want) {
			return reply
		}
	}
	return nil
}

// askAnyMember makes one join attempt, at the members that l names and at the unnamed ones.
func (j *joining) askAnyMember(
	ctx context.Context,
	l invite.Link,
	unnamed *unnamedMembers,
) (wire.JoinReply, ordering.DeviceKey, error) {
	if v := j.View(); v.Private() || v.SeeksNewAdmission() { // not every member can admit this device
		return j.askOnce(ctx, l, false)
	}
	// Remember the members that have answered. They stop answering the call once this device has been admitted and removed.
	found := slices.Clone(*j.found.Load())
	for _, d := range unnamed.search(ctx, l) {
		if !slices.Contains(found, d) {
			found = append(found, d)
		}
	}
	j.found.Store(&found)
	connected := slices.DeleteFunc(slices.Clone(found), j.Host.Connections.Silent)
	return j.askOnce(ctx, l, false, connected...)
}

// UnnamedMembers returns the members that this device has found while joining, and that its link does not name. The caller must
// not modify the result.
func (r *Room) UnnamedMembers() []ordering.DeviceKey { return *r.joining.found.Load() }

// unnamedMembers finds the members that a link does not name. One goroutine owns it.
type unnamedMembers struct {
	host  *host.Host
	calls map[ordering.DeviceKey]inviteCall // the last completed call to each connected peer
}

type inviteCall struct {
	invite   ordering.InviteKey
	session  uint64
	at       time.Time
	isMember bool
}

// search calls the connected peers that were not asked recently, and returns all that have proved to know the invite of l.
func (u *unnamedMembers) search(ctx context.Context, l invite.Link) (members []ordering.DeviceKey) {
	peers := u.host.Connections.Where(func(p host.Peer) bool { return !p.Vital.Suspected })
	key := l.PublicKey()
	maps.DeleteFunc(u.calls, func(d ordering.DeviceKey, call inviteCall) bool {
		isOutdated := !call.isMember && time.Since(call.at) >= inviteCallInterval
		return isOutdated || call.invite != key || call.session != peers[d].Session
	})
	maps.DeleteFunc(peers, func(d ordering.DeviceKey, _ host.Peer) bool {
		_, wasAsked := u.calls[d]
		return wasAsked || slices.ContainsFunc(l.Peers, func(named invite.Peer) bool { return named.Device == d })
	})
	u.call(ctx, peers, key)
	for d, call := range u.calls {
		if call.isMember {
			members = append(members, d)
		}
	}
	return members
}

// call sends an [InviteCall] to each of the peers, and records the results of the calls that end in time.
func (u *unnamedMembers) call(ctx context.Context, peers map[ordering.DeviceKey]host.Peer, key ordering.InviteKey) {
	ctx, cancel := context.WithTimeout(ctx, inviteCallTimeout)
	defer cancel()
	var mu sync.Mutex // guards u.calls
	var calls sync.WaitGroup
	for d, peer := range peers {
		calls.Go(func() {
			request, want := InviteProofs(key, u.host.Device, d)
			reply, err := u.host.Net.Mail(ctx, d, wire.MailRequest{Call: InviteCall, Data: request})
			if ctx.Err() != nil {
				return
			}
			isMember := err == nil && hmac.Equal(reply.Data, want)
			mu.Lock()
			defer mu.Unlock()
			u.calls[d] = inviteCall{invite: key, session: peer.Session, at: time.Now(), isMember: isMember}
		})
	}
	calls.Wait()
}
