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

// Limits of letters, the encrypted sync messages between a person's linked devices (M12).
const (
	maxLetter  = 256 << 10 // bytes
	maxLetters = 1024
	letterDays = 90 // retention period
)

// LeaveLetter stores a letter from the caller to another device, replacing the previous one. Pass the zero
// room ID.
var LeaveLetter = define("leave", (*Mailbox).leaveLetter)

// Letter is the request of LeaveLetter.
type Letter struct {
	Secret string // secret of a mailbox link
	To     [32]byte
	Sealed []byte
}

// ReadLetter returns the letter that the given device stored for the caller, if any. Pass the zero room ID.
var ReadLetter = define("read", func(
	m *Mailbox,
	ctx context.Context,
	to ordering.DeviceKey,
	_ ordering.RoomID,
	from [32]byte,
) ([]byte, error) {
	return m.host.Store.Get(ctx, host.SettingLetter+between(from, to))
})

func between(from, to ordering.DeviceKey) string {
	return hex.EncodeToString(append(from[:], to[:]...))
}

func (m *Mailbox) leaveLetter(
	ctx context.Context,
	from ordering.DeviceKey,
	_ ordering.RoomID,
	l Letter,
) (none struct{}, err error) {
	if _, err := m.linkWith(ctx, l.Secret); err != nil {
		return none, err
	}
	if len(l.Sealed) > maxLetter {
		return none, Malformed
	}
	m.lettersMu.Lock()
	defer m.lettersMu.Unlock()
	dates, err := m.host.Store.Settings(ctx, host.SettingLetterDate)
	if err != nil {
		return none, err
	}
	id := between(from, l.To)
	isNew := dates[host.SettingLetterDate+id] == nil
	isOverLimit := isNew && len(dates) >= maxLetters
	if isOverLimit || !m.DiskFits(chat.MailboxSpareOfEntries) {
		return none, NoPlace
	}
	now := m.host.Now().AppendFormat(nil, time.RFC3339)
	return none, m.host.Store.Commit(ctx, &storage.Write{Put: map[string][]byte{
		host.SettingLetter + id:     l.Sealed,
		host.SettingLetterDate + id: now,
	}})
}

// expireLetters deletes the letters that are too old.
func (m *Mailbox) expireLetters(ctx context.Context) error {
	m.lettersMu.Lock()
	defer m.lettersMu.Unlock()
	dates, err := m.host.Store.Settings(ctx, host.SettingLetterDate)
	old := make(map[string][]byte)
	for key, date := range dates {
		if left, _ := time.Parse(time.RFC3339, string(date)); m.outlived(left, letterDays) {
			old[key], old[host.SettingLetter+strings.TrimPrefix(key, host.SettingLetterDate)] = nil, nil
		}
	}
	if len(old) == 0 {
		return err
	}
	return m.host.Store.Commit(ctx, &storage.Write{Put: old})
}
