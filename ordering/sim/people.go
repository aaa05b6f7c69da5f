package sim

import (
	"errors"
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/dag"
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
			n.checkPostError(err)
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

// checkPostError checks that n's core had a valid reason to reject a post (U10).
func (n *node) checkPostError(err error) {
	var refusal *ordering.Refusal
	// For example, removing a device that is not a member is not allowed.
	notAllowed := errors.As(err, &refusal) && refusal.Reason == ordering.NotAllowed
	rolledBack := errors.Is(err, room.ErrSetBack)
	if n.isMember(n) && !rolledBack && !notAllowed {
		n.w.failf(n.i, "U10", "a member cannot write: %v", err)
	}
}

// allPersisted reports whether everything posted at n has been persisted.
func (n *node) allPersisted() bool { return len(n.pendingPosts) == 0 && !n.busy }

// checkPosts checks that r persists everything posted since the previous Ready (U10).
func (n *node) checkPosts(r *room.Ready) {
	for _, post := range n.pendingPosts {
		persisted := slices.ContainsFunc(r.Persist, func(a dag.Accepted) bool {
			run := a.Run.Run()
			return run.Origin() == n.self && run.Last().Hash() == post.last.Hash
		})
		if !persisted {
			n.w.failf(n.i, "U10", "%s, written after %s, is not in the next commit", n.w.id(post.last.EntryID), post.at)
		}
	}
	n.pendingPosts = n.pendingPosts[:0]
}
