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

// quitDialog is the dialog that confirms quitting while messages are undelivered or phones are connected
// through this node.
type quitDialog struct {
	OnQuit, OnTray func()

	shown   *present.Snapshot   // the currently displayed snapshot
	unsent  func() []chat.Draft // drafts that no remote node has accepted yet
	hasTray func() bool

	sheet    *kit.Sheet // nil unless the dialog is open
	words    *widget.RichText
	autoQuit bool // the dialog announced an automatic exit after delivery
}

// atStake returns the names of the rooms with undelivered messages, and the number of people connected by
// phone. A remote node keeps running without the window, so in that case only drafts that it has not accepted
// count.
func (f *quitDialog) atStake() (rooms []string, phones int) {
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

// ask opens the dialog, unless it is already open. Enter and Escape keep the program running.
func (f *quitDialog) ask(win fyne.Window) {
	if f.sheet != nil {
		return
	}
	rooms, phones := f.atStake()
	title := phrase.QuitEarly
	if len(rooms) == 0 {
		title = phrase.QuitPhonesTitle
	}
	f.words, f.autoQuit = kit.Paragraph(quitWarning(rooms, phones), theme.SizeNameText, theme.ColorNameForeground, false), phones == 0
	body := kit.Column(-6, f.words)
	if f.autoQuit {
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

// cancel closes the dialog if it is open.
func (f *quitDialog) cancel() {
	if f.sheet != nil {
		f.sheet.Hide()
	}
}

// update updates the open dialog. If the dialog announced an automatic exit and nothing is pending any more,
// follow quits.
func (f *quitDialog) update() {
	if f.sheet == nil {
		return
	}
	switch rooms, phones := f.atStake(); {
	case len(rooms) == 0 && phones == 0 && f.autoQuit:
		f.cancel()
		f.OnQuit()
	case (len(rooms) > 0 || phones > 0) && kit.SetParagraph(f.words, quitWarning(rooms, phones)):
		f.sheet.Fit()
	}
}

// quitWarning returns the warning about undelivered messages and connected phones.
func quitWarning(rooms []string, phones int) string {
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
