package phrase

// Texts about input whose conversation is not open any more.
const (
	RoomGone      = "The conversation {{.Name}} is no longer in your list"
	RoomGoneWhy   = "You left it outside this window, for example on another of your computers. If this computer still has a copy, you can delete that under Storage in the settings."
	RoomGoneDraft = "This text was not sent."
)

// Texts about files that the node does not have yet.
const (
	FileNotSent      = "Not sent. Click to review"
	FilesNotSent     = "Some files were not sent to {{.Name}}."
	FilesNotSentHint = "Click one of the files in that conversation to review and send them."
	QuitUploading    = "Files for {{.Rooms}} are not sent yet. If you quit, you must attach them again."
)

// Texts about typing in a conversation that has no composer.
const (
	CannotWriteHere = "You cannot write in this conversation now."
	TypedIsDraft    = "What you type is kept as a draft. Accept the request to send it."
)

// Texts of the list of keyboard shortcuts.
const (
	KeysNeedNoDialog = "Shortcuts do not work while a dialog or a menu is open. Press Esc to close it."
)
