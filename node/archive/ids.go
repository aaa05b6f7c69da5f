package archive

import (
	"crypto/sha256"
	"encoding/binary"
	"strconv"

	"tertulia/ordering"
)

// seqBits is the size of the numbers of messages of other programs.
const seqBits = 61

// DeviceCalled returns the key that stands for a node of which only the name is known.
func DeviceCalled(node string) ordering.DeviceKey {
	return sha256.Sum256([]byte("tertulia node v1\x00" + node))
}

// EntryOf returns the id that a message of r's Conversation has in an archive. It follows from the
// msg_id alone, so an answer finds its message without a table, even one that is imported later.
func (r *Record) EntryOf(id string) ordering.EntryID {
	seq, err := strconv.ParseUint(id, 10, seqBits)
	if err != nil || id[0] == '0' {
		h := sha256.Sum256([]byte(id))
		seq = binary.BigEndian.Uint64(h[:])>>(64-seqBits) | 1<<(seqBits-1)
	}
	return ordering.EntryID{Origin: ordering.Origin{Device: DeviceCalled(r.Node)}, Seq: seq}
}

// FileIn returns the id of r's message in its room, and the name of its file. The name is "" if it has none.
func (r *Record) FileIn() (id, name string) {
	if r.Conversation != "" {
		return r.EntryOf(r.ID).String(), r.File
	}
	if p, err := ordering.DecodePayload(r.Signed); err == nil && p.File != nil {
		return r.ID, p.File.Name
	}
	return r.ID, ""
}
