package cards

import (
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// This file decides whether a new motion or election follows the revised rules (C15 to C17). Earlier versions show such a
// vote only as text, so their users cannot take part.

// hasOlderMember reports whether a member is known to run a version without revised votes.
func (k *Manager) hasOlderMember(v *roomview.View) bool {
	return k.anyOtherMember(v, func(d ordering.DeviceKey) bool { return k.host.Net.LacksRevisedVotes(d) })
}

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
	takesBallots := !t.ByHands && len(t.Tellers) == 0
	hasSoleCandidate := o.Type == chat.CardElection && len(t.Items) == 1
	isRequired := t.Added.Majority != "" || len(t.Added.Excluded) > 0
	isUseful := takesBallots && (official || hasSoleCandidate)
	o.Revised = isRequired || isUseful && !k.hasOlderMember(v)
	// The result stays the same unless somebody votes against. Entered totals would need one more number, which programs do
	// not send, so the front ends ask for the majority there.
	needsMajority := o.Revised && takesBallots && hasSoleCandidate
	if needsMajority && t.Added.Majority == "" {
		t.Added.Majority = chat.MajoritySimple
	}
	if !official || !takesBallots {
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

// checkEnterable explains why the author of a vote that is not revised cannot enter the ballot of somebody with a device.
func checkEnterable(o *card.Opening, by card.Voter, m *card.Move) error {
	t := &o.Terms
	if o.Revised || m.Do != chat.DoVote || t.Recorder != card.Key(by.Key) {
		return nil
	}
	i := slices.IndexFunc(t.Roll, func(e card.Entry) bool { return e.Name == m.Details.For })
	if i < 0 || t.Roll[i].Proxy != "" || t.Roll[i].Key == (card.Key{}) {
		return nil
	}
	return chat.Errorf(chat.CodeForbidden,
		"You cannot enter a ballot for %q, because a member was using an older version of Tertulia when this "+
			"vote opened.",
		m.Details.For).
		WithHint("Void the vote, and repeat it by a show of hands or on paper.")
}
