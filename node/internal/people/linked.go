package people

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"sync/atomic"

	"tertulia/node/devicebook"
	"tertulia/node/internal/host"
	"tertulia/ordering"
	"tertulia/storage"
)

// Linked has the other devices of this node's person, and what the person has chosen on any of them.
type Linked struct {
	store *storage.Store
	self  ordering.DeviceKey
	kept  atomic.Pointer[devicebook.Book] // as on the disk
}

// Keep replaces the book. Its callers take turns.
func (l *Linked) Keep(ctx context.Context, b devicebook.Book) error {
	text, err := json.Marshal(b)
	if err == nil {
		err = l.store.Put(ctx, host.SettingDevices, text)
	}
	if err == nil {
		l.kept.Store(&b)
	}
	return err
}

func (l *Linked) load(ctx context.Context) error {
	var b devicebook.Book
	text, err := l.store.Get(ctx, host.SettingDevices)
	if err == nil && text != nil {
		err = json.Unmarshal(text, &b)
	}
	l.kept.Store(&b)
	return err
}

// Book returns the book, which nobody may change.
func (l *Linked) Book() devicebook.Book { return *l.kept.Load() }

// Has reports whether d is another device of the person.
func (l *Linked) Has(d ordering.DeviceKey) bool {
	return d != l.self && l.Book().NameOf(d) != ""
}

// LeftElsewhere reports whether the person has left a room on another device.
func (l *Linked) LeftElsewhere(room ordering.RoomID) bool {
	e := l.Book()[ChoiceOf(ChoiceRoom, room)]
	return e.Pending && e.Value == ""
}

// How the devices of a person stay alike. Each notes in its book what the person chooses there, tells the
// others, and does what the person chose elsewhere.

// The choices: a key of the book is one of these, a slash, and the id that it is about.
const (
	ChoiceName     = "name"     // of the person
	ChoiceRoom     = "room"     // chosen while the person is in it
	ChoiceNotify   = "notify"   // a room's chat.Notify
	ChoiceVerified = "verified" // chosen while a person is verified
	ChoiceBlocked  = "blocked"  // the name of a person who is blocked
	ChoiceMailbox  = "mailbox"  // how the person uses it, and its link

	Chosen = "yes" // else ""
)

// ChoiceOf returns the key of a choice in the book of linked devices.
func ChoiceOf(kind string, id [32]byte) string { return kind + "/" + hex.EncodeToString(id[:]) }
