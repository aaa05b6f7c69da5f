package sealed

import (
	"bytes"
	"encoding/binary"
	"net/http/httptest"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/flynn/noise"
)

func testCipher() *noise.CipherState { return noise.UnsafeNewCipherState(Suite, [32]byte{}, 0) }

// newTestConn returns a channel that writes to a recorder. It skips the handshake.
func newTestConn(t *testing.T) (*Conn, *httptest.ResponseRecorder) {
	w := httptest.NewRecorder()
	c := newConn(w, httptest.NewRequestWithContext(t.Context(), "POST", OpenPath, nil))
	c.in, c.out = testCipher(), testCipher()
	c.start(nil)
	t.Cleanup(c.close)
	return c, w
}

// advance moves the fake clock of a synctest bubble, and waits for the goroutines that this wakes.
func advance(d time.Duration) {
	<-time.After(d)
	synctest.Wait()
}

func TestOneEmptyFrameFollowsEachBurstOfMessages(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const empty = lengthBytes + tagBytes
		c, w := newTestConn(t)
		sent := func() int { // since the last call
			c.writing.Lock()
			defer c.writing.Unlock()
			defer w.Body.Reset()
			return w.Body.Len()
		}
		advance(c.untilBeat())
		advance(trailerDelay)
		for _, burst := range []func(){func() { c.Send("one"); c.Send("two") }, func() { c.Write([]byte("file")) }} {
			burst()
			sent()
			advance(trailerDelay)
			if n := sent(); n != empty {
				t.Errorf("%d bytes follow the burst, want %d", n, empty)
			}
		}
		c.OmitTrailers()
		c.Send("three")
		sent()
		advance(10 * Heartbeat)
		if n := sent(); n != 10*empty {
			t.Errorf("an idle channel sends %d frames in the time of 10 heartbeats", n/empty)
		}
		c.SetHeartbeat(6 * Heartbeat)
		advance(12 * Heartbeat)
		sent()
		if advance(60 * Heartbeat); sent() != 10*empty {
			t.Error("the heartbeats keep their first interval")
		}
	})
}

func TestWatchSilenceReportsEachTransitionOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const limit = awayAfter
		c, _ := newTestConn(t)
		page := testCipher()
		reported := make(chan bool, 16)
		var reports []bool
		c.WatchSilence(func(silent bool) { reported <- silent })
		beatAfter := func(d time.Duration, want ...bool) {
			t.Helper()
			advance(d)
			frame, _ := page.Encrypt(binary.BigEndian.AppendUint16(nil, tagBytes), nil, nil)
			if err := c.receive(bytes.NewReader(frame)); err != nil {
				t.Fatal(err)
			}
			synctest.Wait()
			for len(reported) > 0 {
				reports = append(reports, <-reported)
			}
			if !slices.Equal(reports, want) {
				t.Errorf("a heartbeat after %v: the reports are %v, want %v", d, reports, want)
			}
			reports = nil
		}
		beatAfter(limit - 1)
		beatAfter(limit - 1)
		beatAfter(limit, true, false)
		c.SetHeartbeat(limit)
		beatAfter(2 * limit)
		beatAfter(3*limit, true, false)
		beatAfter(idleTimeout-1, true, false)
		if c.ctx.Err() != nil {
			t.Error("the channel has ended before its timeout")
		}
		if advance(idleTimeout); c.ctx.Err() == nil {
			t.Error("the channel of a silent page stays open")
		}
	})
}
