package dag

import (
	"tertulia/ordering/mutant"
)

// This file holds the hooks for the deliberate bugs that package mutant describes. In a real node, every
// mutantX hook returns false. Keep the hooks small enough to inline.

func (m *membership) mutantAnyConsent() bool      { return m.mutant == mutant.AnyConsent }
func (m *membership) mutantAnyRelease() bool      { return m.mutant == mutant.AnyRelease }
func (m *membership) mutantAnyoneAdmits() bool    { return m.mutant == mutant.AnyoneAdmits }
func (m *membership) mutantAnyoneReadmits() bool  { return m.mutant == mutant.AnyoneReadmits }
func (m *membership) mutantHiddenAdmit() bool     { return m.mutant == mutant.HiddenAdmit }
func (m *membership) mutantIgnoreDecisions() bool { return m.mutant == mutant.IgnoreDecisions }
func (m *membership) mutantInviteOutlives() bool  { return m.mutant == mutant.InviteOutlives }
func (m *membership) mutantNoHeir() bool          { return m.mutant == mutant.NoHeir }
func (m *membership) mutantNoTakingBack() bool    { return m.mutant == mutant.NoTakingBack }
func (m *membership) mutantYoungerDecides() bool  { return m.mutant == mutant.YoungerDecides }
