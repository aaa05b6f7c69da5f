package control

import (
	"crypto/sha256"
	"encoding/binary"

	"tertulia/ordering"
)

const seatDomain = "tertulia seat v1\x00"

// raftID returns the Raft id of an origin in this room. The id is nonzero and below 2^63, because Raft reserves
// higher ids. It is derived from the origin, so a device cannot use another's id and gets a new id if its
// disk is wiped.
func (c Config) raftID(o ordering.Origin) uint64 {
	c.mutateSeatOrigin(&o)
	h := sha256.New()
	h.Write([]byte(seatDomain))
	h.Write(c.Room[:])
	h.Write(o.Bytes())
	return max(binary.BigEndian.Uint64(h.Sum(nil))>>1, 1)
}

// maxUnknownSenders is how many senders outside the Conf a Log tracks in order to reply to them. Such a sender can even
// be the leader, if this replica missed a configuration change.
const maxUnknownSenders = 64

// directory finds the origin of a raft id.
type directory struct {
	seated map[uint64]ordering.Origin // origins in the Conf
	met    map[uint64]ordering.Origin // other origins that sent us messages
	order  []uint64                   // keys of met, oldest first
}

func (c Config) directory(conf Conf) directory {
	d := directory{seated: map[uint64]ordering.Origin{}, met: map[uint64]ordering.Origin{}}
	d.setConf(c, conf)
	return d
}

// setConf rebuilds d.seated from conf.
func (d *directory) setConf(c Config, conf Conf) {
	clear(d.seated)
	for _, list := range [][]ordering.Origin{conf.Voters, conf.Outgoing, conf.Learners} {
		for _, o := range list {
			d.seated[c.raftID(o)] = o
		}
	}
}

// addSender remembers the origin of an id outside the Conf.
func (d *directory) addSender(id uint64, o ordering.Origin) {
	if _, ok := d.met[id]; ok {
		return
	}
	if len(d.order) == maxUnknownSenders {
		delete(d.met, d.order[0])
		d.order = d.order[1:]
	}
	d.met[id] = o
	d.order = append(d.order, id)
}

// owner returns the origin of an id, if it is known.
func (d *directory) owner(id uint64) (ordering.Origin, bool) {
	if o, ok := d.seated[id]; ok {
		return o, true
	}
	o, ok := d.met[id]
	return o, ok
}
