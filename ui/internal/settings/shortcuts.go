package settings

import (
	"runtime"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// keyHelp describes a keyboard shortcut. "Ctrl" means the platform's shortcut modifier.
type keyHelp struct{ keys, does string }

var allKeyHelp = []keyHelp{
	{"Enter", phrase.KeySend},
	{"Shift+Enter", phrase.KeyLine},
	{"Ctrl+B  Ctrl+I", phrase.KeyEmphasis},
	{"Ctrl+Shift+X", phrase.FormatStruck},
	{"Ctrl+Shift+M", phrase.FormatCode},
	{"Ctrl+Shift+P", phrase.FormatSpoiler},
	{"F7", phrase.KeySpelling},
	{"Ctrl+O", phrase.SendFile},
	{"Ctrl+Shift+R", phrase.VoiceKey},
	{"Esc", phrase.VoiceEscape},
	{"@", phrase.KeyMention},
	{"Ctrl+E  :smile", phrase.Emoji},
	{"↑", phrase.KeyEdit},
	{"Ctrl+↑  Ctrl+↓", phrase.KeyMessage},
	{"Ctrl+Shift+↑  Ctrl+Shift+↓", phrase.KeySelect},
	{"Ctrl+End", phrase.KeyNewest},
	{"Ctrl+M", phrase.KeyNextMention},
	{"Ctrl+P", phrase.KeyPins},
	{"Ctrl+G", phrase.MeetMenu},
	{"Ctrl+F", phrase.SearchHint},
	{"F3", phrase.OlderHit},
	{"Shift+F3", phrase.NewerHit},
	{"Ctrl+Shift+F", phrase.SharedPage},
	{"Ctrl+Shift+I", phrase.About},
	{"Ctrl+K", phrase.SwitchHint},
	{"Ctrl+N", phrase.NewRoom},
	{"Ctrl+Tab  Alt+↓", phrase.KeyNext},
	{"Ctrl+Shift+Tab  Alt+↑", phrase.KeyPrevious},
	{"Ctrl+1 … Ctrl+9", phrase.KeyNumber},
	{"Alt+Shift+↑  Alt+Shift+↓", phrase.KeyUnread},
	{"Ctrl+Shift+T", phrase.PinRoom},
	{"Ctrl+Shift+A", phrase.ArchiveRoom},
	{"Ctrl+R", phrase.MarkRead},
	{"Ctrl+Shift+S", phrase.Mute},
	{"Ctrl+Shift+N", phrase.Network},
	{"Ctrl+,", phrase.Settings},
	{"Esc", phrase.KeyEscape},
	{"Ctrl+W", phrase.KeyClose},
	{"Ctrl+Q", phrase.Quit},
	{"Ctrl+/", phrase.KeyHelp},
}

// ShowShortcuts opens a dialog that lists the keyboard shortcuts.
func (d *Dialogs) ShowShortcuts() {
	body := kit.Column(0, kit.Padded(0, 0, 9, 0, kit.NewBoard(drawKeyHelp)), kit.Small(kit.Tr(phrase.KeysNeedNoDialog)))
	kit.NewSheet(d.Win, kit.Tr(phrase.KeyHelp), kit.Tr(phrase.Close), "", body, nil).Show()
}

func drawKeyHelp(s *kit.Sketch) {
	const gap = 8
	keys := kit.Ink{Size: kit.TextSizeSmall, Color: theme.ColorNameForeground, Bold: true}
	does := kit.Ink{Size: kit.TextSizeSmall, Color: theme.ColorNameForeground}
	left := float32(0)
	for _, h := range allKeyHelp {
		left = max(left, typeset.TextWidth(h.keys, keys.Size, fyne.TextStyle{Bold: true}))
	}
	left += 2 * gap
	for _, h := range allKeyHelp {
		names := h.keys
		if runtime.GOOS == "darwin" && !strings.Contains(names, "Tab") && names != "Ctrl+M" {
			names = strings.ReplaceAll(names, "Ctrl+", "⌘")
		}
		s.Label(names, keys, 0, s.Y, left)
		s.Prose(kit.Tr(h.does), does, left, s.Width-left-gap)
		s.Y += gap
	}
}
