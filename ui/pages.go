package ui

// pages decides what stands in the place of the open room: its messages, its network or its files.
// It also opens and closes the fields that search.
type pages struct {
	*host
	session *connection
	shown   *state // the snapshot in the window
	panes   *panes

	OnDone  func() // the cursor can go back to its usual place
	OnCover func() // the files have covered the messages, or are gone

	room    *conversation
	network *networkPage
	shared  *sharedPage
}
