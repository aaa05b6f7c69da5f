package ui

import (
	"context"

	"fyne.io/fyne/v2"

	"tertulia/chat"
)

// host opens sheets over a window. Views share one.
type host struct {
	// OnEnter is called with the ID of a room that was made or joined.
	OnEnter func(room string)
	// Rooms returns the rooms in the list.
	Rooms func() []chat.Room

	app    fyne.App
	win    fyne.Window
	calls  *caller
	notice *notice // the window's own

	followers []follower
}

// watchMembers has look called whenever members may have changed, until the sheet s is closed.
func (d *host) watchMembers(s *sheet, look func()) {
	d.followers = append(d.followers, follower{s, look})
}

// roomDialogs are the sheets that make, describe, change and leave a room.
type roomDialogs struct {
	*host
	node    roomNode
	members *memberDialogs

	// Leave leaves a room, and calls done with the answer.
	Leave func(room string, done func(error))
	// OnLeave is called when a room is about to go from the list.
	OnLeave func()
	// OnJoin is called with an invite that was pasted in place of a name.
	OnJoin func(invite string)
}

// roomNode is what the sheets of a room need of a node.
type roomNode interface {
	CreateRoom(ctx context.Context, name string, order chat.Order) (chat.Room, error)
	RenameRoom(ctx context.Context, room, name string) error
	SetRoomSettings(ctx context.Context, room string, s chat.RoomSettings) error
	SetRule(ctx context.Context, room string, rule chat.Rule, on bool) error
	SwitchOrder(ctx context.Context, room string, order chat.Order) error
	RecoverRoom(ctx context.Context, room string) error
	DeleteRoom(ctx context.Context, room string, force bool) error
	AcceptNewcomer(ctx context.Context, room, newcomer string) error
	RefuseNewcomer(ctx context.Context, room, newcomer string) error
	AnswerRequest(ctx context.Context, room string, accept bool) error
}

// allOrders are the orders of a room, the usual one first.
var allOrders = []chat.Order{chat.Lamport, chat.Leader}

// askNewRoom asks for a name. What few people need waits in a fold.
func (d *roomDialogs) askNewRoom() {
	var s *sheet
	order, about := chat.Lamport, small(orderAbout(chat.Lamport))
	orders := selection(allOrders, order, orderName, func(o chat.Order) {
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
		d.OnJoin(text)
	}
	s.first = name.entry
	s.show()
}

// createRoom makes a room and opens it.
func (d *roomDialogs) createRoom(name string, order chat.Order, done func(error)) {
	d.enter(func(ctx context.Context) (chat.Room, error) { return d.node.CreateRoom(ctx, name, order) }, done)
}

func (d *inviteDialogs) joinRoom(invite string, done func(error)) {
	d.enter(func(ctx context.Context) (chat.Room, error) { return d.node.JoinRoom(ctx, invite) }, done)
}

// enter opens the room that call returns.
func (d *host) enter(call func(context.Context) (chat.Room, error), done func(error)) {
	fetch(d.calls, call, func(room chat.Room, err error) {
		done(err)
		if err == nil {
			d.OnEnter(room.ID)
		}
	})
}
