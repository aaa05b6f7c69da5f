package ui

import (
	"runtime"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"
)

// keyHelp is what some keys do. Ctrl stands for the key that a system has for
// shortcuts.
type keyHelp struct{ keys, does string }

var allKeyHelp = []keyHelp{
	{"Enter", textKeySend},
	{"Shift+Enter", textKeyLine},
	{"Ctrl+B  Ctrl+I", textKeyEmphasis},
	{"Ctrl+O", textSendFile},
	{"@", textKeyMention},
	{"Ctrl+E  :smile", textEmoji},
	{"↑", textKeyEdit},
	{"Ctrl+↑  Ctrl+↓", textKeyMessage},
	{"Ctrl+Shift+↑  Ctrl+Shift+↓", textKeySelect},
	{"Ctrl+P", textKeyPins},
	{"Ctrl+F", textSearchHint},
	{"Ctrl+Shift+F", textSharedPage},
	{"Ctrl+K", textSwitchHint},
	{"Ctrl+Tab  Alt+↓", textKeyNext},
	{"Ctrl+Shift+Tab  Alt+↑", textKeyPrevious},
	{"Ctrl+1 … Ctrl+9", textKeyNumber},
	{"Alt+Shift+↑  Alt+Shift+↓", textKeyUnread},
	{"Ctrl+Shift+N", textNetwork},
	{"Ctrl+,", textSettings},
	{"Esc", textKeyEscape},
	{"Ctrl+W", textKeyClose},
	{"Ctrl+Q", textQuit},
	{"Ctrl+/", textKeyHelp},
}

func (d *settingsDialogs) showShortcuts() {
	newSheet(d.win, tr(textKeyHelp), tr(textClose), "", padded(0, 0, 9, 0, newBoard(drawKeyHelp)), nil).show()
}

func drawKeyHelp(s *sketch) {
	const gap = 8
	keys := ink{size: textSizeSmall, color: theme.ColorNameForeground, bold: true}
	does := ink{size: textSizeSmall, color: theme.ColorNameForeground}
	left := float32(0)
	for _, h := range allKeyHelp {
		left = max(left, textWidth(h.keys, keys.size, fyne.TextStyle{Bold: true}))
	}
	left += 2 * gap
	for _, h := range allKeyHelp {
		names := h.keys
		if runtime.GOOS == "darwin" && !strings.Contains(names, "Tab") {
			names = strings.ReplaceAll(names, "Ctrl+", "⌘")
		}
		s.word(names, keys, 0, s.y, left)
		s.prose(tr(h.does), does, left, s.width-left-gap)
		s.y += gap
	}
}
