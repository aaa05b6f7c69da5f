package linear

import (
	"tertulia/ordering/mutant"
)

// This file holds the hooks for the deliberate bugs that package mutant describes. In a real node, every
// mutantX hook returns false and no mutateX hook has any effect. Keep the hooks small enough to inline.

func (c *Config) mutantAnyBase() bool          { return c.Mutant == mutant.AnyBase }
func (c *Config) mutantAnyBranch() bool        { return c.Mutant == mutant.AnyBranch }
func (c *Config) mutantAnyEpoch() bool         { return c.Mutant == mutant.AnyEpoch }
func (c *Config) mutantApplyAgain() bool       { return c.Mutant == mutant.ApplyAgain }
func (c *Config) mutantDeliverGaps() bool      { return c.Mutant == mutant.DeliverGaps }
func (c *Config) mutantEmitTwice() bool        { return c.Mutant == mutant.EmitTwice }
func (c *Config) mutantForgetWindow() bool     { return c.Mutant == mutant.ForgetWindow }
func (c *Config) mutantIgnoreCheckpoint() bool { return c.Mutant == mutant.IgnoreCheckpoint }
func (c *Config) mutantIgnoreDeps() bool       { return c.Mutant == mutant.IgnoreDeps }
func (c *Config) mutantKeepRemoved() bool      { return c.Mutant == mutant.KeepRemoved }
func (c *Config) mutantNoReturn() bool         { return c.Mutant == mutant.NoReturn }
func (c *Config) mutantShowRepeats() bool      { return c.Mutant == mutant.ShowRepeats }
func (c *Config) mutantStaleAdmission() bool   { return c.Mutant == mutant.StaleAdmission }
func (c *Config) mutantVoidAdmits() bool       { return c.Mutant == mutant.VoidAdmits }

// mutateIndex restarts the numbering of final entries in each new term.
func (l *List) mutateIndex(term uint64) {
	if l.cfg.Mutant == mutant.RestartIndex && l.lastTerm != 0 && l.lastTerm != term {
		l.index = 0
	}
	l.lastTerm = term
}
