package kit

import (
	"image/color"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"
)

// Item returns an item of a menu with an icon.
func Item(label string, icon fyne.Resource, do func()) *fyne.MenuItem {
	return &fyne.MenuItem{Label: label, Icon: icon, Action: do}
}

// DangerItem returns a menu item for a destructive action. PopMenu draws it in red.
func DangerItem(label string, icon fyne.Resource, do func()) *fyne.MenuItem {
	return Item(label, theme.NewErrorThemedResource(icon), do)
}

// PopMenu shows a menu at the given position, shifted if needed to keep a margin to the window's edges.
func PopMenu(c fyne.Canvas, at fyne.Position, items ...*fyne.MenuItem) {
	PopMenuBelow(c, at, nil, items...)
}

// PopMenuBelow is PopMenu with an object above the items. head may be nil.
func PopMenuBelow(c fyne.Canvas, at fyne.Position, head fyne.CanvasObject, items ...*fyne.MenuItem) *widget.PopUpMenu {
	const air = 8
	if head != nil { // head will replace the first separator
		items = append([]*fyne.MenuItem{fyne.NewMenuItemSeparator(), fyne.NewMenuItemSeparator()}, items...)
	}
	checks := slices.ContainsFunc(items, func(i *fyne.MenuItem) bool { return i.Checked })
	plain, words := make([]*fyne.MenuItem, len(items)), make([]fyne.CanvasObject, len(items))
	for i, item := range items {
		plain[i], words[i] = splitItem(item, checks)
	}
	menu := widget.NewPopUpMenu(fyne.NewMenu("", plain...), c)
	menu.OnDismiss = func() {
		menu.Hide()
		OverlayClosed(c)
	}
	// Fyne draws the original slice but uses menu.Items for keyboard navigation, so the drawn items can be
	// wrapped separately.
	drawn := menu.Items
	menu.Items = slices.Clone(drawn)
	for i, item := range items {
		if !item.IsSeparator {
			drawn[i] = Padded(-2, -2, 3, 3, container.NewStack(drawn[i], words[i]))
		}
	}
	if head != nil {
		drawn[0] = head
	}
	drawn[0], drawn[len(drawn)-1] = Padded(4, 0, 0, 0, drawn[0]), Padded(0, 4, 0, 0, drawn[len(drawn)-1])
	menu.Refresh()
	menu.Resize(menu.MinSize())
	room := c.Size().Subtract(menu.MinSize())
	menu.ShowAtPosition(fyne.NewPos(max(min(at.X, room.Width-air), 0), max(min(at.Y, room.Height-air), 0)))
	Outline(menu)
	return menu
}

// Outline draws a line around a visible menu or pop-up in the dark theme, where its shadow cannot be seen.
func Outline(popup fyne.CanvasObject) {
	if !Dark() {
		return
	}
	walkVisible(popup, func(o fyne.CanvasObject, _, _ fyne.Position, _ fyne.Size) bool {
		background, ok := o.(*canvas.Rectangle)
		if ok {
			background.StrokeColor, background.StrokeWidth = theme.Color(theme.ColorNameInputBorder), 1
			background.Refresh()
		}
		return ok
	}, nil)
}

// splitItem splits a menu item into the part that Fyne draws and an overlay with any red label and shortcut
// hint. Fyne has only one label colour and draws shortcuts too pale to read. checks is true if the menu has a
// check mark column.
func splitItem(item *fyne.MenuItem, checks bool) (*fyne.MenuItem, fyne.CanvasObject) {
	plain, pad := *item, theme.InnerPadding()
	plain.Icon = quiet(item.Icon)
	left := pad
	for _, column := range []bool{checks, item.Icon != nil} {
		if column {
			left += theme.IconInlineSize() + pad
		}
	}
	label := Ink{Size: TextSizeBody, Color: theme.ColorNameError}.Text(item.Label)
	space := canvas.NewRectangle(color.Transparent)
	space.SetMinSize(label.MinSize())
	line := container.NewHBox(space, layout.NewSpacer())
	if _, red := item.Icon.(*theme.ErrorThemedResource); red && !item.Disabled {
		plain.Label, line.Objects[0] = "", label
	}
	if keys, ok := item.Shortcut.(fyne.KeyboardShortcut); ok {
		plain.Shortcut = nil
		line.Add(Padded(0, 0, 2*pad, 0, Ink{Size: TextSizeSmall, Color: ColorClock}.Text(keyHint(keys))))
	}
	return &plain, Padded(0, 0, left, 2*pad, line)
}

// keyHint writes a shortcut as "Ctrl+Shift+X".
func keyHint(s fyne.KeyboardShortcut) (hint string) {
	for _, m := range []struct {
		key  fyne.KeyModifier
		name string
	}{
		{fyne.KeyModifierControl, "Ctrl+"},
		{fyne.KeyModifierSuper, "Cmd+"},
		{fyne.KeyModifierAlt, "Alt+"},
		{fyne.KeyModifierShift, "Shift+"},
	} {
		if s.Mod()&m.key != 0 {
			hint += m.name
		}
	}
	return hint + string(s.Key())
}

// Icons for menus that the toolkit lacks.
var (
	PinIcon   = PathIcon("menu-pin", `M7 3h10v2h-1.5v6l2.5 3v2h-5v5l-1 1l-1-1v-5h-5v-2l2.5-3v-6h-1.5z`)
	BellIcon  = PathIcon("bell", `M12 2.4c-3.8 0-6.2 2.7-6.2 6.4v4.8l-2.2 3.8h16.8l-2.2-3.8v-4.8c0-3.7-2.4-6.4-6.2-6.4z M9.4 18.9h5.2a2.6 2.6 0 0 1-5.2 0z`)
	PollIcon  = PathIcon("menu-poll", `M4 11h4v9H4z M10 4h4v16h-4z M16 14h4v6h-4z`)
	QuoteIcon = PathIcon("menu-quote", `M4 6h7v7l-3 5H5l2.5-5H4z M13 6h7v7l-3 5h-3l2.5-5H13z`)
	ReactIcon = PathIcon("menu-react", `M12 21l-7.6-7.8a5.2 5.2 0 0 1 7.6-7.1a5.2 5.2 0 0 1 7.6 7.1z`)
)
