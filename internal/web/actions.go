package web

import (
	"context"
	"errors"
	"slices"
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

func (v *pageSession) actions() action.Set {
	return action.Set{Node: v.node, Lang: v.screen.Lang, Now: v.screen.Now, Remote: !v.Local, MarkRead: v.session.MarkRoomRead}
}

// accountMenu returns the owner's actions that concern no room, or nil for a guest.
func (v *pageSession) accountMenu() []view.Choice {
	if !v.Mine {
		return nil
	}
	return view.DialogOf(v.actions().AccountMenu().Dialog).Items
}

// startAction answers the owner's call "act" in the background, because an action may wait for other nodes and must not
// delay the page's other calls.
func (v *pageSession) startAction(c *call) {
	a := answer{ID: c.ID}
	v.session.Do(func(ctx context.Context) error { return v.act(ctx, c, &a) }, func(err error) {
		if r, ok := errors.AsType[*action.Refusal](err); ok {
			err = &refusal{Code: r.Code, Text: r.Text}
		}
		if err != nil {
			a = answer{ID: c.ID, Error: v.explain(v.screen.Lang, err)}
		}
		if c.ID > 0 {
			v.send(frame{Answer: &a})
		}
	})
}

// act follows the call's path from one of the menus, and answers with what the page shows next.
func (v *pageSession) act(ctx context.Context, c *call, a *answer) error {
	ctx, cancel := context.WithTimeout(ctx, actionWait)
	defer cancel()
	set := v.actions()
	root, known := map[string]action.Action{
		"account": set.AccountMenu(), "room": set.RoomMenu(c.Room), "member": set.MemberMenu(c.Room, c.Key), "forward": set.ForwardMenu(c.Room, c.Keys),
		"meeting": set.MeetingMenu(c.Room), "card": set.CardMenu(c.Room, c.Key),
	}[c.Menu]
	if !known || len(c.Path) > maxActionPath {
		return &refusal{Code: chat.CodeInvalid, Text: v.screen.Lang.Tr(phrase.WebUnknown)}
	}
	v.watching.Store(true) // before reading, so that no change of a live dialog is missed
	if c.Menu == "meeting" || c.Menu == "card" {
		v.chairing.Store(true)
	}
	out, err := set.Follow(ctx, root, c.Path, c.Values)
	if err != nil {
		return err
	}
	a.Text, a.Room, a.Dialog, a.Path = out.Notice, out.Room, view.DialogOf(out.Dialog), out.Path
	if d := out.Dialog; d != nil && d.Code != nil && d.Code.QR {
		a.Dialog.Code.QR = qrRows(d.Code.Text)
	}
	if out.Room != "" {
		v.session.OpenRoom(out.Room, present.Place{})
	}
	if out.Passphrase != "" {
		a.Backup = v.offerBackup(out.Passphrase)
	}
	return nil
}

// listsDiffer reports whether the rooms have changed in a way that a live dialog shows.
func listsDiffer(before, now []chat.Room) bool {
	was := make(map[string]*chat.Room, len(before))
	for i := range before {
		was[before[i].ID] = &before[i]
	}
	for i := range now {
		a, b := was[now[i].ID], &now[i]
		if a == nil {
			continue // a new room has no dialog yet
		}
		joining := slices.Equal(a.Rules, b.Rules) && slices.Equal(a.Newcomers, b.Newcomers) && slices.Equal(a.Refused, b.Refused)
		if !joining || a.Admin != b.Admin || !slices.Equal(a.Mailboxes, b.Mailboxes) || !slices.Equal(a.Settlers, b.Settlers) {
			return true
		}
	}
	return false
}
