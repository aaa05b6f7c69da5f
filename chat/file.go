package chat

import (
	"io"
	"time"
)

// File is a message attachment.
type File struct {
	Name  string // a valid file name on every operating system
	Type  string // MIME type detected from the content, such as "image/png"
	Size  int64  // bytes
	ID    string // content-derived ID, 64 hex digits
	State FileState
	Here  int64 // bytes stored locally so far

	Failure FileFailure // set if State is FileFailed

	// Arriving applies to FileComing. It reports that a member is sending the file, or that the file is
	// queued behind active transfers.
	Arriving bool

	// Unfetched is set on the user's own message until another person or a mailbox is known to have the
	// complete file. Until then the message does not count as read, even if it has been seen.
	Unfetched bool

	// Width and Height are a picture's display size in pixels, as claimed by the sender, or zero if unknown.
	Width, Height int
	Blur          string // the sender's blurred preview, if any; see package picture

	// Duration and Waveform are set for a voice message, as claimed by the sender. Each byte of Waveform is the loudness of one of the equal parts of the
	// recording, from 0 to 255.
	Duration time.Duration
	Waveform string
}

// TempWriter marks a destination of ReadFile whose content the caller discards if the call fails, such as a temporary
// file. ReadFile may then write the verified start of a file while the rest is still being downloaded.
type TempWriter struct{ io.Writer }

// FileState is the download state of a file.
type FileState string

// The download states. Small files are downloaded automatically, others on request. A file that the node carries for
// other members is FileElsewhere until it is complete.
const (
	FileHere      FileState = "here"
	FileComing    FileState = "loading"
	FileElsewhere FileState = "waiting"
	FileFailed    FileState = "failed" // retried on the next request
)

// FileFailure says why a file could not be fetched.
type FileFailure string

// The failure reasons. If no member currently has the file, the download waits instead of failing.
const (
	FileDiskFull FileFailure = "disk-full"
	FileDisk     FileFailure = "disk"    // any other disk error
	FileInvalid  FileFailure = "invalid" // the message states a wrong size
)

// FileOptions configures how a file is sent.
type FileOptions struct {
	KeepMetadata bool // keep the location, time and camera data of a photo or video
	Voice        bool // send a WAV or Ogg Opus file as a voice message

	// Uncleaned, if not nil, receives the reason why metadata could not be removed once the file is added. It
	// stays "" with KeepMetadata.
	Uncleaned *Uncleaned
}

// Uncleaned is the reason why a photo or video may still contain location, time or camera metadata. It is ""
// for cleaned media and for other files.
type Uncleaned string

// The reasons. A later version may have more.
const (
	UncleanedFormat  Uncleaned = "format"  // the file format is not supported
	UncleanedDamaged Uncleaned = "damaged" // the file is truncated or malformed
	UncleanedPart    Uncleaned = "part"    // a required part, such as subtitles, cannot be checked
)

// Values of RoomSettings.FetchBelow.
const (
	DefaultFetchBelow = 8 << 20 // bytes
	FetchNothing      = -1
)
