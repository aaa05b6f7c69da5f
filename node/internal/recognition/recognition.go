// Package recognition lets two connected devices discover that they are in the same group, although neither has the
// other's admission (docs/protocol/members.md#recognition).
//
// That happens when two members each admit a newcomer while the other is away, and the newcomers meet. Each device sends
// one proof for each of its groups. A proof is a MAC under the group secret, so it means nothing to an outsider. A device
// that can verify a proof introduces itself, and serves entries to the sender once the sender has done the same.
package recognition

import (
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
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

// Call is the name of the request that carries the proofs, one after the other.
const Call = "recognize"

const (
	proofSize  = 16             // bytes
	maxGroups  = 64             // groups that are tried for one peer, the newest first
	paddedSize = 16 * proofSize // a request is padded to a multiple of this, to hide the number of groups

	// proveAfter leaves time for an ordinary introduction or a join, after which the peer needs no proof.
	proveAfter = 3 * time.Second
)

// Recognizer sends and verifies proofs.
type Recognizer struct {
	Host  *host.Host
	Rooms *registry.Registry
}

// PeerUp sends a newly connected peer the proofs for the groups in which it may be an unknown member.
func (rc Recognizer) PeerUp(peer ordering.DeviceKey) {
	session := rc.Host.Connections.SessionOf(peer)
	rc.Host.Go(func(ctx context.Context) {
		select {
		case <-ctx.Done():
		case <-time.After(proveAfter):
			if rc.Host.Connections.SessionOf(peer) == session {
				rc.prove(ctx, peer)
			}
		}
	})
}

func (rc Recognizer) prove(ctx context.Context, peer ordering.DeviceKey) {
	var proofs []byte
	for _, r := range rc.candidates(peer) {
		secret, _ := r.GroupSecret(ctx) // unknown if the room has stopped
		if secret.IsKnown() {
			proofs = append(proofs, proof(secret, rc.Host.Device, peer)...)
		}
	}
	if len(proofs) == 0 {
		return
	}
	padding := make([]byte, (paddedSize-len(proofs)%paddedSize)%paddedSize)
	rand.Read(padding)
	proofs = append(proofs, padding...)
	if _, err := rc.Host.Net.Mail(ctx, peer, wire.MailRequest{Call: Call, Data: proofs}); err != nil {
		rc.Host.Log.Debug("could not send the proofs of membership", "err", err)
	}
}

// Serve verifies a peer's proofs. The reply is always the same, so it tells the peer nothing.
func (rc Recognizer) Serve(ctx context.Context, peer ordering.DeviceKey, req wire.MailRequest) wire.MailReply {
	if len(req.Data) > maxGroups*proofSize {
		return wire.MailReply{}
	}
	received := slices.Collect(slices.Chunk(req.Data, proofSize))
	for _, r := range rc.candidates(peer) {
		secret, _ := r.GroupSecret(ctx) // unknown if the room has stopped
		want := proof(secret, peer, rc.Host.Device)
		matches := func(got []byte) bool { return hmac.Equal(got, want) }
		if secret.IsKnown() && slices.ContainsFunc(received, matches) {
			rc.Host.Connections.Recognize(peer, r.ID)
			r.IntroduceTo(ctx, peer) //nolint:errcheck // fails only if the room has stopped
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
		isKnown := v.Keeps(peer) || v.Former(peer)
		switch {
		case !v.Inside() || isKnown || !rc.hasAbsentMember(v):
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

// proof names both devices, so that it can be neither reflected nor replayed to a third.
func proof(secret replica.GroupSecret, from, to ordering.DeviceKey) []byte {
	mac := hmac.New(sha256.New, secret.Key[:])
	mac.Write([]byte("tertulia recognition 1\x00"))
	mac.Write(from[:])
	mac.Write(to[:])
	return mac.Sum(nil)[:proofSize]
}
