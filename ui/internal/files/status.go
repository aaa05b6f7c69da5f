package files

import (
	"cmp"
	"path"
	"sort"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// An attachment is drawn above its message's text: a picture in a frame, any other file as a card. Neither
// changes size during the download.

// Sizes of a file's card.
const (
	FileGap      float32 = 4  // margin above and below
	SizeFileDisc float32 = 42 // the disc behind the action icon
	SizeFileSign float32 = 22
)

// FileActions maps each file state to the icon and label of its click action.
var FileActions = map[chat.FileState]struct {
	Sign fyne.ThemeIconName
	text string
}{
	chat.FileElsewhere: {theme.IconNameDownload, phrase.FileFetch},
	chat.FileComing:    {theme.IconNameCancel, phrase.FileCancel},
	chat.FileFailed:    {theme.IconNameViewRefresh, phrase.FileAgain},
	chat.FileHere:      {theme.IconNameFile, phrase.Open},
}

// typeSigns maps the first part of a media type to its icon.
var typeSigns = map[string]fyne.ThemeIconName{
	"audio": theme.IconNameMediaMusic,
	"video": theme.IconNameMediaVideo,
	"image": theme.IconNameMediaPhoto,
	"text":  theme.IconNameDocument,
}

// SignOf returns the icon of a file: its download action or, once it is here, its type.
func SignOf(f *chat.File) fyne.ThemeIconName {
	if f.State != chat.FileHere {
		return FileActions[f.State].Sign
	}
	if sign := kit.FileIcon(f.Name); sign != theme.IconNameFile { // the media type is detected from the content, and often says less
		return sign
	}
	kind, _, _ := strings.Cut(f.Type, "/")
	return cmp.Or(typeSigns[kind], theme.IconNameFile)
}

// FileNameWidth returns the width that [FitFileName] needs to show the whole name.
func FileNameWidth(name string) float32 {
	return typeset.TextWidth(markup.VisibleLine(name), kit.TextSizeBody, fyne.TextStyle{Bold: true}) + 1 // allow for rounding in the layout
}

// FitFileName shortens a file name in the middle to fit width in bold text. It keeps the end, where similar names usually differ,
// and the extension, which determines what opening the file does.
func FitFileName(name string, width float32) string {
	name = markup.VisibleLine(name)
	if FileNameWidth(name)-1 <= width {
		return typeset.VisualOrder(name)
	}
	stem := name[:len(name)-len(path.Ext(name))]
	end := typeset.CutLine(name[len(stem):], width/2, kit.TextSizeBody, true)
	ends := markup.Characters(stem)
	endFits := func(i int) bool { return FileNameWidth(stem[ends[i]:]+end) <= width*0.45 }
	if i := sort.Search(len(ends), endFits); i < len(ends) {
		stem, end = stem[:ends[i]], stem[ends[i]:]+end
	}
	return typeset.VisualOrder(typeset.CutLine(stem, width-FileNameWidth(end), kit.TextSizeBody, true) + end)
}
