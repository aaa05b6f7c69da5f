package rooms

import (
	"time"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
)

// ListActions creates the room list's actions: pin, archive, mute and mark as read.
type ListActions struct {
	Settings *present.Settings
	MarkRead func(room string) // marks all messages as read and clears the manual unread flag
	Fail     func(error)
}

// Action is a labelled operation on a room.
type Action struct {
	Label string // an untranslated constant of package phrase
	Do    func()
}

func (p *ListActions) change(r *chat.Room, label string, change func(*chat.RoomSettings)) Action {
	id := r.ID
	return Action{label, func() { p.Settings.Change(id, change, p.Fail) }}
}

// Pin returns the action that pins or unpins r.
func (p *ListActions) Pin(r *chat.Room) Action {
	if r.Settings.Pinned {
		return p.change(r, phrase.UnpinRoom, func(s *chat.RoomSettings) { s.Pinned = false })
	}
	return p.change(r, phrase.PinRoom, func(s *chat.RoomSettings) { s.Pinned = true })
}

// Archive returns the action that archives or unarchives r. It also unpins the room.
func (p *ListActions) Archive(r *chat.Room) Action {
	label, to := phrase.ArchiveRoom, !r.Settings.Archived
	if !to {
		label = phrase.UnarchiveRoom
	}
	return p.change(r, label, func(s *chat.RoomSettings) { s.Archived, s.Pinned = to, false })
}

// Mute returns the action that mutes or unmutes r.
func (p *ListActions) Mute(r *chat.Room) Action {
	if r.Settings.Notify == chat.NotifyNone {
		return p.change(r, phrase.Unmute, func(s *chat.RoomSettings) { s.Notify = chat.NotifyAll })
	}
	return p.change(r, phrase.Mute, muteForEver)
}

func muteForEver(s *chat.RoomSettings) { s.Notify, s.MutedUntil = chat.NotifyNone, 0 }

// MuteTimes returns an action for each mute duration.
func (p *ListActions) MuteTimes(r *chat.Room) []Action {
	lasting := func(label string, d time.Duration) Action {
		return p.change(r, label, func(s *chat.RoomSettings) { s.Notify, s.MutedUntil = chat.NotifyNone, time.Now().Add(d).UnixMilli() })
	}
	return []Action{
		lasting(phrase.MuteHour, time.Hour), lasting(phrase.MuteHours, 8*time.Hour), lasting(phrase.MuteDays, 48*time.Hour),
		p.change(r, phrase.MuteForEver, muteForEver),
	}
}

// Read returns the action that marks r as read if it is unread, and as unread otherwise.
func (p *ListActions) Read(r *chat.Room) Action {
	if !present.IsUnread(r) && !r.Mentioned {
		return p.change(r, phrase.MarkUnread, func(s *chat.RoomSettings) { s.MarkedUnread = true })
	}
	id := r.ID
	return Action{phrase.MarkRead, func() { p.MarkRead(id) }}
}

// Unmark clears a room's manual unread flag.
func (p *ListActions) Unmark(r chat.Room) {
	if r.Settings.MarkedUnread {
		p.Settings.Change(r.ID, func(s *chat.RoomSettings) { s.MarkedUnread = false }, p.Fail)
	}
}
