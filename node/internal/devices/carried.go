package devices

import (
	"cmp"
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"

	"tertulia/node/devicebook"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// While a linked device is off, this device writes its changes as letters into groups that both share, and the members
// carry them (docs/protocol/members.md#devices). A line stays in the history for good, so a letter has only the facts
// that the recipient is not known to have.

const (
	maxCarrierRooms = 4  // rooms into which the same letter is written
	factsPerLetter  = 16 // keeps a letter with its invites within the size of a line
	maxEarlyLetters = 64 // letters from unknown devices that are kept
)

// sendViaMembers writes letters to the linked devices that are off. tried has the book of the last attempt for each
// device, so that a failure is repeated only after another change.
func (ds *Devices) sendViaMembers(ctx context.Context, tried map[ordering.DeviceKey]devicebook.Book) (errs error) {
	b := ds.Book()
	for _, linked := range b.Linked() {
		d := linked.Key
		if d == ds.host.Device || !ds.host.Connections.Silent(d) || maps.Equal(tried[d], b) {
			continue
		}
		if carriers := ds.carriersTo(d); len(carriers) > 0 {
			tried[d] = b
			errs = errors.Join(errs, ds.sendChanges(ctx, b, d, carriers))
		}
	}
	return errs
}

// carriersTo chooses the groups that carry letters to d. It takes the largest first, and skips a group whose
// members are all in those that it has taken.
func (ds *Devices) carriersTo(d ordering.DeviceKey) (carriers []*replica.Room) {
	groups := ds.groups()
	slices.SortStableFunc(groups, func(a, b *replica.Room) int {
		return cmp.Compare(len(b.View().Member), len(a.View().Member))
	})
	covered := map[ordering.DeviceKey]bool{ds.host.Device: true, d: true}
	for _, r := range groups {
		v := r.View()
		_, hasJoined := v.Authors.Owner(d) // a device that was only admitted does not know the room
		isShared := isStaying(v) && v.Member[d] && hasJoined
		if !isShared {
			continue
		}
		before := len(covered)
		maps.Copy(covered, v.Member)
		if len(covered) > before {
			carriers = append(carriers, r)
		}
	}
	return carriers[:min(len(carriers), maxCarrierRooms)]
}

// sendChanges writes the facts of b that d lacks into each of the carriers.
func (ds *Devices) sendChanges(ctx context.Context, b devicebook.Book, d ordering.DeviceKey, carriers []*replica.Room) error {
	known, err := ds.knownTo(ctx, d)
	if err != nil {
		return err
	}
	news := slices.DeleteFunc(b.Facts(), func(f wire.Fact) bool {
		return known[f.Key].Value == f.Value && known[f.Key].At == f.At
	})
	for facts := range slices.Chunk(news, factsPerLetter) {
		sealed, err := ds.seal(letter{To: d, Facts: facts, Invites: ds.linksFor(ctx, b, d, facts)})
		if err != nil {
			return err
		}
		for _, r := range carriers {
			if err := r.WriteAndWait(ctx, r.LetterEntry(sealed)); err != nil {
				return err
			}
		}
		if err := ds.noteKnown(ctx, d, facts); err != nil {
			return err
		}
	}
	return nil
}

// linksFor returns links to the groups that facts are about, and that d has not joined.
func (ds *Devices) linksFor(ctx context.Context, b devicebook.Book, d ordering.DeviceKey, facts []wire.Fact) (links []string) {
	for _, f := range facts {
		about, isRoom := strings.CutPrefix(f.Key, people.ChoiceRoom+"/")
		id, _ := devicebook.ID(about)
		r := ds.rooms.Room(id)
		if !isRoom || r == nil {
			continue
		}
		if _, hasJoined := r.View().Authors.Owner(d); hasJoined {
			continue
		}
		if link := ds.linkFor(ctx, b, d, r); link != "" {
			links = append(links, link)
		}
	}
	return links
}

// readCarried applies and deletes the letters that the rooms have received. A letter from an unknown device waits, because
// another one may say that the device was linked.
func (ds *Devices) readCarried(ctx context.Context) error {
	letters, errs := ds.host.Store.Settings(ctx, host.SettingCarriedLetter)
	early := 0
	for key, sealed := range letters {
		digits, _, _ := strings.Cut(strings.TrimPrefix(key, host.SettingCarriedLetter), "/")
		sender, _ := devicebook.ID(digits)
		l, err := ds.unseal(sealed, sender)
		b := ds.Book()
		isUnknownSender := b.NameOf(sender) == "" && !b.WasRemoved(sender)
		isEarly := err == nil && len(b) > 0 && isUnknownSender
		if isEarly && early < maxEarlyLetters {
			early++
			continue
		}
		if err == nil { // otherwise the letter is for a third device
			errs = errors.Join(errs, ds.receive(ctx, sender, l))
		}
		errs = errors.Join(errs, ds.host.Store.Put(ctx, key, nil))
	}
	return errs
}

func knownSetting(d ordering.DeviceKey) string {
	return host.SettingKnownFacts + hex.EncodeToString(d[:])
}

// knownTo returns the facts that d has sent, and those that are on their way to it in a room.
func (ds *Devices) knownTo(ctx context.Context, d ordering.DeviceKey) (devicebook.Book, error) {
	known := devicebook.Book{}
	text, err := ds.host.Store.Get(ctx, knownSetting(d))
	if err == nil && text != nil {
		err = json.Unmarshal(text, &known)
	}
	return known, err
}

// noteKnown records that d needs no letter about facts.
func (ds *Devices) noteKnown(ctx context.Context, d ordering.DeviceKey, facts []wire.Fact) error {
	ds.noting.Lock()
	defer ds.noting.Unlock()
	old, err := ds.knownTo(ctx, d)
	known := old.Clone()
	known.Merge(facts, ds.host.Now())
	if err != nil || maps.Equal(known, old) {
		return err
	}
	text, err := json.Marshal(known)
	if err != nil {
		return err
	}
	return ds.host.Store.Put(ctx, knownSetting(d), text)
}
