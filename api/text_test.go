package api_test

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"tertulia/api"
	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/internal/text/charset/charsettest"
)

const (
	plainPath   = "/v1/rooms/lobby/messages"
	hookPath    = api.HookPath + "token"
	connectPath = "/tertulia.v1.ChatService/SendMessage"
)

// postText posts a body to a new node, and returns the answer and the text that was stored.
func postText(t *testing.T, path, kind, body string) (answer *httptest.ResponseRecorder, stored string) {
	t.Helper()
	n, log := hooked{apitest.New()}, slog.New(slog.DiscardHandler)
	h := api.NewHandler(n, log)
	if path == hookPath {
		h = api.NewHookHandler(n, log)
	}
	r := httptest.NewRequestWithContext(t.Context(), "POST", path, strings.NewReader(body))
	r.Header.Set("Content-Type", kind)
	answer = httptest.NewRecorder()
	h.ServeHTTP(answer, r)
	for _, m := range must(n.Page(t.Context(), chat.PageQuery{Room: "lobby", Limit: 1}))(t).Messages {
		stored = m.Text
	}
	return answer, stored
}

func TestRequestBodiesAreDecodedFromEverySupportedEncoding(t *testing.T) {
	const asJSON = "{\n" + `"text":"olá\n\ud83e\udd23","username":"Ana"` + "\n}\n"
	for _, c := range []struct{ path, kind, body string }{
		{plainPath, "text/plain", "olá\n🤣\n"}, {plainPath, "application/json", asJSON}, {plainPath, "application/x-www-form-urlencoded", asJSON},
		{hookPath, "text/plain", "olá\n🤣\n"}, {hookPath, "application/json", asJSON}, {connectPath, "application/json; charset=utf-16", asJSON},
	} {
		for _, body := range charsettest.Spellings(c.body) {
			if answer, stored := postText(t, c.path, c.kind, body); answer.Code != http.StatusOK || stored != "olá\n🤣" {
				t.Errorf("%s, %q: %d %s, stored %q", c.path, body, answer.Code, answer.Body, stored)
			}
		}
	}
}

func TestARequestThatIsNotUnicodeStoresNothing(t *testing.T) {
	const form, asJSON = "application/x-www-form-urlencoded", "application/json"
	all := []string{plainPath, hookPath, connectPath}
	for _, c := range []struct {
		paths            []string
		kind, body, says string
	}{
		{all, asJSON, "{\"text\":\"caf\xe9\",\"username\":\"Ana\"}", "not UTF-8"},
		{all, asJSON, `{"text":"\ud800","username":"Ana"}`, "lone surrogate"},
		{all[:2], form, `{"text":"\ud800"}`, "lone surrogate"},
		{all[:2], "text/plain", "caf\xe9", "not UTF-8"},
		{all[:2], form, "text=caf%E9", "not UTF-8"},
		{all[1:2], form, "payload=%7B%22text%22:%22caf%E9%22%7D", "not UTF-8"},
		{all[1:2], form, "payload=%7B%22text%22:%22%5Cud800%22%7D", "lone surrogate"},
		{[]string{plainPath + "?username=Jos%E9", "/v1/rooms/lobby/files?name=caf%E9.txt", "/v1/rooms/caf%E9/messages"}, "text/plain", "hello", "not UTF-8"},
	} {
		for _, path := range c.paths {
			if answer, stored := postText(t, path, c.kind, c.body); answer.Code != http.StatusBadRequest || !strings.Contains(answer.Body.String(), c.says) || stored != "" {
				t.Errorf("%s, %q: %d %s, stored %q", path, c.body, answer.Code, answer.Body, stored)
			}
		}
	}
	const meant = `50%de \ud800 ` + "\ufffd"
	if _, stored := postText(t, plainPath, "text/plain", meant); stored != meant {
		t.Errorf("plain text became %q", stored)
	}
}
