package archive

import (
	"crypto/sha256"
	"encoding/binary"
	"strconv"

	"tertulia/ordering"
)

// seqBits is the width of the sequence numbers given to messages imported from other programs.
const seqBits = 61

// DeviceCalled derives a placeholder device key from the name of an imported node.
func DeviceCalled(node string) ordering.DeviceKey {
	return sha256.Sum256([]byte("tertulia node v1\x00" + node))
}

// EntryOf returns the archive's entry id for a msg_id in r's Conversation. The mapping is deterministic, so a
// reply can refer to its target without a lookup table, even if the target is imported later.
func (r *Record) EntryOf(id string) ordering.EntryID {
	seq, err := strconv.ParseUint(id, 10, seqBits)
	if err != nil || id[0] == '0' {
		h := sha256.Sum256([]byte(id))
		seq = binary.BigEndian.Uint64(h[:])>>(64-seqBits) | 1<<(seqBits-1)
	}
	return ordering.EntryID{Origin: ordering.Origin{Device: DeviceCalled(r.Node)}, Seq: seq}
}

// FileIn returns the message's id within its room and the name of its attachment, or "" for no attachment.
func (r *Record) FileIn() (id, name string) {
	if r.Conversation != "" {
		return r.EntryOf(r.ID).String(), r.File
	}
	if p, err := ordering.DecodePayload(r.Signed); err == nil && p.File != nil {
		return r.ID, p.File.Name
	}
	return r.ID, ""
}
