package direct

import (
	"context"

	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// Nobody takes a request from a member who was removed from the only shared group, but a conversation that was accepted
// earlier goes on. A device that lacks such a conversation is therefore shown the line by which its person accepted.

// acceptanceIn returns the run by which the other person accepted the request for r. The run is empty if there is none.
func (ds *Conversations) acceptanceIn(ctx context.Context, r *replica.Room) (ordering.Run, error) {
	v := r.View()
	if !v.Pair.Began || !v.Authors.Joined(v.Pair.Other) {
		return ordering.Run{}, nil
	}
	runs, err := r.JoinedRuns(ctx, v.Pair.Other, func(d ordering.DeviceKey) bool { return v.Authors.IsOwnDevice(d, v.Pair.Other) })
	if len(runs) == 0 {
		return ordering.Run{}, err
	}
	return runs[0], nil
}
