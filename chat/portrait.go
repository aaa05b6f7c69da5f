package chat

// Limits of a profile picture, which is a square JPEG.
const (
	MaxPortraitSide  = 160 // pixels
	MaxPortraitBytes = 16 << 10
)

// Portrait says that a person has a profile picture.
type Portrait struct {
	Person  string // as Person.ID
	Version int64  // rises with each picture that the person chooses
	Mine    bool   // the person is View.Username
}
