package rendezvous

import (
	"crypto/ed25519"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"time"

	"golang.org/x/crypto/curve25519"

	"tertulia/internal/x25519"
	"tertulia/ordering"
)

// keyLifetime is how long a channel keeps one slot in the DHT, and how long a node keeps one inbox.
const keyLifetime = 24 * time.Hour

// derive returns the key for one purpose. For each purpose, the parts of the context have fixed lengths.
func derive(secret []byte, purpose string, context ...[]byte) [32]byte {
	mac := hmac.New(sha256.New, secret)
	mac.Write([]byte("tertulia rendezvous 1 " + purpose + "\x00"))
	for _, part := range context {
		mac.Write(part)
	}
	return [32]byte(mac.Sum(nil))
}

// channelKey is the secret that the two sides of a channel share.
type channelKey [32]byte

// key returns the channel's secret. It fails if the device of a Member channel is not a valid public key.
func (c Channel) key(own ed25519.PrivateKey) (channelKey, error) {
	switch c.Role {
	case Host:
		return derive(c.Secret[:], "invite", own.Public().(ed25519.PublicKey)), nil
	case Guest:
		return derive(c.Secret[:], "invite", c.Device[:]), nil
	case Group, Reader, Seeker:
		return derive(c.Secret[:], "group"), nil
	case Writer:
		return derive(c.Device[:], "notes"), nil
	case Addressee:
		addressee := deviceOf(ed25519.NewKeyFromSeed(c.Secret[:]))
		return derive(addressee[:], "notes"), nil
	case Member:
	}
	public, err := x25519.Public(c.Device)
	if err != nil {
		return channelKey{}, err
	}
	shared, err := curve25519.X25519(x25519.Private(own)[:], public[:])
	return derive(shared, "pair"), err
}

// inviteTag tells a host which of its invites a guest is using.
type inviteTag [4]byte

func (c Channel) tag() inviteTag {
	hash := derive(c.Secret[:], "tag")
	return inviteTag(hash[:])
}

// periodAt returns the start of the period that contains t. Each channel changes its slot at another time of day, so
// that the lookups of a node are spread out.
func (k channelKey) periodAt(t time.Time) time.Time {
	random := derive(k[:], "phase")
	phase := time.Duration(binary.BigEndian.Uint64(random[:]) % uint64(keyLifetime))
	return t.Add(-phase).Truncate(keyLifetime).Add(phase)
}

// nearestOtherPeriod returns the previous period during the first half of the period at t, and then the next one.
func (k channelKey) nearestOtherPeriod(t time.Time) time.Time {
	period := k.periodAt(t)
	if t.Sub(period) < keyLifetime/2 {
		return period.Add(-keyLifetime)
	}
	return period.Add(keyLifetime)
}

// forPeriod returns the keys of the period that starts at the given time.
func (k channelKey) forPeriod(start time.Time) periodKeys {
	period := binary.BigEndian.AppendUint64(nil, uint64(start.Unix()))
	return periodKeys{slot: derive(k[:], "slot", period), cipher: derive(k[:], "cipher", period)}
}

// periodKeys are the keys of a channel during one period.
type periodKeys struct {
	slot   [32]byte // seed of the mainline.Slot
	cipher [32]byte // encrypts the announcements
}

// inboxKey is the random secret that locates a node's inbox. Knowing it is the permission to call that node.
type inboxKey [16]byte

func (k inboxKey) slot() [32]byte { return derive(k[:], "inbox") }

// probe is the packet that tests a path between two nodes. Its first byte is 0, which no QUIC packet starts with.
type probe [17]byte

// newProbe returns the probe that a device with the inbox from sends to the node with the inbox to.
func newProbe(sender ordering.DeviceKey, from, to inboxKey) (p probe) {
	token := derive(to[:], "probe", sender[:], from[:])
	copy(p[1:], token[:])
	return p
}
