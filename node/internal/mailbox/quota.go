package mailbox

import (
	"cmp"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/storage"
)

const trialBytes = 1 << 20 // of a room that came without a link

// limitsOf returns the limits that hold for a room. The caller holds mu.
func (m *Mailbox) limitsOf(k *kept) chat.MailboxLimits {
	l := over(m.limits, chat.MailboxLimits{Bytes: chat.DefaultMailboxBytes, FileDays: chat.DefaultMailboxFileDays})
	if k == nil {
		return l
	}
	if k.Link == "" {
		l.Bytes = min(l.Bytes, trialBytes)
	}
	return over(k.Limits, l)
}

// over returns the limits of l, and those of below where l has none.
func over(l, below chat.MailboxLimits) chat.MailboxLimits {
	return chat.MailboxLimits{Bytes: cmp.Or(l.Bytes, below.Bytes), FileDays: cmp.Or(l.FileDays, below.FileDays)}
}

// Came counts entries that are on the disk now. It runs on the room's goroutine.
func (m *Mailbox) Came(r *replica.Room, w *storage.Write) {
	if !m.host.Mailbox || len(w.Entries) == 0 {
		return
	}
	defer m.changed(r.ID)
	m.mu.Lock()
	defer m.mu.Unlock()
	if k := m.kept[r.ID]; k != nil {
		for i := range w.Entries {
			k.entryBytes += int64(len(w.Entries[i].Entry.Bytes()))
		}
	}
}
