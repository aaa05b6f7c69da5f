package replica

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"

	"tertulia/node/internal/host"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// This file finds the runs of a set-aside copy that return to the room unchanged, and adds them
// (docs/protocol/entries.md#set-back). The other entries of this device are reposted; see orphans.go.

// offer adds a set-aside run to the room as it is, and waits until it is durable. It skips a run that
// the room already has or whose dependencies are missing. A run on another branch of a fork is added.
func (l *orphans) offer(ctx context.Context, run ordering.Run) error {
	v, err := l.transfers.verify(run)
	if err != nil {
		l.transfers.refused(err)
		return nil
	}
	answer := make(chan error, 1)
	err = l.calls.post(ctx, func() {
		switch {
		case l.state.broken:
			answer <- l.Host.DiskError()
		case l.state.core.Graph().HoldsRef(run.Last().Ref()) || !holdsDeps(l.state.core.Graph(), run):
			answer <- nil
		default:
			l.transfers.refused(l.state.core.Salvage(l.Host.Now(), v))
			l.outbox.waits = append(l.outbox.waits, func(err error) { answer <- err })
		}
	})
	if err != nil {
		return err
	}
	failed, err := await(ctx, l.calls, answer)
	return cmp.Or(err, failed)
}

// holdsDeps reports whether g holds the predecessor and all dependencies of run.
func holdsDeps(g *dag.Graph, run ordering.Run) bool {
	if first := run.First(); first.Seq > 1 && !g.Holds(ordering.EntryID{Origin: first.Origin, Seq: first.Seq - 1}) {
		return false
	}
	for _, e := range run.Entries {
		for _, d := range e.Deps {
			if !g.HoldsRef(d) {
				return false
			}
		}
	}
	return true
}

// ownEntriesToKeep returns how much of this device's old chains must return as it is, because a reposted entry has another
// id and another causal past. That is each intact chain, and whatever a kept run of the set-aside copy depends on.
func (l *orphans) ownEntriesToKeep(
	ctx context.Context,
	aside ordering.RoomID,
	origins []ordering.Origin,
) (needed ordering.Vector, err error) {
	wants, err := ask(ctx, l.calls, func() (wants []ordering.Want) {
		have := l.state.core.Graph().Have()
		for _, o := range origins {
			wants = append(wants, ordering.Want{Origin: o, After: have[o]})
		}
		return wants
	})
	if err != nil {
		return nil, err
	}
	type missingRun struct {
		first ordering.EntryID
		deps  []ordering.Ref
	}
	var missing []missingRun
	for run, err := range l.Host.Store.Runs(ctx, aside, wants, 0) {
		if err != nil {
			return nil, err
		}
		m := missingRun{first: run.First().ID()}
		for _, e := range run.Entries {
			m.deps = append(m.deps, e.Deps...)
		}
		missing = append(missing, m)
	}
	needed, err = l.intactChains(ctx, aside, wants)
	if err != nil {
		return nil, err
	}
	for _, run := range slices.Backward(missing) { // a run comes after its dependencies
		isOwn := run.first.Origin.Device == l.Host.Device
		if isOwn && run.first.Seq > needed[run.first.Origin] {
			continue
		}
		for _, dep := range run.deps {
			if dep.Origin.Device == l.Host.Device {
				needed[dep.Origin] = max(needed[dep.Origin], dep.Seq)
			}
		}
	}
	return needed, nil
}

func (l *orphans) intactSetting(o ordering.Origin) string {
	return host.SettingIntactChain + l.ID.String() + "/" + o.Tag()
}

// intactChains returns a vector that covers the whole chain of each instance of this device that started over with an
// intact disk. held says how much of each chain the room has. A chain that does not continue the room's is left out, because its
// disk was rolled back too.
func (l *orphans) intactChains(ctx context.Context, aside ordering.RoomID, held []ordering.Want) (ordering.Vector, error) {
	intact := ordering.Vector{}
	for _, chain := range held {
		if chain.Origin.Device != l.Host.Device {
			continue
		}
		mark, err := l.Host.Store.Get(ctx, l.intactSetting(chain.Origin))
		if err != nil {
			return nil, err
		}
		if len(mark) == 0 {
			continue
		}
		continues, err := l.continuesRoom(ctx, aside, ordering.EntryID{Origin: chain.Origin, Seq: chain.After})
		if err != nil {
			return nil, err
		}
		if continues {
			intact[chain.Origin] = math.MaxUint64
		}
	}
	return intact, nil
}

// continuesRoom reports whether a set-aside copy has the room's last entry of a chain. last.Seq is 0 if the room has none.
func (l *orphans) continuesRoom(ctx context.Context, aside ordering.RoomID, last ordering.EntryID) (bool, error) {
	if last.Seq == 0 {
		return true, nil
	}
	old, _, err := l.Host.Store.Entry(ctx, aside, last)
	if errors.Is(err, storage.ErrNotFound) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	return ask(ctx, l.calls, func() bool { return l.state.core.Graph().HoldsRef(old.Ref()) })
}
