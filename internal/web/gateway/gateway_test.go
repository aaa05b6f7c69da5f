package gateway

import (
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"

	"tertulia/internal/web/sealed"
)

// pipeListener is a net.Listener that accepts the connections in a channel, until that is closed.
type pipeListener chan net.Conn

func (l pipeListener) Accept() (net.Conn, error) {
	if c, ok := <-l; ok {
		return c, nil
	}
	return nil, net.ErrClosed
}

func (pipeListener) Close() error   { return nil }
func (pipeListener) Addr() net.Addr { return &net.TCPAddr{} }

func TestChannelWithoutRoomTunnelBorrowsAnotherForLimitedTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var g Gateway
		mux := http.NewServeMux()
		g.Handle(mux)
		for _, room := range []string{"choir", "garden"} {
			near, far := net.Pipe()
			l := make(pipeListener, 1)
			l <- far
			defer close(l)
			member := &http.Server{Protocols: Protocols(), HTTP2: HTTP2(), ReadHeaderTimeout: time.Hour}
			member.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				_, _ = w.Write([]byte(room))
				_ = http.NewResponseController(w).Flush()
				<-r.Context().Done()
			})
			go func() { _ = member.Serve(l) }() // ends when l is closed
			go g.Forward(t.Context(), Route{Key: "ana", Room: room}, near)
		}
		synctest.Wait()
		for _, c := range []struct {
			room, tunnel string
			lasts        time.Duration
		}{{"garden", "garden", time.Minute}, {"", "choir", doorWait}, {"closed", "choir", doorWait}} {
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			w, began := httptest.NewRecorder(), time.Now()
			mux.ServeHTTP(w, httptest.NewRequestWithContext(ctx, http.MethodPost, sealed.OpenPath+"?to=ana&room="+c.room, nil))
			cancel()
			if w.Body.String() != c.tunnel || time.Since(began) != c.lasts {
				t.Errorf("the room %q reaches %q for %s", c.room, w.Body, time.Since(began))
			}
		}
	})
}
