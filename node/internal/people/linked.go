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

// Linked stores the device book: the user's linked devices and the settings synchronized between them.
type Linked struct {
	store *storage.Store
	self  ordering.DeviceKey
	kept  atomic.Pointer[devicebook.Book] // copy of the persisted book
}

// Save replaces the book and persists it. Callers must serialize their calls.
func (l *Linked) Save(ctx context.Context, b devicebook.Book) error {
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

// Book returns the current book. The caller must not modify it.
func (l *Linked) Book() devicebook.Book { return *l.kept.Load() }

// Has reports whether d is another device of the person.
func (l *Linked) Has(d ordering.DeviceKey) bool {
	book := l.Book()
	if len(book) == 0 || d == l.self { // NameOf must encode the key
		return false
	}
	return book.NameOf(d) != ""
}

// LeftElsewhere reports whether the person has left a room on another device.
func (l *Linked) LeftElsewhere(room ordering.RoomID) bool {
	e := l.Book()[ChoiceOf(ChoiceRoom, room)]
	return e.Pending && e.Value == ""
}

// HasLeft reports whether the person has left a room on any of their devices, and has not returned.
func (l *Linked) HasLeft(room ordering.RoomID) bool {
	e, known := l.Book()[ChoiceOf(ChoiceRoom, room)]
	return known && e.Value == ""
}

// IsReturn reports whether a linked device wrote an Admit entry, and the person has not left its room since.
func (l *Linked) IsReturn(admit *ordering.Entry) bool {
	choice := l.Book()[ChoiceOf(ChoiceRoom, admit.Room)]
	return l.Has(admit.Origin.Device) && (admit.WallMS > choice.At || choice.Value == Chosen)
}

// WasIn reports whether the person was in a room, on any of their devices, at a time in Unix milliseconds.
func (l *Linked) WasIn(room ordering.RoomID, atMS int64) bool {
	joined := l.Book()[ChoiceOf(ChoiceRoom, room)]
	return joined.Value == Chosen && joined.At < atMS
}

// A person's devices synchronize settings through the book. Each device records local choices in it, sends it
// to the others, and applies the choices made elsewhere.

// Kinds of synchronized settings. A key in the book has the form kind/id.
const (
	ChoiceName     = "name"     // the person's name
	ChoiceRoom     = "room"     // has the value [Chosen] while the person is in the room
	ChoiceNotify   = "notify"   // a room's chat.Notify
	ChoiceHideRead = "hideread" // has the value [Chosen] while a room gets no read receipts
	ChoicePinned   = "pinned"   // has the value [Chosen] while a room is at the top of the list
	ChoiceArchived = "archived" // has the value [Chosen] while a room is hidden from the list
	ChoiceVerified = "verified" // has the value [Chosen] while a person is verified
	ChoiceBlocked  = "blocked"  // the name of a person who is blocked
	ChoiceRefused  = "refused"  // until when a person's requests are ignored, in Unix milliseconds
	ChoiceAccepted = "accepted" // has the value [Chosen] once the person has accepted a room's request
	ChoiceMailbox  = "mailbox"  // a mailbox's mode of use and its link
	ChoiceFollowed = "followed" // the id of the room from which the person has followed to this one
	// ChoiceNamesake has the earlier person whose name a person has taken, and that name's outline. It is written when a device is
	// linked, because that device fetches all rooms at once and cannot tell who came first.
	ChoiceNamesake = "namesake"
	// ChoiceLateRefusal has the value [Chosen] if the person refused a room's request after accepting it on another device.
	ChoiceLateRefusal = "laterefusal"

	Chosen = "yes" // the value for true; false is ""
)

// ChoiceOf returns the key of a choice in the book of linked devices.
func ChoiceOf(kind string, id [32]byte) string { return kind + "/" + hex.EncodeToString(id[:]) }
