package api

import (
	"net/http"
	"time"
)

// stallLimit is how long a write to a client may block. Without it, a client that stopped reading would hold
// its connection and stream forever. It is long because a bot may be slow to handle a message.
const stallLimit = 2 * time.Minute

// endStalled wraps h so that a write fails after blocking for stallLimit.
func endStalled(h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		h.ServeHTTP(timeoutWriter{w}, req)
	})
}

// timeoutWriter is an http.ResponseWriter whose writes time out after stallLimit.
type timeoutWriter struct{ http.ResponseWriter }

func (a timeoutWriter) Write(b []byte) (n int, err error) {
	a.limit(func() { n, err = a.ResponseWriter.Write(b) })
	return n, err
}

// Flush implements http.Flusher.
func (a timeoutWriter) Flush() {
	a.limit(func() { http.NewResponseController(a.ResponseWriter).Flush() }) //nolint:errcheck // the next write tells
}

// Unwrap lets http.ResponseController reach the underlying writer.
func (a timeoutWriter) Unwrap() http.ResponseWriter { return a.ResponseWriter }

// limit makes write fail if it takes longer than stallLimit.
func (a timeoutWriter) limit(write func()) {
	ended := make(chan struct{})
	timer := time.AfterFunc(stallLimit, func() {
		defer close(ended)
		http.NewResponseController(a.ResponseWriter).SetWriteDeadline(time.Unix(0, 1)) //nolint:errcheck // every server of this package can
	})
	write()
	if !timer.Stop() {
		<-ended // the response must not be used once its handler has returned
	}
}
