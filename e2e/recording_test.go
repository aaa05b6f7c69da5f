//go:build e2e

package e2e

import (
	"crypto/ed25519"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/libp2p/go-libp2p"
	"github.com/libp2p/go-libp2p/core/crypto"
	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/protocol"

	"tertulia/storage"
	"tertulia/storage/datakey"
)

// recording is all that one node has sent to another, as bytes. It knows nothing of frames, so it stays true when they change.
type recording struct {
	Seed    []byte // of the node's key
	Streams []*recordedStream
}

type recordedStream struct {
	Protocol protocol.ID
	Opened   bool // by the recorded node
	Ended    bool // that node has closed it
	Writes   []recordedWrite
}

type recordedWrite struct {
	At    time.Duration // since the stream began
	Bytes []byte
}

// isOurs tells the protocols of rooms from those of libp2p, and from those that only find peers.
func isOurs(p protocol.ID) bool {
	return strings.HasPrefix(string(p), "/tertulia/") && !strings.Contains(string(p), "kad") && !strings.Contains(string(p), "sub")
}

func (m *member) seed() []byte {
	m.t.Helper()
	key, err := datakey.Access{}.Open(m.dir, false)
	must(m.t, err)
	sealed, err := os.ReadFile(filepath.Join(m.dir, storage.DeviceKeyFile))
	must(m.t, err)
	seed, err := key.Open(sealed)
	must(m.t, err)
	return seed
}

// standIn returns a host that others take for the node with this key.
func standIn(t *testing.T, seed []byte) host.Host {
	t.Helper()
	key, err := crypto.UnmarshalEd25519PrivateKey(ed25519.NewKeyFromSeed(seed))
	must(t, err)
	h, err := libp2p.New(libp2p.Identity(key), libp2p.NoListenAddrs, libp2p.DisableMetrics())
	must(t, err)
	t.Cleanup(func() { h.Close() })
	return h
}

func connect(t *testing.T, h host.Host, peerID, addr string) peer.ID {
	t.Helper()
	to, err := peer.AddrInfoFromString(addr + "/p2p/" + peerID)
	must(t, err)
	must(t, h.Connect(t.Context(), *to))
	return to.ID
}

// record stands between two nodes, with the keys of both, and keeps what the speaker sends until stop is called.
func record(t *testing.T, speaker *member, speakerID string, listener *member, listenerID string) (stop func() recording) {
	t.Helper()
	r := recording{Seed: speaker.seed()}
	asSpeaker, asListener := standIn(t, r.Seed), standIn(t, listener.seed())
	var mu sync.Mutex
	connected := make(chan struct{})
	pass := func(through host.Host, to peer.ID, bySpeaker bool) network.StreamHandler {
		return func(in network.Stream) {
			<-connected
			out, err := through.NewStream(t.Context(), to, in.Protocol())
			if err != nil {
				in.Reset()
				return
			}
			speaks, listens := out, in
			if bySpeaker {
				speaks, listens = in, out
			}
			s, began := &recordedStream{Protocol: in.Protocol(), Opened: bySpeaker}, time.Now()
			mu.Lock()
			r.Streams = append(r.Streams, s)
			mu.Unlock()
			go pipe(speaks, listens, func([]byte, bool) {})
			pipe(listens, speaks, func(b []byte, ended bool) {
				mu.Lock()
				defer mu.Unlock()
				s.Writes, s.Ended = append(s.Writes, recordedWrite{time.Since(began), slices.Clone(b)}), ended
			})
		}
	}
	asListener.SetStreamHandlerMatch("/tertulia/", isOurs, pass(asSpeaker, asListener.ID(), true))
	asSpeaker.SetStreamHandlerMatch("/tertulia/", isOurs, pass(asListener, asSpeaker.ID(), false))
	connect(t, asListener, speakerID, speaker.addr)
	connect(t, asSpeaker, listenerID, listener.addr)
	close(connected)
	return func() recording {
		mu.Lock()
		defer mu.Unlock()
		done := recording{Seed: r.Seed}
		for _, s := range r.Streams {
			done.Streams = append(done.Streams, new(*s))
		}
		return done
	}
}

// pipe passes on what comes, and shows it to seen.
func pipe(to, from network.Stream, seen func(b []byte, ended bool)) {
	b := make([]byte, 64<<10)
	for {
		n, err := from.Read(b)
		seen(b[:n], err != nil)
		to.Write(b[:n])
		if err == io.EOF { //nolint:errorlint // Read returns it bare
			to.CloseWrite()
			return
		}
		if err != nil {
			to.Reset()
			return
		}
	}
}

// play has the recorded node meet a real one. It opens the streams that it opened then, and answers the
// n-th stream of a protocol as it answered the n-th one.
func (r recording) play(t *testing.T, peerID, addr string) {
	t.Helper()
	h := standIn(t, r.Seed)
	var mu sync.Mutex
	answers := slices.DeleteFunc(slices.Clone(r.Streams), func(s *recordedStream) bool { return s.Opened })
	h.SetStreamHandlerMatch("/tertulia/", isOurs, func(in network.Stream) {
		mu.Lock()
		i := slices.IndexFunc(answers, func(s *recordedStream) bool { return s.Protocol == in.Protocol() })
		if i < 0 {
			mu.Unlock()
			in.Reset()
			return
		}
		answer := answers[i]
		answers = slices.Delete(answers, i, i+1)
		mu.Unlock()
		answer.play(in)
	})
	to := connect(t, h, peerID, addr)
	for _, s := range r.Streams {
		if s.Opened {
			out, err := h.NewStream(t.Context(), to, s.Protocol)
			must(t, err)
			go s.play(out)
		}
	}
}

func (s *recordedStream) play(to network.Stream) {
	go io.Copy(io.Discard, to)
	began := time.Now()
	for _, w := range s.Writes {
		time.Sleep(w.At - time.Since(began))
		to.Write(w.Bytes)
	}
	if s.Ended {
		to.CloseWrite()
	}
}
