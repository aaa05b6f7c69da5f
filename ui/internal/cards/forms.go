package cards

import (
	"crypto/rand"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
)

// Icon is the icon for polls and for cards in general.
var Icon fyne.Resource = kit.PollIcon

func iconOf(t chat.CardType) fyne.Resource {
	if path := cardview.TypeSpecs[t].Icon; path != "" {
		return kit.PathIcon("card-"+string(t), path)
	}
	return Icon
}

// Offered reports whether the user can create cards in room.
func (d *Controller) Offered(room *chat.Room) bool { return d.cards != nil && roomtext.MayWrite(room) }

// NewItems returns the menu items that create each type of card, and the one that opens the chair's panel.
func (d *Controller) NewItems() []*fyne.MenuItem {
	items := []*fyne.MenuItem{
		kit.Item(kit.Tr(phrase.MeetNewPoll), Icon, d.askPoll),
		kit.Item(kit.Tr(phrase.MeetNewDecision), theme.ConfirmIcon(), d.askDecision),
	}
	for _, l := range cardview.Lists() {
		items = append(items, kit.Item(kit.Tr(l.Name), iconOf(l.Type), func() { d.askList(l) }))
	}
	items = append(items, kit.Item(kit.Tr(phrase.CardMinutes), iconOf(chat.CardMinutes), func() { d.askMinutes(nil) }))
	if room, _ := d.shown.OpenedRoom(); d.Actions().MayChair(&room) {
		label := d.Actions().MeetingMenu(room.ID).Label
		items = append(items, kit.Item(label, iconOf(chat.CardAgenda), d.OnChair))
	}
	return items
}

// field is a required text field of a form.
type field struct {
	*kit.WrappedEntry
	root   fyne.CanvasObject
	remark *kit.Remark
	limit  int // bytes
}

func newField(label, text string, limit int) *field {
	f := &field{WrappedEntry: kit.NewWrappedEntry(text), remark: kit.NewRemark(), limit: limit}
	f.OnChanged = func() { f.remark.Set("", false) }
	f.root = kit.FormField(label, f.WrappedEntry, nil, f.remark)
	return f
}

func (f *field) value() string { return strings.TrimSpace(strings.ReplaceAll(f.Text, "\n", " ")) }

// check reports whether the text is valid. If not, it shows the reason below the field and focuses the field.
func (f *field) check(s *kit.Sheet) bool {
	switch {
	case f.value() == "":
		f.remark.Set(kit.Tr(phrase.MeetEmpty), true)
	case len(f.value()) > f.limit:
		f.remark.Set(kit.Tr(phrase.MeetTooLong), true)
	default:
		return true
	}
	focusInvalid(s, f.WrappedEntry, f.remark)
	return false
}

// focusInvalid focuses an invalid field, and scrolls the field and its error message into view.
func focusInvalid(s *kit.Sheet, field fyne.Widget, why *kit.Remark) {
	s.Canvas.Focus(field.(fyne.Focusable))
	s.Reveal(field, 0, field.Size().Height)
	s.Reveal(why.Text, 0, why.Text.Size().Height)
}

// form is the dialog that creates a card.
type form struct {
	*kit.Sheet
	title *field
	body  *fyne.Container
	spec  chat.CardSpec
	fill  func() bool // completes spec, and reports whether it can be sent; may be nil
}

// newForm returns a form that contains only the title field. heading is a phrase, and label is already translated.
func (d *Controller) newForm(t chat.CardType, heading, label, title string) *form {
	f := &form{
		title: newField(label, title, chat.MaxCardText),
		spec:  chat.CardSpec{Type: t, Language: string(kit.Lang())},
	}
	f.body = kit.Column(2, f.title.root)
	draft := chat.Draft{Room: d.shown.Room, Username: d.shown.View.Username, ClientID: rand.Text()} // the client ID makes a retry idempotent
	f.Sheet = kit.NewSheet(d.Win, kit.Tr(heading), kit.Tr(phrase.Cancel), kit.Tr(phrase.Start), f.body, func() {
		f.Notice.Hide()
		if !f.title.check(f.Sheet) || f.fill != nil && !f.fill() {
			return
		}
		spec := f.spec
		spec.Title, draft.Card = f.title.value(), &spec
		d.submit(f.Sheet, draft, d.OnOpened)
	})
	f.First = f.title.WrappedEntry
	f.title.remark.OnSize = f.fit
	f.title.OnSubmitted = func() { f.Action.OnTapped() }
	f.title.OnGrow = f.fit
	return f
}

func (f *form) add(parts ...fyne.CanvasObject) { f.body.Objects = append(f.body.Objects, parts...) }

// fit redoes the form's layout. It takes two passes, because the height of wrapped text depends on its width.
func (f *form) fit() {
	f.Fit()
	kit.Relayout(f.body)
	f.Fit()
}

func (f *form) show() {
	f.fit()
	f.Show()
	f.title.TypedShortcut(&fyne.ShortcutSelectAll{})
}

// toggle adds a checkbox bound to on. label is already translated. The phrase note, unless it is empty, is shown below
// the checkbox while it is checked.
func (f *form) toggle(label, note string, on *bool) *kit.Toggle {
	t, remark := kit.NewToggle(label, *on), kit.NewRemark()
	remark.OnSize = f.fit
	t.OnChanged = func(now bool) {
		*on = now
		if now && note != "" {
			remark.Set(kit.Tr(note), false)
			f.Reveal(remark.Text, 0, remark.Text.Size().Height)
		} else {
			remark.Set("", false)
		}
	}
	f.add(kit.Padded(-3, -3, 0, 0, t), remark.Text)
	return t
}

// addFields adds fields of the kinds Text and Check, and returns a function that reads their values.
func (f *form) addFields(fields []action.Field) (read func() action.Values) {
	entries, toggles := map[string]*kit.Entry{}, map[string]*kit.Toggle{}
	for _, field := range fields {
		if field.Kind == action.Check {
			toggles[field.ID] = f.toggle(field.Label, "", new(field.Value == action.Checked))
			continue
		}
		entry := kit.NewEntry(field.About)
		entry.SetText(field.Value)
		entry.OnSubmitted = func(string) { f.Action.OnTapped() }
		entries[field.ID] = entry
		f.add(kit.Labelled(field.Label, kit.WheelPast(entry)))
	}
	return func() action.Values {
		values := action.Values{}
		for id, entry := range entries {
			values[id] = []string{entry.Text}
		}
		for id, toggle := range toggles {
			values.SetChecked(id, toggle.Checked)
		}
		return values
	}
}

func (d *Controller) askList(l *cardview.List) {
	f := d.newForm(l.Type, l.Name, kit.Tr(phrase.MeetTopic), kit.Tr(l.Topic))
	var about []string
	for _, sentence := range l.About {
		about = append(about, kit.Tr(sentence))
	}
	f.add(kit.Small(strings.Join(about, " ")))
	if l.Unnamed != "" {
		f.toggle(kit.Tr(phrase.MeetHideNames), l.Unnamed, &f.spec.HideNames)
	}
	f.show()
}

// askMinutes opens the form that creates minutes. They cover today if no message is selected, everything from
// a single selected message onward, or the range from the first to the last of several.
func (d *Controller) askMinutes(selected []chat.Message) {
	room, _ := d.shown.OpenedRoom()
	shared := d.Actions().MinutesForm(&chat.CardSpec{Title: room.Name})
	title := shared.Field(action.FieldTitle)
	f := d.newForm(chat.CardMinutes, phrase.CardMinutes, title.Label, title.Value)
	covers, how := kit.Tr(phrase.MeetToday), kit.Tr(phrase.MeetSelect)+" "
	quote := func(m *chat.Message) string {
		q := []rune(rowview.QuoteOf(kit.Lang(), m.ID, m).Text)
		if len(q) > maxQuoted {
			q = append(q[:maxQuoted], '…')
		}
		return string(q)
	}
	if n := len(selected); n > 0 {
		f.spec.First, how = selected[0].ID, ""
		ends := locale.Args{"First": quote(&selected[0]), "Last": quote(&selected[n-1])}
		covers = kit.Tr(phrase.MeetFrom, ends)
		if n > 1 {
			f.spec.Last, covers = selected[n-1].ID, kit.Tr(phrase.MeetFromTo, ends)
		}
	}
	read := f.addFields(shared.Fields[1:])
	f.fill = func() bool {
		action.FillMinutes(&f.spec, read())
		return true
	}
	period := kit.Paragraph(covers, theme.SizeNameText, theme.ColorNameForeground, false)
	f.add(period, kit.Small(how+strings.Join(shared.Notes, " ")))
	f.show()
}

// maxQuoted is how many characters of a message the minutes form quotes.
const maxQuoted = 60
