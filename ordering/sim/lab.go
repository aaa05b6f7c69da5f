package sim

import (
	"bytes"
	"crypto/ed25519"
	"fmt"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/room"
)

// invite is the invite key in the genesis of every simulated room.
var invite = ordering.InviteKey{1}

// Lab runs simulations and caches the expensive data they share: keys, genesis entries and client stamps. It
// holds no per-world state. It is not safe for concurrent use.
type Lab struct {
	devices []ed25519.PrivateKey
	people  []ed25519.PrivateKey
	stamps  map[stampKey]*ordering.Stamp
	geneses map[genesisKey]ordering.Verified
}

// stampKey is the key of a cached client stamp.
type stampKey struct {
	room   ordering.RoomID
	node   ordering.DeviceKey
	person int
	text   string
}

// genesisKey is the key of a cached genesis entry.
type genesisKey struct {
	creator, number int
	mode            ordering.Mode
}

// maxStamps is the size at which a Lab clears its stamp cache.
const maxStamps = 100_000

// NewLab returns a Lab with deterministic keys.
func NewLab() *Lab {
	l := &Lab{stamps: make(map[stampKey]*ordering.Stamp), geneses: make(map[genesisKey]ordering.Verified)}
	for i := range maxScriptNodes {
		l.devices = append(l.devices, keyOf(byte(1+i)))
	}
	for i := range 3 {
		l.people = append(l.people, keyOf(byte(101+i)))
	}
	return l
}

// keyOf derives a deterministic key from b.
func keyOf(b byte) ed25519.PrivateKey {
	return ed25519.NewKeyFromSeed(bytes.Repeat([]byte{b}, ed25519.SeedSize))
}

func nodeName(number int) string { return fmt.Sprintf("node%d", number) }

// origin returns the origin of node i in its nth instance, counted from 0.
func (l *Lab) origin(i, instance int) ordering.Origin {
	o := ordering.Origin{Instance: ordering.Instance{byte(1 + instance)}}
	copy(o.Device[:], l.devices[i].Public().(ed25519.PublicKey))
	return o
}

// genesis returns the genesis entry and ID of the room created by the node with index creator. They depend
// only on the arguments, not on the seed.
func (l *Lab) genesis(creator, number int, mode ordering.Mode) (ordering.Verified, ordering.RoomID) {
	k := genesisKey{creator, number, mode}
	g, ok := l.geneses[k]
	if !ok {
		content := ordering.Genesis{Name: "room", Mode: mode, NodeName: nodeName(number), Invite: invite}
		g = room.Found(l.origin(creator, 0), l.devices[creator], content, time.Unix(1_000_000, 0))
		l.geneses[k] = g
	}
	return g, ordering.RoomID(g.Run().Last().Hash())
}

// stamp returns person's client signature for submitting text to node.
func (l *Lab) stamp(r ordering.RoomID, node ordering.DeviceKey, person int, text string) *ordering.Stamp {
	k := stampKey{r, node, person, text}
	s, ok := l.stamps[k]
	if !ok {
		if len(l.stamps) >= maxStamps {
			clear(l.stamps)
		}
		s = ordering.SignClient(l.people[person], r, 0, node, text, []byte(text))
		l.stamps[k] = s
	}
	return s
}
