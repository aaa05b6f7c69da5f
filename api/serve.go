package api

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"time"

	"golang.org/x/net/netutil"
)

// Connection limits and timeouts.
const (
	maxConns         = 512              // connections open at once; more wait
	maxConnStreams   = 128              // calls at once on one HTTP/2 connection
	maxHeaderBytes   = 16 << 10         // request line and header
	headerTimeout    = 5 * time.Second  // for the client to send the header
	idleTimeout      = 2 * time.Minute  // between two calls
	shutdownTimeout  = 1 * time.Second  // for calls to end when the server is asked to stop
	pingAfter        = 15 * time.Second // idle time before an HTTP/2 ping
	pingTimeout      = 15 * time.Second // for the answer to a ping
	writeByteTimeout = 30 * time.Second // for a write to make any progress
)

// Serve answers calls on l with h until ctx ends, then closes l, ends all
// streams and returns nil. It speaks HTTP/1.1 and unencrypted HTTP/2, so that
// curl and gRPC both work.
func Serve(ctx context.Context, l net.Listener, h http.Handler) error {
	var protocols http.Protocols
	protocols.SetHTTP1(true)
	protocols.SetUnencryptedHTTP2(true)
	calls, endCalls := context.WithCancelCause(context.Background()) // cancelling it ends all streams
	defer endCalls(nil)
	server := &http.Server{
		Handler:           endStalled(h),
		Protocols:         &protocols,
		MaxHeaderBytes:    maxHeaderBytes,
		ReadHeaderTimeout: headerTimeout,
		IdleTimeout:       idleTimeout,
		HTTP2: &http.HTTP2Config{
			MaxConcurrentStreams: maxConnStreams,
			SendPingTimeout:      pingAfter,
			PingTimeout:          pingTimeout,
			WriteByteTimeout:     writeByteTimeout,
		},
		BaseContext: func(net.Listener) context.Context { return calls },
		ConnContext: withGuest,
	}
	stopped := make(chan struct{})
	stop := context.AfterFunc(ctx, func() {
		defer close(stopped)
		endCalls(errStopping)
		timeout, cancel := context.WithTimeout(context.Background(), shutdownTimeout)
		defer cancel()
		if server.Shutdown(timeout) != nil {
			server.Close()
		}
	})
	err := server.Serve(netutil.LimitListener(l, maxConns))
	if !stop() {
		<-stopped
	}
	if errors.Is(err, http.ErrServerClosed) {
		return nil
	}
	return fmt.Errorf("api: serve %s: %w", l.Addr(), err)
}
