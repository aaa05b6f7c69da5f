package api_test

import (
	"bufio"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"tertulia/api"
	"tertulia/api/apitest"
	"tertulia/chat"
)

const plainURL = "http://localhost/v1/rooms/lobby/messages"

// plain asks for a stream, with one header, and returns its lines as they come.
func plain(t *testing.T, s *apitest.Server, query, header, value string) (next func() string) {
	t.Helper()
	req := must(http.NewRequestWithContext(t.Context(), "GET", plainURL+query, nil))(t)
	req.Header.Set(header, value)
	resp := must(httpClient(s, false).Do(req))(t)
	t.Cleanup(func() { resp.Body.Close() })
	lines := bufio.NewScanner(resp.Body)
	return func() string {
		t.Helper()
		if !lines.Scan() {
			t.Fatal("the stream has ended: ", lines.Err())
		}
		return lines.Text()
	}
}

// brief has what a bot looks at in a line.
func brief(t *testing.T, line string) string {
	t.Helper()
	var l struct {
		Event, State, Text string
		Index              *int
	}
	if err := json.Unmarshal([]byte(line), &l); err != nil {
		t.Fatalf("%q: %v", line, err)
	}
	index := "-"
	if l.Index != nil {
		index = string(rune('0' + *l.Index))
	}
	return strings.TrimSpace(l.Event + " " + index + " " + l.Text)
}

func TestPlainStreamResumesFromIndexOrLastEventID(t *testing.T) {
	n := apitest.New()
	_, s := start(t, n)
	for _, text := range []string{"one", "two", "three"} {
		n.Put("lobby", chat.Message{Text: text, State: chat.Final})
	}
	later := n.Put("lobby", chat.Message{Text: "later"})
	for _, test := range []struct {
		query, last string
		want        []string
	}{
		{"", "", []string{"attached 3"}},
		{"?from=0", "", []string{"attached 0", "message 1 one"}},
		{"?from=3", "", []string{"attached 2", "message 3 three"}},
		{"?from=1", "2", []string{"attached 2", "message 3 three"}},
		{"?from=3&tentative=true", "", []string{"attached 2", "message 3 three", "message - later"}},
		{"?from=4", "", []string{"attached 3"}},
	} {
		next := plain(t, s, test.query, "Last-Event-ID", test.last)
		for _, want := range test.want {
			if got := brief(t, next()); got != want {
				t.Errorf("%s %s: got %q, want %q", test.query, test.last, got, want)
			}
		}
		if test.query == "?from=4" {
			n.Finalise("lobby", later.ID)
			if got := brief(t, next()); got != "message 4 later" {
				t.Errorf("got %q when it became final", got)
			}
		}
	}
}

func TestPlainStreamOnLaggingNodeSkipsMessagesBeforeFromIndex(t *testing.T) {
	n := apitest.New()
	_, s := start(t, n)
	n.Put("lobby", chat.Message{Text: "one", State: chat.Final})
	next := plain(t, s, "?from=3", "Accept", "*/*")
	if got := brief(t, next()); got != "attached 2" {
		t.Errorf("got %q", got)
	}
	n.Put("lobby", chat.Message{Text: "two", State: chat.Final})
	n.Put("lobby", chat.Message{Text: "three", State: chat.Final})
	if got := brief(t, next()); got != "message 3 three" {
		t.Errorf("got %q", got)
	}
}

func TestServerSentEventsUseFinalIndexAsEventID(t *testing.T) {
	n := apitest.New()
	_, s := start(t, n)
	n.Put("lobby", chat.Message{Text: "one", State: chat.Final})
	next := plain(t, s, "?from=1&tentative=1", "Accept", "text/event-stream")
	n.Put("lobby", chat.Message{Text: "two"})
	for _, want := range []string{"id: 0", "data: {\"event\":\"attached\"", "", "id: 1", "data: {\"event\":\"message\"", "", "data: {\"event\":\"message\"", ""} {
		if got := next(); got != want && (want == "" || !strings.HasPrefix(got, want)) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestPlainStreamEndsWithErrorEventWhenNodeStops(t *testing.T) {
	_, s := start(t, apitest.New())
	next := plain(t, s, "", "Accept", "*/*")
	next()
	s.Stop()
	if got := next(); got != `{"event":"error","code":"unreachable","message":"The node is stopping."}` {
		t.Errorf("got %s", got)
	}
}

func TestPlainAPIAcceptsMessagesInSeveralContentTypes(t *testing.T) {
	n := apitest.New()
	_, s := start(t, n)
	for _, test := range []struct {
		method, path, kind, body string
		status                   int
		want                     string // the text that was sent, or the code of the error
	}{
		{"POST", "lobby/messages", "text/plain", "{one}\n", 200, "bot: {one}"},
		{"POST", "lobby/messages", "application/x-www-form-urlencoded", "a=b & c%", 200, "bot: a=b & c%"},
		{"POST", "lobby/messages", "application/x-www-form-urlencoded", `{"text":"two"}`, 200, "bot: two"},
		{"POST", "lobby/messages?username=Ana&client_id=c", "", "three", 200, "Ana: three"},
		{"POST", "lobby/messages?username=Ana&client_id=c", "", "other", 409, "conflict"},
		{"POST", "lobby/messages?username=Ana", "application/json; charset=utf-8", `{"text":"four","username":"Bob"}`, 200, "Bob: four"},
		{"POST", "lobby/messages", "application/json", `{"text":`, 400, "invalid"},
		{"POST", "lobby/messages?user=Ana", "", "x", 400, "invalid"},
		{"POST", "lobby/messages", "", strings.Repeat("x", 1<<20+1), 400, "invalid"},
		{"POST", "nowhere/messages", "", "x", 404, "not_found"},
		{"GET", "nowhere/messages", "", "", 404, "not_found"},
		{"GET", "lobby/messages?from=-1", "", "", 400, "invalid"},
		{"GET", "lobby/messages?form=1", "", "", 400, "invalid"},
		{"PUT", "lobby/messages", "", "", 404, "not_found"},
		{"POST", "lobby/files?name=a.png&text=look", "", "12345", 200, "bot: look a.png:5"},
		{"PUT", "lobby/files?name=t.pdf&text=put", "", "123", 200, "bot: put t.pdf:3"},
		{"PUT", "lobby/files/my%20plan.pdf?text=put", "", "123", 200, "bot: put my plan.pdf:3"},
		{"POST", "lobby/files", "", "12345", 400, "invalid"},
		{"POST", "nowhere/files?name=a.png", "", "12345", 404, "not_found"},
		{"GET", "lobby/files/n1/1", "", "", 404, "not_found"},
	} {
		req := must(http.NewRequestWithContext(t.Context(), test.method, "http://localhost/v1/rooms/"+test.path, strings.NewReader(test.body)))(t)
		req.Header.Set("Content-Type", test.kind)
		resp := must(httpClient(s, false).Do(req))(t)
		body := must(io.ReadAll(resp.Body))(t)
		resp.Body.Close()
		var answer struct{ Event, ID, Code, Message string }
		if err := json.Unmarshal(body, &answer); err != nil {
			t.Fatalf("%s: %v", body, err)
		}
		got := answer.Code
		if answer.Event == "sent" {
			last := must(n.Page(t.Context(), chat.PageQuery{Room: "lobby", Limit: 1}))(t).Messages[0]
			got = last.Sender + ": " + last.Text
			if last.File != nil {
				got += " " + last.File.Name
			}
		}
		if resp.StatusCode != test.status || got != test.want {
			t.Errorf("%s %s %.40s: got %d %s", test.method, test.path, test.body, resp.StatusCode, body)
		}
	}
}

func TestPlainAPIServesMessageFileAsAttachment(t *testing.T) {
	n := apitest.New()
	_, s := start(t, n)
	ask := func() *http.Response {
		resp := must(httpClient(s, false).Do(must(http.NewRequestWithContext(t.Context(), "GET", "http://localhost/v1/rooms/lobby/files/n1/18", nil))(t)))(t)
		t.Cleanup(func() { resp.Body.Close() })
		return resp
	}
	n.Answers.Info.Message.File = &chat.File{Name: "Übersicht.html", Size: 5, Type: "text/html"}
	resp := ask()
	if got := must(io.ReadAll(resp.Body))(t); string(got) != "n1/18" {
		t.Errorf("got %s", got)
	}
	if h := resp.Header; h.Get("Content-Type") != "application/octet-stream" || h.Get("Content-Disposition") != "attachment; filename*=utf-8''%C3%9Cbersicht.html" {
		t.Errorf("%v", h)
	}
	n.Answers.Info.Message.File.Size = 9 // it breaks off
	if _, err := io.ReadAll(ask().Body); err == nil {
		t.Error("half a file came as a whole one")
	}
}

// listener reads what a handler writes, outside a connection.
type listener struct {
	*httptest.ResponseRecorder
	lines chan string
}

func (l listener) Write(b []byte) (int, error) {
	l.lines <- string(b)
	return len(b), nil
}

func TestAQuietStreamSendsAPing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		c := listener{httptest.NewRecorder(), make(chan string)}
		go api.NewHandler(apitest.New(), nil).ServeHTTP(c, httptest.NewRequestWithContext(ctx, "GET", plainURL, nil))
		<-c.lines
		began := time.Now()
		if got := <-c.lines; got != "{\"event\":\"ping\"}\n" {
			t.Errorf("got %q", got)
		}
		if quiet := time.Since(began); quiet > 30*time.Second {
			t.Errorf("after %s: proxies and bots give up sooner", quiet)
		}
		cancel()
		<-c.lines // why it ends
	})
}

// placing is a node at which a message with the text "final" gets the index 7.
type placing struct{ *apitest.Node }

func (placing) Send(_ context.Context, d chat.Draft) (sent chat.Sent, _ error) {
	if d.UntilFinal && d.Text == "final" {
		sent.Index = 7
	}
	return sent, nil
}

func TestPostUntilFinalReturns200IfFinalAnd202OnTimeout(t *testing.T) {
	c := httpClient(apitest.Serve(t, placing{apitest.New()}), false)
	for _, want := range []struct {
		until, text string
		status      int
		line        string
	}{{"final", "final", 200, "sent 7"}, {"final", "slow", 202, "sent -"}, {"", `{"text":"final","until":"final"}`, 200, "sent 7"}, {"sent", "final", 200, "sent -"}, {"read", "final", 400, "error -"}} {
		resp := must(c.Post(plainURL+"?until="+want.until, "application/x-www-form-urlencoded", strings.NewReader(want.text)))(t)
		line := brief(t, string(must(io.ReadAll(resp.Body))(t)))
		if resp.Body.Close(); resp.StatusCode != want.status || line != want.line {
			t.Errorf("%+v: %d, %s", want, resp.StatusCode, line)
		}
	}
}
