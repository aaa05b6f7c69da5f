package action

import (
	"context"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
)

// RoomMenu opens the actions of a room.
func (s Set) RoomMenu(room string) Action {
	return Action{ID: "room", Load: func(ctx context.Context) (*Dialog, error) {
		r, err := s.Node.Room(ctx, room)
		if err != nil {
			return nil, err
		}
		d := &Dialog{Title: markup.VisibleLine(r.Name), Text: roomtext.RoomState(s.Lang, &r), Items: offered(
			s.Offers(&r),
			s.Archive(&r),
			s.Pin(&r),
			s.Read(&r),
			s.Mute(&r),
			s.BlockOther(&r),
			s.Rename(&r),
			s.Describe(&r),
			s.Timer(&r),
			s.whoJoins(&r), s.invites(&r), s.Projector(&r), s.print(&r), s.KeepGoing(&r), s.showRoomMailboxes(&r),
			s.Continue(&r),
		)}
		if waiting := roomtext.DeliveryText(s.Lang, &r); waiting != "" {
			d.Notes = []string{waiting}
		}
		if r.Kind == chat.Notes {
			d.Title = s.Lang.Tr(phrase.Notes)
		}
		return d, nil
	}}
}

func (s Set) change(r *chat.Room, id, label string, icon Icon, apply func(*chat.RoomSettings)) Action {
	return Action{ID: id, Label: s.Lang.Tr(label), Icon: icon, Change: &Change{r.ID, apply}}
}

// Pin pins r to the top of the list, or unpins it.
func (s Set) Pin(r *chat.Room) Action {
	if r.Settings.Pinned {
		return s.change(r, "unpin", phrase.UnpinRoom, IconPin, func(s *chat.RoomSettings) { s.Pinned = false })
	}
	return s.change(r, "pin", phrase.PinRoom, IconPin, func(s *chat.RoomSettings) { s.Pinned = true })
}

// Archive moves r into or out of the "Archived" folder. It also unpins the room.
func (s Set) Archive(r *chat.Room) Action {
	id := "archive"
	label := phrase.ArchiveRoom
	to := !r.Settings.Archived
	if !to {
		id, label = "unarchive", phrase.UnarchiveRoom
	}
	return s.change(r, id, label, IconArchive, func(s *chat.RoomSettings) { s.Archived, s.Pinned = to, false })
}

// Read marks r as read if it is unread, and as unread otherwise.
func (s Set) Read(r *chat.Room) Action {
	if !present.IsUnread(r) && !r.Mentioned {
		return s.change(r, "unread", phrase.MarkUnread, IconTick, func(s *chat.RoomSettings) { s.MarkedUnread = true })
	}
	room := r.ID
	return Action{
		ID:    "read",
		Label: s.Lang.Tr(phrase.MarkRead),
		Icon:  IconTick,
		Run: effect(func(context.Context) error {
			s.MarkRead(room)
			return nil
		}),
	}
}

// Mute asks for how long to mute r, or unmutes it.
func (s Set) Mute(r *chat.Room) Action {
	switch {
	case r.State == chat.Archived: // an imported history gets no messages
		return Action{}
	case r.Settings.Notify == chat.NotifyNone:
		return s.ToggleMute(r)
	}
	lasting := func(label string, d time.Duration) Action {
		return s.change(r, d.String(), label, IconBell, func(to *chat.RoomSettings) {
			to.Notify, to.MutedUntil = chat.NotifyNone, s.Now().Add(d).UnixMilli()
		})
	}
	return Action{
		ID:    "mute",
		Label: s.Lang.Tr(phrase.Mute),
		Icon:  IconBell,
		Dialog: &Dialog{Title: s.Lang.Tr(phrase.Mute), Items: []Action{
			lasting(phrase.MuteHour, time.Hour),
			lasting(phrase.MuteHours, 8*time.Hour),
			lasting(phrase.MuteDays, 48*time.Hour),
			s.ToggleMute(r),
		}},
	}
}

// ToggleMute mutes r without a time limit, or unmutes it.
func (s Set) ToggleMute(r *chat.Room) Action {
	if r.Settings.Notify == chat.NotifyNone {
		return s.change(r, "unmute", phrase.Unmute, IconBell, func(s *chat.RoomSettings) { s.Notify = chat.NotifyAll })
	}
	return s.change(r, "forever", phrase.MuteForEver, IconBell, func(s *chat.RoomSettings) {
		s.Notify, s.MutedUntil = chat.NotifyNone, 0
	})
}

// BlockOther blocks or unblocks the other person of a direct conversation.
func (s Set) BlockOther(r *chat.Room) Action {
	if r.Kind != chat.Direct {
		return Action{}
	}
	return s.Block(&r.With)
}

// mayGovern reports whether the reader can change the name and the rules of r.
func mayGovern(r *chat.Room) bool { return r.Admin && roomtext.MayWrite(r) && !r.Private() }

// Rename asks for a new name for r.
func (s Set) Rename(r *chat.Room) Action {
	if !mayGovern(r) {
		return Action{}
	}
	return Action{ID: "rename", Label: s.Lang.Tr(phrase.Rename), Icon: IconEdit, Dialog: s.RenameForm(r)}
}

// FieldName is the ID of the field of [Set.RenameForm].
const FieldName = "name"

// RenameForm returns the dialog of [Set.Rename]. It has one field.
func (s Set) RenameForm(r *chat.Room) *Dialog {
	room := r.ID
	return &Dialog{
		Title:  s.Lang.Tr(phrase.Rename),
		Fields: []Field{{ID: FieldName, Kind: Text, Label: s.Lang.Tr(phrase.RoomName), Value: r.Name}},
		Submit: s.submit(phrase.Save, func(ctx context.Context, v Values) (Result, error) {
			name := strings.TrimSpace(v.Get(FieldName))
			if name == "" {
				return Result{}, s.invalid(phrase.NameNeeded)
			}
			return Result{}, s.Node.RenameRoom(ctx, room, name)
		}),
	}
}
