package sim

import (
	"errors"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/room"
)

// pendingPost is a run that Core.Say has accepted but that is not persisted yet (U10).
type pendingPost struct {
	last ordering.Ref
	at   time.Duration
}

// post posts drafts at n as a local user would. what labels them in the trace.
func (n *node) post(what string, drafts ...room.Draft) {
	n.input(func() {
		if n.core == nil {
			return // the disk has failed
		}
		refs, err := n.core.Say(n.clock(), n.wallClock(), drafts...)
		if err != nil {
			var refusal *ordering.Refusal
			gone := errors.As(err, &refusal) && refusal.Reason == ordering.NotAllowed // e.g. removing a device that is not a member
			if n.core.Graph().IsMember(n.self.Device) && !errors.Is(err, room.ErrSetBack) && !gone {
				n.w.failf(n.i, "U10", "a member cannot write: %v", err)
			}
			n.w.note(n.i, "cannot say: %v", err)
			return
		}
		last := refs[len(refs)-1]
		if n.w.tracing() {
			n.w.note(n.i, "says %s (%s, %d entries)", n.w.id(last.EntryID), what, len(refs))
		}
		n.pendingPosts = append(n.pendingPosts, pendingPost{last, n.w.now})
	})
}

// allPersisted reports whether everything posted at n has been persisted.
func (n *node) allPersisted() bool { return len(n.pendingPosts) == 0 && !n.busy }

// checkPosts checks that r persists everything posted since the previous Ready (U10).
func (n *node) checkPosts(r *room.Ready) {
	for _, s := range n.pendingPosts {
		found := false
		for _, a := range r.Persist {
			if run := a.Run.Run(); run.Origin() == n.self && run.Last().Hash() == s.last.Hash {
				found = true
			}
		}
		if !found {
			n.w.failf(n.i, "U10", "%s, written after %s, is not in the next commit", n.w.id(s.last.EntryID), s.at)
		}
	}
	n.pendingPosts = n.pendingPosts[:0]
}
