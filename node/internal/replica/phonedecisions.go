package replica

import (
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// phoneDecisions is the effect of the administrators' sign-outs, and of their choice of who serves phones. It is not
// stored. The decisions are replayed at each start, so those that an earlier version has stored take effect too.
type phoneDecisions struct {
	signOuts roomview.SignOuts
	isShared bool
	sharedTS uint64 // of the decision that has set isShared

	taken []*ordering.Entry // those decisions, and the removals of phone users
}

// without returns the effect that the decisions would have without the disowned ones. It also returns the phone users whom only
// disowned decisions remove.
func (d *phoneDecisions) without(
	g *dag.Graph,
	isDisowned func(ordering.DeviceKey, int64) bool,
) (standing phoneDecisions, reinstated map[ordering.PersonKey]bool) {
	reinstated = make(map[ordering.PersonKey]bool)
	for _, e := range d.taken {
		isVoid := isDisowned(e.Origin.Device, e.WallMS)
		if dismissal, isDismissal := e.Dismissal(); isDismissal {
			wereAllVoid, hasEarlier := reinstated[dismissal.Person]
			reinstated[dismissal.Person] = isVoid && (wereAllVoid || !hasEarlier)
		} else if !isVoid {
			standing.take(e, g)
		}
	}
	return standing, reinstated
}

// take applies e, and reports whether it was an authorized decision about phones.
func (d *phoneDecisions) take(e *ordering.Entry, g *dag.Graph) bool {
	if e.Kind != ordering.LineDecision {
		return false
	}
	if _, isDismissal := e.Dismissal(); isDismissal { // the store has its effect
		d.taken = append(d.taken, e)
		return false
	}
	signOut, isSignOut := e.SignOut()
	merge, isMerge := e.Merge()
	sharing, isSharing := e.PhoneSharing()
	isAboutPhones := isSignOut || isMerge || isSharing
	if !isAboutPhones || !g.ByAdministrator(e.Ref()) {
		return false
	}
	d.taken = append(d.taken, e)
	switch {
	case isSignOut:
		d.signOuts.AddSignOut(signOut.Person, e.TS)
	case isMerge:
		d.signOuts.AddConfirmation(merge.Person, e.TS)
	case e.TS > d.sharedTS:
		d.isShared = sharing.On
		d.sharedTS = e.TS
	case e.TS == d.sharedTS:
		d.isShared = d.isShared && sharing.On
	}
	return true
}

// takePhoneDecision applies a persisted entry, if it is a decision about phones.
func (ls *lines) takePhoneDecision(e *ordering.Entry, g *dag.Graph) {
	if ls.phoneDecisions.take(e, g) {
		ls.shownMembersVersion = -1
	}
}

// undecidedLine returns the line of a decision that the graph ignores. The line is blank if the decision is
// unauthorized. It is also blank for a phone user's removal or merge, which commit checks.
func (ls *lines) undecidedLine(e *ordering.Entry) *storage.Line {
	line := entrytext.PhoneDecisionLine(e)
	isGroup := ls.state.pair == ordering.Pair{}
	if line == nil || !isGroup || !ls.state.core.Graph().ByAdministrator(e.Ref()) {
		return &storage.Line{}
	}
	return line
}
