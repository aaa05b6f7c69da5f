// Package track migrates a byte stream from a relayed connection to a direct one without losing data. The
// caller decides when to migrate.
package track

import (
	"errors"
	"io"
	"sync"
	"time"

	"github.com/libp2p/go-libp2p/core/network"

	"tertulia/p2p/internal/netaddr"
)

var errMoves = errors.New("p2p: the session moves already")

// Track is a byte stream whose underlying libp2p stream can be replaced.
type Track struct {
	mu              sync.Mutex
	in, out         network.Stream // identical except during a migration
	nextIn, nextOut network.Stream // the pending replacement, or nil

	Moved func() // called by Read after it switches streams
}

// New returns a Track that uses the given stream until another replaces it.
func New(s network.Stream) *Track { return &Track{in: s, out: s} }

// Offer prepares to switch to next once the peer has switched.
func (t *Track) Offer(next network.Stream) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.nextIn != nil || !netaddr.IsRelayed(t.in.Conn().RemoteMultiaddr()) {
		return errMoves
	}
	t.nextIn = next
	return nil
}

// Accept starts switching to a stream that the peer offered.
func (t *Track) Accept(next network.Stream) error {
	if err := t.Offer(next); err != nil {
		return err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.nextOut = next
	return nil
}

// Read implements io.Reader.
func (t *Track) Read(b []byte) (int, error) {
	t.mu.Lock()
	in := t.in
	t.mu.Unlock()
	n, err := in.Read(b)
	if !errors.Is(err, io.EOF) {
		return n, err
	}
	t.mu.Lock()
	next := t.nextIn
	if next != nil {
		t.in, t.nextIn = next, nil
		if t.out != next {
			t.nextOut = next
		}
	}
	t.mu.Unlock()
	if next == nil {
		return n, err
	}
	t.Moved()
	if n > 0 {
		return n, nil
	}
	return t.Read(b)
}

// WriteBy writes b with a deadline, first switching streams if a migration is pending.
func (t *Track) WriteBy(b []byte, deadline time.Time) (int, error) {
	t.mu.Lock()
	old := t.out
	if t.nextOut != nil {
		t.out, t.nextOut = t.nextOut, nil
	}
	out := t.out
	t.mu.Unlock()
	if out != old {
		if err := old.CloseWrite(); err != nil {
			return 0, err
		}
	}
	if err := out.SetWriteDeadline(deadline); err != nil {
		return 0, err
	}
	return out.Write(b)
}

// Conn returns the connection that the track reads from.
func (t *Track) Conn() network.Conn {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.in.Conn()
}

// SetReadDeadline sets the read deadline of the current stream only.
func (t *Track) SetReadDeadline(at time.Time) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.in.SetReadDeadline(at)
}

// CloseWrite closes the sending direction.
func (t *Track) CloseWrite() error {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.out.CloseWrite()
}

// Close implements io.Closer.
func (t *Track) Close() error { return t.each(network.Stream.Close) }

// Reset aborts all underlying streams.
func (t *Track) Reset() error { return t.each(network.Stream.Reset) }

func (t *Track) each(do func(network.Stream) error) (err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for i, s := range []network.Stream{t.in, t.out, t.nextIn} {
		if s != nil && (i == 0 || s != t.in) {
			err = errors.Join(err, do(s))
		}
	}
	return err
}
