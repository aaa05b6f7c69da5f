package use

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"tertulia/chat"
)

// settleAgainWait is the timeout for giving the settler role back, which is done even if the command was
// interrupted.
const settleAgainWait = 10 * time.Second

// resettleAfterRestore handles a settler (a node that holds a room's votes) that was restored from a backup. It
// recovers the room, or all private rooms, without the node's earlier instance, and makes the node a settler
// again.
func (m *mailboxScope) resettleAfterRestore(ctx context.Context, name string) error {
	view, err := m.node.View(ctx)
	if err != nil {
		return err
	}
	rooms := []chat.Room{m.room}
	if m.room.ID == "" {
		rooms, err = m.node.Rooms(ctx)
		if err != nil {
			return err
		}
		rooms = slices.DeleteFunc(rooms, func(r chat.Room) bool { return !r.Private() })
	}
	var all errgroup.Group
	all.SetLimit(maxConcurrentRecoveries)
	var lacking []string // rooms that the backup does not have
	needed := false
	for _, w := range view.Warnings {
		i := slices.IndexFunc(w.Members, func(n string) bool { return strings.EqualFold(n, name) })
		switch {
		case i < 0 || !slices.ContainsFunc(rooms, func(r chat.Room) bool { return r.ID == w.RoomID }):
		case w.Kind == chat.WarnMailboxRestored:
			needed = true
			all.Go(func() error { return m.recoverAndResettle(ctx, w.RoomID, w.Members[i]) })
		case w.Kind == chat.WarnMailboxDropped:
			lacking = append(lacking, w.Room)
		}
	}
	if !needed && lacking == nil {
		return chat.Errorf(chat.CodeInvalid,
			"--lost needs --off in this case: nothing is waiting for an earlier copy of %s in %s.",
			name, m.about()).
			WithHint("To see what a room waits for: tertulia status")
	}
	if err := all.Wait(); err != nil {
		return err
	}
	if lacking != nil {
		return m.errLacks(name, lacking)
	}
	m.env.Tell(
		"Messages that became final after the backup may change position. "+
			"No message is lost: a message that only its author has is delivered when the author is online.", "")
	line := settleLine{Name: name, Room: m.room.Name, RoomID: m.room.ID, Settles: true, Recovered: true}
	return printResult(m.env, m.json, line,
		"Messages can become final again. %s will settle the order of %s again.", name, m.about())
}

// errLacks returns the error for rooms that are missing from a restored mailbox, with a hint on adding them
// again.
func (m *mailboxScope) errLacks(name string, rooms []string) error {
	return chat.Errorf(chat.CodeConflict, "%s does not have these rooms, which may be newer than its backup: %s.",
		name, strings.Join(rooms, ", ")).
		WithHint(
			"Remove and re-add the mailbox with: tertulia mailbox add LINK%s --settle --lost", roomInHint(m.room.ID))
}

// recoverAndResettle recovers one room without the settler's earlier instance, then gives it the role again. Anyone
// but the room's creator must withdraw the role before recovering.
func (m *mailboxScope) recoverAndResettle(ctx context.Context, room, name string) error {
	err := m.node.RecoverRoom(ctx, room)
	if chat.CodeOf(err) == chat.CodeForbidden {
		if err := m.node.Settle(ctx, chat.SettleOptions{Room: room, Who: name}); err != nil {
			return err
		}
		err = m.node.RecoverRoom(ctx, room)
	}
	if chat.CodeOf(err) == chat.CodeInvalid { // another member has already recovered the room
		err = nil
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), settleAgainWait)
	defer cancel()
	return cmp.Or(err, m.node.Settle(ctx, chat.SettleOptions{Room: room, Who: name, On: true, Force: true}))
}
