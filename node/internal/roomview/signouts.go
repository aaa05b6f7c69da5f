package roomview

import (
	"maps"

	"tertulia/ordering"
)

// SignOuts records which browsers an administrator has signed out (docs/protocol/phones.md#sign-out).
type SignOuts struct {
	Count int // of the decisions, for detecting a change

	signedOutAt map[ordering.PersonKey]uint64 // the ts of each person's latest sign-out
	confirmedAt map[ordering.PersonKey]uint64 // the ts of the decision that confirmed or merged each key
}

// AddSignOut records a sign-out with the timestamp ts.
func (s *SignOuts) AddSignOut(person ordering.PersonKey, ts uint64) {
	if s.signedOutAt == nil {
		s.signedOutAt = make(map[ordering.PersonKey]uint64)
	}
	s.signedOutAt[person] = max(s.signedOutAt[person], ts)
	s.Count++
}

// AddConfirmation records that a key was confirmed or merged at ts. The first decision for a key counts.
func (s *SignOuts) AddConfirmation(key ordering.PersonKey, ts uint64) {
	if s.confirmedAt == nil {
		s.confirmedAt = make(map[ordering.PersonKey]uint64)
	}
	if _, known := s.confirmedAt[key]; !known {
		s.confirmedAt[key] = ts
	}
}

// Clone returns a copy that later changes of s do not affect.
func (s *SignOuts) Clone() SignOuts {
	return SignOuts{Count: s.Count, signedOutAt: maps.Clone(s.signedOutAt), confirmedAt: maps.Clone(s.confirmedAt)}
}

// SignedOutAt returns the ts of the latest sign-out that concerns a browser with this key, or 0. A sign-out concerns
// the person's own key, and the keys that were confirmed as that person before it.
func (v *View) SignedOutAt(key ordering.PersonKey) uint64 { return v.SignedOutBy(&v.SignOuts, key) }

// SignedOutBy is like SignedOutAt for the given sign-outs.
func (v *View) SignedOutBy(s *SignOuts, key ordering.PersonKey) uint64 {
	latest := s.signedOutAt[key]
	for range len(v.MergedPeople) { // concurrent merges can form a cycle
		into, isMerged := v.MergedPeople[key]
		if !isMerged {
			break
		}
		if at := s.signedOutAt[into]; at >= s.confirmedAt[key] {
			latest = max(latest, at)
		}
		key = into
	}
	return latest
}

// IsSignedOut reports whether a browser that has the key of person is refused. proof is the browser's own key.
func (v *View) IsSignedOut(person, proof ordering.PersonKey) bool {
	if v.SignedOutAt(person) == 0 {
		return false
	}
	current, _ := v.MergedPeople.Into(person)
	proven, isConfirmed := v.MergedPeople.Into(proof)
	return !isConfirmed || proven != current || v.SignedOutAt(proof) > 0
}
