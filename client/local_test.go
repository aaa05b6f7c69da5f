package client_test

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"sync/atomic"
	"testing"

	"tertulia/api"
	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/client"
	"tertulia/internal/text/charset/charsettest"
	"tertulia/storage"
	"tertulia/storage/datakey"
)

func TestLocalFindsTheNodeOfADirectory(t *testing.T) {
	dir := t.TempDir()
	s := apitest.Serve(t, apitest.New())
	if err := os.WriteFile(filepath.Join(dir, "api"), []byte(s.Address()+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	c, err := client.Local(dir)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	view, err := c.View(t.Context())
	if err != nil || view.NodeID != "n1" {
		t.Fatalf("view %+v, %v", view, err)
	}
	s.Stop()
	if _, err := c.View(t.Context()); chat.CodeOf(err) != chat.CodeUnreachable {
		t.Errorf("after the node died: %v", err)
	}
	s.Start()
	if _, err := c.View(t.Context()); err != nil {
		t.Errorf("after the node came back: %v", err)
	}
}

func TestLocalDoesNotReachTheNodeOfWhichADirectoryIsACopy(t *testing.T) {
	original := t.TempDir()
	store, err := storage.Open(original, datakey.Access{})
	if err != nil {
		t.Fatal(err)
	}
	defer store.Close()
	address := apitest.Serve(t, apitest.New()).Address()
	if err := os.WriteFile(filepath.Join(original, "api"), []byte(address), 0o600); err != nil {
		t.Fatal(err)
	}
	whole, withoutLock := t.TempDir(), t.TempDir()
	source := os.DirFS(original)
	err = errors.Join(os.CopyFS(whole, source), os.CopyFS(withoutLock, source), os.Remove(filepath.Join(withoutLock, "lock")))
	if err != nil {
		t.Fatal(err)
	}

	for _, dir := range []string{whole, withoutLock} {
		if _, err := client.Local(dir); chat.CodeOf(err) != chat.CodeUnreachable {
			t.Errorf("a copy gives %v, want the error that no node runs", err)
		}
	}
	c, err := client.Local(original)
	if err != nil {
		t.Fatal(err)
	}
	c.Close()
}

func TestLocalSaysHowToStartANode(t *testing.T) {
	empty, stale, large := t.TempDir(), t.TempDir(), t.TempDir()
	write := func(dir, text string) {
		if err := os.WriteFile(filepath.Join(dir, "api"), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write(stale, "unix:"+filepath.Join(stale, "gone"))
	write(large, string(make([]byte, 1<<16)))
	for _, dir := range []string{empty, stale, large} {
		_, err := client.Local(dir)
		told, ok := errors.AsType[*chat.Error](err)
		if !ok || told.Code != chat.CodeUnreachable ||
			told.Message != "No node is running on "+dir+"." ||
			told.Hint != "Start a node with: tertulia --headless --data "+dir {
			t.Errorf("got %#v", err)
		}
	}
}

func TestShellWordQuotesArgumentsSafelyForShell(t *testing.T) {
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip("there is no shell")
	}
	for _, word := range []string{"/home/ana/chat", "/tmp/Helga Braun", "it's", "$HOME", "a;b", "", `back\slash`, "~", "José"} {
		out, err := exec.CommandContext(t.Context(), "sh", "-c", "printf %s "+client.ShellWord(word)).Output()
		if err != nil || string(out) != word {
			t.Errorf("%q is printed as %s, which means %q (%v)", word, client.ShellWord(word), out, err)
		}
	}
	if got := client.ShellWord("/home/ana/chat"); got != "/home/ana/chat" {
		t.Errorf("a plain word is printed as %s", got)
	}
}

func TestLastReturnsNewestMessagesInChronologicalOrder(t *testing.T) {
	n := apitest.New()
	const held = chat.MaxPage + 500
	for range held {
		n.Put("lobby", chat.Message{State: chat.Final})
	}
	n.Put("lobby", chat.Message{ID: "tail"})
	c := client.New(apitest.Serve(t, n).Dial)
	defer c.Close()
	for _, test := range []struct {
		n           uint64
		tentative   bool
		first, last string
		count       int
	}{
		{3, false, "n1/1498", "n1/1500", 3},
		{3, true, "n1/1499", "tail", 3},
		{chat.MaxPage + 7, false, "n1/494", "n1/1500", chat.MaxPage + 7},
		{held * 2, true, "n1/1", "tail", held + 1},
	} {
		var ids []string
		err := c.Last(t.Context(), "lobby", test.n, test.tentative, func(m chat.Message) error {
			ids = append(ids, m.ID)
			return nil
		})
		if err != nil || len(ids) != test.count || ids[0] != test.first || ids[len(ids)-1] != test.last {
			t.Errorf("%+v: %d messages, %v", test, len(ids), err)
		}
	}
}

func TestLocalSendsTheTokenOfAFileFromNotepad(t *testing.T) {
	dir := t.TempDir()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	var sent atomic.Value
	ctx, stop := context.WithCancel(t.Context())
	done, calls := make(chan error), api.NewHandler(apitest.New(), slog.New(slog.DiscardHandler))
	go func() {
		done <- api.Serve(ctx, l, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			sent.Store(r.Header.Get("Authorization"))
			calls.ServeHTTP(w, r)
		}))
	}()
	defer func() { stop(); <-done }()
	token := filepath.Join(dir, "token")
	for content, want := range map[string]string{charsettest.LE("\ufeffsecret\r\n"): "secret", "\ufeffsecret\r\n": "\ufeffsecret"} { // the latter as nodes of 0.2.0 need it
		if err := errors.Join(os.WriteFile(token, []byte(content), 0o600), os.WriteFile(filepath.Join(dir, "api"), []byte(l.Addr().String()+"\n"+token), 0o600)); err != nil {
			t.Fatal(err)
		}
		c, err := client.Local(dir)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := c.View(t.Context()); err != nil || sent.Load() != "Bearer "+want {
			t.Errorf("%q is sent as %q, %v", content, sent.Load(), err)
		}
		c.Close()
	}
}
