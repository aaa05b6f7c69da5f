package node

import (
	"bytes"
	"context"
	"io"
	"testing"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/p2p/wire"
	"tertulia/storage/files"
)

const (
	piecesBeforeHalt = 3
	bytesBeforeHalt  = piecesBeforeHalt * files.MaxSize / files.MaxPieces
)

// haltingMidway sends the pieces after the first piecesBeforeHalt only when goOn is closed.
type haltingMidway halting

func (h haltingMidway) ServeFile(ctx context.Context, d ordering.DeviceKey, req wire.FileRequest, send func(wire.Frame) error) error {
	if req.First < piecesBeforeHalt { // the first two requests are for one piece and for two
		return h.handler.ServeFile(ctx, d, req, send)
	}
	return halting(h).ServeFile(ctx, d, req, send)
}

// haltedRead is a ReadFile into a chat.TempWriter that has written the start of a file, and waits for the rest.
type haltedRead struct {
	node   *rig
	id     string
	data   []byte
	goOn   chan struct{}
	cancel func()
	rest   io.Reader // fails with the error of ReadFile
}

func haltRead(t *testing.T) haltedRead {
	t.Helper()
	cfg, h := loopback(t, "n1"), haltedRead{goOn: make(chan struct{}), data: randomBytes(2*bytesBeforeHalt + 77)}
	cfg.answers = func(answers handler) p2p.Handler { return haltingMidway{answers, h.goOn} }
	nodes := gather(t, cfg, loopback(t, "n2"))
	h.node, h.id = nodes[1], nodes[0].sends("film.mkv", h.data, "").ID
	h.node.untilShown(h.id)
	ctx, cancel := context.WithCancel(t.Context())
	r, w := io.Pipe()
	t.Cleanup(func() { r.Close() })
	h.cancel, h.rest = cancel, r
	go func() { w.CloseWithError(h.node.ReadFile(ctx, lobby, h.id, chat.TempWriter{Writer: w})) }()
	start := make([]byte, bytesBeforeHalt)
	if _, err := io.ReadFull(r, start); err != nil || !bytes.Equal(start, h.data[:len(start)]) {
		t.Fatalf("the start of the file differs (%v)", err)
	}
	return h
}

func TestReadFileStreamsDataWhileDownloadIsInProgress(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		h := haltRead(t)
		close(h.goOn)
		if rest, err := io.ReadAll(h.rest); err != nil || !bytes.Equal(rest, h.data[bytesBeforeHalt:]) {
			t.Errorf("the rest has %d bytes, %v", len(rest), err)
		}
	})
}

func TestAReadDuringTheDownloadFailsWhenTheDownloadIsCancelled(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		h := haltRead(t)
		if err := h.node.CancelFile(t.Context(), lobby, h.id); err != nil {
			t.Fatal(err)
		}
		if rest, err := io.ReadAll(h.rest); chat.CodeOf(err) != chat.CodeNotFound || len(rest) > 0 {
			t.Errorf("the rest has %d bytes, %v", len(rest), err)
		}
	})
}

func TestDownloadSurvivesCancelledReadAndNonStreamingReadWaitsForIt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		h := haltRead(t)
		h.cancel()
		if _, err := io.ReadAll(h.rest); err == nil {
			t.Error("the cancelled read succeeded")
		}
		close(h.goOn)
		got := &wholeOnly{read: h}
		if err := h.node.ReadFile(t.Context(), lobby, h.id, got); err != nil || !bytes.Equal(got.data, h.data) {
			t.Errorf("%d bytes were read, %v", len(got.data), err)
		}
	})
}

// wholeOnly is a writer that fails unless the node has the whole file.
type wholeOnly struct {
	read haltedRead
	data []byte
}

func (w *wholeOnly) Write(b []byte) (int, error) {
	if w.read.node.shown(w.read.id).File.State != chat.FileHere {
		return 0, files.ErrNotHere
	}
	w.data = append(w.data, b...)
	return len(b), nil
}
