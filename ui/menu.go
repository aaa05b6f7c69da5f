package ui

// roomMenus offer what can be done with a room.
type roomMenus struct {
	dialogs *dialogs
	pages   *pages
	shown   *state // the snapshot in the window
}
