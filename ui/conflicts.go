package ui

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"

	"tertulia/chat"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
)

// The node reports a conflict between computers for days, also if nothing is left to do. The user can therefore close the
// warning bar if it shows nothing else. The bar returns when its text changes.

// conflictsIn returns the lines of a room's warning bar that report conflicts.
func (w *Window) conflictsIn(room *chat.Room) string {
	return roomtext.Conflicts(kit.Lang(), w.shown.View.Warnings, room)
}

// digestOf identifies a text in the saved state, which must not hold the names in it.
func digestOf(text string) string {
	digest := sha256.Sum256([]byte(text))
	return hex.EncodeToString(digest[:8])
}

// withoutDismissedConflicts takes the conflicts that the user has dismissed out of a room's banner. It forgets a dismissal
// once the room reports other conflicts, or none.
func (w *Window) withoutDismissedConflicts(banner string, room *chat.Room) string {
	heard := w.viewState.dismissed[room.ID]
	conflicts := w.conflictsIn(room)
	switch {
	case heard.conflicts == "":
	case heard.conflicts == digestOf(conflicts):
		before, after, _ := strings.Cut(banner, conflicts)
		return strings.TrimSpace(strings.TrimSpace(before) + after)
	default:
		heard.conflicts = ""
		w.viewState.dismissed[room.ID] = heard
	}
	return banner
}

// dismissConflicts returns the action that closes a room's warning bar, or nil if the bar has other text than conflicts.
func (w *Window) dismissConflicts(banner string, room *chat.Room) func() {
	if banner == "" || banner != w.conflictsIn(room) {
		return nil
	}
	id := room.ID
	return func() {
		heard := w.viewState.dismissed[id]
		heard.conflicts = digestOf(banner)
		w.viewState.dismissed[id] = heard
		if w.room.Waiting.Set("") {
			kit.Relayout(w.room.Root)
		}
		w.saveState()
	}
}
