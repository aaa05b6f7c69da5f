package node

import (
	"context"
	"testing"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/p2p/wire"
)

// halting sends no piece before goOn is closed.
type halting struct {
	handler
	goOn chan struct{}
}

func (h halting) ServeFile(ctx context.Context, d ordering.DeviceKey, req wire.FileRequest, send func(wire.Frame) error) error {
	return h.handler.ServeFile(ctx, d, req, func(f wire.Frame) error {
		if _, ok := f.(*wire.FilePiece); ok {
			select {
			case <-h.goOn:
			case <-ctx.Done():
			}
		}
		return send(f)
	})
}

// haltingPair returns two members. The first sends no piece before goOn is closed.
func haltingPair(t *testing.T) (a, b *rig, goOn chan struct{}) {
	t.Helper()
	cfg, goOn := loopback(t, "n1"), make(chan struct{})
	cfg.answers = func(h handler) p2p.Handler { return halting{h, goOn} }
	nodes := gather(t, cfg, loopback(t, "n2"))
	return nodes[0], nodes[1], goOn
}

func TestFileArrivingFlagIsSetOnlyWhileAMemberSendsIt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b, _ := haltingPair(t)
		id := a.sends("plan.pdf", randomBytes(300<<10), "").ID
		b.untilShown(id)
		b.until("it arrives", func() bool { return b.shown(id).File.Arriving })
		a.stop()
		b.until("it waits", func() bool { f := b.shown(id).File; return f.State == chat.FileComing && !f.Arriving })
	})
}
