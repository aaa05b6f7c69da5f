package api

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"strings"

	"tertulia/chat"
	"tertulia/internal/convert/slack"
	"tertulia/internal/text/charset"
)

// HookPath is the URL path prefix of incoming webhooks. The webhook's token follows it.
const HookPath = "/v1/hooks/"

// HookNode is what incoming webhooks need of a node.
type HookNode interface {
	UseGrant(ctx context.Context, kind chat.GrantKind, secret string) (chat.Grant, context.Context, error)
	Send(ctx context.Context, d chat.Draft) (chat.Sent, error)
}

// NewHookHandler returns the handler for n's incoming webhooks. Each webhook posts to one room under one
// name. The token in the URL authenticates the request, so the handler needs no other access control.
func NewHookHandler(n HookNode, log *slog.Logger) http.Handler {
	s := &service{log: log}
	mux := http.NewServeMux()
	mux.HandleFunc("POST "+HookPath+"{token}", s.plain(func(w http.ResponseWriter, r *http.Request) error {
		grant, _, err := n.UseGrant(r.Context(), chat.GrantHook, r.PathValue("token"))
		if err != nil {
			return err
		}
		d, err := hookDraft(r)
		if err != nil {
			return err
		}
		if strings.TrimSpace(d.Text) == "" {
			return errEmpty
		}
		d.Room = grant.Room
		d.Username = grant.Username
		d.Bot = true
		if _, err := n.Send(r.Context(), d); err != nil {
			return err
		}
		_, err = fmt.Fprint(w, "ok") // the response that Slack integrations expect
		return err
	}))
	mux.HandleFunc(HookPath, s.plain(func(http.ResponseWriter, *http.Request) error {
		return chat.Errorf(chat.CodeNotFound, "Send webhook messages with a POST to %sTOKEN.", HookPath).
			WithHint("Create a webhook with: tertulia webhook")
	}))
	return mux
}

// slackFields are the form fields accepted for compatibility with Slack. Most are ignored.
var slackFields = strings.Fields(`text blocks attachments client_id mrkdwn
	username channel token icon_emoji icon_url link_names parse unfurl_links unfurl_media thread_ts as_user`)

// hookDraft parses a webhook request. The body is plain text or in one of Slack's formats: JSON, a form, or a
// form with JSON in `payload`.
func hookDraft(r *http.Request) (chat.Draft, error) {
	body, err := readBody(r)
	if err != nil {
		return chat.Draft{}, err
	}
	f, err := readPairs(body, "payload") // regardless of the Content-Type
	if f == nil && err == nil {
		f, err = readForm(r, body, "payload", "text", "blocks", "attachments")
	}
	payload, packed := f["payload"]
	switch unescaped := bytes.TrimPrefix(body, []byte("payload=")); {
	case err != nil:
	case packed && !strings.HasPrefix(strings.TrimSpace(payload), "{"):
		return chat.Draft{Text: payload}, nil
	case packed && !json.Valid([]byte(payload)): // curl -d does not escape &
		body = unescaped
	case packed:
		body = []byte(payload)
	case f != nil:
		body, err = f.asJSON(slackFields...)
	case !isJSON(r, body, slackFields):
		return chat.Draft{Text: string(body)}, nil
	}
	if err = cmp.Or(err, charset.CheckJSON(body)); err != nil {
		return chat.Draft{}, err
	}
	var said struct {
		slack.Message
		ClientID string `json:"client_id"`
	}
	if err := json.Unmarshal(body, &said); err != nil {
		return chat.Draft{}, notJSON(err)
	}
	return chat.Draft{Text: slack.Names{}.Words(said.Message), ClientID: said.ClientID}, nil
}
