package room

import (
	"time"

	"tertulia/ordering"
	"tertulia/ordering/lamport"
)

// A Lamport epoch ends in three steps (L9). A quorum seals it by freezing their acknowledgements. The entries
// that those replicas store, called the cut, are copied to a majority of the voters. Then the leader proposes
// the next epoch with that cut.

// startChange begins a view change, or updates the target view and mode of the one in progress.
func (l *leader) startChange(mode ordering.Mode, view []ordering.Origin) {
	e := l.list.Epoch()
	if ch := l.change; ch != nil && ch.Term == l.status.Term && ch.Epoch == e.N {
		if !ch.Proposed {
			ch.Next, ch.Mode = view, mode
		}
		return
	}
	ch := lamport.Change{Epoch: e.N, Term: l.status.Term, View: e.View, Mode: mode, Next: view}
	l.change = lamport.NewChange(ch, l.cfg.Self, l.status.Conf.Voters, l.cfg.Mutant)
	l.askingSince = l.now
}

// changeView takes the next step of a view change, and reports whether it proposed the next epoch.
func (l *leader) changeView() (proposed bool) {
	ch := l.change
	if ch != nil && (ch.Term != l.status.Term || ch.Epoch != l.list.Epoch().N) {
		l.change, ch = nil, nil
	}
	if ch == nil || ch.Proposed || l.isChangeBlocked() {
		return false
	}
	if l.cfg.mutantNoSeal() {
		return l.proposeCut(ch, l.holdback.Tips(l.holdback.Durable()))
	}
	ch.ReplyLag = l.replyLag
	ch.SetGone(l.goneVoters())
	if !ch.Begun {
		ch.Begun = true
		l.seal()
		l.sealing = true
	}
	cut, sealed := ch.Union(l.now)
	if !sealed || !l.cfg.mutantLonelyCut() && !l.copied(ch, cut) {
		if ch.Ask(l.now) {
			l.ask(ch, cut)
		}
		return false
	}
	return l.proposeCut(ch, cut)
}

// goneVoters returns the voters whose connection has ended, and that have not been heard through others since. It
// returns none in a small room, where a voter that is back within the wait keeps its place in the view.
func (l *leader) goneVoters() (gone []ordering.Origin) {
	if !l.isLarge() || l.cfg.mutantAwaitsGoneSeals() {
		return nil
	}
	for _, v := range l.status.Conf.Voters {
		k := l.peers.known[v]
		isHeard := !l.peers.heard[v].IsZero()
		isDisconnected := k != nil && k.gone && l.peers.connected[v.Device] == nil
		if isDisconnected && !isHeard {
			gone = append(gone, v)
		}
	}
	return gone
}

// ask asks voters to seal the epoch and, once a quorum has, whether they store the cut. It keeps asking the
// unsealed voters, in case another voter's seal has to be discarded.
func (l *leader) ask(ch *lamport.Change, cut []ordering.Tip) {
	for _, v := range ch.Unsealed() {
		l.peers.signal(v.Device, &ordering.SealAsk{Epoch: ch.Epoch, Term: ch.Term})
	}
	if cut == nil {
		return
	}
	for _, v := range ch.Asked() {
		if !l.peers.reachable(v) {
			ch.LeaveOut(v, l.now)
		}
	}
	for _, v := range ch.Lacking(cut) {
		l.peers.signal(v.Device, &ordering.CutWant{Epoch: ch.Epoch, Term: ch.Term, Cut: cut})
	}
}

// copied reports whether this replica and a majority of the voters hold the cut.
func (l *leader) copied(ch *lamport.Change, cut []ordering.Tip) bool {
	settled := l.cutForks(ch, cut)
	ch.Holds(l.cfg.Self, l.holding(cut), l.now)
	return settled && ch.Copied(cut) && ch.HeldBy(l.cfg.Self, cut)
}

// proposeCut proposes the next epoch, ending the open one at tips.
func (l *leader) proposeCut(ch *lamport.Change, tips []ordering.Tip) bool {
	var cut []ordering.Ref
	for i, t := range tips {
		if r, ok := l.graph.Resolve(ch.View[i], t); ok {
			cut = append(cut, r)
		}
	}
	ch.Proposed = l.proposeEpoch(ch.Mode, ch.Next, cut)
	return ch.Proposed
}

// cutForks lowers the cut of each forked chain to the prefix that all view members share, since nothing
// beyond it can be final anywhere. It returns false while a branch is missing locally.
func (l *leader) cutForks(ch *lamport.Change, cut []ordering.Tip) bool {
	for i, o := range ch.View {
		tips := ch.SealedTips(i)
		forked, lacks := l.graph.Forked(o), false
		for _, t := range append(tips, cut[i]) {
			if _, held := l.graph.Resolve(o, t); t.Seq > 0 && !held {
				lacks = true
				if l.graph.Holds(ordering.EntryID{Origin: o, Seq: t.Seq}) {
					l.exchange.seekTip(o, t)
					forked = true
				}
			}
		}
		switch {
		case forked && lacks:
			return false
		case forked:
			ch.Forget() // earlier replies may refer to another branch
			cut[i] = l.commonTip(o, tips)
		}
	}
	return true
}

// commonTip returns the last entry of o's chain before the tips' branches diverge. A tip that is merely
// behind on the longest branch is not a divergence.
func (l *leader) commonTip(o ordering.Origin, tips []ordering.Tip) ordering.Tip {
	var longest ordering.Ref
	for _, t := range tips {
		if r, _ := l.graph.Resolve(o, t); r.Seq > longest.Seq {
			longest = r
		}
	}
	shared := longest
	for _, t := range tips {
		r, _ := l.graph.Resolve(o, t)
		if meet := l.graph.LastShared(longest, r); t.Seq > 0 && meet.Seq < min(r.Seq, shared.Seq) {
			shared = meet
		}
	}
	if shared.Seq == 0 {
		return ordering.Tip{}
	}
	return ordering.TipOf(shared.Seq, shared.Hash)
}

// changeDeadline returns when the view change's next timer expires, or zero.
func (l *leader) changeDeadline() time.Time {
	ch := l.change
	if ch == nil || ch.Proposed || l.isChangeBlocked() {
		return time.Time{}
	}
	due := ch.AskAt()
	if straggled := ch.Due(); l.now.Before(straggled) {
		due = earliest(due, straggled)
	}
	return due
}
