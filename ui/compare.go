package ui

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
)

// comparison is the part of a sheet with the code by which two people can be sure of each other.
type comparison struct {
	digits  *widget.RichText
	picture *qrPicture
	words   *widget.RichText
	undo    *button // takes the mark back
	sheet   *sheet  // around it; its act says that the codes match
	dialogs *memberDialogs
	room    string // id
	person  chat.Person
}

const sizeCodeQR float32 = 99 // 3 pixels a module

// newCodeSheet shows somebody of a room, with the code to compare below head.
func (d *memberDialogs) newCodeSheet(room string, p chat.Person, head *fyne.Container) *sheet {
	c := &comparison{picture: newQRPicture(), words: small(""), dialogs: d, room: room, person: p}
	c.digits = paragraphOff(inPairs(strings.Repeat("····· ", 6)), theme.SizeNameSubHeadingText, theme.ColorNameForeground, false)
	c.digits.Segments[0].(*widget.TextSegment).Style.TextStyle.Monospace = true
	c.picture.raster.SetMinSize(fyne.NewSize(sizeCodeQR, sizeCodeQR))
	c.picture.raster.Translucency = 1 // until there is a code
	c.undo = newButton(tr(textUnverify), nil, func() { c.verify(false) })
	head.Add(container.NewCenter(container.NewHBox(container.NewCenter(c.digits), container.NewCenter(c.picture.raster))))
	head.Add(c.words)
	head.Add(padded(0, 0, 8, 0, container.NewHBox(c.undo)))
	c.sheet = newSheet(d.win, tr(textMember), tr(textClose), tr(textMatch), head, func() { c.verify(true) })
	c.sheet.first = c.sheet.dismiss // Enter alone must not say that they match
	c.show()
	c.load()
	return c.sheet
}

// load asks for the code.
func (c *comparison) load() {
	node := c.dialogs.node
	c.sheet.act.Disable()
	fetch(c.dialogs.calls, func(ctx context.Context) (chat.Comparison, error) { return node.Compare(ctx, c.room, "", c.person.ID) }, func(found chat.Comparison, err error) {
		if err != nil {
			c.sheet.fail(err)
			return
		}
		setParagraph(c.digits, inPairs(found.Code))
		c.picture.raster.Translucency = 0
		c.picture.set(found.Code)
		c.sheet.act.Enable()
	})
}

// verify notes that the codes match, or takes that back.
func (c *comparison) verify(match bool) {
	node := c.dialogs.node
	c.dialogs.calls.act(func(ctx context.Context) error { return node.SetVerified(ctx, c.room, c.person.ID, match) }, func(err error) {
		if err != nil {
			c.sheet.fail(err)
			return
		}
		c.person.Verified = match
		c.show()
	})
}

// show says whether the codes were compared, and what to do if not.
func (c *comparison) show() {
	about := textCodeAbout
	if c.person.Verified {
		about = textVerified
	}
	setParagraph(c.words, tr(about, args{"Name": visibleLine(c.person.Called())}))
	show(c.undo, c.person.Verified)
	c.sheet.offer(!c.person.Verified)
	c.sheet.fit()
}

// inPairs puts two groups of digits on each line.
func inPairs(code string) string {
	var lines []string
	for pair := range slices.Chunk(strings.Fields(code), 2) {
		lines = append(lines, strings.Join(pair, " "))
	}
	return strings.Join(lines, "\n")
}
