package members

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// comparison is the dialog with the code that two people compare to verify each other's identity.
type comparison struct {
	digits  *widget.RichText
	picture *kit.QrPicture
	words   *widget.RichText
	undo    *kit.Button // removes the verified mark
	sheet   *kit.Sheet  // its Action button confirms that the codes match
	dialogs *Dialogs
	room    string // room ID
	person  chat.Person
}

const sizeCodeQR float32 = 99 // 3 pixels a module

// compareText returns a text that explains why to verify m's owner, or states that the owner is verified.
func compareText(m *chat.Member) string {
	p, text := present.PersonOf(m), phrase.CompareWhy
	if p.Verified {
		text = phrase.Verified
	}
	return kit.Tr(text, locale.Args{"Name": markup.VisibleLine(p.Called())})
}

// showCode opens the dialog with the verification code for p.
func (d *Dialogs) showCode(room string, p chat.Person) {
	c := &comparison{picture: kit.NewQRPicture(), words: kit.Paragraph("", theme.SizeNameText, theme.ColorNameForeground, false), dialogs: d, room: room, person: p}
	c.digits = kit.ParagraphNoWrap(inPairs(strings.Repeat("····· ", 6)), theme.SizeNameSubHeadingText, theme.ColorNameForeground, false)
	c.digits.Segments[0].(*widget.TextSegment).Style.TextStyle.Monospace = true
	c.picture.Raster.SetMinSize(fyne.NewSize(sizeCodeQR, sizeCodeQR))
	c.picture.Raster.Translucency = 1 // invisible until the code has loaded
	c.undo = kit.NewButton(kit.Tr(phrase.Unverify), nil, func() { c.verify(false) })
	body := kit.Column(6, c.words, container.NewCenter(container.NewHBox(container.NewCenter(c.digits), container.NewCenter(c.picture.Raster))),
		kit.Padded(0, 0, 8, 0, container.NewHBox(c.undo)))
	c.sheet = kit.NewSheet(d.Win, kit.Tr(phrase.Compare), kit.Tr(phrase.Close), kit.Tr(phrase.Match), body, func() { c.verify(true) })
	c.sheet.First = c.sheet.Dismiss // a stray Enter must not confirm a match
	c.show()
	c.load()
	c.sheet.Show()
}

// load fetches and displays the code.
func (c *comparison) load() {
	node := c.dialogs.Node
	c.sheet.Action.Disable()
	present.Fetch(c.dialogs.Calls, func(ctx context.Context) (chat.Comparison, error) { return node.Compare(ctx, c.room, "", c.person.ID) }, func(found chat.Comparison, err error) {
		if err != nil {
			c.sheet.Fail(err)
			return
		}
		kit.SetParagraph(c.digits, inPairs(found.Code))
		c.picture.Raster.Translucency = 0
		c.picture.Set(found.Code)
		c.sheet.Action.Enable()
	})
}

// verify sets or clears the person's verified mark.
func (c *comparison) verify(match bool) {
	node := c.dialogs.Node
	c.dialogs.Calls.Do(func(ctx context.Context) error { return node.SetVerified(ctx, c.room, c.person.ID, match) }, func(err error) {
		if err != nil {
			c.sheet.Fail(err)
			return
		}
		c.person.Verified = match
		c.show()
	})
}

// show updates the text and buttons for the current verification state.
func (c *comparison) show() {
	about := phrase.CodeAbout
	if c.person.Verified {
		about = phrase.Verified
	}
	kit.SetParagraph(c.words, kit.Tr(about, locale.Args{"Name": markup.VisibleLine(c.person.Called())}))
	kit.SetVisible(c.undo, c.person.Verified)
	c.sheet.ShowAction(!c.person.Verified)
	c.sheet.Fit()
}

// inPairs puts two groups of digits on each line.
func inPairs(code string) string {
	var lines []string
	for pair := range slices.Chunk(strings.Fields(code), 2) {
		lines = append(lines, strings.Join(pair, " "))
	}
	return strings.Join(lines, "\n")
}
