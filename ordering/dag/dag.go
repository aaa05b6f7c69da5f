// Package dag has the graph of a room: the chains of all origins, and the links between
// them. It accepts runs or refuses them (L2), parks runs until their causal past is here,
// and says what to ask for.
//
// Equal sets of entries give equal graphs, whatever the order of their arrival. The graph
// has hashes and clocks, but no bodies: about 50 bytes for each entry.
package dag

import (
	"slices"

	"tertulia/ordering"
)

// Accepted is a run that was accepted. The graph had the first Skip entries already.
type Accepted struct {
	Run  ordering.Verified
	Skip int
	From ordering.DeviceKey // the member that sent it
	// Branch is the first entry of the run's branch, if the origin has forked and this is
	// not the branch that was held first. Otherwise it is zero.
	Branch ordering.Hash
}

// Entries returns the entries that are new.
func (a Accepted) Entries() []*ordering.Entry { return a.Run.Run().Entries[a.Skip:] }

// Accept accepts, parks or refuses a run. It returns the runs that were accepted: this one,
// and others that waited for it, in causal order. The error is a *ordering.Refusal and is only
// about this run. A parked run gives neither.
func (g *Graph) Accept(from ordering.DeviceKey, v ordering.Verified) ([]Accepted, error) {
	return g.accept(&parked{run: v, from: from})
}

func (g *Graph) accept(p *parked) ([]Accepted, error) {
	accepted, err := g.acceptOne(p)
	if err != nil {
		g.refused[err.Reason]++
		return nil, err
	}
	return g.acceptReleased(accepted), nil
}

// acceptReleased appends the parked runs that were released, and those that have waited for the accepted ones.
func (g *Graph) acceptReleased(accepted []Accepted) []Accepted {
	for i := 0; ; {
		for ; i < len(accepted); i++ {
			g.releaseWaiting(accepted[i])
			if facts := len(g.members.list); facts != g.reviewed {
				g.reviewed = facts
				g.reviewParked()
			}
		}
		if len(g.released) == 0 {
			return accepted
		}
		p := g.released[0]
		g.released = g.released[1:]
		more, err := g.acceptOne(p)
		if err != nil {
			g.refused[err.Reason]++
		}
		accepted = append(accepted, more...)
	}
}

// AcceptFinal is Accept for a run that the final order names. Every replica accepts it, even
// if its author was removed (H6).
func (g *Graph) AcceptFinal(from ordering.DeviceKey, v ordering.Verified) ([]Accepted, error) {
	g.unpark(v.Run().Last().Hash())
	return g.accept(&parked{run: v, from: from, needed: true})
}

// AcceptNamed accepts the parked runs that lead to entries that the final order names, even if their
// authors were removed (H6).
func (g *Graph) AcceptNamed(refs []ordering.Ref) []Accepted {
	g.markNeeded(refs)
	return g.acceptReleased(nil)
}

// acceptOne accepts, parks or refuses one run.
func (g *Graph) acceptOne(p *parked) ([]Accepted, *ordering.Refusal) {
	from, v := p.from, p.run
	run := v.Run()
	first, o := run.First(), run.Origin()
	chain := g.chains[o]
	if err := g.checkShape(run); err != nil {
		return nil, err
	}

	skip := 0
	for skip < len(run.Entries) && g.HoldsRef(run.Entries[skip].Ref()) {
		skip++
	}
	if skip == len(run.Entries) {
		return nil, ordering.Refuse(ordering.Duplicate, run.Last().ID())
	}
	if len(chain) == 0 && !g.hasPlaceFor(o) {
		return nil, ordering.Refuse(ordering.TooMany, first.ID())
	}

	if e := run.Entries[skip]; e.Seq == 1 && e.Prev != (ordering.Hash{}) {
		return nil, ordering.Refuse(ordering.BadChain, e.ID())
	}
	needed := p.needed || g.neededByOthers(run)
	if missing := g.missingPast(run, skip); len(missing) > 0 {
		return nil, g.park(from, v, missing, needed)
	}
	if err := g.checkPast(run, skip); err != nil {
		return nil, err
	}
	// An entry of a removed device is accepted only if another member depends on it (H6).
	if first.Kind != ordering.KindGenesis && !g.IsMember(o.Device) && !needed {
		return nil, g.park(from, v, nil, false)
	}
	var root ordering.Hash
	if e := run.Entries[skip]; !g.continues(e) {
		if !needed && !g.neededLater(run) && g.tooManyBeside(o, len(run.Entries)-skip) {
			g.forkOf(o).full = true
			return nil, ordering.Refuse(ordering.Fork, e.ID())
		}
		root = g.rootOf(e)
	}
	for _, e := range run.Entries[skip:] {
		g.unpark(e.Hash()) // a shorter run with the same entries
		g.add(e, root)
	}
	return []Accepted{{Run: v, Skip: skip, From: from, Branch: root}}, nil
}

// Limits of chains. A device begins a new one when its disk was lost or set back.
const (
	keptChains = ordering.MaxMembers     // places that are kept for devices with less than fewChains
	fewChains  = 4                       // so that a device can go on after its disk was set back
	manyChains = 64                      // of one device; more only while half of all places are free
	halfChains = ordering.MaxOrigins / 2 // of the room
)

// hasPlaceFor reports whether the room takes another chain. No device can keep others from writing.
func (g *Graph) hasPlaceFor(o ordering.Origin) bool {
	own := 0
	for p := range g.chains {
		if p.Device == o.Device {
			own++
		}
	}
	switch all := len(g.chains); {
	case own < fewChains:
		return all < ordering.MaxOrigins
	case own < manyChains:
		return all < ordering.MaxOrigins-keptChains
	default:
		return all < halfChains
	}
}

// checkShape checks a run without its causal past.
func (g *Graph) checkShape(run ordering.Run) *ordering.Refusal {
	for _, e := range run.Entries {
		switch {
		case e.Stripped(): // a member that passes it on could remove the texts
			return ordering.Refuse(ordering.NoBody, e.ID())
		case e.Kind == ordering.KindGenesis:
			if ordering.RoomID(e.Hash()) != g.room || e.Room != (ordering.RoomID{}) || e.Seq != 1 || e.TS != 1 || len(e.Deps) > 0 || len(run.Entries) > 1 {
				return ordering.Refuse(ordering.WrongRoom, e.ID())
			}
		case e.Room != g.room || e.Gen != 0:
			return ordering.Refuse(ordering.WrongRoom, e.ID())
		case !e.Kind.IsLine() && !e.Kind.Known():
			return ordering.Refuse(ordering.BadKind, e.ID())
		case e.Kind.NeedsStamp() && e.Client == nil:
			return ordering.Refuse(ordering.Malformed, e.ID())
		case changesRights(e.Kind) && len(run.Entries) > 1:
			return ordering.Refuse(ordering.Malformed, e.ID()) // so that all entries of a run have the same rights
		}
	}
	return nil
}

// missingPast returns the entries that the run needs and the graph does not have.
func (g *Graph) missingPast(run ordering.Run, skip int) []ordering.Ref {
	var refs []ordering.Ref
	first := run.Entries[skip]
	if prev := previous(first); first.Seq > 1 && !g.HoldsRef(prev) {
		refs = append(refs, prev)
	}
	for _, e := range run.Entries[skip:] {
		for _, d := range e.Deps {
			if !g.HoldsRef(d) && !slices.Contains(refs, d) {
				refs = append(refs, d)
			}
		}
	}
	return refs
}

// checkPast checks the ts of each entry, and the rights of its author, in its causal past.
func (g *Graph) checkPast(run ordering.Run, skip int) *ordering.Refusal {
	for _, e := range run.Entries[:skip] { // the disk takes their releases
		if e.Erased && !g.MayLackBody(e) {
			return ordering.Refuse(ordering.NoBody, e.ID())
		}
	}
	var ts uint64
	var past *facts
	first := run.Entries[skip]
	if first.Seq > 1 {
		prev, _ := g.find(previous(first))
		ts, past = prev.ts, prev.past
	}
	for _, e := range run.Entries[skip:] {
		for _, d := range e.Deps {
			v, _ := g.find(d)
			ts = max(ts, v.ts)
			past = g.members.union(past, v.past)
		}
		ts++
		if e.TS != ts {
			return ordering.Refuse(ordering.WrongTime, e.ID())
		}
		if e.Erased && !g.members.mayLackBody(past, e) {
			return ordering.Refuse(ordering.NoBody, e.ID())
		}
		if reason := g.members.check(past, e); reason != "" {
			return ordering.Refuse(reason, e.ID())
		}
	}
	return nil
}
