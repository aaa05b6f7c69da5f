// Package devicebook has what the devices of one person know together: who they are, which rooms the
// person is in, and what the person has chosen. Each device keeps a Book, and any two merge theirs.
package devicebook

import (
	"cmp"
	"crypto/ed25519"
	"encoding/hex"
	"maps"
	"slices"
	"strings"
	"time"

	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// The facts about devices. All other keys are choices of the person.
const (
	keyDevice  = "device/"  // + its key: its node id; "" once it was removed
	keyConsent = "consent/" // + the key of the device that gave it + that of the one that got it
)

const (
	maxChoices = wire.MaxFacts - 256        // the rest is kept for devices
	maxAhead   = 100 * 365 * 24 * time.Hour // of this clock, that a fact may be; so a later one is always possible
)

// Book has facts by their keys. The zero value is that of a device that is not linked. Only a Clone may be changed.
type Book map[string]Entry

// Entry is a fact as one device keeps it.
type Entry struct {
	Value   string
	At      int64 // as in wire.Fact
	Pending bool  // it is a choice from another device, and not yet in force here
}

// Clone returns a copy that can be changed.
func (b Book) Clone() Book {
	c := make(Book, len(b))
	maps.Copy(c, b)
	return c
}

// Set notes something that was decided on this device.
func (b Book) Set(key, value string, now time.Time) {
	if old := b[key]; old.Value != value && b.hasPlace(key) {
		b[key] = Entry{Value: value, At: max(now.UnixMilli(), old.At+1)}
	}
}

// Observe notes how a choice stands on this device, unless one from another device is about to replace it.
func (b Book) Observe(key, value string, now time.Time) {
	if !b[key].Pending {
		b.Set(key, value, now)
	}
}

// Settle notes that a choice is in force here, unless a later one has come.
func (b Book) Settle(key string, e Entry) {
	if b[key] == e {
		b[key] = Entry{Value: e.Value, At: e.At}
	}
}

// Facts returns what another device merges, by key.
func (b Book) Facts() (list []wire.Fact) {
	for _, key := range slices.Sorted(maps.Keys(b)) {
		list = append(list, wire.Fact{Key: key, Value: b[key].Value, At: b[key].At})
	}
	return list
}

// Merge takes the facts that are later than those here. No device can take back a consent, or its removal.
func (b Book) Merge(facts []wire.Fact, now time.Time) {
	for _, f := range facts {
		old := b[f.Key]
		later := cmp.Or(cmp.Compare(f.At, old.At), cmp.Compare(old.Value, f.Value)) > 0
		if strings.HasPrefix(f.Key, keyDevice) && old.At > 0 && (old.Value == "") != (f.Value == "") {
			later = f.Value == "" && f.At > 0
		}
		if later && f.At <= now.Add(maxAhead).UnixMilli() && b.hasPlace(f.Key) && isSound(f) {
			b[f.Key] = Entry{Value: f.Value, At: f.At, Pending: isChoice(f.Key)}
		}
	}
}

func isChoice(key string) bool {
	return !strings.HasPrefix(key, keyDevice) && !strings.HasPrefix(key, keyConsent)
}

func (b Book) hasPlace(key string) bool {
	_, has := b[key]
	return has || len(b) < maxChoices || !isChoice(key) && len(b) < wire.MaxFacts
}

func isSound(f wire.Fact) bool {
	both, isConsent := strings.CutPrefix(f.Key, keyConsent)
	if !isConsent {
		return true
	}
	of, ok := ID(both[:len(both)/2])
	to, ok2 := ID(both[len(both)/2:])
	return ok && ok2 && consentIn(f.Value).Verify(of, to)
}

// ID reads the key of a device or a person, or the id of a room, as the key of a fact has it.
func ID(digits string) (id [32]byte, ok bool) {
	b, err := hex.DecodeString(digits)
	copy(id[:], b)
	return id, err == nil && hex.EncodeToString(id[:]) == digits
}

// Device is one that is linked, or was.
type Device struct {
	Key   ordering.DeviceKey
	Name  string // "" once it was removed
	Since time.Time
}

// Linked returns the devices of the person, the first one first.
func (b Book) Linked() []Device { return b.devices(true) }

// Removed returns those that the person has removed.
func (b Book) Removed() []Device { return b.devices(false) }

func (b Book) devices(linked bool) (list []Device) {
	for key, e := range b {
		if digits, is := strings.CutPrefix(key, keyDevice); is && linked == (e.Value != "") {
			if d, ok := ID(digits); ok {
				list = append(list, Device{d, e.Value, time.UnixMilli(e.At)})
			}
		}
	}
	slices.SortFunc(list, func(x, y Device) int { return cmp.Or(x.Since.Compare(y.Since), x.Key.Compare(y.Key)) })
	return list
}

// NameOf returns the node id of a device, "" unless it is linked.
func (b Book) NameOf(d ordering.DeviceKey) string { return b[deviceKey(d)].Value }

// WasRemoved reports whether a device was linked, and is not.
func (b Book) WasRemoved(d ordering.DeviceKey) bool {
	return b[deviceKey(d)].At > 0 && b.NameOf(d) == ""
}

// Link adds a device.
func (b Book) Link(d ordering.DeviceKey, name string, now time.Time) { b.Set(deviceKey(d), name, now) }

// Remove takes a device away.
func (b Book) Remove(d ordering.DeviceKey, now time.Time) { b.Set(deviceKey(d), "", now) }

func deviceKey(d ordering.DeviceKey) string { return keyDevice + hex.EncodeToString(d[:]) }

// Consent returns what lets the device to remove the device of from rooms.
func (b Book) Consent(of, to ordering.DeviceKey) (c ordering.Consent, given bool) {
	e, given := b[consentKey(of, to)]
	return consentIn(e.Value), given
}

// KeepConsent notes a consent that was verified.
func (b Book) KeepConsent(of, to ordering.DeviceKey, c ordering.Consent, now time.Time) {
	b.Set(consentKey(of, to), hex.EncodeToString(c[:]), now)
}

// GiveConsent lets the device to remove the one that has the key.
func (b Book) GiveConsent(key ed25519.PrivateKey, to ordering.DeviceKey, now time.Time) {
	of := ordering.DeviceKey(key.Public().(ed25519.PublicKey))
	if _, given := b.Consent(of, to); !given && of != to {
		b.KeepConsent(of, to, ordering.SignConsent(key, to), now)
	}
}

func consentKey(of, to ordering.DeviceKey) string {
	return keyConsent + hex.EncodeToString(of[:]) + hex.EncodeToString(to[:])
}

func consentIn(value string) (c ordering.Consent) {
	b, _ := hex.DecodeString(value) // what is none does not verify
	copy(c[:], b)
	return c
}
