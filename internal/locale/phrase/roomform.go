package phrase

// The form of a group, and buttons of the main view.
const (
	EditRoom      = "Edit conversation"
	PictureChoose = "Choose a picture"
	CropHint      = "Drag the picture to move it. The slider enlarges it."
	ToReaction    = "Go to a reaction to your message"
	NearbyButton  = "Nearby"
)
