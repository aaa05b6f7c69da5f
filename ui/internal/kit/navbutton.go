package kit

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"
)

// NavButton is a wide button, with a title and a description, that leads to the next step.
type NavButton struct {
	widget.BaseWidget
	Title  *widget.RichText
	About  *widget.RichText
	Button *Button // drawn behind the text

	root fyne.CanvasObject
}

// NewNavButton returns a [NavButton] with the given icon, title and description.
func NewNavButton(icon fyne.Resource, title, about string, tap func()) *NavButton {
	w := &NavButton{Title: Paragraph(title, theme.SizeNameText, theme.ColorNameForeground, true), About: Small(about), Button: NewButton("", nil, tap)}
	w.Button.Importance = widget.LowImportance
	w.root = container.NewStack(w.Button, container.NewBorder(nil, nil,
		Padded(0, 0, 10, 0, widget.NewIcon(icon)), Padded(0, 0, 0, 8, widget.NewIcon(theme.NavigateNextIcon())),
		Padded(-3, -3, 0, 0, Column(-18, w.Title, w.About))))
	w.ExtendBaseWidget(w)
	return w
}

// CreateRenderer implements fyne.Widget.
func (w *NavButton) CreateRenderer() fyne.WidgetRenderer { return widget.NewSimpleRenderer(w.root) }
