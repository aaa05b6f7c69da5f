package phrase

// Texts of the actions that the window and the owner's page share.
const (
	ActionGone        = "This is no longer possible, because something has changed."
	ActionChoose      = "Choose from the list first."
	ActionPrint       = "Print the code for phones"
	ActionBackupLarge = "The backup is larger than {{.Size}}, which is too much for a browser. Make it on the computer, with: tertulia backup FILE"
	BackupOnlyThere   = "A backup contains all keys of your computer, so it can be made only there: in the window, or on the page that the command “tertulia open” shows."
)
