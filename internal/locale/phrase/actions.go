package phrase

// Texts of the actions that the window and the owner's page share.
const (
	ActionGone        = "This is no longer possible, because something has changed."
	ActionChoose      = "Choose from the list first."
	ActionPrint       = "Print the code for phones"
	ActionBackupLarge = "The backup is larger than {{.Size}}, which is too much for a browser. Make it in a terminal, with Tertulia’s command “backup FILE”."
	BackupOnlyThere   = "A backup contains all keys of your computer, so it can be made only there: in the window, or on the page that Tertulia’s command “open” shows."
	BackupRestoreHow  = "To restore a backup, quit Tertulia and run these commands with a new FOLDER:\ntertulia restore FILE --data FOLDER\ntertulia open --data FOLDER\nFrom then on, start it with the second one. On macOS and Windows, type “tertulia-headless” for “tertulia”."
	BackupAdvice      = "Choose a passphrase of several words."
	BackupWeak        = "This passphrase is short, so anybody who gets the file could guess it. Make a new backup with a longer one, and delete this file."
	RemoveStopAsk     = "With the code for phones, {{.Name}} can only ask to join again. Stopping the code disconnects everybody who uses it."
	InviteHistory     = "New members can read the earlier messages."
	InvitesNone       = "No invite for a computer is active."
	InviteRevokeSure  = "Nobody can join with this invite any more, except through a member whose computer has not received this change yet. People who have joined stay."
	MyPhoneActive     = "A code for your phone is active. Browsers that have used it: {{.Count}}."
)
