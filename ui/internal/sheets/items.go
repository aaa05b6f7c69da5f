package sheets

import (
	"reflect"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/ui/internal/kit"
)

var icons = map[action.Icon]fyne.ThemeIconName{
	action.IconAdd:      theme.IconNameContentAdd,
	action.IconBlock:    theme.IconNameCancel,
	action.IconComputer: theme.IconNameComputer,
	action.IconClock:    theme.IconNameHistory,
	action.IconDown:     theme.IconNameMoveDown,
	action.IconEdit:     theme.IconNameDocumentCreate,
	action.IconForward:  theme.IconNameNavigateNext,
	action.IconPeople:   theme.IconNameAccount,
	action.IconPrint:    theme.IconNameDocument,
	action.IconTick:     theme.IconNameConfirm,
	action.IconTrash:    theme.IconNameDelete,
	action.IconUp:       theme.IconNameMoveUp,
	action.IconVote:     theme.IconNameList,
	action.IconShield:   theme.IconNameConfirm,
	action.IconWrite:    theme.IconNameMailCompose,
	action.IconLink:     theme.IconNameLogin,
}

// Items draws the text and the items of a dialog as a column. It reuses its widgets, so an update keeps the focus. A long list is
// truncated and gets a search field.
type Items struct {
	OnChoose func(action.Action)
	OnSize   func() // called when the height may have changed

	Root   *fyne.Container
	Find   *kit.Entry
	text   *widget.RichText
	search fyne.CanvasObject // contains Find
	column *fyne.Container
	more   *kit.Button
	lines  []*line
	all    []action.Action
	oneOf  bool
	limit  int // the most lines that are drawn
}

// NewItems returns an empty list.
func NewItems() *Items {
	l := &Items{
		Find:   kit.NewEntry(kit.Tr(phrase.Search)),
		text:   kit.Paragraph("", theme.SizeNameText, kit.ColorText, false),
		column: kit.Column(2),
		limit:  kit.CardsAtOnce,
	}
	show := func(limit int) {
		l.limit = limit
		l.fill()
	}
	l.Find.OnChanged, l.search = func(string) { show(kit.CardsAtOnce) }, kit.WheelPast(l.Find)
	l.more = kit.NewButton("", nil, func() { show(l.limit + kit.CardsAtOnce) })
	l.Root = kit.Column(4, l.text, l.search, l.column, l.more)
	return l
}

// Set shows d.
func (l *Items) Set(d *action.Dialog) {
	kit.SetParagraph(l.text, d.Text)
	kit.SetVisible(l.text, d.Text != "")
	kit.SetVisible(l.search, d.Searchable() || l.Find.Text != "")
	l.all, l.oneOf = d.Items, d.OneOf
	if !l.search.Visible() {
		l.limit = max(l.limit, len(l.all))
	}
	l.fill()
}

func (l *Items) fill() {
	found := 0
	l.column.Objects = nil
	for i := range l.all {
		if !kit.Matches(l.all[i].Label, l.Find.Text) {
			continue
		}
		found++
		if found > l.limit {
			continue
		}
		if found > len(l.lines) {
			l.lines = append(l.lines, newLine(l))
		}
		l.lines[found-1].set(l.all[i], l.oneOf)
		l.column.Objects = append(l.column.Objects, l.lines[found-1].root)
	}
	l.more.SetText(kit.Tr(phrase.ShowMore, locale.Args{"Count": max(found-l.limit, 0)}))
	kit.SetVisible(l.more, found > l.limit)
	l.OnSize()
	for range 2 { // the height of wrapped text depends on its width
		for _, x := range l.lines[:len(l.column.Objects)] {
			x.root.Resize(fyne.NewSize(l.Root.Size().Width, x.root.MinSize().Height))
		}
	}
	kit.Relayout(l.column)
	l.OnSize()
}

// line is an action in a list: a row below an optional heading.
type line struct {
	action  action.Action
	face    face
	root    *fyne.Container
	row     *kit.Row
	more    *kit.Button
	heading *widget.RichText
}

// face is what a line shows.
type face struct {
	kit.RowWords
	heading      string
	enabled, has bool // has: the action has More
}

func newLine(l *Items) *line {
	x := &line{heading: kit.Heading("")}
	x.row = kit.NewRow(kit.RowWords{}, func() { l.OnChoose(x.action) })
	x.more = kit.NewIconButton(kit.Tr(phrase.More), theme.MoreVerticalIcon(), func() { l.OnChoose(*x.action.More) })
	x.root = kit.Column(-4, x.heading, container.NewBorder(nil, nil, nil, x.more, x.row))
	return x
}

// RowWords returns the content of the row for a.
func RowWords(a action.Action) kit.RowWords {
	words := kit.RowWords{Title: a.Label, Below: a.Below, Primary: a.Primary, Danger: a.Danger}
	if name, ok := icons[a.Icon]; ok {
		words.Icon = theme.Icon(name)
	}
	return words
}

func (x *line) set(a action.Action, oneOf bool) {
	opensDialog := a.Dialog != nil || a.Load != nil
	hasEffect := a.Run != nil || a.Change != nil
	f := face{RowWords: RowWords(a), heading: a.Heading, enabled: opensDialog || hasEffect, has: a.More != nil}
	if a.On != nil && oneOf {
		f.Icon = radioIcon(*a.On)
	} else if a.On != nil {
		f.Icon = kit.SwitchIcon(*a.On)
	}
	x.action = a
	if reflect.DeepEqual(f, x.face) {
		return
	}
	x.face = f
	x.row.Set(f.RowWords)
	kit.SetParagraph(x.heading, f.heading)
	kit.SetVisible(x.heading, f.heading != "")
	kit.SetVisible(x.row.Button, f.enabled)
	kit.SetVisible(x.more, f.has)
	x.root.Refresh()
}
