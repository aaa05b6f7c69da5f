package direct

import (
	"context"
	"slices"

	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// Nobody takes a request from a member who was removed from the only shared group, but a conversation that was accepted
// earlier goes on. A device that lacks such a conversation is therefore shown the line by which its person accepted.

// acceptanceScanBytes is how much of the start of each chain is searched for the acceptance.
const acceptanceScanBytes = 16 << 10

// acceptanceIn returns the run by which the other person accepted the request for r. The run is empty if there is none.
func (ds *Conversations) acceptanceIn(ctx context.Context, r *replica.Room) (ordering.Run, error) {
	v := r.View()
	if !v.Pair.Began || !v.Authors.Joined(v.Pair.Other) {
		return ordering.Run{}, nil
	}
	origins, err := r.Origins(ctx)
	if err != nil {
		return ordering.Run{}, err
	}
	for _, origin := range origins {
		if !v.Authors.IsOwnDevice(origin.Device, v.Pair.Other) {
			continue
		}
		for run, err := range ds.host.Store.Runs(ctx, r.ID, []ordering.Want{{Origin: origin}}, acceptanceScanBytes) {
			if err != nil || hasJoinedLine(run, r.ID, v.Pair.Other) {
				return run, err
			}
		}
	}
	return ordering.Run{}, nil
}

// provesAcceptance reports whether an unverified run shows that a person has accepted the request for a room.
func provesAcceptance(run ordering.Run, room ordering.RoomID, person ordering.PersonKey) bool {
	_, err := ordering.VerifyRun(run)
	return err == nil && hasJoinedLine(run, room, person)
}

func hasJoinedLine(run ordering.Run, room ordering.RoomID, person ordering.PersonKey) bool {
	return slices.ContainsFunc(run.Entries, func(e *ordering.Entry) bool {
		isByPerson := e.Client != nil && e.Client.Key == person
		return e.Kind == ordering.LineJoined && e.Room == room && isByPerson
	})
}
