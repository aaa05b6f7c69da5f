package cards

import (
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// This file decides whether a new motion or election follows the revised rules (C15 to C17). Earlier versions show such a
// vote only as text, so their users cannot take part.

// hasOlderMember reports whether a member is known to run a version that has formal meetings, but no revised votes.
// Still older versions do not count, because they can take part in neither kind of vote.
func (k *Manager) hasOlderMember(v *roomview.View) bool {
	return k.anyOtherMember(v, func(d ordering.DeviceKey) bool {
		return k.host.Net.LacksRevisedVotes(d) && !k.lacksMeetings(d)
	})
}

// lacksMeetings reports whether a device is known to run a version without formal meetings. Nodes do not announce
// that feature, but it was released together with timers.
func (k *Manager) lacksMeetings(d ordering.DeviceKey) bool { return k.host.Net.LacksTimers(d) }

// anyOtherMember reports whether matches is true for any member except this device.
func (k *Manager) anyOtherMember(v *roomview.View, matches func(ordering.DeviceKey) bool) bool {
	for device := range v.Member {
		if device != k.host.Device && matches(device) {
			return true
		}
	}
	return false
}

// chooseRules marks a vote as revised if its terms need that, or if no member is kept from voting. It names the author as the
// recorder of an official vote.
func (k *Manager) chooseRules(o *card.Opening, v *roomview.View, by card.Voter, official bool) {
	t := &o.Terms
	hasSoleCandidate := o.Type == chat.CardElection && len(t.Items) == 1
	isRequired := t.Added.Majority != "" || len(t.Added.Excluded) > 0
	isUseful := takesBallots(t) && (official || hasSoleCandidate)
	o.Revised = isRequired || isUseful && !k.hasOlderMember(v)
	// The result stays the same unless somebody votes against. Entered totals would need one more number, which programs do
	// not send, so the front ends ask for the majority there.
	needsMajority := o.Revised && takesBallots(t) && hasSoleCandidate
	if needsMajority && t.Added.Majority == "" {
		t.Added.Majority = chat.MajoritySimple
	}
	if !official || !takesBallots(t) {
		return
	}
	lacksDevice := func(e card.Entry) bool { return e.Present && e.Key == card.Key{} }
	if o.Revised || slices.ContainsFunc(t.Roll, lacksDevice) {
		t.Recorder = card.Key(by.Key)
	}
}

// exclude adds the entries with the given names to those that have no ballot in a vote.
func exclude(o *card.Opening, names []string) error {
	t := &o.Terms
	for _, name := range names {
		i, err := findEntry(t.Roll, strings.TrimSpace(name))
		if err != nil {
			return err
		}
		if !slices.Contains(t.Added.Excluded, t.Roll[i].Name) {
			t.Added.Excluded = append(t.Added.Excluded, t.Roll[i].Name)
		}
	}
	return nil
}

// checkEnterable explains why the author of an official vote that is not revised cannot enter a ballot that somebody
// with a device casts.
func (b *board) checkEnterable(r *replica.Room, by card.Voter, m *card.Move) error {
	o := b.Opening()
	isChair := by.Key == b.message.ClientKey && b.isOfficial(r)
	if o.Revised || m.Do != chat.DoVote || !isChair {
		return nil
	}
	if !takesBallots(&o.Terms) {
		return nil
	}
	caster := entryNamed(o.Terms.Roll, m.Details.For)
	if caster.Proxy != "" {
		caster = entryNamed(o.Terms.Roll, caster.Proxy)
	}
	if caster.Key == (card.Key{}) || caster.Key == card.Key(by.Key) {
		return nil
	}
	return chat.Errorf(chat.CodeForbidden,
		"You cannot enter a ballot for %q, because a member was using an older version of Tertulia when this "+
			"vote opened.",
		m.Details.For).
		WithHint("Void the vote, and repeat it by a show of hands or on paper.")
}

// takesBallots reports whether people cast ballots in a vote, as opposed to the chair entering totals.
func takesBallots(t *card.Terms) bool { return !t.ByHands && len(t.Tellers) == 0 }

// entryNamed returns the entry of a roll with exactly the given name, or the zero entry.
func entryNamed(roll []card.Entry, name string) card.Entry {
	for _, e := range roll {
		if e.Name == name {
			return e
		}
	}
	return card.Entry{}
}
