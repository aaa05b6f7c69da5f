package mailbox

import (
	"encoding/binary"
	"encoding/hex"

	"tertulia/ordering"
)

// EntryID is the id of an entry in JSON: device, instance and a big-endian seq, in hex.
type EntryID ordering.EntryID

// MarshalText implements encoding.TextMarshaler.
func (id EntryID) MarshalText() ([]byte, error) {
	b, err := binary.Append(nil, binary.BigEndian, id)
	return hex.AppendEncode(nil, b), err
}

// UnmarshalText implements encoding.TextUnmarshaler.
func (id *EntryID) UnmarshalText(text []byte) error {
	b, err := hex.AppendDecode(nil, text)
	if err != nil || len(b) != binary.Size(id) {
		return Malformed
	}
	_, err = binary.Decode(b, binary.BigEndian, id)
	return err
}
