package ui

import (
	"context"

	"fyne.io/fyne/v2"

	"tertulia/chat"
)

// dialogs opens sheets over the window: what is told and asked about rooms, their members
// and their messages.
type dialogs struct {
	// OnMessage is called with the ID of a message of the open room to go to.
	OnMessage func(id string)
	// OnEnter is called with the ID of a room that was made or joined.
	OnEnter func(room string)
	// OnLeave is called when a room is about to go from the list.
	OnLeave func()
	// Rooms returns those in the list.
	Rooms func() []chat.Room

	app    fyne.App
	win    fyne.Window
	loop   *loop
	notice *notice

	followers []follower
	reread    func() // brings the info of a message up to date; nil unless one is open
}

// allOrders are the orders of a room, the usual one first.
var allOrders = []chat.Order{chat.Lamport, chat.Leader}

// askNewRoom asks for a name. What few people need waits in a fold.
func (d *dialogs) askNewRoom() {
	var s *sheet
	order, about := chat.Lamport, small(orderAbout(chat.Lamport))
	orders := selection(allOrders, order, nameOf, func(o chat.Order) {
		order = o
		setParagraph(about, orderAbout(o))
		s.fit()
	})
	more := newFold(tr(textAdvanced), column(2, field(tr(textOrderLabel), orders), about))
	name := newNameField(tr(textRoomName), tr(textRoomNameHint))
	s = newSheet(d.win, tr(textNewRoom), tr(textCancel), tr(textStart), column(6, name.root, more.root), name.submit)
	name.remark.OnSize, more.OnSize = s.fit, s.fit
	name.OnSubmit = func(name string) {
		if s.begin() {
			d.createRoom(name, order, s.done)
		}
	}
	name.OnInvite = func(text string) {
		s.hide()
		d.askJoin(text)
	}
	s.first = name.entry
	s.show()
}

// createRoom makes a room and opens it.
func (d *dialogs) createRoom(name string, order chat.Order, done func(error)) {
	d.enter(func(ctx context.Context) (chat.Room, error) { return d.loop.node.CreateRoom(ctx, name, order) }, done)
}

func (d *dialogs) joinRoom(invite string, done func(error)) {
	d.enter(func(ctx context.Context) (chat.Room, error) { return d.loop.node.JoinRoom(ctx, invite) }, done)
}

// enter opens the room that call returns.
func (d *dialogs) enter(call func(context.Context) (chat.Room, error), done func(error)) {
	fetch(d.loop, call, func(room chat.Room, err error) {
		done(err)
		if err == nil {
			d.OnEnter(room.ID)
		}
	})
}
