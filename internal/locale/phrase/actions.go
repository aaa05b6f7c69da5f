package phrase

// Texts of the actions that the window and the owner's page share.
const (
	ActionGone        = "This is no longer possible, because something has changed."
	ActionChoose      = "Choose from the list first."
	ActionPrint       = "Print the code for phones"
	ActionBackupLarge = "The backup is larger than {{.Size}}, which is too much for a browser. Make it on the computer, with: tertulia backup FILE"
)
