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
	for _, m := range must(n.Page(t.Context(), chat.PageQuery{Room: "lobby", Limit: 1}))(t).Messages {
		return m.Sender + ": " + m.Text
	}
	return w.Result().Status + w.Body.String()
}

func TestAFormIsAFormAndOtherWordsAreText(t *testing.T) {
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
		{"/v1/rooms/lobby/files?name=a", multipart, parts("file", "a"), refused},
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
