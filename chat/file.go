package chat

// File is a file that comes with a message.
type File struct {
	Name  string // it can be saved under this name on every system
	Type  string // as in "image/png", by its first bytes
	Size  int64  // bytes
	ID    string // 64 hex digits, by what the file is
	State FileState
	Here  int64 // bytes that this node has

	Failure FileFailure // with FileFailed

	// Arriving goes with FileComing: a member is sending the file, or the file waits behind others that are being sent.
	Arriving bool

	// Unfetched is set in an own message while no other person and no mailbox is known to have all of the file. The
	// message then does not count as read, whoever has seen it.
	Unfetched bool

	// Of a picture, as its sender tells: its size in pixels as it is shown, and a blurred preview. They are zero if
	// the sender did not tell.
	Width, Height int
	Blur          string // package picture draws it
}

// FileState says where a file is.
type FileState string

// A small file comes by itself, others when somebody asks for them.
const (
	FileHere      FileState = "here"
	FileComing    FileState = "loading"
	FileElsewhere FileState = "waiting"
	FileFailed    FileState = "failed" // it is tried again when somebody asks for it
)

// FileFailure says why a file could not be fetched.
type FileFailure string

// The failures. A file that no member has now does not fail: it comes later.
const (
	FileDiskFull FileFailure = "disk-full"
	FileDisk     FileFailure = "disk"    // the disk does not take it for another reason
	FileInvalid  FileFailure = "invalid" // its message gives a wrong size
)

// FileOptions say how a file is sent.
type FileOptions struct {
	KeepMetadata bool // a photo or film keeps its place, time and camera

	// Uncleaned, unless it is nil, is set when the file has been added. It stays "" with KeepMetadata.
	Uncleaned *Uncleaned
}

// Uncleaned says why a photo or film may still tell its place, time or camera. It is "" for one that does not, and
// for other files.
type Uncleaned string

// The reasons. A later version may have more.
const (
	UncleanedFormat  Uncleaned = "format"  // files of its kind cannot be cleaned
	UncleanedDamaged Uncleaned = "damaged" // it is cut short, or its structure is wrong
	UncleanedPart    Uncleaned = "part"    // it needs a part that cannot be checked, such as subtitles
)

// Values of RoomSettings.FetchBelow.
const (
	DefaultFetchBelow = 8 << 20 // bytes
	FetchNothing      = -1
)
