package client_test

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"tertulia/api"
	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/client"
)

// stalling sends one byte of a file, and then nothing.
type stalling struct{ *apitest.Node }

func (stalling) ReadFile(ctx context.Context, _, _ string, w io.Writer) error {
	_, _ = w.Write([]byte{1})
	<-ctx.Done()
	return ctx.Err()
}

func TestFirstDownloadUsesOwnConnectionAndInterruptionIsAnError(t *testing.T) {
	versions, handler := make(chan int, 1), api.NewHandler(stalling{apitest.New()}, slog.New(slog.DiscardHandler))
	s := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Bearer secret" {
			t.Error("the token is missing")
		}
		versions <- r.ProtoMajor
		handler.ServeHTTP(w, r)
	}))
	s.Config.Protocols = new(http.Protocols)
	s.Config.Protocols.SetHTTP1(true)
	s.Config.Protocols.SetUnencryptedHTTP2(true)
	s.Start()
	defer s.Close()
	dir := t.TempDir()
	for name, text := range map[string]string{"api": s.Listener.Addr().String() + "\n" + filepath.Join(dir, "token"), "token": "secret"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	c, err := client.Local(dir)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	save := func(ctx context.Context, version int) (rest io.Reader) {
		r, w := io.Pipe()
		go func() { w.CloseWithError(c.ReadFile(ctx, "", "n1/1", chat.TempWriter{Writer: w})) }()
		if _, err := r.Read(make([]byte, 1)); err != nil {
			t.Fatal(err)
		}
		if got := <-versions; got != version {
			t.Errorf("HTTP/%d, want %d", got, version)
		}
		return r
	}
	ctx, cancel := context.WithCancel(t.Context())
	first, second := save(ctx, 1), save(ctx, 2)
	cancel()
	if _, err := io.ReadAll(first); err == nil {
		t.Error("the first call succeeded though it was cancelled")
	}
	if _, err := io.ReadAll(second); err == nil {
		t.Error("the second call succeeded though it was cancelled")
	}
	third := save(t.Context(), 1)
	s.CloseClientConnections()
	if _, err := io.ReadAll(third); !chat.Temporary(err) {
		t.Errorf("after the connection broke: %v", err)
	}
}
