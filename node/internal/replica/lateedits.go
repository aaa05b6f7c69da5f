package replica

import (
	"crypto/rand"
	"slices"

	"tertulia/internal/clientid"
	"tertulia/node/internal/entrytext"
	"tertulia/ordering"
)

// The author of a disappearing message may still have it when a reader's copy has gone. That reader never sees an edit,
// and reports it as missed, so that the author is warned.

// reportLateEdits queues a delivery report for the edits among newly readable entries whose messages have disappeared.
func (r *Room) reportLateEdits(entries []*ordering.Entry) {
	if r.Host.Mailbox || !r.lines.timer().everSet || !r.View().Inside() || r.core.LacksOwnEntries() {
		return
	}
	var missed []ordering.EntryID
	for _, e := range entries {
		if r.isLateEdit(e) {
			missed = append(missed, e.ID())
		}
	}
	for some := range slices.Chunk(missed, entrytext.MaxReported) {
		r.outbox.Enqueue(r.ReportEntry(entrytext.Report{Missed: some}))
	}
}

// ReportEntry returns the line of a delivery report. The device key signs it, because a server node may have no person.
func (r *Room) ReportEntry(report entrytext.Report) *PendingEntry {
	p := ordering.Payload{Name: r.Host.NodeID, Text: report.Encode()}
	return r.StampedEntry(r.Host.Key, ordering.LinePortrait, clientid.Received.ID(rand.Text()), p)
}

// isLateEdit reports whether e is another person's edit of a message that has disappeared from this device, and no
// linked device may have shown the edit.
func (r *Room) isLateEdit(e *ordering.Entry) bool {
	if e.Kind != ordering.LineEdited || r.IsOwnDevice(e.Origin.Device) {
		return false
	}
	p, err := r.keys.Ring.Read(e)
	if err != nil || p.ReplyTo == nil {
		return false
	}
	original, err := r.Host.Store.Find(r.ctx, r.ID, ordering.OriginTag(p.ReplyTo.Origin), p.ReplyTo.Seq)
	if err != nil || !original.Disappeared || r.lines.predates(original.ID, original.WallMS) {
		return false
	}
	holdsEdit := func(d ordering.DeviceKey) bool { return r.core.Holds(d, e.ID()) }
	return !slices.ContainsFunc(r.View().LinkedDevices(r.People.Linked.Has), holdsEdit)
}
