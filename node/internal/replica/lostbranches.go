package replica

import (
	"context"
	"slices"

	"tertulia/ordering"
)

// The final order keeps one branch of a fork. The program that wrote the other branch posts its messages again, but it may be
// a copy that is never started again. Any later instance of the device therefore posts them too (docs/protocol/entries.md#forks).

// noAside stands for the room itself where a set-aside copy is expected. No lookup under this id finds anything.
var noAside ordering.RoomID

// isOwnFork reports whether o is a forked earlier instance of this device.
func (l *orphans) isOwnFork(o ordering.Origin) bool {
	return o.Device == l.Host.Device && o != l.state.self && l.state.core.Graph().Forked(o)
}

// repostLostBranches reposts the lines of this device's forked instances that are not final, and reports whether all are final.
func (l *orphans) repostLostBranches(ctx context.Context) (done bool, err error) {
	forks, err := ask(ctx, l.calls, func() []ordering.Origin {
		if !l.state.isMember() {
			return nil
		}
		return slices.DeleteFunc(l.state.core.Graph().Forks(), func(o ordering.Origin) bool { return !l.isOwnFork(o) })
	})
	if err != nil {
		return false, err
	}
	defer func() { l.branch = branch{} }()
	done = true
	for _, origin := range forks {
		l.branch = branch{byHash: make(map[ordering.Hash]*ordering.Entry)}
		for run, err := range l.Host.Store.Runs(ctx, l.ID, []ordering.Want{{Origin: origin}}, 0) {
			if err != nil {
				return false, err
			}
			l.branch.extend(run)
			lines := slices.DeleteFunc(slices.Clone(run.Entries), func(e *ordering.Entry) bool { return !e.Kind.Encrypted() })
			reposted, err := l.Repost(ctx, noAside, ordering.Run{Entries: lines})
			if err != nil {
				return false, err
			}
			done = done && reposted == 0
		}
	}
	return done, nil
}

// branch has the entries of a forked chain, in which one id can stand for several entries. The zero value is empty.
type branch struct {
	byHash map[ordering.Hash]*ordering.Entry
	tip    *ordering.Entry // the last entry that was added; it selects the branch
}

func (b *branch) extend(run ordering.Run) {
	for _, e := range run.Entries {
		b.byHash[e.Hash()] = e
	}
	b.tip = run.Last()
}

// find returns the entry with the given id on the branch of the tip, or nil.
func (b *branch) find(id ordering.EntryID) *ordering.Entry {
	e := b.tip
	for e != nil && e.ID() != id {
		e = b.byHash[e.Prev]
	}
	return e
}

// original returns the entry that id stands for in a set-aside copy, or on the branch that is being reposted.
func (l *orphans) original(ctx context.Context, aside ordering.RoomID, id ordering.EntryID) (*ordering.Entry, error) {
	if aside == noAside {
		if e := l.branch.find(id); e != nil {
			return e, nil
		}
		aside = l.ID
	}
	e, _, err := l.Host.Store.Entry(ctx, aside, id)
	return e, err
}
