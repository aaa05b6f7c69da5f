package web

import (
	"context"
	"errors"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/internal/view/present"
	"tertulia/internal/web/view"
)

// Limits of the call "act".
const (
	maxActionPath = 8               // steps from a menu to an action
	actionWait    = 2 * time.Minute // the slowest actions wait for a mailbox or recover a room
)

// ownerMenus serves the menus and dialogs of package action to the node's owner.
type ownerMenus struct {
	*pageUser
	node    Node
	session *present.Session
	stale   *staleWatch
	backup  *backupOffer

	stopPreview func() // cancels the latest fetch of a link preview; may be nil
}

func (m *ownerMenus) actions() action.Set {
	return action.Set{Node: m.node, Lang: m.lang, Now: m.now, Remote: !m.Local, MarkRead: m.session.MarkRoomRead}
}

// accountMenu returns the owner's actions that concern no room, or nil for a guest.
func (m *ownerMenus) accountMenu() []view.Choice {
	if !m.Mine {
		return nil
	}
	return view.DialogOf(m.actions().AccountMenu().Dialog).Items
}

// startAction answers the owner's call "act" in the background, because an action may wait for other nodes and must not
// delay the page's other calls.
func (m *ownerMenus) startAction(c *call) {
	a := answer{ID: c.ID}
	m.session.Do(func(ctx context.Context) error { return m.act(ctx, c, &a) }, func(err error) {
		if r, ok := errors.AsType[*action.Refusal](err); ok {
			err = &refusal{Code: r.Code, Text: r.Text}
		}
		if err != nil {
			a = answer{ID: c.ID, Error: m.explain(err)}
		}
		if c.ID > 0 {
			m.send(frame{Answer: &a})
		}
	})
}

// act follows the call's path from one of the menus, and answers with what the page shows next.
func (m *ownerMenus) act(ctx context.Context, c *call, a *answer) error {
	ctx, cancel := context.WithTimeout(ctx, actionWait)
	defer cancel()
	set := m.actions()
	root, known := map[string]action.Action{
		"account": set.AccountMenu(),
		"room":    set.RoomMenu(c.Room),
		"member":  set.MemberMenu(c.Room, c.Key),
		"forward": set.ForwardMenu(c.Room, c.Keys),
		"meeting": set.MeetingMenu(c.Room),
		"card":    set.CardMenu(c.Room, c.Key),
	}[c.Menu]
	if !known || len(c.Path) > maxActionPath {
		return &refusal{Code: chat.CodeInvalid, Text: m.lang.Tr(phrase.WebUnknown)}
	}
	m.stale.lists.Store(true) // before reading, so that no change of a live dialog is missed
	if c.Menu == "meeting" || c.Menu == "card" {
		m.stale.cards.Store(true)
	}
	out, err := set.Follow(ctx, root, c.Path, c.Values)
	if err != nil {
		return err
	}
	a.Text = out.Notice
	a.Room = out.Room
	a.Dialog = view.DialogOf(out.Dialog)
	a.Path = out.Path
	if d := out.Dialog; d != nil && d.Code != nil && d.Code.QR {
		a.Dialog.Code.QR = qrRows(d.Code.Text)
	}
	if out.Room != "" {
		m.session.OpenRoom(out.Room, present.Place{})
	}
	if out.Passphrase != "" {
		a.Backup = m.backup.offer(out.Passphrase)
	}
	return nil
}
