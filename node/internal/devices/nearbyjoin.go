package devices

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"tertulia/chat"
	"tertulia/node/internal/naming"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/p2p/wire"
)

const (
	neighbourTimeout   = 2 * time.Second // for one search of the network
	maxAskedAtOnce     = 16
	confirmationPause  = time.Second // between two questions whether the user has confirmed on the other computer
	maxNumbersPerCycle = 32          // numbers that a new computer accepts within chat.LinkCodeLife
)

// issuers is a new computer's record of the neighbours that have a link code.
type issuers struct {
	mu      sync.Mutex
	known   map[ordering.DeviceKey]issuer
	started []time.Time // when the recent exchanges began
}

type issuer struct {
	nonce []byte // this computer's
	shown chat.LinkCandidate
}

func (is *issuers) get(d ordering.DeviceKey) (issuer, bool) {
	is.mu.Lock()
	defer is.mu.Unlock()
	found, ok := is.known[d]
	return found, ok
}

// set records the exchange with d, or with nil that there is none.
func (is *issuers) set(d ordering.DeviceKey, x *issuer) {
	is.mu.Lock()
	defer is.mu.Unlock()
	delete(is.known, d)
	if x == nil {
		return
	}
	if is.known == nil {
		is.known = make(map[ordering.DeviceKey]issuer)
	}
	is.known[d] = *x
}

func (is *issuers) all() map[ordering.DeviceKey]issuer {
	is.mu.Lock()
	defer is.mu.Unlock()
	return maps.Clone(is.known)
}

// mayStart reports whether another exchange is within the limit, and counts it. Otherwise a stranger could start again and
// again until the number matches.
func (is *issuers) mayStart(now time.Time) bool {
	is.mu.Lock()
	defer is.mu.Unlock()
	is.started = slices.DeleteFunc(is.started, func(at time.Time) bool { return now.Sub(at) > chat.LinkCodeLife })
	if len(is.started) == maxNumbersPerCycle {
		return false
	}
	is.started = append(is.started, now)
	return true
}

var errNoLinkCode = errors.New("node: the neighbour has no link code for this device")

func (ds *Devices) askNearby(ctx context.Context, d ordering.DeviceKey, req nearbyRequest) (reply nearbyReply, err error) {
	data, err := json.Marshal(req)
	if err != nil {
		return reply, err
	}
	answer, err := ds.host.Net.Mail(ctx, d, wire.MailRequest{Call: NearbyLinkCall, Data: data})
	if err != nil {
		return reply, err
	}
	if answer.Refused != "" || json.Unmarshal(answer.Data, &reply) != nil {
		ds.issuers.set(d, nil)
		return reply, errNoLinkCode
	}
	return reply, nil
}

// exchangeWith continues the exchange with a neighbour, or begins one.
func (ds *Devices) exchangeWith(ctx context.Context, d ordering.DeviceKey) error {
	x, isKnown := ds.issuers.get(d)
	if !isKnown {
		x.nonce = newNonce()
		first, err := ds.askNearby(ctx, d, nearbyRequest{Commitment: commitmentTo(x.nonce)})
		if err != nil || len(first.Nonce) != sha256.Size || !ds.issuers.mayStart(time.Now()) {
			return cmp.Or(err, errNoLinkCode)
		}
		x.shown = chat.LinkCandidate{PeerID: p2p.PeerIDOf(d), Number: numberOf(d, ds.host.Device, first.Nonce, x.nonce)}
	}
	reply, err := ds.askNearby(ctx, d, nearbyRequest{Nonce: x.nonce, Name: ds.host.NodeID})
	if err != nil {
		return err
	}
	x.shown.Name = naming.Shown(reply.Name, "?")
	ds.issuers.set(d, &x)
	return nil
}

// FindIssuers lists the computers on the local network that offer to link this one.
func (ds *Devices) FindIssuers(ctx context.Context) (list []chat.LinkCandidate) {
	ds.searching.Lock()
	defer ds.searching.Unlock()
	ctx, cancel := context.WithTimeout(ctx, neighbourTimeout)
	defer cancel()
	neighbours := ds.host.Net.Neighbours()
	var asked errgroup.Group
	asked.SetLimit(maxAskedAtOnce)
	for _, d := range neighbours {
		asked.Go(func() error { return ds.exchangeWith(ctx, d) })
	}
	asked.Wait() //nolint:errcheck // most neighbours have no code
	for d, x := range ds.issuers.all() {
		if slices.Contains(neighbours, d) {
			list = append(list, x.shown)
		}
	}
	slices.SortFunc(list, func(a, b chat.LinkCandidate) int { return cmp.Compare(a.PeerID, b.PeerID) })
	return list
}

// AwaitCode returns the link code of a result of FindIssuers, once the user has confirmed the number there too.
func (ds *Devices) AwaitCode(ctx context.Context, candidate chat.LinkCandidate) (string, error) {
	for deadline := time.Now().Add(chat.LinkCodeLife); time.Now().Before(deadline); {
		d, x, isKnown := ds.issuers.find(candidate)
		if !isKnown {
			break
		}
		reply, err := ds.askNearby(ctx, d, nearbyRequest{Nonce: x.nonce, Name: ds.host.NodeID})
		if err == nil && reply.Code != "" {
			return reply.Code, nil
		}
		select {
		case <-ctx.Done():
			return "", ctx.Err()
		case <-time.After(confirmationPause):
		}
	}
	return "", errCandidateGone
}

func (is *issuers) find(candidate chat.LinkCandidate) (ordering.DeviceKey, issuer, bool) {
	for d, x := range is.all() {
		if isSameCandidate(x.shown, candidate) {
			return d, x, true
		}
	}
	return ordering.DeviceKey{}, issuer{}, false
}
