package composer

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat/emoji/catalog"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
)

const maxLastEmoji = 2 * EmojiColumns // recent emoji saved across restarts

// commonEmoji pad the row of recently used emoji.
var commonEmoji = []string{"👍", "❤️", "😂", "🎉", "😮", "😢", "🙏", "👎", "🔥", "👀"}

// EmojiPicker is a search field above a grid of emoji. The field keeps the focus and forwards navigation keys
// to the grid.
type EmojiPicker struct {
	widget.Entry
	Grid  *emojiGrid
	popup *widget.PopUp
}

// showEmojiPicker opens a picker with its lower right corner at corner, shifted if needed to fit the window.
func showEmojiPicker(c fyne.Canvas, corner fyne.Position, last []string, pick func(emoji string)) {
	const air = 8
	p := &EmojiPicker{Grid: newEmojiGrid(append([][]*catalog.Emoji{favourites(last)}, catalog.Groups()...))}
	p.ExtendBaseWidget(p)
	p.SetPlaceHolder(kit.Hint(kit.Tr(phrase.EmojiHint)))
	p.OnChanged = func(text string) { p.Grid.find(strings.TrimSpace(text)) }
	p.Grid.OnPick = func(e *catalog.Emoji) {
		p.close()
		pick(e.Text)
	}
	p.Grid.OnGroup = func() { p.SetText("") }
	p.Grid.OnTapped = func() { c.Focus(p) }
	p.popup = widget.NewPopUp(kit.Padded(air, 2, air, air, kit.Column(4, p, p.Grid)), c)
	size := p.popup.MinSize()
	p.popup.Resize(size)
	corner = fyne.NewPos(min(corner.X, c.Size().Width-air), min(corner.Y, c.Size().Height-air))
	p.popup.ShowAtPosition(fyne.NewPos(max(corner.X-size.Width, air), max(corner.Y-size.Height, air)))
	kit.Outline(p.popup)
	c.Focus(p)
}

func favourites(last []string) (all []*catalog.Emoji) {
	for _, text := range slices.Concat(last, commonEmoji) {
		if e := catalog.Lookup(text); e != nil && len(all) < max(len(last), EmojiColumns) && !slices.Contains(all, e) {
			all = append(all, e)
		}
	}
	return all
}

func (p *EmojiPicker) close() {
	p.popup.Hide()
	kit.OverlayClosed(p.popup.Canvas)
}

// AcceptsTab implements fyne.Tabbable: Tab goes to the next group.
func (p *EmojiPicker) AcceptsTab() bool { return true }

// TypedKey implements fyne.Focusable.
func (p *EmojiPicker) TypedKey(e *fyne.KeyEvent) {
	if e.Name == fyne.KeyEscape {
		p.close()
	} else if !p.Grid.handleKey(e.Name) {
		kit.TypeKey(&p.Entry, e)
	}
}

func emojiName(e *catalog.Emoji) string { return e.NameIn(string(kit.Lang())) }

// ChooseEmoji opens the emoji picker, records the choice as recently used and passes it to use.
func (e *Editor) ChooseEmoji(corner fyne.Position, use func(emoji string)) {
	// Restore the focus now, because clicking outside the picker closes it without a callback.
	e.OnDone()
	showEmojiPicker(e.Win.Canvas(), corner, e.LastEmoji, func(emoji string) {
		e.usedEmoji(emoji)
		use(emoji)
	})
}

// WriteEmoji opens the emoji picker and inserts the choice into the composer.
func (e *Editor) WriteEmoji() {
	if e.InSight() && !e.Field.Disabled() {
		origin := e.App.Driver().AbsolutePositionForObject(e.Root)
		e.ChooseEmoji(origin.AddXY(e.Root.Size().Width, -kit.PadEdge), e.Field.Insert)
	}
}

func (e *Editor) usedEmoji(emoji string) {
	others := slices.DeleteFunc(slices.Clone(e.LastEmoji), func(other string) bool { return other == emoji })
	e.LastEmoji = append([]string{emoji}, others[:min(len(others), maxLastEmoji-1)]...)
	e.OnChange()
}

var smileyIcon = theme.NewThemedResource(fyne.NewStaticResource("smiley.svg", []byte(
	`<svg xmlns="http://www.w3.org/2000/svg" width="24" height="24" viewBox="0 0 24 24"><path fill="#000000" d="`+
		`M12 2a10 10 0 1 0 0 20a10 10 0 1 0 0-20z M12 4a8 8 0 1 1 0 16a8 8 0 1 1 0-16z`+
		`M8.7 8a1.5 1.5 0 1 0 0 3a1.5 1.5 0 1 0 0-3z M15.3 8a1.5 1.5 0 1 0 0 3a1.5 1.5 0 1 0 0-3z M7 13.8a5.3 5.3 0 0 0 10 0z`+
		`"/></svg>`)))
