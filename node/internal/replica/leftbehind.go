package replica

import (
	"context"
	"errors"

	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// A member that does not know of a removal takes the removed device for a recipient, and may then leave and delete the room. The
// removed device then has the only copy of that member's last entries. It takes no part in the exchange any more, so members
// fetch from it once per connection (docs/protocol/members.md#introductions).

// maxLeftBehindBytes limits what is fetched from a removed device on one connection.
const maxLeftBehindBytes = 1 << 20

var errEnoughFetched = errors.New("node: the removed device has sent as much as is taken from it")

// fetchLeftBehind fetches, in the background, the entries of members that the removed device d has and this device lacks. The
// request does not reveal how much was written since the removal became known.
func (t *transfers) fetchLeftBehind(d ordering.DeviceKey, removal ordering.Ref) {
	req := wire.FetchRequest{Room: t.ID, OtherChains: true}
	for origin, seq := range t.state.core.Graph().UnawareOf(removal) {
		req.Wants = append(req.Wants, ordering.Want{Origin: origin, After: seq})
	}
	t.Host.Go(func(ctx context.Context) {
		fetchCtx, cancel := context.WithTimeout(ctx, fetchTimeout)
		defer cancel()
		var runs []ordering.Verified
		size := 0
		_, err := t.Host.Net.Fetch(fetchCtx, d, req, func(run ordering.Run) error {
			size += run.Size()
			if size > maxLeftBehindBytes {
				return errEnoughFetched
			}
			v, err := t.verify(run)
			if err == nil {
				runs = append(runs, v)
			}
			return err
		})
		if err != nil {
			t.Log.Debug("the fetch from a removed device ended early", "peer", t.Siblings.NameOf(d), "err", err)
		}
		t.calls.post(ctx, func() { t.takeLeftBehind(d, runs) }) //nolint:errcheck // stopping
	})
}

// takeLeftBehind passes runs to the core, up to the last new one by a member. The graph accepts a run of the removed device d
// only if a member's entry depends on it (H6).
func (t *transfers) takeLeftBehind(d ordering.DeviceKey, runs []ordering.Verified) {
	if t.state.broken || t.full {
		return
	}
	g := t.state.core.Graph()
	taken := 0
	for i, v := range runs { // a run that is taken may admit the author of a later one
		if !g.IsMember(v.Run().Origin().Device) || g.HoldsRef(v.Run().Last().Ref()) {
			continue
		}
		for _, next := range runs[taken : i+1] {
			t.refused(t.state.core.Receive(t.Host.Now(), d, next))
		}
		taken = i + 1
	}
}
