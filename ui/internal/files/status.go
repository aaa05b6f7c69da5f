package files

import (
	"path"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// The file of a message stands above its text: a picture in its frame, any other as a card. Neither changes
// its size while the file comes.

// Sizes of a file's card.
const (
	FileGap      float32 = 4  // above and below
	SizeFileDisc float32 = 42 // with the sign of what a click does
	SizeFileSign float32 = 22
)

// FileDeeds has what can be done with a file in each state.
var FileDeeds = map[chat.FileState]struct {
	Sign fyne.ThemeIconName
	text string
}{
	chat.FileElsewhere: {theme.IconNameDownload, phrase.FileFetch},
	chat.FileComing:    {theme.IconNameCancel, phrase.FileCancel},
	chat.FileFailed:    {theme.IconNameViewRefresh, phrase.FileAgain},
	chat.FileHere:      {theme.IconNameFile, phrase.Open},
}

// FitFileName cuts a name to a width in bold letters. Its ending stays, since that says what opening the file does.
func FitFileName(name string, width float32) string {
	name = markup.VisibleLine(name)
	stem := name[:len(name)-len(path.Ext(name))]
	end := typeset.CutLine(name[len(stem):], width/2, kit.TextSizeBody, true)
	return typeset.InOne(typeset.CutLine(stem, width-typeset.TextWidth(end, kit.TextSizeBody, fyne.TextStyle{Bold: true}), kit.TextSizeBody, true) + end)
}
