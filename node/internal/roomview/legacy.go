package roomview

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// Legacy is what a successor takes over from a room: its members and settings, without the changes that an offer disowns.
type Legacy struct {
	Members   []dag.Member
	Guests    []ordering.DeviceKey // the devices that have come in through a lost one since its loss
	Mailboxes []dag.Mailbox
	Settlers  []ordering.DeviceKey
	Name      string
	Profile   Profile
	Rules     []chat.Rule
	Timer     time.Duration
	SignOuts  SignOuts
	// ReinstatedPhones is true for the phone users whose removals are all disowned.
	ReinstatedPhones map[ordering.PersonKey]bool
}

// HasRemovedPhone reports whether a phone user is removed, and no offer disowns that. l may be nil.
func (l *Legacy) HasRemovedPhone(p *Phone) bool {
	return p.Removed() && (l == nil || !l.ReinstatedPhones[p.Person])
}

// Digest identifies the name, the profile, the rules and the timer.
func (l *Legacy) Digest() [8]byte {
	sum := sha256.Sum256(fmt.Appendf(nil, "%q %q %x %q %d", l.Name, l.Profile.Description, l.Profile.Picture, l.Rules, l.Timer))
	return [8]byte(sum[:])
}

// Matches reports whether the author of o knew the same settings and administrators as l has. It ignores the devices that have
// left or were removed since the offer.
func (l *Legacy) Matches(o *Offer) bool {
	for i, d := range o.Kept {
		m, isKnown := l.Member(d)
		isAdmin, wasAdmin := m.Admin > 0, i < o.Admins
		if isKnown && !m.Former && isAdmin != wasAdmin {
			return false
		}
	}
	return l.Digest() == o.Settings
}

// Member returns a member or former member. l may be nil.
func (l *Legacy) Member(d ordering.DeviceKey) (_ dag.Member, isKnown bool) {
	if l == nil {
		return dag.Member{}, false
	}
	i := slices.IndexFunc(l.Members, func(m dag.Member) bool { return m.Device == d })
	if i < 0 {
		return dag.Member{}, false
	}
	return l.Members[i], true
}

// HasRemoved reports whether an administrator has removed d, and no offer disowns that. l may be nil.
func (l *Legacy) HasRemoved(d ordering.DeviceKey) bool {
	m, _ := l.Member(d)
	return m.Removed && !m.Unlinked
}

// UnseenActs is the period in which a removed creator made decisions that its removal did not know, in Unix milliseconds.
type UnseenActs struct{ FirstMS, LastMS int64 }
