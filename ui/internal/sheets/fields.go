package sheets

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/ui/internal/kit"
)

// shownOptions is how many options of a field of the kind Many are visible at once.
const shownOptions = 4

// radioOptions is the most options that a dialog with a single choice lists in full.
const radioOptions = 6

// form draws the fields of a dialog, and collects their values.
type form struct {
	win     fyne.Window
	values  action.Values
	first   fyne.Focusable // the first field for text, or nil
	submit  func()
	changed func() // called after any input
	fit     func() // called when the height of a field changes

	dependents map[*action.Field]fyne.CanvasObject // the fields that have action.Field.Needs
}

// add appends the fields of a dialog to body.
func (m *form) add(body *fyne.Container, dialog *action.Dialog) {
	fields := dialog.Fields
	isShortChoice := len(fields) == 1 && fields[0].Kind == action.One && len(fields[0].Options) <= radioOptions
	if isShortChoice && !dialog.Submit.Danger {
		body.Objects = slices.Insert(body.Objects, len(body.Objects)-len(dialog.Notes), m.radio(fields[0]))
		return
	}
	m.dependents = map[*action.Field]fyne.CanvasObject{}
	for _, f := range dialog.Fields {
		m.values[f.ID] = []string{f.Value}
		o := m.field(f, dialog.Submit.Danger)
		if o == nil {
			continue
		}
		body.Add(o)
		if f.Needs != "" {
			m.dependents[&f] = o
			kit.SetVisible(o, f.Applies(m.values))
		}
	}
}

// field returns the widget of f, or nil if it has none. In a dangerous form, no option is chosen in advance.
func (m *form) field(f action.Field, dangerous bool) fyne.CanvasObject {
	set := func(value string) {
		m.values[f.ID] = []string{value}
		for dependent, o := range m.dependents {
			if dependent.Needs == f.ID {
				kit.SetVisible(o, dependent.Applies(m.values))
				m.fit()
			}
		}
		m.changed()
	}
	typed := func(e fyne.Focusable, o fyne.CanvasObject) fyne.CanvasObject {
		if m.first == nil {
			m.first = e
		}
		return kit.FormField(f.Label, o, nil, kit.NewRemark())
	}
	switch f.Kind {
	case action.Text, action.Secret:
		e := kit.NewEntry(f.About)
		e.Password = f.Kind == action.Secret
		e.OnChanged = set
		e.OnSubmitted = func(string) { m.submit() }
		e.SetText(f.Value)
		return typed(e, kit.WheelPast(e))
	case action.Lines:
		e := kit.NewLinesEntry(f.Value)
		e.OnChanged, e.OnGrow = func() { set(e.Text) }, func() { m.fit() }
		return typed(e, e)
	case action.One:
		if dangerous {
			f.Options = append([]action.Option{{Label: "—"}}, f.Options...)
		}
		now := f.Options[max(slices.IndexFunc(f.Options, func(o action.Option) bool { return o.Chosen }), 0)]
		set(now.Key)
		labelOf := func(o action.Option) string { return o.Label }
		return kit.Labelled(f.Label, kit.Selection(f.Options, now, labelOf, func(o action.Option) {
			set(o.Key)
		}))
	case action.Many:
		return kit.Labelled(f.Label, m.picker(f))
	case action.Check:
		tick := kit.NewToggle(f.Label, f.Value == action.Checked)
		tick.OnChanged = func(on bool) {
			set("")
			if on {
				set(action.Checked)
			}
		}
		if f.About == "" {
			return tick
		}
		return kit.Column(2, tick, kit.Padded(-8, 0, 28, 0, kit.Small(f.About)))
	case action.File:
		return m.fileField(f.Label, set)
	case action.Hidden:
	}
	return nil
}

// radio returns a row for each option of f.
func (m *form) radio(f action.Field) fyne.CanvasObject {
	section, rows := kit.Section(f.Label), make([]*kit.Row, len(f.Options))
	choose := func(chosen int) {
		m.values[f.ID] = []string{f.Options[chosen].Key}
		for i, o := range f.Options {
			rows[i].Set(kit.RowWords{Icon: radioIcon(i == chosen), Title: o.Label, Below: o.Below})
		}
		m.changed()
	}
	for i := range rows {
		rows[i] = kit.NewRow(kit.RowWords{}, func() { choose(i) })
		section.Add(rows[i])
	}
	choose(max(slices.IndexFunc(f.Options, func(o action.Option) bool { return o.Chosen }), 0))
	return section
}

func radioIcon(on bool) fyne.Resource {
	if on {
		return theme.NewPrimaryThemedResource(theme.RadioButtonCheckedIcon())
	}
	return theme.RadioButtonIcon()
}

func (m *form) picker(f action.Field) fyne.CanvasObject {
	p := kit.NewMultiPicker(kit.Tr(phrase.Search), shownOptions)
	var items []kit.PickItem
	for _, o := range f.Options {
		items = append(items, kit.PickItem{Key: o.Key, Title: o.Label, Text: o.Below, Who: o.Key, Face: true})
		if o.Chosen {
			p.Ticked = append(p.Ticked, items[len(items)-1])
		}
	}
	p.OnClose = func() { kit.ForwardKey(p.Entry, &fyne.KeyEvent{Name: fyne.KeyEscape}) }
	p.OnTick = func() {
		m.values[f.ID] = nil
		for _, item := range p.Ticked {
			m.values[f.ID] = append(m.values[f.ID], item.Key)
		}
		m.changed()
	}
	p.SetItems(items)
	p.OnTick()
	return p.Root
}
