package api

import (
	"bufio"
	"context"
	"net/http"
)

// batchBytes is how much of a stream is written to its client at once.
const batchBytes = 16 << 10

// batch is a response that sends when it is full or told to. Connect flushes after each message, which costs
// the node and the client more than the message does.
type batch struct {
	http.ResponseWriter
	waiting *bufio.Writer
}

func newBatch(w http.ResponseWriter) *batch { return &batch{w, bufio.NewWriterSize(w, batchBytes)} }

func (b *batch) Write(p []byte) (int, error) { return b.waiting.Write(p) }

// Flush implements http.Flusher, and does nothing.
func (b *batch) Flush() {}

// Unwrap is for http.ResponseController.
func (b *batch) Unwrap() http.ResponseWriter { return b.ResponseWriter }

// send sends all that was written.
func (b *batch) send() error {
	if err := b.waiting.Flush(); err != nil {
		return err
	}
	return http.NewResponseController(b.ResponseWriter).Flush()
}

type batchKey struct{}

// batched returns h with responses that are a batch. batchOf finds it.
func batched(h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		b := newBatch(w)
		h.ServeHTTP(b, r.WithContext(context.WithValue(r.Context(), batchKey{}, b)))
		_ = b.send() // the client is gone if this fails
	})
}

func batchOf(ctx context.Context) *batch { return ctx.Value(batchKey{}).(*batch) }
