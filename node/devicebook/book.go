// Package devicebook holds the state that one person's linked devices share: the list of devices, the
// person's rooms and the person's settings, called choices. Each device keeps a [Book], a last-writer-wins
// map that it merges with those of the other devices.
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

// Key prefixes for facts about devices. All other keys are user settings.
const (
	keyDevice  = "device/"  // + device key; the value is the node id, or "" once removed
	keyConsent = "consent/" // + consenting device's key + authorized device's key
)

const (
	maxChoices = wire.MaxFacts - 256 // 256 entries are reserved for device facts
	// maxAhead limits how far in the future a fact's timestamp may be, so that a later timestamp always
	// exists.
	maxAhead = 100 * 365 * 24 * time.Hour
)

// Book maps keys to facts. The zero value is the book of an unlinked device. Clone a Book before modifying
// it.
type Book map[string]Entry

// Entry is the locally stored form of a fact.
type Entry struct {
	Value   string
	At      int64 // time of the change in Unix milliseconds, as in wire.Fact
	Pending bool  // a setting from another device, not yet applied locally
}

// Clone returns a copy that can be changed.
func (b Book) Clone() Book {
	c := make(Book, len(b))
	maps.Copy(c, b)
	return c
}

// Set records a local change, with a timestamp later than that of the old value.
func (b Book) Set(key, value string, now time.Time) {
	if b[key].Value != value {
		b.Restate(key, value, now)
	}
}

// Restate is like Set, but also records an unchanged value. It then wins over an earlier change that has yet to arrive.
func (b Book) Restate(key, value string, now time.Time) {
	if b.hasPlace(key) {
		b[key] = Entry{Value: value, At: max(now.UnixMilli(), b[key].At+1)}
	}
}

// Observe records a setting's current local value, unless a value from another device is pending.
func (b Book) Observe(key, value string, now time.Time) {
	if !b[key].Pending {
		b.Set(key, value, now)
	}
}

// Settle marks the pending entry e as applied, unless a newer one has replaced it.
func (b Book) Settle(key string, e Entry) {
	if b[key] == e {
		b[key] = Entry{Value: e.Value, At: e.At}
	}
}

// Reopen marks an entry as pending again, because applying it has failed after all.
func (b Book) Reopen(key string) {
	if e, found := b[key]; found {
		e.Pending = true
		b[key] = e
	}
}

// Facts returns the book's contents, sorted by key, for another device to merge.
func (b Book) Facts() (list []wire.Fact) {
	for _, key := range slices.Sorted(maps.Keys(b)) {
		list = append(list, wire.Fact{Key: key, Value: b[key].Value, At: b[key].At})
	}
	return list
}

// Merge adopts the facts that are newer than the local ones. A consent or the removal of a device can never
// be undone.
func (b Book) Merge(facts []wire.Fact, now time.Time) {
	for _, f := range facts {
		tooFarAhead := f.At > now.Add(maxAhead).UnixMilli()
		if tooFarAhead || !supersedes(f, b[f.Key]) {
			continue
		}
		if b.hasPlace(f.Key) && isSound(f) {
			b[f.Key] = Entry{Value: f.Value, At: f.At, Pending: isChoice(f.Key)}
		}
	}
}

// supersedes reports whether f wins over the entry old of the same key. The later one wins, and the lower value breaks
// a tie. The removal of a device, which is an empty value, wins over its link whatever their times.
func supersedes(f wire.Fact, old Entry) bool {
	isKnownDevice := strings.HasPrefix(f.Key, keyDevice) && old.At > 0
	wasRemoved, removes := old.Value == "", f.Value == ""
	if isKnownDevice && wasRemoved != removes {
		return removes && f.At > 0
	}
	return cmp.Or(cmp.Compare(f.At, old.At), cmp.Compare(old.Value, f.Value)) > 0
}

func isChoice(key string) bool {
	return !strings.HasPrefix(key, keyDevice) && !strings.HasPrefix(key, keyConsent)
}

func (b Book) hasPlace(key string) bool {
	if _, has := b[key]; has || len(b) < maxChoices {
		return true
	}
	return !isChoice(key) && len(b) < wire.MaxFacts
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

// ID parses a hex-encoded device key, person key or room id from a fact's key.
func ID(digits string) (id [32]byte, ok bool) {
	b, err := hex.DecodeString(digits)
	copy(id[:], b)
	return id, err == nil && hex.EncodeToString(id[:]) == digits
}

// Device is a currently or formerly linked device.
type Device struct {
	Key   ordering.DeviceKey
	Name  string // "" once it was removed
	Since time.Time
}

// Linked returns the person's linked devices, oldest first.
func (b Book) Linked() []Device { return b.devices(true) }

// Removed returns the devices that the person has unlinked.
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

// WasRemoved reports whether d was once linked and has been removed.
func (b Book) WasRemoved(d ordering.DeviceKey) bool {
	return b[deviceKey(d)].At > 0 && b.NameOf(d) == ""
}

// Link adds a device.
func (b Book) Link(d ordering.DeviceKey, name string, now time.Time) { b.Set(deviceKey(d), name, now) }

// Remove marks a device as unlinked.
func (b Book) Remove(d ordering.DeviceKey, now time.Time) { b.Set(deviceKey(d), "", now) }

func deviceKey(d ordering.DeviceKey) string { return keyDevice + hex.EncodeToString(d[:]) }

// Consent returns the signature with which the first device authorizes the second to remove it from rooms.
func (b Book) Consent(of, to ordering.DeviceKey) (c ordering.Consent, given bool) {
	e, given := b[consentKey(of, to)]
	return consentIn(e.Value), given
}

// KeepConsent stores a consent, which the caller must have verified.
func (b Book) KeepConsent(of, to ordering.DeviceKey, c ordering.Consent, now time.Time) {
	b.Set(consentKey(of, to), hex.EncodeToString(c[:]), now)
}

// GiveConsent signs and stores a consent that lets the given device remove the device that owns key from
// rooms.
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
	b, _ := hex.DecodeString(value) // an invalid value fails verification later
	copy(c[:], b)
	return c
}
