package kit

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"
)

// Way is a wide button, with a title and a description, that leads to the next step.
type Way struct {
	widget.BaseWidget
	Title  *widget.RichText
	About  *widget.RichText
	Button *Button // drawn behind the text

	root fyne.CanvasObject
}

// NewWay returns a [Way] with the given icon, title and description.
func NewWay(icon fyne.Resource, title, about string, tap func()) *Way {
	w := &Way{Title: Paragraph(title, theme.SizeNameText, theme.ColorNameForeground, true), About: Small(about), Button: NewButton("", nil, tap)}
	w.Button.Importance = widget.LowImportance
	w.root = container.NewStack(w.Button, container.NewBorder(nil, nil,
		Padded(0, 0, 10, 0, widget.NewIcon(icon)), Padded(0, 0, 0, 8, widget.NewIcon(theme.NavigateNextIcon())),
		Padded(-3, -3, 0, 0, Column(-18, w.Title, w.About))))
	w.ExtendBaseWidget(w)
	return w
}

// CreateRenderer implements fyne.Widget.
func (w *Way) CreateRenderer() fyne.WidgetRenderer { return widget.NewSimpleRenderer(w.root) }
