package chat

import "context"

// RoomProfiles sets the picture and the description of a group. A [Node] may implement it. Both calls require an
// administrator, and return once the change is durable.
type RoomProfiles interface {
	// SetRoomDescription sets Room.Description. An empty text removes the description.
	SetRoomDescription(ctx context.Context, room, text string) error
	// SetRoomPicture sets a room's picture, or removes it if jpeg is empty. The limits are those of a profile picture.
	// View.Portraits lists the picture under the room's ID.
	SetRoomPicture(ctx context.Context, room string, jpeg []byte) error
}

// MaxDescriptionRunes is the greatest length of a room's description.
const MaxDescriptionRunes = 500

// Values of Change.New in a message of KindPortrait that changes the room instead of its author's profile picture.
const (
	RoomDescription = "description"
	RoomPicture     = "picture"
)
