package api_test

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"tertulia/api"
	"tertulia/api/apitest"
	"tertulia/chat"
)

// hooked is a node with one webhook.
type hooked struct{ *apitest.Node }

func (hooked) UseGrant(ctx context.Context, kind chat.GrantKind, secret string) (chat.Grant, context.Context, error) {
	if kind != chat.GrantHook || secret != "token" {
		return chat.Grant{}, nil, chat.Errorf(chat.CodeForbidden, "no")
	}
	return chat.Grant{Username: "Builds", Room: "lobby"}, ctx, nil
}

func TestWebhookAcceptsTextFormAndJSONPayloads(t *testing.T) {
	n := hooked{apitest.New()}
	h := api.NewHookHandler(n, slog.New(slog.DiscardHandler))
	const form, asJSON = "application/x-www-form-urlencoded", "application/json"
	for _, test := range []struct{ kind, body, want string }{
		{"text/plain", "The build is <green> & done.\n", "The build is <green> & done."},
		{form, "100% & more", "100% & more"},
		{form, `{"text":"from curl"}`, "from curl"},
		{form, "payload=" + url.QueryEscape(`{"text":"in a form"}`), "in a form"},
		{asJSON, `{"text":"a &lt; b, see <https://example.org/1|run 1> and <https://example.org>","username":"Ana"}`, "a < b, see run 1 https://example.org/1 and https://example.org"},
		{asJSON, `{"text":"","attachments":[{"fallback":"unseen","title":"Disk full","title_link":"https://example.org","text":"on n1","fields":[{"title":"free","value":0}]},{"fallback":"seen"}]}`,
			"Disk full https://example.org\non n1\nfree: 0\nseen"},
		{asJSON, `{"blocks":[{"type":"section","text":{"type":"mrkdwn","text":"in a block"}},{"type":"divider"}]}`, "in a block"},
	} {
		w := httptest.NewRecorder()
		r := httptest.NewRequest("POST", "/v1/hooks/token", strings.NewReader(test.body))
		r.Header.Set("Content-Type", test.kind)
		h.ServeHTTP(w, r)
		last := must(n.Page(t.Context(), chat.PageQuery{Room: "lobby", Limit: 1}))(t).Messages
		if w.Code != 200 || w.Body.String() != "ok" || len(last) == 0 || last[0].Text != test.want || last[0].Sender != "Builds" || !last[0].Bot {
			t.Errorf("%s: %d %s, %+v", test.body, w.Code, w.Body, last)
		}
	}
	for _, test := range []struct {
		method, path, body string
		want               int
	}{{"POST", "other", "x", 403}, {"GET", "token", "", 404}, {"POST", "token", "{", 200}, {"POST", "token/x", "x", 404}} {
		w := httptest.NewRecorder()
		h.ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), test.method, api.HookPath+test.path, strings.NewReader(test.body)))
		if w.Code != test.want || w.Code != http.StatusOK && !strings.Contains(w.Body.String(), `"event":"error"`) {
			t.Errorf("%s %s: %d %s", test.method, test.path, w.Code, w.Body)
		}
	}
}
