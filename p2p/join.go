package p2p

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"tertulia/election"
	"tertulia/internal/async/longlock"
	"tertulia/ordering"
	"tertulia/p2p/discovery"
	"tertulia/p2p/wire"
)

// Limits of joining.
const (
	admitWait    = 20 * time.Second                 // timeout for the reply
	joinDialWait = dialRoundTrips * election.MaxRTT // dial timeout per member
	maxJoinDials = 4                                // members dialled at a time
	maxJoinPeers = 64                               // members tried
)

// Join requests admission from the members at addrs and in others. Several are dialled in parallel, but only
// one is asked at a time, so that the invite is used only once. req builds the request for each member.
//
// Join returns the first admission and the device that granted it. If all refuse, it returns the most
// informative refusal and the number of refusals. If nobody answers before ctx is done, it returns an error.
func (c *client) Join(
	ctx context.Context,
	addrs []string,
	others []ordering.DeviceKey,
	req func(admitter ordering.DeviceKey) wire.JoinRequest,
) (reply wire.JoinReply, from ordering.DeviceKey, err error) {
	return c.JoinObserved(ctx, addrs, others, req, func(wire.JoinReply) {})
}

// JoinObserved is like Join, but also passes each answer to observe as soon as it arrives. Join itself may return much
// later, because it waits for the members that are offline.
func (c *client) JoinObserved(
	ctx context.Context,
	addrs []string,
	others []ordering.DeviceKey,
	req func(admitter ordering.DeviceKey) wire.JoinRequest,
	observe func(wire.JoinReply),
) (reply wire.JoinReply, from ordering.DeviceKey, err error) {
	members := c.admitters(addrs, others)
	if len(members) == 0 {
		return reply, from, errors.New("p2p: there is nobody to join at")
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	// asking serializes the requests and guards the results.
	var asking longlock.Mutex
	var errs []error
	refused := 0
	var dials errgroup.Group
	dials.SetLimit(maxJoinDials)
	for _, d := range members {
		dials.Go(func() error {
			request := req(d)
			dialCtx, done := context.WithTimeout(ctx, joinDialWait)
			defer done()
			err := c.connectToInviter(dialCtx, d)
			asking.Lock()
			defer asking.Unlock()
			var answer wire.JoinReply
			if err = errors.Join(err, ctx.Err()); err == nil {
				answer, err = exchange[wire.JoinReply](ctx, c, d, protocolJoin, &request, admitWait)
			}
			if err != nil {
				errs = append(errs, err)
				return nil
			}
			observe(answer)
			switch {
			case answer.Refused == "":
				cancel() // the others are not asked
			case refused > 0 && !moreInformative(&answer, &reply):
				refused++
				return nil
			default:
				refused++
			}
			reply, from = answer, d
			return nil
		})
	}
	_ = dials.Wait()
	if from == (ordering.DeviceKey{}) {
		return reply, from, fmt.Errorf("p2p: nobody answers: %w", errors.Join(errs...))
	}
	if reply.Refused != "" {
		reply.Answered = refused
		c.log.Debug("nobody admits", "refused", reply.Refused, "answered", refused, "asked", len(members))
	}
	return reply, from, nil
}

// refusals lists the refusal reasons from least to most informative.
var refusals = []string{
	wire.RefusedNotMember,
	"",                        // stands for unknown reasons from newer versions
	wire.RefusedUnknownInvite, // the member may not have received the invite yet
	wire.RefusedNeedsCreator,
	wire.RefusedGuestLimit,
	wire.RefusedFull,
	wire.RefusedUsedUp,
	wire.RefusedRevoked,
	wire.RefusedExpired,
	wire.RefusedRemoved,
	wire.RefusedDeclined,
}

// moreInformative reports whether refusal a is more informative than b. For equal reasons, it prefers the member
// that has stored the request, and then the member that can reach an administrator.
func moreInformative(a, b *wire.JoinReply) bool {
	// A stored request outlives its invite, so the member that calls it expired only lacks the request.
	if a.Kept && b.Refused == wire.RefusedExpired || b.Kept && a.Refused == wire.RefusedExpired {
		return a.Kept
	}
	if a.Refused == b.Refused && a.Kept != b.Kept {
		return a.Kept
	}
	if a.Refused == b.Refused {
		aReachesAdmin := len(a.Admins) > 0 && !a.Away
		bReachesAdmin := len(b.Admins) > 0 && !b.Away
		return aReachesAdmin && !bReachesAdmin
	}
	return refusalRank(a.Refused) > refusalRank(b.Refused)
}

func refusalRank(refused string) int {
	if rank := slices.Index(refusals, refused); rank >= 0 {
		return rank
	}
	return slices.Index(refusals, "")
}

// admitters returns the devices to ask, and remembers their addresses.
func (c *client) admitters(addrs []string, others []ordering.DeviceKey) []ordering.DeviceKey {
	devices := slices.Clone(others)
	infos := c.infos(addrs)
	discovery.Remember(c.host, infos...)
	for _, i := range infos {
		if d, err := deviceOf(i.ID); err == nil && d != c.self && !slices.Contains(devices, d) {
			devices = append(devices, d)
		}
	}
	return devices[:min(len(devices), maxJoinPeers)]
}
