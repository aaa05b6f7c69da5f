package chat

// Limits of a profile picture, which is a square JPEG.
const (
	MaxPortraitSide  = 160 // pixels
	MaxPortraitBytes = 16 << 10
)

// Portrait identifies the current version of a person's profile picture.
type Portrait struct {
	Person  string // as Person.ID
	Version int64  // increases with each new picture
	Mine    bool   // the person is View.Username
}
