package chat

// Space says what takes the disk of a node. All sizes are in bytes.
type Space struct {
	Used, Free int64
	Rooms      []RoomSpace // the largest first
	Largest    []KeptFile  // at most MaxLargest, the largest first
	Limits     FileLimits

	Unconverted int // percent of the work that is left while the messages of an earlier version are converted
}

// MaxLargest is how many files a Space lists.
const MaxLargest = 20

// RoomSpace is what one room takes. A file that was sent to several rooms counts in each.
type RoomSpace struct {
	ID, Name string
	Left     bool  // this node has left the room, so it can be deleted
	Messages int64 // an estimate
	Files    int64
}

// KeptFile is a file that is on the disk.
type KeptFile struct {
	Room, RoomID string
	Message      string // the ID of the message that it comes with
	Name         string
	Size         int64
}

// FileLimits say when a node clears files by itself. It keeps those that it has sent, and those that no connected
// member has.
type FileLimits struct {
	Days  int   // since a file came or was last read; 0: no limit
	Bytes int64 // of all files; the one that was unused for longest goes first; 0: no limit
}

// Clearing says which files are taken off the disk. Their messages stay, and they can be fetched again.
type Clearing struct {
	Room    string
	Message string // only the file of this one; "": all
	Force   bool   // also those that no connected member has
}

// Cleared is what has come of clearing files.
type Cleared struct {
	Files int
	Bytes int64
	Kept  int // files that stay since no connected member has them
}
