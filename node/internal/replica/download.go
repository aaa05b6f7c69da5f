package replica

import (
	"context"
	"errors"
	"fmt"
	"time"

	"tertulia/chat"
	"tertulia/election"
	"tertulia/node/internal/entrytext"
	"tertulia/ordering"
	"tertulia/p2p/wire"
	"tertulia/storage"
)

// This file follows the download of a room's history, from the admission of this device until the join is complete.

// Limits of a download that makes no progress.
const (
	// joinStall is the time without progress after which the join counts as stalled.
	joinStall = 30 * time.Second
	// rejoinStall replaces joinStall when the member that replied had not yet seen this device leave.
	rejoinStall = 3 * time.Second
	maxStalls   = 8 // how often rejoinStall doubles while the same peers stay connected
)

// CheckProgress completes the join once all entries up to the heads reported at admission have arrived, and those that
// the preview shows. The download can stall, because the heads may be false or the admitting member offline.
// CheckProgress then completes the join without the missing entries, or requests admission again.
func (j *joining) CheckProgress(now time.Time) {
	if j.state.meta.State != string(chat.Joining) || j.state.asking() {
		j.StallAt = time.Time{}
		j.wasDropped = false
		return
	}
	// A forked chain counts with its longest branch, as it does for fetching. The branch that was stored first may
	// be shorter here than at the admitting member, and stay so.
	fetched := j.state.core.Graph().Sync().Covers(j.state.meta.Target)
	member := j.state.isMember()
	awaitsPreviewed := len(j.peers) > 0 && !j.state.core.Graph().Sync().Covers(j.previewed)
	if member && fetched && !awaitsPreviewed {
		j.complete()
		return
	}
	dropped := j.isDropped()
	if j.wasDropped && len(j.peers) > 0 { // the member's list of shared rooms was only late
		j.StallAt = time.Time{}
	}
	j.wasDropped = dropped
	if version := j.Host.Connections.Version.Load(); version != j.stalledAmong {
		j.stalls, j.stalledAmong = 0, version
	}
	stall := joinStall
	switch {
	case fetched && !member: // only the Admit entry is missing
		stall = rejoinStall<<min(j.stalls, maxStalls) + j.state.core.ReplyLag()
	case dropped:
		stall = rejoinStall<<min(j.stalls, maxStalls) + election.ReplyLag(j.Host.Net.TimeoutRTT(j.state.meta.Via))
	case !member || len(j.peers) == 0: // this device may refuse a mailbox's Admit entry, or have blocked its admitter
		stall = max(joinStall, rejoinStall<<min(2*j.stalls, maxStalls))
	}
	if until := now.Add(stall); j.StallAt.IsZero() || until.Before(j.StallAt) {
		j.StallAt = until
		return
	}
	if now.Before(j.StallAt) {
		return
	}
	j.StallAt = time.Time{}
	if member && len(j.peers) > 0 {
		admitter := j.Siblings.NameOf(j.state.meta.Via)
		j.Log.Warn("joined without some entries that the admitting member named: nobody has them", "via", admitter)
		j.complete()
		return
	}
	j.stalls++
	j.state.meta.Via = ordering.DeviceKey{}
	j.views.publish() // AskToJoin reads the published view
	j.Siblings.MembersChanged()
	j.Host.Go(j.AskToJoin)
}

// isDropped reports whether nobody shares the room with this device, although the member that admitted it is
// connected. That happens if the request to join overtook this device's own Leave entry.
func (j *joining) isDropped() bool {
	if len(j.peers) > 0 {
		return false
	}
	_, unaware := j.Host.Connections.Unaware(j.ID)[j.state.meta.Via]
	return unaware
}

// complete completes the join: it marks the room as joined, drops the preview and announces the local people.
func (j *joining) complete() {
	j.wasDropped = false
	j.previewed = nil
	j.setKept(false)
	j.state.meta.State = string(chat.Joined)
	j.state.meta.Target = nil
	j.state.meta.Reason = ""
	if err := j.saveMeta(); err != nil {
		j.Log.Warn("could not store that the room is joined", "err", err)
	}
	if err := j.Host.Store.ClearPreview(j.state.ctx, j.ID); err != nil {
		j.Log.Warn("could not clear the preview", "err", err)
	}
	j.lines.changedFrom = chat.BeforeAll
	j.emitState()
	j.orphans.salvage()
	j.AnnounceReturn()
	if replay := j.replayRemoval; replay != nil {
		j.replayRemoval = nil
		replay()
	}
	j.Host.Go(func(ctx context.Context) { j.calls.post(ctx, j.announceJoined) }) //nolint:errcheck // stopping
}

// preview fetches the newest page of messages, to show while the rest of the history downloads. The graph
// buffers these runs until their causal past arrives, so they are not fetched twice.
func (j *joining) preview(ctx context.Context, via ordering.DeviceKey) {
	var runs []ordering.Verified
	entries := 0
	req := wire.FetchRequest{Room: j.ID, Newest: PreviewSize}
	_, err := j.Host.Net.Fetch(ctx, via, req, func(run ordering.Run) error {
		v, err := j.transfers.verify(run)
		if err != nil {
			return fmt.Errorf("node: preview: %w", err)
		}
		if entries > PreviewSize+ordering.MaxRunEntries {
			return errors.New("node: preview: the peer sent too many entries")
		}
		runs = append(runs, v)
		entries += len(run.Entries)
		return nil
	})
	if err != nil {
		j.Log.Debug("no preview", "err", err)
		return
	}
	j.calls.post(ctx, func() { //nolint:errcheck // stopping
		if j.state.broken {
			return
		}
		j.showEarly(runs...)
		for _, v := range runs {
			j.transfers.refused(j.state.core.Pulled(j.Host.Now(), via, v))
		}
	})
}

// showEarly stores the lines of runs as a preview, before their causal past has arrived. It does nothing
// unless the room is being joined, or if the lines may have expired.
func (j *joining) showEarly(runs ...ordering.Verified) {
	if j.state.meta.State != string(chat.Joining) || j.lines.timer().everSet {
		return
	}
	var entries []storage.Entry
	for _, v := range runs {
		for i, e := range v.Run().Entries {
			if suggestsTimer(e) {
				return
			}
			if e.Kind.IsLine() && !e.Erased && e.Room == j.ID {
				entries = append(entries, storage.Entry{Entry: e, Line: entrytext.LineOf(e, v.Plain[i])})
			}
		}
	}
	if len(entries) == 0 {
		return
	}
	if err := j.Host.Store.Preview(j.state.ctx, j.ID, entries); err != nil {
		j.Log.Warn("could not keep the preview", "err", err)
	}
	if j.previewed == nil {
		j.previewed = ordering.Vector{}
	}
	for _, x := range entries {
		j.previewed[x.Entry.Origin] = max(j.previewed[x.Entry.Origin], x.Entry.Seq)
	}
	j.lines.changedFrom = chat.BeforeAll
}
