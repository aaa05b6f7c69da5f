package mailbox

import (
	"context"
	"encoding/hex"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/ordering"
	"tertulia/storage"
)

// Limits of the letters between the devices of a person (M12).
const (
	maxLetter  = 256 << 10 // bytes
	maxLetters = 1024
	letterDays = 90 // after which one goes
)

// LeaveLetter replaces the letter that waits for a device from the one that asks. The room is zero.
var LeaveLetter = define("leave", (*Mailbox).leaveLetter)

// Letter is the request of LeaveLetter.
type Letter struct {
	Secret string // of a link
	To     [32]byte
	Sealed []byte
}

// ReadLetter returns the letter that a device has left for the one that asks, if any. The room is zero.
var ReadLetter = define("read", func(m *Mailbox, ctx context.Context, to ordering.DeviceKey, _ ordering.RoomID, from [32]byte) ([]byte, error) {
	return m.host.Store.Get(ctx, host.SettingLetter+between(from, to))
})

func between(from, to ordering.DeviceKey) string {
	return hex.EncodeToString(append(from[:], to[:]...))
}

func (m *Mailbox) leaveLetter(ctx context.Context, from ordering.DeviceKey, _ ordering.RoomID, l Letter) (none struct{}, err error) {
	if _, err := m.linkWith(ctx, l.Secret); err != nil {
		return none, err
	}
	if len(l.Sealed) > maxLetter {
		return none, Malformed
	}
	m.posting.Lock()
	defer m.posting.Unlock()
	dates, err := m.host.Store.Settings(ctx, host.SettingLetterDate)
	if err != nil {
		return none, err
	}
	id := between(from, l.To)
	if dates[host.SettingLetterDate+id] == nil && len(dates) >= maxLetters || !m.DiskFits(chat.MailboxSpareOfEntries) {
		return none, NoPlace
	}
	now := time.Now().AppendFormat(nil, time.RFC3339)
	return none, m.host.Store.Commit(ctx, &storage.Write{Put: map[string][]byte{host.SettingLetter + id: l.Sealed, host.SettingLetterDate + id: now}})
}

// expireLetters deletes the letters that are too old.
func (m *Mailbox) expireLetters(ctx context.Context) error {
	m.posting.Lock()
	defer m.posting.Unlock()
	dates, err := m.host.Store.Settings(ctx, host.SettingLetterDate)
	old := make(map[string][]byte)
	for key, date := range dates {
		if left, _ := time.Parse(time.RFC3339, string(date)); outlived(left, letterDays) {
			old[key], old[host.SettingLetter+strings.TrimPrefix(key, host.SettingLetterDate)] = nil, nil
		}
	}
	if len(old) == 0 {
		return err
	}
	return m.host.Store.Commit(ctx, &storage.Write{Put: old})
}
