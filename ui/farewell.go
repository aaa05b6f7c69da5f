package ui

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// farewell is the question before the program ends while messages are undelivered, or phones write through it.
type farewell struct {
	OnQuit, OnTray func()

	shown   *present.Snapshot   // the snapshot in the window
	unsent  func() []chat.Draft // that no node elsewhere has taken yet
	hasTray func() bool

	sheet   *kit.Sheet // nil unless the question is open
	words   *widget.RichText
	promise bool // the sheet has said that the program ends once all is delivered
}

// atStake returns the names of the rooms with undelivered messages, and the number of people on phones.
// A node elsewhere goes on without the window.
func (f *farewell) atStake() (rooms []string, phones int) {
	v := &f.shown.View
	if f.shown.Link.Elsewhere {
		unsent := f.unsent()
		for i := range v.Rooms {
			if r := &v.Rooms[i]; r.Kind != chat.Notes && slices.ContainsFunc(unsent, func(d chat.Draft) bool { return d.Room == r.ID }) {
				rooms = append(rooms, present.QuotedName(r.Name))
			}
		}
		return rooms, 0
	}
	for _, r := range present.Undelivered(v) {
		rooms = append(rooms, present.QuotedName(r.Name))
	}
	for i := range v.Rooms {
		phones += v.Rooms[i].PhonesHere
	}
	return rooms, phones
}

// ask opens the question, unless it is open. Enter and Escape keep the program running.
func (f *farewell) ask(win fyne.Window) {
	if f.sheet != nil {
		return
	}
	rooms, phones := f.atStake()
	title := phrase.QuitEarly
	if len(rooms) == 0 {
		title = phrase.QuitPhonesTitle
	}
	f.words, f.promise = kit.Paragraph(stakeText(rooms, phones), theme.SizeNameText, theme.ColorNameForeground, false), phones == 0
	body := kit.Column(-6, f.words)
	if f.promise {
		body.Add(kit.Small(kit.Tr(phrase.QuitLater)))
	}
	s := kit.NewSheet(win, kit.Tr(title), kit.Tr(phrase.StayOpen), kit.Tr(phrase.QuitAnyway), body, f.OnQuit)
	if f.hasTray() {
		s.Dismiss.Text, s.Dismiss.OnTapped = kit.Tr(phrase.StayInTray), f.OnTray
	}
	s.Action.Importance, s.Dismiss.Importance = widget.MediumImportance, widget.HighImportance
	f.sheet, s.First, s.OnHide = s, s.Dismiss, func() { f.sheet = nil }
	s.Show()
}

// cancel closes the question, if it is open.
func (f *farewell) cancel() {
	if f.sheet != nil {
		f.sheet.Hide()
	}
}

// follow brings an open question up to date.
func (f *farewell) follow() {
	if f.sheet == nil {
		return
	}
	switch rooms, phones := f.atStake(); {
	case len(rooms) == 0 && phones == 0 && f.promise:
		f.cancel()
		f.OnQuit()
	case (len(rooms) > 0 || phones > 0) && kit.SetParagraph(f.words, stakeText(rooms, phones)):
		f.sheet.Fit()
	}
}

// stakeText says what would wait or stop.
func stakeText(rooms []string, phones int) string {
	undelivered := kit.Tr(phrase.QuitUndelivered, locale.Args{"Rooms": kit.Lang().Names(rooms)})
	served := kit.Tr(phrase.QuitPhones, locale.Args{"Count": kit.Lang().Number(uint64(phones))})
	switch {
	case phones == 0:
		return undelivered
	case len(rooms) == 0:
		return served
	}
	return undelivered + "\n" + served
}
