package replica

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/dag"
)

const ticketSize = 16 // bytes

// GroupSecret lets the current members and mailboxes of a room find each other in the public DHT, even if one does not
// know yet that the other was added. It is derived from the room key, which it does not reveal.
type GroupSecret struct {
	// Generation changes whenever a member or a mailbox goes. A mailbox can compute it too.
	Generation [32]byte
	// Key is zero at a node that lacks the current room key.
	Key [32]byte
}

// IsKnown reports whether the secret has its key.
func (s GroupSecret) IsKnown() bool { return s.Key != [32]byte{} }

// Ticket returns the secret by which the holder of an invite finds nodes other than the invite's author. Those nodes
// know only the invite's public key, which a removed member may know too. Ticket returns "" if s is not known.
func (s GroupSecret) Ticket(invite ordering.InviteKey) string {
	if !s.IsKnown() {
		return ""
	}
	ticket := derive(s.Key[:], "tertulia invite ticket 1", invite[:])
	return string(ticket[:ticketSize])
}

// GroupSecret returns the room's current secret. It fails only if the room has stopped.
func (r *Room) GroupSecret(ctx context.Context) (GroupSecret, error) {
	return ask(ctx, r.calls, func() GroupSecret {
		g := r.core.Graph()
		secret := GroupSecret{Generation: generation(r.keys.gone, g.Known(), g.Mailboxes())}
		if key, ok := r.keys.Current(); ok {
			secret.Key = groupKey(key, secret.Generation)
		}
		return secret
	})
}

// generation returns a hash of the latest departure of a member, and of all former members and mailboxes. The latest
// departure alone would miss a concurrent removal that sorts before it. The devices alone would miss the second removal
// of a readmitted member.
func generation(latest ordering.Key, members []dag.Member, mailboxes []dag.Mailbox) [32]byte {
	var former []ordering.DeviceKey
	for _, member := range members {
		if member.Former {
			former = append(former, member.Device)
		}
	}
	for _, mailbox := range mailboxes {
		if mailbox.Former {
			former = append(former, mailbox.Device)
		}
	}
	slices.SortFunc(former, ordering.DeviceKey.Compare)
	return hashGeneration(latest, former)
}

// hashGeneration is like generation, for a sorted list of the former members and mailboxes.
func hashGeneration(latest ordering.Key, former []ordering.DeviceKey) [32]byte {
	var e ordering.Encoder
	e.Raw(latest.Origin.Bytes())
	e.U64(latest.Seq)
	for _, d := range former {
		e.Raw(d[:])
	}
	return sha256.Sum256(e.B)
}

func groupKey(key ordering.RoomKey, generation [32]byte) [32]byte {
	return derive(key[:], "tertulia group secret 1", generation[:])
}

func derive(key []byte, purpose string, subject []byte) [32]byte {
	mac := hmac.New(sha256.New, key)
	mac.Write([]byte(purpose + "\x00"))
	mac.Write(subject)
	return [32]byte(mac.Sum(nil))
}
