package room

import (
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// This file holds the hooks for the deliberate bugs that package mutant describes. In a real node, every
// mutantX hook returns false and no mutateX hook has any effect. Keep the hooks small enough to inline.

func (c *Config) mutantAcksEveryClock() bool       { return c.Mutant == mutant.AcksEveryClock }
func (c *Config) mutantAnswersFeeds() bool         { return c.Mutant == mutant.AnswersFeeds }
func (c *Config) mutantAnyoneLeads() bool          { return c.Mutant == mutant.AnyoneLeads }
func (c *Config) mutantApartForEver() bool         { return c.Mutant == mutant.ApartForEver }
func (c *Config) mutantAsksLate() bool             { return c.Mutant == mutant.AsksLate }
func (c *Config) mutantAwaitsGoneSeals() bool      { return c.Mutant == mutant.AwaitsGoneSeals }
func (c *Config) mutantAwaitsLostEntries() bool    { return c.Mutant == mutant.AwaitsLostEntries }
func (c *Config) mutantAwaitsNoSuccessor() bool    { return c.Mutant == mutant.AwaitsNoSuccessor }
func (c *Config) mutantBelieveClaim() bool         { return c.Mutant == mutant.BelieveClaim }
func (c *Config) mutantBelieveFeed() bool          { return c.Mutant == mutant.BelieveFeed }
func (c *Config) mutantCopyLeads() bool            { return c.Mutant == mutant.CopyLeads }
func (c *Config) mutantCopySettles() bool          { return c.Mutant == mutant.CopySettles }
func (c *Config) mutantEarlyPledge() bool          { return c.Mutant == mutant.EarlyPledge }
func (c *Config) mutantEarlyVector() bool          { return c.Mutant == mutant.EarlyVector }
func (c *Config) mutantEvictsDistant() bool        { return c.Mutant == mutant.EvictsDistant }
func (c *Config) mutantFeedsOnward() bool          { return c.Mutant == mutant.FeedsOnward }
func (c *Config) mutantFinalsStayAtMailbox() bool  { return c.Mutant == mutant.FinalsStayAtMailbox }
func (c *Config) mutantFixedTicks() bool           { return c.Mutant == mutant.FixedTicks }
func (c *Config) mutantFollowsUnseated() bool      { return c.Mutant == mutant.FollowsUnseated }
func (c *Config) mutantForgetPledge() bool         { return c.Mutant == mutant.ForgetPledge }
func (c *Config) mutantForgetSeal() bool           { return c.Mutant == mutant.ForgetSeal }
func (c *Config) mutantForgetsUnspread() bool      { return c.Mutant == mutant.ForgetsUnspread }
func (c *Config) mutantFormerSeals() bool          { return c.Mutant == mutant.FormerSeals }
func (c *Config) mutantHeirOutside() bool          { return c.Mutant == mutant.HeirOutside }
func (c *Config) mutantIgnoreRemoval() bool        { return c.Mutant == mutant.IgnoreRemoval }
func (c *Config) mutantJoinWithoutHistory() bool   { return c.Mutant == mutant.JoinWithoutHistory }
func (c *Config) mutantLonelyCut() bool            { return c.Mutant == mutant.LonelyCut }
func (c *Config) mutantReplacesFormerVoters() bool { return c.Mutant == mutant.ReplacesFormerVoters }
func (c *Config) mutantInheritsBehind() bool       { return c.Mutant == mutant.InheritsBehind }
func (c *Config) mutantKeepsInheritance() bool     { return c.Mutant == mutant.KeepsInheritance }
func (c *Config) mutantKeepsBundles() bool         { return c.Mutant == mutant.KeepsBundles }
func (c *Config) mutantKeepsSplitOrder() bool      { return c.Mutant == mutant.KeepsSplitOrder }
func (c *Config) mutantOffersRemoved() bool        { return c.Mutant == mutant.OffersRemoved }
func (c *Config) mutantKeepsFormerVoter() bool     { return c.Mutant == mutant.KeepsFormerVoter }
func (c *Config) mutantMailboxUnserved() bool      { return c.Mutant == mutant.MailboxUnserved }
func (c *Config) mutantMailboxVotes() bool         { return c.Mutant == mutant.MailboxVotes }
func (c *Config) mutantMailboxWithoutLeader() bool { return c.Mutant == mutant.MailboxWithoutLeader }
func (c *Config) mutantMembersVote() bool          { return c.Mutant == mutant.MembersVote }
func (c *Config) mutantNeverFloods() bool          { return c.Mutant == mutant.NeverFloods }
func (c *Config) mutantNoSeal() bool               { return c.Mutant == mutant.NoSeal }
func (c *Config) mutantNoSpreading() bool          { return c.Mutant == mutant.NoSpreading }
func (c *Config) mutantOnlyNearVoters() bool       { return c.Mutant == mutant.OnlyNearVoters }
func (c *Config) mutantParkCut() bool              { return c.Mutant == mutant.ParkCut }
func (c *Config) mutantParkSealed() bool           { return c.Mutant == mutant.ParkSealed }
func (c *Config) mutantParkSnapshot() bool         { return c.Mutant == mutant.ParkSnapshot }
func (c *Config) mutantPausesUnanswered() bool     { return c.Mutant == mutant.PausesUnanswered }
func (c *Config) mutantRecoverBlind() bool         { return c.Mutant == mutant.RecoverBlind }
func (c *Config) mutantRestAtOnce() bool           { return c.Mutant == mutant.RestAtOnce }
func (c *Config) mutantSeatWithoutHistory() bool   { return c.Mutant == mutant.SeatWithoutHistory }
func (c *Config) mutantSelfRank() bool             { return c.Mutant == mutant.SelfRank }
func (c *Config) mutantSparesTheView() bool        { return c.Mutant == mutant.SparesTheView }
func (c *Config) mutantSpreadsNothingOld() bool    { return c.Mutant == mutant.SpreadsNothingOld }
func (c *Config) mutantStaleStanding() bool        { return c.Mutant == mutant.StaleStanding }
func (c *Config) mutantVoteTwice() bool            { return c.Mutant == mutant.VoteTwice }
func (c *Config) mutantWaitForLearner() bool       { return c.Mutant == mutant.WaitForLearner }
func (c *Config) mutantWideView() bool             { return c.Mutant == mutant.WideView }

// mutateReady lets the caller skip the sync of state that must be durable.
func (c *Core) mutateReady(r *Ready) {
	if c.cfg.Mutant == mutant.PromiseLazily {
		r.Follows = r.Install == nil
	}
}

func (f *finality) mutateAckSender(from *ordering.Origin, view []ordering.Origin) {
	if f.cfg.Mutant == mutant.AckOfDevice {
		f.useViewInstance(from, view)
	}
}

// useViewInstance replaces from by the instance of the same device that is in the view.
func (f *finality) useViewInstance(from *ordering.Origin, view []ordering.Origin) {
	if i := slices.IndexFunc(view, func(v ordering.Origin) bool { return v.Device == from.Device }); i >= 0 {
		*from = view[i]
	}
}
