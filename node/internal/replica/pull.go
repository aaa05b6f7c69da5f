package replica

import (
	"cmp"
	"context"
	"errors"
	"time"

	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/p2p/wire"
)

// This file downloads entries from a peer. The runs of a download are stored in batches, so that a short catch-up is one
// commit. A message that its author has deleted in the meantime then causes no notification, and reaches no stream.

// A batch ends with the download, or at one of these limits.
const (
	maxBatchRuns  = 256
	maxBatchBytes = 1 << 20
	maxBatchWait  = 500 * time.Millisecond
)

// maxUseless is the number of consecutive duplicate or rejected runs after which a fetch is cancelled, so
// that another peer can be tried.
const maxUseless = 64

var errUnaware = errors.New("node: the member does not know that this device was removed")

// fetch downloads entries from a peer in the background and passes them to the core.
func (t *transfers) fetch(f core.Fetch) {
	isUnaware := t.state.isUnawareOfRemoval(f.From)
	t.Host.Go(func(whole context.Context) {
		ctx, cancel := context.WithTimeout(whole, fetchTimeout)
		defer cancel()
		p := &pull{transfers: t, from: f.From, cancel: cancel}
		err := errUnaware
		if !isUnaware {
			err = p.download(ctx, f.Wants)
		}
		t.calls.post(whole, func() { //nolint:errcheck // stopping
			p.passOn()
			t.state.core.Fetched(t.Host.Now(), f.From, err)
		})
	})
}

// pull is one download of entries.
type pull struct {
	transfers *transfers
	from      ordering.DeviceKey
	cancel    func() // ends the download

	// These fields belong to the room's goroutine.
	batch      []ordering.Verified // the runs that the core does not have yet
	batchBytes int
	batchTimer *time.Timer // nil while the batch is empty
	useless    int         // see maxUseless
}

// download fetches and verifies runs, and adds them to the batch on the room's goroutine.
func (p *pull) download(ctx context.Context, wants []ordering.Want) error {
	t := p.transfers
	checks := t.CheckRuns(p.cancel, func(v ordering.Verified) error {
		return t.calls.post(ctx, func() { p.add(ctx, v) })
	})
	_, err := t.Host.Net.Fetch(ctx, p.from, wire.FetchRequest{Room: t.ID, Wants: wants}, checks.Add)
	err = cmp.Or(checks.End(), err)
	if err != nil {
		t.Log.Debug("fetch ended early", "peer", t.Siblings.NameOf(p.from), "err", err)
	}
	return err
}

// add adds a run to the batch, and passes the batch on if it is full.
func (p *pull) add(ctx context.Context, v ordering.Verified) {
	if p.batchTimer == nil {
		p.batchTimer = time.AfterFunc(maxBatchWait, func() {
			p.transfers.calls.post(ctx, p.passOn) //nolint:errcheck // the end of the download passes the batch on
		})
	}
	p.batch = append(p.batch, v)
	p.batchBytes += v.Run().Size()
	if len(p.batch) >= maxBatchRuns || p.batchBytes >= maxBatchBytes {
		p.passOn()
	}
}

// passOn passes the batch to the core, and cancels the download if it is of no further use.
func (p *pull) passOn() {
	if p.batchTimer == nil {
		return
	}
	t, batch := p.transfers, p.batch
	p.batchTimer.Stop()
	p.batch, p.batchBytes, p.batchTimer = nil, 0, nil
	if t.full {
		p.cancel()
		return
	}
	if t.state.broken {
		return
	}
	t.pulled = t.Host.Now()
	for _, v := range batch {
		err := t.state.core.Pulled(t.pulled, p.from, v)
		t.refused(err)
		p.useless++
		if err == nil {
			p.useless = 0
		}
	}
	if p.useless >= maxUseless || !t.state.core.FetchesFrom(p.from) {
		p.cancel()
	}
}
