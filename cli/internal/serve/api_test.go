package serve

import (
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/client"
)

func TestAPISocketHasMode0600AndReplacesStaleSocket(t *testing.T) {
	short := t.TempDir()
	long := filepath.Join(t.TempDir(), strings.Repeat("d", 120))
	if err := os.Mkdir(long, 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(short, "api.sock"), []byte("dead"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, dir := range []string{short, long} {
		s, err := listenAPI(dir, "", "")
		if err != nil {
			t.Fatal(err)
		}
		path := strings.TrimPrefix(s.address, "unix:")
		info, err := os.Stat(path)
		if err != nil || info.Mode().Perm() != 0o600 || len(path) > maxSocketPathBytes {
			t.Errorf("socket %s: %v %v", path, info, err)
		}
		if text, err := os.ReadFile(filepath.Join(dir, "api")); err != nil || string(text) != s.address+"\n" {
			t.Errorf("api file %q, %v", text, err)
		}
		conn, err := net.Dial("unix", path)
		if err != nil {
			t.Fatal(err)
		}
		conn.Close()
		s.remove()
		left, err := os.ReadDir(dir)
		if err != nil || len(left) != 0 {
			t.Errorf("left behind in %s: %v %v", dir, left, err)
		}
		if dir == long {
			if _, err := os.Stat(filepath.Dir(path)); !os.IsNotExist(err) {
				t.Errorf("left behind: %s", filepath.Dir(path))
			}
		}
	}
}

func TestSocketsFallBackToAnotherDirectoryWhenBindFails(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"api.sock", "window.sock"} { // a directory with content makes bind fail, as exFAT does
		if err := os.MkdirAll(filepath.Join(dir, name, "content"), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	t.Setenv("TMPDIR", filepath.Join(dir, "missing"))
	s, err := listenAPI(dir, "", "")
	if err != nil {
		t.Fatal(err)
	}
	defer s.remove()
	c, err := client.Local(dir)
	if err != nil {
		t.Fatalf("commands do not find the node: %v", err)
	}
	c.Close()
	w, err := listenWindow(dir)
	if err != nil {
		t.Fatal(err)
	}
	defer w.remove()
	if path, _ := windowPath(dir); path != w.listener.Addr().String() {
		t.Errorf("a second start looks for the window at %q", path)
	}
}

func TestAPIGuardChecksHostOriginAndBearerToken(t *testing.T) {
	token := filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(token, []byte("0123456789abcdef\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	short := filepath.Join(t.TempDir(), "short")
	if err := os.WriteFile(short, []byte("x"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, bad := range [][2]string{{"0.0.0.0:1", ""}, {":1", ""}, {"example.org:1", ""}, {"1", ""}, {"0.0.0.0:1", short}, {"0.0.0.0:1", "/nowhere"}} {
		if _, err := newGuard(bad[0], bad[1]); chat.CodeOf(err) != chat.CodeInvalid {
			t.Errorf("guard of %q: %v", bad, err)
		}
	}
	ok := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusOK) })
	for _, test := range []struct {
		address, tokenFile, host, bearer, origin string
		want                                     int
	}{
		{"127.0.0.1:1", "", "127.0.0.1:1", "", "", 200},
		{"[::1]:1", "", "[::1]:1", "", "", 200},
		{"localhost:1", "", "localhost", "", "", 200},
		{"127.0.0.1:1", "", "evil.example:1", "", "", 403},
		{"127.0.0.1:1", "", "127.0.0.1:1", "", "http://evil.example", 403},
		{"127.0.0.1:1", "", "127.0.0.1:1", "", "http://127.0.0.1:1", 200},
		{"0.0.0.0:1", token, "node.example", "", "", 401},
		{"0.0.0.0:1", token, "node.example", "Bearer wrong", "", 401},
		{"0.0.0.0:1", token, "node.example", "Bearer 0123456789abcdef", "", 200},
	} {
		g, err := newGuard(test.address, test.tokenFile)
		if err != nil {
			t.Fatal(err)
		}
		for _, method := range []string{"GET", "POST"} {
			req := httptest.NewRequest(method, "/", nil)
			req.Host = test.host
			if test.bearer != "" {
				req.Header.Set("Authorization", test.bearer)
			}
			if test.origin != "" {
				req.Header.Set("Origin", test.origin)
			}
			w := httptest.NewRecorder()
			g.wrap(ok).ServeHTTP(w, req)
			if w.Code != test.want {
				t.Errorf("%s, %+v: got %d", method, test, w.Code)
			}
		}
	}
}
