package kit

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"
)

// Way is a wide button that leads to a further step. A sentence below its title says what that is for.
type Way struct {
	widget.BaseWidget
	Title  *widget.RichText
	About  *widget.RichText
	Button *Button // behind the words

	root fyne.CanvasObject
}

// NewWay returns a way with an icon.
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
