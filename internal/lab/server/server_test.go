package server

import (
	"context"
	"encoding/json"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"golang.org/x/text/encoding/unicode"

	"tertulia/internal/lab"
	"tertulia/internal/lab/timeline"
	"tertulia/internal/locale"
)

const scene = "nodes 2 ordering=lamport\nsay n1 \"Olá\"\nfinish\n"

func serve(t *testing.T) *Server {
	s, err := Listen(Start{Scene: scene})
	if err != nil {
		t.Fatal(err)
	}
	served := make(chan error)
	go func() { served <- s.Serve(t.Context()) }()
	t.Cleanup(func() {
		if err := <-served; err != nil {
			t.Error(err)
		}
	})
	return s
}

type response struct {
	status int
	header http.Header
	body   string
}

// call sends a request as the page does. headers are pairs of a name and a value that replace the page's.
func call(t *testing.T, s *Server, route, body string, headers ...string) response {
	t.Helper()
	method, target, _ := strings.Cut(route, " ")
	origin, secret, _ := strings.Cut(s.URL(), "/#")
	r, err := http.NewRequest(method, origin+strings.TrimPrefix(target, origin), strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	headers = append([]string{"Authorization", "Bearer " + secret, "Origin", origin}, headers...)
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	r.Host = r.Header.Get("Host")
	answer, err := http.DefaultTransport.RoundTrip(r)
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	data, err := io.ReadAll(answer.Body)
	if err != nil {
		t.Fatal(err)
	}
	return response{answer.StatusCode, answer.Header, string(data)}
}

func decode[T any](t *testing.T, r response, status int) (value T) {
	t.Helper()
	if err := json.Unmarshal([]byte(r.body), &value); err != nil || r.status != status {
		t.Fatalf("got %d %.200s, want status %d: %v", r.status, r.body, status, err)
	}
	return value
}

func encode(r request) string {
	data, _ := json.Marshal(r)
	return string(data)
}

func TestAPIAcceptsOnlyLabPagesSecretOriginAndHost(t *testing.T) {
	s := serve(t)
	if !strings.HasPrefix(s.URL(), "http://127.0.0.1:") {
		t.Errorf("it listens on %s", s.URL())
	}
	for _, route := range []string{"GET /api/start", "POST /api/play", "POST /api/open", "POST /api/shiviz"} {
		for header, want := range map[[2]string]int{
			{"Authorization", ""}:                          http.StatusUnauthorized,
			{"Authorization", "Bearer " + serve(t).secret}: http.StatusUnauthorized,
			{"Origin", "http://other.example"}:             http.StatusForbidden,
			{"Origin", "null"}:                             http.StatusForbidden,
			{"Host", "other.example"}:                      http.StatusForbidden,
		} {
			if got := call(t, s, route, "", header[:]...); got.status != want {
				t.Errorf("%s with %s: status %d, want %d", route, header, got.status, want)
			}
		}
	}
}

func TestTheAddressForTheBrowserWorksOnceAndLacksTheSecret(t *testing.T) {
	s := serve(t)
	dropped, url := s.OneTimeURL(), s.OneTimeURL()
	for range maxTickets - 1 {
		s.OneTimeURL()
	}
	if got := call(t, s, "GET "+url, "", "Authorization", "", "Origin", ""); got.header.Get("Location") != s.URL() || strings.Contains(url, s.secret) {
		t.Errorf("%s answers %v", url, got)
	}
	for _, invalid := range []string{url, dropped, "/enter/x"} {
		if got := call(t, s, "GET "+invalid, ""); got.status != http.StatusForbidden {
			t.Errorf("%s answers %v", invalid, got)
		}
	}
}

func TestPageFilesAreServedWithoutSecretAndWithCSPHeader(t *testing.T) {
	s := serve(t)
	types := map[string]string{"": "text/html", ".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".txt": "text/plain", ".svg": "image/svg", ".png": "image/png"}
	names, _ := fs.Glob(bundle, "bundle/*")
	for _, name := range append(names, "bundle/") {
		got := call(t, s, "GET "+strings.TrimPrefix(name, "bundle"), "", "Authorization", "")
		if got.status != http.StatusOK || got.header.Get("Content-Security-Policy") != policy || !strings.HasPrefix(got.header.Get("Content-Type"), types[path.Ext(name)]) {
			t.Errorf("%s: %d %v", name, got.status, got.header)
		}
	}
	if got := call(t, s, "GET /server.go", ""); got.status != http.StatusNotFound {
		t.Errorf("a file outside the bundle has status %d", got.status)
	}
}

func TestThePageHasTheTextsOfAllLanguages(t *testing.T) {
	page, err := bundle.ReadFile("bundle/index.html")
	if err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(string(withLanguages(page)), `id="languages">`)
	data, _, _ := strings.Cut(rest, "</script>")
	var all []language
	if err := json.Unmarshal([]byte(data), &all); err != nil {
		t.Fatal(err)
	}
	if len(all) != len(locale.Languages()) || all[0].Tag != locale.English {
		t.Fatalf("the page has %d languages, or English is not the first", len(all))
	}
	for _, l := range all[1:] {
		if l.Texts["Lessons"]["other"] == "" {
			t.Errorf("%s has no texts", l.Tag)
		}
	}
}

func TestStartPlayAndShiVizEndpoints(t *testing.T) {
	s := serve(t)
	start := decode[struct {
		Scene   string
		Catalog lab.Catalog
		Limits  map[string]int
	}](t, call(t, s, "GET /api/start", ""), http.StatusOK)
	if start.Scene != scene || len(start.Catalog.Lessons) == 0 || start.Limits["maxNodes"] != timeline.MaxNodes {
		t.Errorf("it starts with %+v", start)
	}
	post := func(r request) lab.Result {
		return decode[lab.Result](t, call(t, s, "POST /api/play", encode(r)), http.StatusOK)
	}
	got := post(request{Nodes: 4, Ordering: "lamport", Rule: new("own-clock")})
	got = post(request{Scene: got.Scene, Action: &lab.Action{Do: "write", Nodes: []string{"n4"}, Text: "hello"}})
	if len(got.Runs[0].Nodes) != 4 || got.Runs[0].Rule != "own-clock" {
		t.Errorf("the scene has lost its nodes or its rule:\n%s", got.Scene)
	}
	if got = post(request{Scene: got.Scene, Rule: new("")}); got.Runs[0].Rule != "" {
		t.Errorf("the rule is still off:\n%s", got.Scene)
	}
	if log := call(t, s, "POST /api/shiviz", encode(request{Scene: got.Scene})); !strings.HasPrefix(log.body, "^(?<host>") || !strings.Contains(log.body, `"hello"`) {
		t.Errorf("the log is %v", log)
	}
}

func TestASceneSavedOnWindowsOpens(t *testing.T) {
	s, crlf := serve(t), strings.ReplaceAll(scene, "\n", "\r\n")
	utf16, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(crlf)
	for _, file := range []string{"\ufeff" + crlf, utf16} {
		if got := decode[lab.Result](t, call(t, s, "POST /api/open", file), http.StatusOK); got.Scene != scene {
			t.Errorf("%q opens as %q", file, got.Scene)
		}
	}
}

func TestBadRequestResponseStatesTheCause(t *testing.T) {
	s := serve(t)
	for _, c := range []struct {
		route, body, want string
		status            int
	}{
		{"play", "{", "cannot be read", 400},
		{"play", `{"nodes": 8, "ordering": "leader"}`, "7", 400},
		{"play", encode(request{Scene: scene, Rule: new("nonsense")}), "nonsense", 400},
		{"play", encode(request{Scene: scene, Action: &lab.Action{Do: "write", Run: 5, Step: -1}}), " ", 400},
		{"shiviz", `{"scene": "nodes 2\ndance"}`, "line 2", 400},
		{"open", "nodes 2\nsay n1 \"Ol\xe1\"\n", "Line 2 is not UTF-8", 400},
		{"open", strings.Repeat("#", timeline.MaxSceneSize+1), "64 KiB", 400},
		{"open", strings.Repeat("#", maxEncodedBytes+1), "64 KiB", 413},
	} {
		if got := decode[map[string]string](t, call(t, s, "POST /api/"+c.route, c.body), c.status); !strings.Contains(got["error"], c.want) {
			t.Errorf("%s %.50q: got %q, want %q", c.route, c.body, got, c.want)
		}
	}
}

func TestSimulationsRunOneAtATimeAndCancelledOnesAreSkipped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var started atomic.Int32
		s, finish := &Server{secret: "x", turn: make(chan struct{}, 1)}, make(chan error)
		handler := s.api(func(http.ResponseWriter, []byte) error {
			started.Add(1)
			return <-finish
		})
		abandoned, abandon := context.WithCancel(t.Context())
		for _, ctx := range []context.Context{t.Context(), abandoned, t.Context()} {
			r := httptest.NewRequestWithContext(ctx, http.MethodPost, "/", nil)
			r.Header.Set("Authorization", "Bearer x")
			go handler(httptest.NewRecorder(), r)
			synctest.Wait()
		}
		abandon()
		synctest.Wait()
		together := started.Load()
		close(finish)
		synctest.Wait()
		if together != 1 || started.Load() != 2 {
			t.Errorf("%d ran together and %d in all, want 1 and 2", together, started.Load())
		}
	})
}

func TestTheAlgorithmsPageLoadsNoScript(t *testing.T) {
	page, err := bundle.ReadFile("bundle/algorithms.html")
	if err != nil {
		t.Fatal(err)
	}
	if strings.Contains(string(page), "<script") {
		t.Error("the page has a script")
	}
}
