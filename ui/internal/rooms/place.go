package rooms

import (
	"time"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
)

// Places changes how rooms stand in the list.
type Places struct {
	Settings *present.Settings
	MarkRead func(room string) // counts all messages of a room as read, and takes its mark away
	Fail     func(error)
}

// Action is something that can be done with a room.
type Action struct {
	Label string // a phrase
	Do    func()
}

func (p *Places) change(r *chat.Room, label string, change func(*chat.RoomSettings)) Action {
	id := r.ID
	return Action{label, func() { p.Settings.Change(id, change, p.Fail) }}
}

// Pin pins a room, or ends that.
func (p *Places) Pin(r *chat.Room) Action {
	if r.Settings.Pinned {
		return p.change(r, phrase.UnpinRoom, func(s *chat.RoomSettings) { s.Pinned = false })
	}
	return p.change(r, phrase.PinRoom, func(s *chat.RoomSettings) { s.Pinned = true })
}

// Archive archives a room, which also unpins it, or brings it back.
func (p *Places) Archive(r *chat.Room) Action {
	label, to := phrase.ArchiveRoom, !r.Settings.Archived
	if !to {
		label = phrase.UnarchiveRoom
	}
	return p.change(r, label, func(s *chat.RoomSettings) { s.Archived, s.Pinned = to, false })
}

// Mute mutes a room, or ends that.
func (p *Places) Mute(r *chat.Room) Action {
	if r.Settings.Notify == chat.NotifyNone {
		return p.change(r, phrase.Unmute, func(s *chat.RoomSettings) { s.Notify = chat.NotifyAll })
	}
	return p.change(r, phrase.Mute, muteForEver)
}

func muteForEver(s *chat.RoomSettings) { s.Notify, s.MutedUntil = chat.NotifyNone, 0 }

// MuteTimes returns an action for each time for which a room can be muted.
func (p *Places) MuteTimes(r *chat.Room) []Action {
	lasting := func(label string, d time.Duration) Action {
		return p.change(r, label, func(s *chat.RoomSettings) { s.Notify, s.MutedUntil = chat.NotifyNone, time.Now().Add(d).UnixMilli() })
	}
	return []Action{
		lasting(phrase.MuteHour, time.Hour), lasting(phrase.MuteHours, 8*time.Hour), lasting(phrase.MuteDays, 48*time.Hour),
		p.change(r, phrase.MuteForEver, muteForEver),
	}
}

// Read marks a room as read if it is unread, and else as unread.
func (p *Places) Read(r *chat.Room) Action {
	if !present.IsUnread(r) && !r.Mentioned {
		return p.change(r, phrase.MarkUnread, func(s *chat.RoomSettings) { s.MarkedUnread = true })
	}
	id := r.ID
	return Action{phrase.MarkRead, func() { p.MarkRead(id) }}
}

// Unmark takes away the mark that a room is unread.
func (p *Places) Unmark(r chat.Room) {
	if r.Settings.MarkedUnread {
		p.Settings.Change(r.ID, func(s *chat.RoomSettings) { s.MarkedUnread = false }, p.Fail)
	}
}
