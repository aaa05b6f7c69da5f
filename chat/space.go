package chat

import "cmp"

// Space describes a node's disk usage. All sizes are in bytes.
type Space struct {
	Used, Free int64
	Rooms      []RoomSpace // the largest first
	Largest    []KeptFile  // at most MaxLargest, the largest first
	Limits     FileLimits

	// Carried is the size of the files that the node carries for other members; a partial file counts in full. CarryQuota
	// is the limit of that size, or 0 if the node carries no files.
	Carried, CarryQuota int64

	Unconverted int // percent remaining of the conversion of an earlier version's data
}

// MaxLargest is how many files a Space lists.
const MaxLargest = 20

// RoomSpace is the disk usage of one room. A file sent to several rooms counts in each.
type RoomSpace struct {
	ID, Name string
	Left     bool  // this node has left the room, so it can be deleted
	Messages int64 // an estimate
	Files    int64
	Earlier  bool // the room is the earlier part of a conversation that continues in a successor
}

// KeptFile is a locally stored attachment.
type KeptFile struct {
	Room, RoomID string
	Message      string // ID of the message it is attached to
	Name         string
	Size         int64
}

// FileLimits controls the automatic eviction of files. A node never evicts files that it sent or that no
// connected member has, except those that it only carries for other members.
type FileLimits struct {
	Days  int   // maximum days since download or last use; 0: no limit
	Bytes int64 // maximum total size, evicting the least recently used; 0: no limit

	// Carry is the quota for files that the node downloads without being asked, to pass them on to other members. It
	// is in bytes, or CarryNothing. It is 0 until the user chooses a quota, and SetFileLimits keeps the current quota
	// if it is 0.
	Carry int64
}

// Values of FileLimits.Carry.
const (
	DefaultCarry = 2_000_000_000 // bytes; the largest file fits
	CarryNothing = -1
)

// CarryQuota returns the bytes that carried files may use.
func (l FileLimits) CarryQuota() int64 { return max(0, cmp.Or(l.Carry, DefaultCarry)) }

// Clearing selects files to delete locally. Their messages remain, and the files can be downloaded again.
type Clearing struct {
	Room    string
	Message string // only this message's file; "" for all
	Force   bool   // include files that no connected member has
}

// Cleared reports how much was deleted when clearing files.
type Cleared struct {
	Files int
	Bytes int64
	Kept  int // files kept because no connected member has them
}
