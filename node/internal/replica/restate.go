package replica

import (
	"context"
	"slices"
	"strconv"

	"github.com/google/uuid"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/ordering"
	"tertulia/storage"
)

// The rules, the administrators, the timer and the mode of a room affect which entries count, so all releases must resolve
// concurrent changes to them in the same way, without a clock. If one person made all those changes, each of that person's
// devices writes the latest change again. The copy follows the others causally (docs/protocol/changes.md#restating).

// noteContested records that the accepted entry e changes a setting, if another device of the person wrote it.
func (r *Room) noteContested(e *ordering.Entry) {
	c, changes := r.pending.choices[e.Ref()]
	if changes && c.setting != roomName && r.People.Linked.Has(e.Origin.Device) {
		r.pending.contested[c.setting] = true
	}
}

// restateContested writes the person's changes again that an older change of theirs may have replaced.
func (r *Room) restateContested() {
	for s := range r.pending.contested {
		if err := r.restate(context.WithoutCancel(r.ctx), s); err != nil {
			r.Log.Warn("could not compare the changes of a setting", "err", err)
		}
	}
	clear(r.pending.contested)
}

func (r *Room) restate(ctx context.Context, s setting) error {
	mayDecide := r.core.Graph().IsAdmin(r.Host.Device) || r.pair != ordering.Pair{}
	if !mayDecide || r.meta.State != string(chat.Joined) {
		return nil
	}
	lines, err := r.pending.linesOf(ctx, s)
	if err != nil {
		return err
	}
	latest, err := r.Host.Store.Latest(ctx, r.ID, lines)
	if latest == nil || !r.isByOwnPerson(latest) || !r.needsRestating(s, latest) {
		return err
	}
	differs := false
	for i := range lines {
		line := &lines[i]
		if line.ID.Origin == latest.ID.Origin {
			continue
		}
		seen, err := r.Host.Store.HappenedBefore(ctx, r.ID, line, latest)
		if err != nil || !seen && !r.isByOwnPerson(line) {
			return err
		}
		differs = differs || !seen && r.pending.valueOf(line) != r.pending.valueOf(latest)
	}
	if !differs {
		return nil
	}
	return r.writeAgain(ctx, latest)
}

func (r *Room) isByOwnPerson(line *storage.Row) bool {
	author := line.ID.Origin.Device
	return author == r.Host.Device || r.People.Linked.Has(author)
}

// needsRestating reports whether writing a change of s again is allowed, and may have an effect.
func (r *Room) needsRestating(s setting, change *storage.Row) bool {
	g := r.core.Graph()
	value := r.pending.valueOf(change)
	//exhaustive:ignore
	switch s.action {
	case ordering.Appoint: // a withdrawal wins anyway, and an appointment ends with the membership
		hasStayed := g.IsMember(s.device) && g.AdmittedAt(s.device) < change.TS
		return value == strconv.FormatBool(true) && hasStayed && !g.IsAdmin(s.device)
	case ordering.SetTimer:
		seconds, _ := g.Timers()
		return value != strconv.Itoa(int(seconds))
	case ordering.Restrict:
		return value != strconv.FormatBool(g.HasRule(s.rule))
	case ordering.PhoneSharingAction:
		return value != strconv.FormatBool(r.lines.phoneDecisions.isShared)
	}
	// The mode follows from the final order, which is not known yet. A voting mailbox requires leader mode (M4).
	return value == string(entrytext.OrderOf(ordering.Leader)) || !slices.ContainsFunc(g.Settlers(), g.IsMailbox)
}

// writeAgain queues a copy of a line of the person in plain text. The copy keeps the wall clock, so that it does not
// beat a later change that has yet to arrive.
func (r *Room) writeAgain(ctx context.Context, line *storage.Row) error {
	e, _, err := r.Host.Store.Entry(ctx, r.ID, line.ID)
	if err != nil {
		return err
	}
	if e.Kind != ordering.LineDecision && !r.createdHere() {
		return nil // only the creator's device may write such a line, and restates it by itself
	}
	again := PlainEntry(e.Kind, e.Body, nil)
	again.WallMS = e.WallMS
	if key, isSigned := r.People.KeyOf(line.ClientKey); isSigned {
		again.Client = ordering.SignClient(key, r.ID, 0, r.Host.Device, uuid.NewString(), e.Body)
	}
	r.outbox.Enqueue(again)
	return nil
}
