package api

import (
	"bufio"
	"context"
	"net/http"
)

// batchBytes is the size of a stream's write buffer.
const batchBytes = 16 << 10

// batch is a buffered response that is flushed only when it is full or send is called. Connect flushes after
// each message, which costs both sides more than the message itself.
type batch struct {
	http.ResponseWriter
	buf *bufio.Writer
}

func newBatch(w http.ResponseWriter) *batch { return &batch{w, bufio.NewWriterSize(w, batchBytes)} }

func (b *batch) Write(p []byte) (int, error) { return b.buf.Write(p) }

// Flush implements http.Flusher, and does nothing.
func (b *batch) Flush() {}

// Unwrap lets http.ResponseController reach the underlying writer.
func (b *batch) Unwrap() http.ResponseWriter { return b.ResponseWriter }

// send flushes the buffer to the client.
func (b *batch) send() error {
	if err := b.buf.Flush(); err != nil {
		return err
	}
	return http.NewResponseController(b.ResponseWriter).Flush()
}

type batchKey struct{}

// batched wraps h so that each response is buffered in a [batch]. The handler gets the buffer from [batchOf].
func batched(h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		b := newBatch(w)
		h.ServeHTTP(b, r.WithContext(context.WithValue(r.Context(), batchKey{}, b)))
		_ = b.send() // the client is gone if this fails
	})
}

func batchOf(ctx context.Context) *batch { return ctx.Value(batchKey{}).(*batch) }
