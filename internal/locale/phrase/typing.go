package phrase

// Texts about input whose conversation is not open any more.
const (
	RoomGone       = "{{.Name}} is no longer on this computer"
	RoomGoneDraft  = "This text was not sent."
	FilesOtherRoom = "The files were not attached, because you opened another conversation."
)

// Texts about files that the node does not have yet.
const (
	FileNotSent      = "Not sent. Click to see why"
	FilesNotSent     = "Some files were not sent to {{.Name}}."
	FilesNotSentHint = "Click one of them to see why, and to send them again."
	QuitUploading    = "Files for {{.Rooms}} are not sent yet. If you quit, you must attach them again."
)
