// Package dag maintains a room's entry graph: the hash chains of all origins and the links between them.
//
// A [Graph] validates each incoming run against its causal past, the entries that it transitively depends on
// (L2). A run with missing dependencies is parked, that is, buffered until they arrive, and the graph reports
// what to fetch. The graph also derives the members, invites and administrators from the entries.
//
// The same set of entries yields the same graph in any arrival order. Only hashes and timestamps are kept,
// not bodies: about 50 bytes per entry.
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
	// Branch is the hash of the first entry of the run's fork branch. It is zero if the run is on the main
	// branch, the one that was stored first.
	Branch ordering.Hash
}

// Entries returns the entries that are new.
func (a Accepted) Entries() []*ordering.Entry { return a.Run.Run().Entries[a.Skip:] }

// Accept accepts, parks or rejects a run. It returns the newly accepted runs in causal order: v and any
// parked runs that v unblocked. The error is an *ordering.Refusal and concerns only v. If v is parked to
// await its dependencies, both results are nil.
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

// acceptReleased retries the parked runs that have become unblocked, transitively, and appends those that
// pass to accepted.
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

// AcceptFinal is like Accept for a run that is part of the final order. Such a run is accepted even if its
// author was removed (H6).
func (g *Graph) AcceptFinal(from ordering.DeviceKey, v ordering.Verified) ([]Accepted, error) {
	g.unpark(v.Run().Last().Hash())
	return g.accept(&parked{run: v, from: from, needed: true})
}

// AcceptNamed accepts the parked runs needed for refs, which the final order references, even if their
// authors were removed (H6).
func (g *Graph) AcceptNamed(refs []ordering.Ref) []Accepted {
	g.markNeeded(refs)
	return g.acceptReleased(nil)
}

// AcceptAdmitted makes the graph accept the entries up to heads even if their authors were removed, because the member that
// admitted this replica has accepted them (H6). It returns the parked runs that this unblocked.
func (g *Graph) AcceptAdmitted(heads ordering.Vector) []Accepted {
	g.admitter = heads
	g.reviewParked()
	return g.acceptReleased(nil)
}

// admitterHas reports whether the member that admitted this replica has entries of o that the graph lacks.
func (g *Graph) admitterHas(o ordering.Origin) bool { return g.have[o] < g.admitter[o] }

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
	// An entry of a removed device is accepted only if another member depends on it, or the admitter has it (H6).
	if first.Kind != ordering.KindGenesis && !g.IsMember(o.Device) && !needed && !g.admitterHas(o) {
		return nil, g.park(from, v, nil, false)
	}
	var root ordering.Hash
	if e := run.Entries[skip]; !g.continues(e) {
		if !needed && !g.neededLater(run) && g.tooManySideEntries(o, len(run.Entries)-skip) {
			g.forkOf(o).full = true
			return nil, ordering.Refuse(ordering.Fork, e.ID())
		}
		root = g.rootOf(e)
	}
	for _, e := range run.Entries[skip:] {
		g.unpark(e.Hash()) // drop any parked shorter run that ends at this entry
		g.add(e, root)
	}
	return []Accepted{{Run: v, Skip: skip, From: from, Branch: root}}, nil
}

// Limits on the number of chains. A device starts a new chain when its disk is lost or rolled back.
const (
	reservedChains = ordering.MaxMembers     // slots reserved for devices with fewer than fewChains
	fewChains      = 4                       // enough for a device to recover from disk rollbacks
	manyChains     = 64                      // per device; more only while the room is below halfChains
	halfChains     = ordering.MaxOrigins / 2 // half of the room's limit
)

// hasPlaceFor reports whether o may start a new chain. The tiered limits keep one device from using up all
// slots.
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
		return all < ordering.MaxOrigins-reservedChains
	default:
		return all < halfChains
	}
}

// checkShape performs the checks that do not need the run's dependencies.
func (g *Graph) checkShape(run ordering.Run) *ordering.Refusal {
	for _, e := range run.Entries {
		switch {
		case e.Stripped(): // otherwise a forwarding member could censor message bodies
			return ordering.Refuse(ordering.NoBody, e.ID())
		case e.Kind == ordering.KindGenesis:
			foundsThisRoom := ordering.RoomID(e.Hash()) == g.room && e.Room == (ordering.RoomID{})
			hasNoPast := e.Seq == 1 && e.TS == 1 && len(e.Deps) == 0
			if !foundsThisRoom || !hasNoPast || len(run.Entries) > 1 {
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
	for _, e := range run.Entries[:skip] { // duplicates are checked too, because storage applies their erasure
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
