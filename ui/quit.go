package ui

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
)

// quitDialog is the dialog that confirms quitting while a recording is unsent, messages are undelivered, phones are
// connected through this node, or the node keeps a group going.
type quitDialog struct {
	OnQuit, OnTray func()

	shown     *present.Snapshot   // the currently displayed snapshot
	unsent    func() []chat.Draft // drafts that no remote node has accepted yet
	hasTray   func() bool
	recorded  func() []string // IDs of the rooms with an unsent recording
	uploading func() []string // IDs of the rooms with files that the node does not have yet

	sheet    *kit.Sheet // nil unless the dialog is open
	words    *widget.RichText
	autoQuit bool // the dialog announced an automatic exit after delivery
}

// stakes is what quitting would lose or interrupt. Rooms are given by their quoted names.
type stakes struct {
	recorded    []string            // rooms with an unsent recording
	uploading   []string            // rooms with files that the node does not have yet
	undelivered map[string][]string // rooms, by the phrase that says what is undelivered
	phones      int                 // people connected by phone
	kept        []string            // groups of which this computer is a keeper
}

func (s stakes) none() bool {
	return len(s.recorded)+len(s.uploading)+len(s.undelivered)+s.phones+len(s.kept) == 0
}

// atStake returns what quitting now would affect. A remote node keeps running without the window, so in that case
// only recordings, and drafts that it has not accepted, count.
func (f *quitDialog) atStake() stakes {
	v, s := &f.shown.View, stakes{undelivered: map[string][]string{}}
	note := func(what, room string) { s.undelivered[what] = append(s.undelivered[what], roomtext.QuotedName(room)) }
	recorded, unsent := f.recorded(), f.unsent()
	for i := range v.Rooms {
		r := &v.Rooms[i]
		if slices.Contains(recorded, r.ID) {
			s.recorded = append(s.recorded, roomtext.QuotedName(r.Name))
		}
		if slices.Contains(f.uploading(), r.ID) {
			s.uploading = append(s.uploading, roomtext.QuotedName(r.Name))
		}
		if r.KeptHere && !f.shown.Link.Elsewhere {
			s.kept = append(s.kept, roomtext.QuotedName(r.Name))
		}
		isInRoom := func(d chat.Draft) bool { return d.Room == r.ID }
		if !f.shown.Link.Elsewhere {
			s.phones += r.PhonesHere
		} else if r.Kind != chat.Notes && slices.ContainsFunc(unsent, isInRoom) {
			note(phrase.QuitMessage, r.Name)
		}
	}
	if !f.shown.Link.Elsewhere {
		for _, r := range roomtext.Undelivered(v) {
			if !r.KeeperDelivers {
				note(undeliveredPhrase(&r), r.Name)
			}
		}
	}
	return s
}

// undeliveredPhrase returns the phrase that says what is waiting in one of the rooms of [roomtext.Undelivered].
func undeliveredPhrase(r *chat.Room) string {
	said := r.Last != nil && rowview.IsChatMessage(r.Last)
	saidByUser := said && rowview.Own(r.Last)
	lastFileWaits := said && r.Last.File != nil && r.UndeliveredFiles > 0 // the message itself may have arrived
	switch {
	case saidByUser && !roomtext.Delivered(r.Last) && !lastFileWaits:
		return phrase.QuitMessage
	case r.UndeliveredFiles > 0:
		return phrase.QuitFile
	case r.UndeliveredChange:
		return phrase.QuitChange
	case said: // written by a phone user or a bot of this node
		return phrase.QuitPhoneMessage
	}
	return phrase.QuitChange
}

// ask opens the dialog, unless it is already open. Enter and Escape keep the program running.
func (f *quitDialog) ask(win fyne.Window) {
	if f.sheet != nil {
		return
	}
	at, title := f.atStake(), phrase.QuitPhonesTitle
	if len(at.recorded) > 0 {
		title = phrase.QuitRecordingTitle
	} else if len(at.undelivered) > 0 || len(at.uploading) > 0 {
		title = phrase.QuitEarly
	} else if at.phones == 0 {
		title = phrase.QuitKeeperTitle
	}
	f.words = kit.Paragraph(at.warning(), theme.SizeNameText, theme.ColorNameForeground, false)
	servesOthers := at.phones > 0 || len(at.kept) > 0
	hasUnsentFiles := len(at.recorded) > 0 || len(at.uploading) > 0
	f.autoQuit = !servesOthers && !hasUnsentFiles
	body := kit.Column(-6, f.words)
	if f.autoQuit {
		body.Add(kit.Small(kit.Tr(phrase.QuitLater)))
	}
	s := kit.NewSheet(win, kit.Tr(title), kit.Tr(phrase.StayOpen), kit.Tr(phrase.QuitAnyway), body, f.OnQuit)
	if f.hasTray() {
		s.Dismiss.Text = kit.Tr(phrase.StayInTray)
		s.Dismiss.OnTapped = f.OnTray
	}
	s.Action.Importance, s.Dismiss.Importance = widget.MediumImportance, widget.HighImportance
	f.sheet = s
	s.First = s.Dismiss
	s.OnHide = func() { f.sheet = nil }
	s.Show()
}

// cancel closes the dialog if it is open.
func (f *quitDialog) cancel() {
	if f.sheet != nil {
		f.sheet.Hide()
	}
}

// update updates the open dialog. If the dialog announced an automatic exit and nothing is pending any more,
// update quits.
func (f *quitDialog) update() {
	if f.sheet == nil {
		return
	}
	switch at := f.atStake(); {
	case at.none() && f.autoQuit:
		f.cancel()
		f.OnQuit()
	case !at.none() && kit.SetParagraph(f.words, at.warning()):
		f.sheet.Fit()
	}
}

// warning returns the text of the dialog.
func (s stakes) warning() string {
	var lines []string
	add := func(text string, rooms []string) {
		if len(rooms) > 0 {
			lines = append(lines, kit.Tr(text, locale.Args{"Rooms": kit.Lang().Names(rooms)}))
		}
	}
	add(phrase.QuitRecording, s.recorded)
	add(phrase.QuitUploading, s.uploading)
	for _, what := range []string{phrase.QuitMessage, phrase.QuitPhoneMessage, phrase.QuitFile, phrase.QuitChange} {
		add(what, s.undelivered[what])
	}
	if len(s.undelivered) > 0 {
		lines[len(lines)-1] += " " + kit.Tr(phrase.QuitUndelivered)
	}
	add(phrase.QuitKeeper, s.kept)
	if s.phones > 0 {
		lines = append(lines, kit.Tr(phrase.QuitPhones, locale.Args{"Count": kit.Lang().Number(uint64(s.phones))}))
	}
	return strings.Join(lines, "\n")
}
