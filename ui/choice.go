package ui

import (
	"context"
	"crypto/rand"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/composer"
	"tertulia/ui/internal/kit"
)

// Input belongs to the room that the user chose last. So the window opens that room while it handles the click or the
// key, and does not wait for the node. The messages follow with a later snapshot.

// choice is a room that the user has opened, and whose messages the session has not delivered yet.
type choice struct {
	room   chat.Room
	number int // see present.Session.Choose; 0 for a stand-in
}

// standIn takes the place of a room that the node is still creating, such as a new direct conversation.
type standIn struct {
	from string       // the room that was open before
	held []chat.Draft // the messages that the user has sent meanwhile
}

// receive shows a snapshot of the session, but keeps the room open that the user has chosen since.
func (w *Window) receive(s *present.Snapshot) {
	w.session.received = s
	c := w.session.chosen
	if c != nil && (c.number == 0 || s.Choice < c.number) {
		w.show(s.OpeningOf(c.room, &w.shown))
		return
	}
	w.session.chosen = nil
	gone := w.goneRoomSheet(s)
	w.show(s)
	if gone != nil {
		gone.Show()
	}
}

// showChosen opens a room without its messages.
func (w *Window) showChosen(c choice) {
	w.panes.showRoomPane()
	w.session.chosen = &c
	if s := w.session.received; s != nil {
		w.show(s.OpeningOf(c.room, &w.shown))
	}
	w.updateVisibility()
}

// listedRoom returns a room of the list, or a placeholder if the list lacks the room so far.
func (w *Window) listedRoom(id string) chat.Room {
	if room, ok := roomtext.FindRoom(w.shown.View.Rooms, id); ok {
		return room
	}
	return chat.Room{ID: id, State: chat.Joined}
}

func (w *Window) openRoom(room string) {
	if room == w.shown.Room {
		w.panes.showRoomPane()
		w.pages.closeShared()
		w.pages.closeNetwork()
		w.restoreFocus()
		return
	}
	w.notice.Hide()
	w.showChosen(choice{w.listedRoom(room), w.session.Choose(room, w.viewState.places[room])})
}

// openClickedRoom opens a room of the list, after the keys that were typed before the click have taken effect.
func (w *Window) openClickedRoom(room string) {
	w.room.Editor.Field.AfterHeldKeys(func() {
		unsent := w.uploads.TakeUnconfirmed() // the held keys may have ended in the send dialog
		w.openRoom(room)
		if unsent != nil {
			w.uploads.Queue.Keep(unsent)
		}
	})
}

// openMessage opens a room at one of its messages.
func (w *Window) openMessage(room, id string) {
	if room == w.shown.Room {
		w.panes.showRoomPane()
		w.session.GoToMessage(room, id)
		w.restoreFocus()
		return
	}
	w.showChosen(choice{w.listedRoom(room), w.session.ChooseMessage(room, id)})
}

// entered opens a newly created or joined room. Only its ID is required.
func (w *Window) entered(room chat.Room) {
	w.rooms.Lift(room.ID)
	if room.State == "" {
		room = w.listedRoom(room.ID)
	}
	if room.ID == w.shown.Room {
		w.panes.showRoomPane()
		return
	}
	w.showChosen(choice{room, w.session.Choose(room.ID, w.viewState.places[room.ID])}) // a former member has a place
}

// awaitRoom opens a stand-in for a room that the node is creating. The caller must call arrive with the room's ID, or
// with "" if there will be no room.
func (w *Window) awaitRoom(name string) (arrive func(room string)) {
	session, id := w.session, "awaited-"+rand.Text()
	in := &standIn{from: w.shown.Room}
	session.standIns[id] = in
	w.showChosen(choice{room: chat.Room{ID: id, Name: name, Kind: chat.Direct, State: chat.Joined}})
	return func(room string) {
		if session == w.session {
			w.replaceStandIn(id, room)
		}
	}
}

// replaceStandIn moves everything that was typed in a stand-in to room. If room is "", the texts become a draft of the
// room that was open before, so that they are neither lost nor sent.
func (w *Window) replaceStandIn(id, room string) {
	editor, in := w.room.Editor, w.session.standIns[id]
	switch {
	case w.shown.Room != id:
	case room != "":
		named := w.session.chosen.room
		named.ID = room
		w.entered(named)
	default:
		w.openRoom(in.from)
	}
	delete(w.session.standIns, id)
	for _, other := range w.session.standIns {
		if other.from == id {
			other.from = in.from
		}
	}
	var unsent []string
	for _, d := range in.held {
		d.Room = room
		if room == "" || !w.session.Send(d) {
			unsent = append(unsent, d.Text)
		}
	}
	unsent = append(unsent, editor.Drafts[id].Text)
	delete(editor.Drafts, id)
	if room == "" {
		room = in.from
	}
	editor.AddToDraft(room, strings.TrimLeft(strings.Join(unsent, "\n"), "\n"))
}

// send queues a draft, and reports whether there was space for it.
func (c *connection) send(d chat.Draft) bool {
	in := c.standIns[d.Room]
	if in == nil {
		return c.files.Hold(d) || c.Send(d)
	}
	in.held = append(in.held, d)
	return true
}

// goneRoomSheet returns a dialog if the open room is missing from s, and otherwise nil. The window then opens another room by
// itself, and what the user types must not go there. The dialog keeps the text that is being typed.
func (w *Window) goneRoomSheet(s *present.Snapshot) *kit.Sheet {
	was, wasOpen := w.shown.OpenedRoom()
	text := w.room.Editor.Field.Text
	isKept := roomtext.HasRoom(s.View.Rooms, was.ID) ||
		roomtext.SuccessorOf(was.ID, w.shown.View.Rooms, s.View.Rooms) != ""
	isLeftByUser := slices.Contains(w.session.left, was.ID)
	isGone := wasOpen && !isKept && !isLeftByUser
	if !isGone {
		return nil
	}
	title := kit.Tr(phrase.RoomGone, locale.Args{"Name": roomtext.QuotedName(was.Name)})
	if strings.TrimSpace(text) == "" {
		if s.View.PeerID != w.shown.View.PeerID { // the window has moved to another node, and says so
			return nil
		}
		return kit.NewSheet(w.win, title, kit.Tr(phrase.Close), "", kit.Small(kit.Tr(phrase.RoomGoneWhy)), nil)
	}
	var area kit.Area
	area.Init(&area, 3, 7, composer.MaxComposerBytes)
	area.SetText(text)
	body := kit.Column(0, kit.Small(kit.Tr(phrase.RoomGoneDraft)), &area)
	var sheet *kit.Sheet
	sheet = kit.NewSheet(w.win, title, kit.Tr(phrase.Close), kit.Tr(phrase.Copy), body, func() {
		w.app.Clipboard().SetContent(area.Text)
		sheet.Hide()
	})
	sheet.First, sheet.Stays = &area, true
	return sheet
}

// leave leaves a room at the user's request, by the given call.
func (c *connection) leave(room string, call func(context.Context) error, done func(error)) {
	c.left = append(c.left, room)
	c.Leave(room, call, done)
}

func (w *Window) showsStandIn() bool { return w.session.standIns[w.shown.Room] != nil }
