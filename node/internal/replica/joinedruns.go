package replica

import (
	"context"
	"slices"

	"tertulia/ordering"
)

// A person's "joined" line proves to a device that lacks a direct conversation that the person takes part in it.

// joinedScanBytes is how much of the start of each chain is searched for a "joined" line.
const joinedScanBytes = 16 << 10

// JoinedRuns returns, for each chain of the selected devices, the run with the person's first "joined" line, if it has one.
// It needs no room key, so it also works at a mailbox.
func (r *Room) JoinedRuns(
	ctx context.Context,
	person ordering.PersonKey,
	isSelected func(ordering.DeviceKey) bool,
) (runs []ordering.Run, _ error) {
	origins, err := r.Origins(ctx)
	if err != nil {
		return nil, err
	}
	for _, origin := range origins {
		if !isSelected(origin.Device) {
			continue
		}
		for run, err := range r.Host.Store.Runs(ctx, r.ID, []ordering.Want{{Origin: origin}}, joinedScanBytes) {
			if err != nil {
				return nil, err
			}
			if hasJoinedLine(run, r.ID, person) {
				runs = append(runs, run)
				break
			}
		}
	}
	return runs, nil
}

// ProvesJoining reports whether an unverified run shows that a person has joined a room, on the device that signed the run.
func ProvesJoining(run ordering.Run, room ordering.RoomID, person ordering.PersonKey) bool {
	_, err := ordering.VerifyRun(run)
	return err == nil && hasJoinedLine(run, room, person)
}

func hasJoinedLine(run ordering.Run, room ordering.RoomID, person ordering.PersonKey) bool {
	return slices.ContainsFunc(run.Entries, func(e *ordering.Entry) bool {
		isByPerson := e.Client != nil && e.Client.Key == person
		return e.Kind == ordering.LineJoined && e.Room == room && isByPerson
	})
}
