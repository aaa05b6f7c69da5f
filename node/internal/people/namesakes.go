package people

import (
	"encoding/hex"
	"strings"
	"time"

	"tertulia/chat/lookalike"
	"tertulia/node/devicebook"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// maxSharedNamesakes limits the facts of kind ChoiceNamesake that one link adds, so that imitators cannot fill the device book.
const maxSharedNamesakes = 32

// RecordNamesakes adds the people who have taken a known person's name to b, for a device that is being linked.
func (p *People) RecordNamesakes(b devicebook.Book, now time.Time) {
	p.acquaintances.mu.RLock()
	defer p.acquaintances.mu.RUnlock()
	recorded := 0
	for person, a := range p.people {
		value := hex.EncodeToString(a.taken[:]) + "/" + a.outline
		isNamesake := a.taken != ordering.PersonKey{}
		if isNamesake && len(value) <= wire.MaxFactValue && recorded < maxSharedNamesakes {
			b.Set(ChoiceOf(ChoiceNamesake, person), value, now)
			recorded++
		}
	}
}

// NamesakeOf returns the previously known person whom person could impersonate by using name, or the zero key. What a linked
// device has recorded takes precedence over the order in which this device has seen the two.
//
// together is the room being joined, if any. Its authors all arrive at once and were there first, so they
// imitate neither each other nor a local person.
func (p *People) NamesakeOf(person ordering.PersonKey, name string, together ordering.RoomID) ordering.PersonKey {
	outline := lookalike.Outline(name)
	digits, takenOutline, _ := strings.Cut(p.Linked.Book()[ChoiceOf(ChoiceNamesake, person)].Value, "/")
	if original, isRecorded := devicebook.ID(digits); isRecorded && takenOutline == outline {
		return original
	}
	return p.seenFirstAs(person, outline, together)
}
