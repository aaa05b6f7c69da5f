package mailbox

import (
	"cmp"
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

const trialBytes = 1 << 20 // quota of a trial room, which was added without a link (M9)

// limitsOf returns a room's effective limits, or the defaults if k is nil. The caller must hold m.mu.
func (m *Mailbox) limitsOf(k *storedRoom) chat.MailboxLimits {
	l := withDefaults(m.limits, chat.MailboxLimits{
		Bytes:    chat.DefaultMailboxBytes,
		FileDays: chat.DefaultMailboxFileDays,
	})
	if k == nil {
		return l
	}
	if k.Link == "" {
		l.Bytes = min(l.Bytes, trialBytes)
	}
	return withDefaults(k.Limits, l)
}

// withDefaults returns l with its zero fields filled in from below.
func withDefaults(l, below chat.MailboxLimits) chat.MailboxLimits {
	return chat.MailboxLimits{Bytes: cmp.Or(l.Bytes, below.Bytes), FileDays: cmp.Or(l.FileDays, below.FileDays)}
}

// OnCommit adds newly committed entries to the room's usage. It runs on the room's goroutine.
func (m *Mailbox) OnCommit(r *replica.Room, w *storage.Write) {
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

// fileQuota returns the usage in bytes above which a room accepts no files. The caller must hold m.mu.
func (m *Mailbox) fileQuota(k *storedRoom) int64 {
	if k.Link == "" {
		return 0
	}
	quota := m.limitsOf(k).Bytes
	return quota - quota/10
}

// fits reports whether a room has space for more bytes of a file. The caller holds mu.
func (m *Mailbox) fits(k *storedRoom, bytes int64) bool {
	withinQuota := len(k.files) < maxFiles && k.entryBytes+k.fileBytes+bytes <= m.fileQuota(k)
	return withinQuota && m.disk == "" && m.hasDisk(uint64(bytes)+chat.MailboxSpareOfFiles)
}

// hasSpace is like fits, but locks m.mu and records a refusal. The room is then reported as full for files
// until the refused file would fit or is no longer offered.
func (m *Mailbox) hasSpace(k *storedRoom, bytes int64) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.fits(k, bytes) {
		return true
	}
	if k.refused == 0 || bytes >= k.refused || m.host.Since(k.refusedAt) > expiryInterval {
		k.refused, k.refusedAt = bytes, m.host.Now()
	}
	return false
}

// fullness reports whether a room is too full for files, or for entries too. The caller must hold m.mu.
func (m *Mailbox) fullness(k *storedRoom) chat.Fullness {
	used := k.entryBytes + k.fileBytes
	switch {
	case m.disk == chat.FullForAll || used >= m.limitsOf(k).Bytes:
		return chat.FullForAll
	case k.Link == "": // trial rooms never accept files, so do not warn
		return ""
	case m.disk != "" || used >= m.fileQuota(k) || m.stillRefusesFile(k):
		return chat.FullForFiles
	}
	return ""
}

// stillRefusesFile reports whether a recently refused file would still not fit. The caller must hold m.mu.
func (m *Mailbox) stillRefusesFile(k *storedRoom) bool {
	refusedRecently := k.refused > 0 && m.host.Since(k.refusedAt) < expiryInterval
	return refusedRecently && !m.fits(k, k.refused)
}

// space returns a room's fullness and the limit that it has reached. The caller must hold m.mu.
func (m *Mailbox) space(k *storedRoom) roomview.Space {
	s := roomview.Space{Full: m.fullness(k), Shortage: chat.ShortOfDisk}
	used := k.entryBytes + k.fileBytes
	switch {
	case s.Full == "":
		s.Shortage = ""
	case s.Full == m.disk:
	case s.Full == chat.FullForAll || used >= m.fileQuota(k) || used+k.refused > m.fileQuota(k):
		s.Shortage = chat.ShortOfQuota
	case len(k.files) >= maxFiles:
		s.Shortage = chat.ShortOfFiles
	}
	return s
}

// shortOfDisk reports whether more free disk space would let the mailbox take something that it refuses.
func (m *Mailbox) shortOfDisk() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, k := range m.kept {
		if k.refused > 0 && m.space(k).Shortage == chat.ShortOfDisk {
			return true
		}
	}
	return m.disk != ""
}

// hasDisk reports whether the disk and TotalBytes leave space for more bytes. The caller must hold m.mu.
func (m *Mailbox) hasDisk(bytes uint64) bool {
	if m.TotalBytes > 0 {
		total := int64(bytes)
		for _, k := range m.kept {
			total += k.entryBytes + k.fileBytes
		}
		if total > m.TotalBytes {
			return false
		}
	}
	return m.DiskFits(bytes)
}

// measureDisk updates m.disk from the free disk space and reports whether it changed.
func (m *Mailbox) measureDisk() (moved bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	var full chat.Fullness
	if !m.hasDisk(chat.MailboxSpareOfFiles) {
		full = chat.FullForFiles
		if !m.hasDisk(chat.MailboxSpareOfEntries) {
			full = chat.FullForAll
		}
	}
	moved, m.disk = m.disk != full, full
	return moved
}

// applyQuota stops or resumes accepting a room's entries according to its usage, and notifies members of
// changes. A mailbox that was removed from the room accepts entries even when full, because it needs them for
// the handover.
func (m *Mailbox) applyQuota(ctx context.Context, r *replica.Room, k *storedRoom) error {
	v := r.View()
	m.mu.Lock()
	space := m.space(k)
	full := space.Full
	if full == "" {
		k.refused = 0
	}
	var tell []ordering.DeviceKey
	for d, sub := range k.subscribers {
		if !v.Member[d] {
			delete(k.subscribers, d)
			continue
		}
		hasNews := space != sub.knows || (sub.waits && k.fileCame)
		if hasNews && slices.Contains(v.Connected, d) {
			tell = append(tell, d)
			k.subscribers[d] = subscriber{knows: space}
		}
	}
	k.fileCame = false
	m.mu.Unlock()
	if stop := full == chat.FullForAll && !v.Removed; stop != k.stopped {
		if err := r.SetFull(ctx, stop); err != nil {
			return err
		}
		k.stopped = stop
	}
	if full != k.logged && k.logged != "" && full != chat.FullForAll {
		r.Log.Info("this mailbox has space for a room again", "files", full == "")
	} else if full != k.logged {
		r.Log.Warn("this mailbox has no space for a room", "for", string(full), "limit", string(space.Shortage))
	}
	k.logged = full
	m.notifyMembers(r.ID, tell)
	return nil
}
