package node

import (
	"context"
	"encoding/hex"

	"tertulia/chat"
	"tertulia/node/internal/history"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/phones"
	"tertulia/ordering"
)

// MarkRead notes how far a room was read on this node. It never goes back.
func (n *Node) MarkRead(ctx context.Context, ref, position string) error {
	r, err := n.rooms.Find(ctx, ref)
	if err != nil {
		return err
	}
	to, err := history.PositionBytes(position)
	if err != nil {
		return err
	}
	if g := host.PhoneOf(ctx); g != nil { // what is unread here is the host's
		return phones.MarkRead(ctx, r, g, to)
	}
	if err := r.KeepRead(ctx, to); err != nil {
		return err
	}
	name := n.people.Reader(ctx)
	if name == "" {
		return nil
	}
	key, err := n.people.ClientKey(ctx, name)
	if err != nil {
		return err
	}
	return r.NoteRead(ctx, key, name)
}

// ConfirmRead says that a person has read a room up to a final message. It never
// goes back.
func (n *Node) ConfirmRead(ctx context.Context, ref, username, id string) error {
	r, err := n.rooms.FindOpen(ctx, ref)
	if err != nil {
		return err
	}
	name, err := r.AuthorIn(ctx, username)
	if err != nil {
		return err
	}
	row, err := n.history.Row(ctx, r, id)
	if err != nil {
		return err
	}
	if row.Final.Index == 0 {
		return chat.Errorf(chat.CodeBusy, "The message is not final yet.").WithHint("Confirm it when it is: until then it may stand elsewhere.")
	}
	key, err := n.people.ClientKey(ctx, name)
	if err != nil {
		return err
	}
	own, ok := n.people.Profile()
	if ok && own.Name == name {
		return n.MarkRead(ctx, ref, hex.EncodeToString(row.Place()))
	}
	if !ok { // no window's person keeps count of what is unread: whoever reads does
		if err := r.KeepRead(ctx, row.Place()); err != nil {
			return err
		}
	}
	if !r.View().Self {
		return r.WhyClosed(ctx)
	}
	return r.ConfirmRead(ctx, key, name, row.Final.Index)
}

// Typing says that the window's person is writing in a room just now. Members
// that are connected hear of it once in a while.
func (n *Node) Typing(ctx context.Context, ref string) error {
	r, err := n.rooms.FindToWrite(ctx, ref)
	if err != nil {
		return err
	}
	name := n.people.Reader(ctx)
	if name == "" {
		return nil
	}
	key, err := n.people.ClientKey(ctx, name)
	if err != nil {
		return err
	}
	r.Typing(ordering.Typing{Person: people.PersonKey(key), Name: name})
	return nil
}

// Readers tells how far persons have read a room, by name.
func (n *Node) Readers(ctx context.Context, ref string) ([]chat.Reader, error) {
	r, err := n.rooms.Find(ctx, ref)
	if err != nil {
		return nil, err
	}
	return r.View().ReadersBut(ordering.PersonKey{}), nil
}
