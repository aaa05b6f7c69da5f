package members

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// rejoinPath is a way for a removed person to rejoin the room, with a checkbox and a function to close it.
type rejoinPath struct {
	tick *kit.Toggle
	shut func(ctx context.Context, room string) error
}

// AskRemove asks for confirmation to remove m. It also offers to disable the ways of rejoining through this
// computer: visibility on the local network, and phone codes.
func (d *Dialogs) AskRemove(room chat.Room, m *chat.Member) {
	about := locale.Args{"Name": markup.VisibleLine(m.Title), "Room": markup.VisibleLine(room.Name)}
	title := about
	if also := present.AliasText(kit.Lang(), m); also != "" {
		title = locale.Args{"Name": present.WithTag(markup.VisibleLine(m.Title), also)}
	}
	var doors []rejoinPath
	notes, ticks := kit.Column(2), kit.Column(2)
	s := d.Confirm(kit.Tr(phrase.RemoveTitle, title), kit.Tr(phrase.RemoveSure, about), kit.Tr(phrase.Remove), func(s *kit.Sheet) {
		s.Action.Disable()
		ticked := slices.DeleteFunc(slices.Clone(doors), func(o rejoinPath) bool { return !o.tick.Checked })
		d.Calls.Do(func(ctx context.Context) error {
			for _, o := range ticked { // close these first, so that a removal never looks complete while rejoining is possible
				if err := o.shut(ctx, room.ID); err != nil {
					return err
				}
			}
			return d.Node.RemoveMember(ctx, room.ID, m.PeerID)
		}, s.Done)
	}, notes, ticks)
	d.noteOpenCards(s, notes, room.ID)
	offer := func(label, why string, shut func(context.Context, string) error) {
		tick := kit.NewToggle(kit.Tr(label), true)
		doors = append(doors, rejoinPath{tick, shut})
		ticks.Add(kit.Column(2, tick, kit.Padded(-8, 0, 28, 0, kit.Small(kit.Tr(why, about)))))
		s.Fit()
	}
	if now, _ := present.FindRoom(d.Rooms(), room.ID); now.Settings.Nearby {
		offer(phrase.RemoveHide, phrase.RemoveHideWhy, d.hide)
	}
	phones, ok := d.Node.(chat.Phones)
	if !ok {
		return
	}
	present.Fetch(d.Calls, phones.PhoneAddresses, func(all []chat.PhoneAddress, _ error) { // ignore the error: such a node would not let us revoke codes either
		if codes := slices.DeleteFunc(all, func(a chat.PhoneAddress) bool { return a.RoomID != room.ID }); len(codes) > 0 {
			offer(phrase.RemoveStop, phrase.RemoveStopWhy, func(ctx context.Context, _ string) error { return stopCodes(ctx, phones, codes) })
		}
	})
}

// noteOpenCards adds notes to the removal dialog about its effect on open votes and speaker lists.
func (d *Dialogs) noteOpenCards(s *kit.Sheet, notes *fyne.Container, room string) {
	node, ok := d.Node.(cardview.Node)
	if notes.Hide(); !ok {
		return
	}
	lang := kit.Lang()
	present.Fetch(d.Calls, func(ctx context.Context) ([]string, error) { return cardview.RemovalNotes(ctx, node, room, lang), nil }, func(all []string, _ error) {
		for _, note := range all {
			notes.Add(kit.Small(note))
			notes.Show()
			s.Fit()
		}
	})
}

// hide stops advertising a room on the local network.
func (d *Dialogs) hide(ctx context.Context, room string) error {
	r, err := d.Node.Room(ctx, room)
	if err != nil {
		return err
	}
	r.Settings.Nearby = false
	return d.Node.SetRoomSettings(ctx, room, r.Settings)
}

// stopCodes revokes phone codes, ignoring any that no longer exist.
func stopCodes(ctx context.Context, node chat.Phones, codes []chat.PhoneAddress) error {
	for i := range codes {
		if err := node.RevokePhones(ctx, codes[i].ID); err != nil && chat.CodeOf(err) != chat.CodeNotFound {
			return err
		}
	}
	return nil
}
