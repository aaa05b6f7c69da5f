package api_test

import (
	"log/slog"
	"net/http/httptest"
	"strings"
	"testing"
	"unicode/utf8"

	"tertulia/api"
	"tertulia/api/apitest"
	"tertulia/chat"
)

const urlencoded, multipart = "application/x-www-form-urlencoded", "multipart/form-data; boundary=b"

// parts returns a multipart form of names and values.
func parts(fields ...string) (body string) {
	for i := 0; i < len(fields); i += 2 {
		body += "--b\r\nContent-Disposition: form-data; name=\"" + fields[i] + "\"\r\n\r\n" + fields[i+1] + "\r\n"
	}
	return body + "--b--\r\n"
}

// posted returns the message that a request sends, or else the answer.
func posted(t *testing.T, path, kind, body string) string {
	n, log := hooked{apitest.New()}, slog.New(slog.DiscardHandler)
	h := api.NewHandler(n, log)
	if strings.HasPrefix(path, api.HookPath) {
		h = api.NewHookHandler(n, log)
	}
	w, r := httptest.NewRecorder(), httptest.NewRequest("POST", path, strings.NewReader(body))
	r.Header.Set("Content-Type", kind)
	h.ServeHTTP(w, r)
	if last := must(n.Page(t.Context(), chat.PageQuery{Room: "lobby", Limit: 1}))(t).Messages; len(last) > 0 {
		m := last[0]
		if m.File != nil {
			m.Text += " " + m.File.Name
		}
		return m.Sender + ": " + m.Text
	}
	return w.Result().Status + w.Body.String()
}

func TestPostBodyIsParsedAsFormOrFallsBackToPlainText(t *testing.T) {
	const messages, hook, refused = "/v1/rooms/lobby/messages", api.HookPath + "token", "400"
	for _, c := range []struct{ path, kind, body, want string }{
		{messages, urlencoded, "text=form+field+%C3%A9", "bot: form field é"},
		{messages + "?username=Bob", urlencoded, "client_id=c&text=100% sure; a%0D%0Ab&username=Ana", "Ana: 100% sure; a\nb"},
		{messages + "?username=Bob", multipart, parts("text", "é & +"), "Bob: é & +"},
		{messages, urlencoded, "username=root logged in", "bot: username=root logged in"},
		{messages, urlencoded, "see /?a=1&text=2", "bot: see /?a=1&text=2"},
		{messages, urlencoded, `{"text":"a&text=b"}`, "bot: a&text=b"},
		{messages, "text/plain", "text=a+b", "bot: text=a+b"},
		{messages, urlencoded, "text=Tom & Jerry", refused},
		{messages, urlencoded, "text=a&text=b", refused},
		{messages, urlencoded, "text=caf%E9", refused},
		{messages, multipart, parts("text", "caf\xe9"), refused},
		{messages, multipart, strings.TrimSuffix(parts("text", "cut"), "\r\n--b--\r\n"), refused},
		{messages, multipart, parts(`text"; filename="a.txt`, "from a file"), "bot: from a file"},
		{messages, urlencoded, "text=C++ rocks", "bot: C++ rocks"},
		{messages, urlencoded, "text=a+b&username=C++ bot", "C++ bot: a b"},
		{messages, urlencoded, "on=1&to=2", "bot: on=1&to=2"},
		{messages, urlencoded, `{"status":500} came back`, `bot: {"status":500} came back`},
		{messages, urlencoded, "{ \"text\": \"a\", \"file\": null, \"other\": 1 }", "bot: a"},
		{messages, "text/plain", `{"text":"a "b""}`, `bot: {"text":"a "b""}`},
		{hook, "text/plain", "message=a&username=b", "Builds: message=a&username=b"},
		{hook, urlencoded, `payload={"text":"C++ build"}`, "Builds: C++ build"},
		{hook, urlencoded, "channel=x&text=*a*+b", "Builds: **a** b"},
		{hook, urlencoded, `payload={"text":"a & b"}`, "Builds: a & b"},
		{hook, multipart, parts("payload", `{"text":"a"}`), "Builds: a"},
		{hook, urlencoded, `payload={"text":`, refused},
		{hook, "application/json", `{"text":"?a=1&region=eu&copy=2&payload=3"}`, "Builds: ?a=1&region=eu&copy=2&payload=3"},
		{hook, "application/json", `{"text":"New alert","blocks":[{"type":"section","fields":[{"type":"mrkdwn","text":"disk full"}]}]}`, "Builds: disk full"},
	} {
		if got := posted(t, c.path, c.kind, c.body); got != c.want && (c.want != refused || !strings.HasPrefix(got, refused)) {
			t.Errorf("%s, %q: got %q, want %q", c.path, c.body, got, c.want)
		}
	}
}

func TestPlainAPIAcceptsCamelCaseIDFields(t *testing.T) {
	n := apitest.New()
	r := httptest.NewRequest("POST", plainPath, strings.NewReader(`{"text":"a","clientId":"k","replyTo":"n1/1"}`))
	r.Header.Set("Content-Type", "application/json")
	api.NewHandler(n, slog.New(slog.DiscardHandler)).ServeHTTP(httptest.NewRecorder(), r)
	if got := must(n.Page(t.Context(), chat.PageQuery{Room: "lobby", Limit: 1}))(t).Messages; len(got) != 1 || got[0].ClientID != "k" || got[0].ReplyTo != "n1/1" {
		t.Errorf("%+v", got)
	}
}

// pdf is the name of a part that is a file.
const pdf, filesPath = `file"; filename="plan.pdf`, "/v1/rooms/lobby/files"

func TestFileUploadAcceptsMultipartForm(t *testing.T) {
	for _, c := range []struct{ query, body, want string }{
		{"", parts(pdf, "\xff\r\n\x00"), "bot:  plan.pdf:4"},
		{"?name=a", parts("file", "a"), "bot:  a:1"},
		{"?name=a.pdf&text=look", parts(pdf, "123"), "bot: look a.pdf:3"},
		{"", parts("name", "b.pdf", "username", "Ana", pdf, "123", "text", "é + &", "client_id", "c"), "Ana: é + & b.pdf:3"},
		{"", parts(`upload"; filename="big`, strings.Repeat("x", 2<<20)), "bot:  big:2097152"},
	} {
		if got := posted(t, filesPath+c.query, multipart, c.body); got != c.want {
			t.Errorf("%s, %.200q: got %q, want %q", c.query, c.body, got, c.want)
		}
	}
}

func TestBadRequestErrorDescribesTheInvalidInput(t *testing.T) {
	both, messages, files := []string{plainPath, hookPath}, []string{plainPath}, []string{filesPath}
	for _, c := range []struct {
		paths            []string
		kind, body, says string
	}{
		{both, urlencoded, `{"text":"broken "q" x"}`, "'q' after object key:value pair, at byte 18"},
		{both, urlencoded, "{\n \"text\":\"a\nb\"}", "in string, at byte 13"},
		{both, urlencoded, `{text:a shell took the quotes}`, "JSON in the request is invalid"},
		{both, urlencoded, `'{text:hi}'`, "JSON in the request is invalid"},
		{both, urlencoded, `{"text":"a"}}`, "after top-level value"},
		{both, urlencoded, `{"text":"a","client_id":7}`, ": client_id cannot be a JSON number"},
		{both, urlencoded, `{"message":"x"}`, "in the text field"},
		{both, urlencoded, "message=hello&username=Ana", "in the text field"},
		{both, multipart, parts("content", "x"), "in the text field"},
		{both, multipart, parts("text", "a", pdf, "a"), "/files"},
		{both, multipart, parts(pdf, strings.Repeat("x", 1<<20)), "/files"},
		{messages, urlencoded, `{"text":"f","file":"plan.pdf"}`, "/files"},
		{messages, urlencoded, "text=f&file=plan.pdf", "/files"},
		{files, multipart, parts("text", "a"), "no file"},
		{files, multipart, parts("file", "a"), "no name"},
		{files, multipart, parts("file\"; filename=\"caf\xe9", "a"), "not UTF-8"},
		{files, multipart, parts(pdf, "a", pdf, "b"), "more than one file"},
		{files, multipart, parts(pdf, "a", "keep_metadata", "true"), "before the file"},
		{files, multipart, parts("text", "a", pdf, "a", "text", "b"), "twice"},
		{files, multipart, parts(pdf, "a", "caption", "b"), "is unknown"},
		{files, multipart, parts(pdf, "a", "until", "read"), "sent or final"},
		{files, multipart, parts("text", strings.Repeat("x", 1<<20), pdf, "a"), "longer than"},
		{files, multipart, strings.TrimSuffix(parts(pdf, "a", "text", "cut"), "\r\n--b--\r\n"), "cannot be read"},
	} {
		for _, path := range c.paths {
			if got := posted(t, path, c.kind, c.body); !strings.HasPrefix(got, "400") || !strings.Contains(got, c.says) {
				t.Errorf("%s, %.200q: got %q, want %q", path, c.body, got, c.says)
			}
		}
	}
}

func FuzzForm(f *testing.F) {
	for _, body := range []string{"text=a%C3%A9+b&on=1", "payload=%7B%22text%22:%22a%22%7D", parts("text", "a", "username", "b")} {
		f.Add(body)
	}
	f.Fuzz(func(t *testing.T, body string) {
		for _, path := range []string{"/v1/rooms/lobby/messages", api.HookPath + "token"} {
			for _, kind := range []string{urlencoded, multipart} {
				if got := posted(t, path, kind, body); strings.HasPrefix(got, "500") || utf8.ValidString(body) && !utf8.ValidString(got) {
					t.Errorf("%s, %s: %q", path, kind, got)
				}
			}
		}
	})
}
