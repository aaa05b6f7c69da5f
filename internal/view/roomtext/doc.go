// Package roomtext puts the state of a room into words: its subtitle, the banner that says what it waits for and why,
// and who can use its invites. It also decides what a person may do there now, such as write or pin. Its functions depend
// only on their arguments, so the window and the page say the same.
package roomtext
