package kit

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"
)

// RowWords is the content of a Row. Only Title is required.
type RowWords struct {
	Icon    fyne.Resource
	Title   string
	Below   string        // small print below the title
	Value   string        // follows the title; it does not wrap, so it must be short
	End     fyne.Resource // an icon at the end of the row
	Primary bool          // the main action of its dialog
	Danger  bool          // a destructive action, drawn in red
}

// Row is a line of a dialog that acts as a button. Settings, lists of actions and choices of a next step consist of rows.
type Row struct {
	widget.BaseWidget
	Words  RowWords // read-only; use Set
	Button *Button  // drawn behind the text

	title, below, value *widget.RichText
	icon, end           *widget.Icon
	root, texts         *fyne.Container
}

// NewRow returns a row that calls tap when it is pressed. If tap is nil, the row only informs.
func NewRow(words RowWords, tap func()) *Row {
	r := &Row{
		Button: NewButton("", nil, tap),
		icon:   widget.NewIcon(nil),
		end:    widget.NewIcon(nil),
		below:  Small(""),
		title:  Paragraph("", theme.SizeNameText, ColorText, false),
		value:  ParagraphNoWrap("", theme.SizeNameText, ColorText, false),
	}
	r.Button.Hidden = tap == nil
	r.texts = container.NewStack(Column(-2*theme.InnerPadding(), r.title, r.below))
	r.root = container.NewStack(r.Button, container.NewBorder(nil, nil,
		Padded(0, 0, theme.InnerPadding(), 0, r.icon), container.NewHBox(container.NewCenter(r.value), r.end), r.texts))
	r.ExtendBaseWidget(r)
	r.Set(words)
	return r
}

// Set changes the row's content.
func (r *Row) Set(words RowWords) {
	r.Words, r.Button.Importance = words, widget.LowImportance
	strong, weak := ColorText, ColorMuted
	if words.Primary {
		r.Button.Importance = widget.HighImportance
		strong = theme.ColorNameForegroundOnPrimary
		weak = theme.ColorNameForegroundOnPrimary
	} else if words.Danger {
		strong, weak = theme.ColorNameError, theme.ColorNameError
	}
	write := func(t *widget.RichText, text string, color fyne.ThemeColorName) {
		t.Segments[0].(*widget.TextSegment).Style.ColorName = color
		SetParagraph(t, text)
		SetVisible(t, text != "")
	}
	write(r.title, words.Title, strong)
	write(r.below, words.Below, weak)
	write(r.value, words.Value, theme.ColorNamePrimary)
	_, accented := words.Icon.(*theme.PrimaryThemedResource)
	r.icon.Resource = words.Icon
	if words.Icon != nil && !accented {
		r.icon.Resource = theme.NewColoredResource(words.Icon, weak)
	}
	r.texts.Layout = layout.NewStackLayout()
	if words.Below != "" { // a row of two lines needs less air
		r.texts.Layout = layout.NewCustomPaddedLayout(-2, -2, 0, 0)
	}
	r.end.Resource, r.end.Hidden = quiet(words.End), words.End == nil
	r.root.Refresh()
}

// CreateRenderer implements fyne.Widget.
func (r *Row) CreateRenderer() fyne.WidgetRenderer { return widget.NewSimpleRenderer(r.root) }

// NewStepRow returns a row that leads to another dialog.
func NewStepRow(icon fyne.Resource, title, below string, tap func()) *Row {
	return NewRow(RowWords{Icon: icon, Title: title, Below: below, End: theme.NavigateNextIcon()}, tap)
}

// NewChoiceRow returns a row that shows the value now, and opens a menu of all values. It calls chosen when the user changes the
// value. The values must have different names.
func NewChoiceRow[T any](words RowWords, all []T, now T, name func(T) string, chosen func(T)) *Row {
	var r *Row
	words.Value = name(now)
	r = NewRow(words, func() {
		items := make([]*fyne.MenuItem, len(all))
		for i, v := range all {
			items[i] = &fyne.MenuItem{Label: name(v), Checked: name(v) == r.Words.Value, Action: func() {
				if !items[i].Checked {
					r.SetValue(name(v))
					chosen(v)
				}
			}}
		}
		driver := fyne.CurrentApp().Driver()
		menuAt := driver.AbsolutePositionForObject(r).AddXY(r.Size().Width*0.6, r.Size().Height)
		PopMenu(driver.CanvasForObject(r), menuAt, items...)
	})
	return r
}

// SetValue changes only the row's value.
func (r *Row) SetValue(value string) {
	r.Words.Value = value
	r.Set(r.Words)
}

// SetOn shows a switch at the end of the row.
func (r *Row) SetOn(on bool) {
	r.Words.End = SwitchIcon(on)
	r.Set(r.Words)
}

// SwitchIcon returns the End of a row that switches something on or off.
func SwitchIcon(on bool) fyne.Resource {
	if on {
		return theme.NewPrimaryThemedResource(theme.CheckButtonCheckedIcon())
	}
	return theme.CheckButtonIcon()
}

// WithButton returns a row or a card with the button b at its end.
func WithButton(row fyne.CanvasObject, b *Button) fyne.CanvasObject {
	if _, ok := row.(*Card); ok { // a card has no margin of its own
		row = Padded(0, 0, theme.InnerPadding(), 0, row)
	}
	return container.NewBorder(nil, nil, nil, container.NewCenter(b), row)
}

// Heading returns the title of a section.
func Heading(title string) *widget.RichText {
	return Paragraph(title, theme.SizeNameCaptionText, theme.ColorNamePrimary, true)
}

// Section returns a column of rows below a title. More rows can be added to it.
func Section(title string, rows ...fyne.CanvasObject) *fyne.Container {
	return Column(0, append([]fyne.CanvasObject{Padded(0, -6, 0, 0, Heading(title))}, rows...)...)
}
