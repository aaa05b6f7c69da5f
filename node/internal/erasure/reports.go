package erasure

import (
	"cmp"
	"context"
	"slices"
	"time"

	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/ordering"
	"tertulia/storage"
)

// This file writes this device's delivery reports. They are entries, so they also reach members that are never online
// together with this device, and this device itself after a restore.

// reportInterval returns the minimum time between two reports of a device. Every member receives every report, so the
// interval grows with the square of the members.
func reportInterval(members int) time.Duration {
	return min(time.Duration(members*members)*time.Second, host.Day)
}

// reportIfDue reports the messages whose timers have started, unless the last report is too recent. A message that has
// disappeared is reported at once, because a restored backup would show an unreported message again.
func (t *roomTimers) reportIfDue(ctx context.Context) error {
	wait := time.Until(t.reportedAt.Add(reportInterval(len(t.view.Member))))
	if wait <= 0 {
		return t.report(ctx)
	}
	records, err := t.store.UnreportedExpiries(ctx, t.room.ID)
	if slices.ContainsFunc(records, func(x storage.Expiry) bool { return x.Stage == storage.StageKept }) {
		return t.report(ctx)
	}
	t.wakeIn(wait)
	return err
}

// report reports the messages whose timers have started. A report has only one time, so timers that started far apart
// get separate reports.
func (t *roomTimers) report(ctx context.Context) error {
	if !t.view.Inside() {
		return nil
	}
	records, err := t.store.UnreportedExpiries(ctx, t.room.ID)
	if len(records) == 0 {
		return err
	}
	for i := range records {
		if records[i].Predates { // these count from when they were written, but arrived together
			records[i].SinceMS = t.now.Time
		}
	}
	slices.SortFunc(records, func(a, b storage.Expiry) int { return cmp.Compare(a.SinceMS, b.SinceMS) })
	t.reportedAt = time.Now()
	for left := maxReports; len(records) > 0; left-- {
		untilMS := records[0].SinceMS + reportInterval(len(t.view.Member)).Milliseconds()
		if left <= 1 {
			untilMS = never
		}
		report := entrytext.Report{UpTo: make(ordering.Vector)}
		for len(records) > 0 && records[0].SinceMS <= untilMS && len(report.UpTo) < entrytext.MaxReported {
			id := records[0].ID
			report.UpTo[id.Origin] = max(report.UpTo[id.Origin], id.Seq)
			report.Since = t.now.LatestDateOf(records[0].SinceMS) // an early date would hide the message from newcomers
			records = records[1:]
		}
		if err := t.writeReport(ctx, report); err != nil {
			return err
		}
	}
	return nil
}

// maxReports is the number of reports into which one call of report divides timers by their start.
const maxReports = 4

// reportMissed writes a delivery report for messages that arrived already erased, so that their authors are warned.
func (t *roomTimers) reportMissed(ctx context.Context, ids []ordering.EntryID) error {
	if len(ids) == 0 || !t.view.Inside() { // there is no view while the node loads
		return nil
	}
	for some := range slices.Chunk(ids, entrytext.MaxReported) {
		if err := t.writeReport(ctx, entrytext.Report{Missed: some}); err != nil {
			return err
		}
	}
	return nil
}

func (t *roomTimers) writeReport(ctx context.Context, report entrytext.Report) (err error) {
	if report.Awaited, err = t.awaitedHere(ctx); err != nil {
		return err
	}
	return t.room.WriteAndWait(ctx, t.room.ReportEntry(report))
}
