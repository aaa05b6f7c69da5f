package guest

import (
	"context"
	"io"

	"tertulia/chat"
)

// allowed implements the methods that every guest may call. Each adds the guest to the context, so that the
// node signs with the guest's key and hides its own private rooms.
type allowed struct {
	node  chat.Node
	guest *chat.Guest
}

func (a allowed) withGuest(ctx context.Context) context.Context { return chat.WithGuest(ctx, a.guest) }

// View returns the node's view, with the guest's username in place of the owner's.
func (a allowed) View(ctx context.Context) (chat.View, error) {
	view, err := a.node.View(a.withGuest(ctx))
	view.Username = a.guest.Username
	return view, err
}

func (a allowed) Changes(ctx context.Context) <-chan chat.Changes {
	return a.node.Changes(a.withGuest(ctx))
}

func (a allowed) Page(ctx context.Context, q chat.PageQuery) (chat.Page, error) {
	return a.node.Page(a.withGuest(ctx), q)
}

func (a allowed) Since(ctx context.Context, room string, arrival uint64, limit int) ([]chat.Message, error) {
	return a.node.Since(a.withGuest(ctx), room, arrival, limit)
}

func (a allowed) Finals(ctx context.Context, room string, after uint64, limit int) ([]chat.Message, error) {
	return a.node.Finals(a.withGuest(ctx), room, after, limit)
}

func (a allowed) Room(ctx context.Context, ref string) (chat.Room, error) {
	return a.node.Room(a.withGuest(ctx), ref)
}

func (a allowed) Rooms(ctx context.Context) ([]chat.Room, error) {
	return a.node.Rooms(a.withGuest(ctx))
}

func (a allowed) Members(ctx context.Context, room string) ([]chat.Member, error) {
	return a.node.Members(a.withGuest(ctx), room)
}

func (a allowed) Compare(ctx context.Context, room, username, person string) (chat.Comparison, error) {
	return a.node.Compare(a.withGuest(ctx), room, username, person)
}

func (a allowed) Send(ctx context.Context, d chat.Draft) (chat.Sent, error) {
	return a.node.Send(a.withGuest(ctx), d)
}

func (a allowed) SendAll(ctx context.Context, drafts []chat.Draft) []chat.Outcome {
	return a.node.SendAll(a.withGuest(ctx), drafts)
}

func (a allowed) JoinUser(ctx context.Context, room, username string) error {
	return a.node.JoinUser(a.withGuest(ctx), room, username)
}

func (a allowed) LeaveUser(ctx context.Context, room, username string) error {
	return a.node.LeaveUser(a.withGuest(ctx), room, username)
}

func (a allowed) SetPortrait(ctx context.Context, username string, jpeg []byte) error {
	return a.node.SetPortrait(a.withGuest(ctx), username, jpeg)
}

func (a allowed) Portrait(ctx context.Context, person string) ([]byte, error) {
	return a.node.Portrait(a.withGuest(ctx), person)
}

func (a allowed) ConfirmRead(ctx context.Context, room, username, id string) error {
	return a.node.ConfirmRead(a.withGuest(ctx), room, username, id)
}

func (a allowed) Confirmations(ctx context.Context, room, username, id string) ([]chat.Confirmation, error) {
	return a.node.Confirmations(a.withGuest(ctx), room, username, id)
}

func (a allowed) Readers(ctx context.Context, room string) ([]chat.Reader, error) {
	return a.node.Readers(a.withGuest(ctx), room)
}

func (a allowed) Info(ctx context.Context, room, id string) (chat.Info, error) {
	return a.node.Info(a.withGuest(ctx), room, id)
}

func (a allowed) Pins(ctx context.Context, room string) ([]chat.Message, error) {
	return a.node.Pins(a.withGuest(ctx), room)
}

func (a allowed) Search(ctx context.Context, q chat.SearchQuery) ([]chat.Message, error) {
	return a.node.Search(a.withGuest(ctx), q)
}

func (a allowed) Status(ctx context.Context) (chat.Status, error) {
	return a.node.Status(a.withGuest(ctx))
}

func (a allowed) Export(ctx context.Context, room string, tentative bool, each func(object []byte) error) error {
	return a.node.Export(a.withGuest(ctx), room, tentative, each)
}

func (a allowed) AddFile(ctx context.Context, name string, r io.Reader, o chat.FileOptions) (file string, err error) {
	return a.node.AddFile(a.withGuest(ctx), name, r, o)
}

func (a allowed) FetchFile(ctx context.Context, room, id string) error {
	return a.node.FetchFile(a.withGuest(ctx), room, id)
}

func (a allowed) CancelFile(ctx context.Context, room, id string) error {
	return a.node.CancelFile(a.withGuest(ctx), room, id)
}

func (a allowed) ReadFile(ctx context.Context, room, id string, w io.Writer) error {
	return a.node.ReadFile(a.withGuest(ctx), room, id, w)
}

func (a allowed) Events(ctx context.Context) <-chan chat.Event {
	return a.node.Events(a.withGuest(ctx))
}
