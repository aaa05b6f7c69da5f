package web

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"net/url"
	"regexp"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/internal/web/webpush"
)

// pushCalls serves the call with which a page manages its Web Push subscription.
type pushCalls struct {
	*pageUser
	node     Node
	pusher   *pusher
	session  *present.Session
	loopback bool // the browser runs on the node's machine
}

// Limits on the strings that a page stores with its subscription.
const (
	maxOriginBytes  = 300
	maxBrowserBytes = 500
)

// pushRequest manages a browser's Web Push subscription. The node answers with its VAPID key in `Answer.key`.
type pushRequest struct {
	// Unset means that notifications are off. It also applies to the notifications in `Frame.notify`.
	Level string `json:"level,omitempty" ts:"'important'|'all'"`
	// The node sends no push while the page is visible.
	Visible bool `json:"visible"`
	// Stores this subscription or, without a level, deletes it.
	Subscription *webpush.Subscription `json:"subscription,omitempty" ts:"PushSubscriptionJSON"`
	// With `subscription`: the secret of the access code. The subscription ends with that code.
	Secret string `json:"secret,omitempty"`
	// With `subscription`: it replaces that of the same person and user agent at another origin.
	Origin  string `json:"origin,omitempty"`
	Browser string `json:"browser,omitempty"`
}

// The values of pushRequest.Level. The empty level turns notifications off.
const (
	levelImportant = "important"
	levelAll       = "all"
)

// servePush records whether the page is visible, and stores or deletes its subscription. It answers with the node's
// VAPID key once the change is durable.
func (p *pushCalls) servePush(r *pushRequest, a *answer) error {
	lang := p.lang
	knownLevel := r.Level == "" || r.Level == levelImportant || r.Level == levelAll
	if !knownLevel || len(r.Origin) > maxOriginBytes || len(r.Browser) > maxBrowserBytes {
		return &refusal{Code: chat.CodeInvalid, Text: lang.Tr(phrase.WebUnknown)}
	}
	a.Key = p.pusher.sender.PublicKey()
	p.pusher.pages.setVisible(p.pageUser, r.Visible)
	// Without a subscription, the page shows the notifications of its session, so those follow the level too.
	p.session.NotifyOfVotes()
	if r.Level == levelImportant {
		p.session.SetAlert(chat.NotifyMentions)
	} else {
		p.session.SetAlert(chat.NotifyAll)
	}
	if r.Subscription == nil {
		return nil
	}
	sum := sha256.Sum256([]byte(r.Subscription.Endpoint))
	id := hex.EncodeToString(sum[:16])
	if r.Level == "" {
		return p.pusher.unsubscribe(p.ctx, id)
	}
	to, err := r.Subscription.Parse()
	if errors.Is(err, webpush.ErrUnknownService) {
		return &refusal{Code: chat.CodeForbidden, Text: lang.Tr(phrase.PushUnknownService)}
	} else if err != nil {
		return &refusal{Code: chat.CodeInvalid, Text: lang.Tr(phrase.WebUnknown)}
	}
	d, err := p.node.Door(p.ctx, r.Secret, p.loopback)
	if err != nil {
		return p.codeEnded()
	}
	if d.Projector || d.Mine != p.Mine || d.RoomID != p.RoomID {
		return p.codeEnded()
	}
	err = p.pusher.subscribe(p.ctx, id, to, pushRecord{
		Subscription: *r.Subscription,
		Room:         p.RoomID,
		Person:       p.Person.ID,
		All:          r.Level == levelAll,
		Lang:         lang,
		Secret:       r.Secret,
		Local:        p.loopback,
		Origin:       r.Origin,
		Browser:      r.Browser,
		SignOut:      p.SignOut,
	})
	if errors.Is(err, errPushFull) {
		return &refusal{Code: chat.CodeBusy, Text: lang.Tr(phrase.PushFull)}
	}
	return err
}

// privateName matches IP addresses, names without a dot, and the top-level domains of private networks.
var privateName = regexp.MustCompile(`^[^.]*$|^[\d.]+$|:|\.(local|localhost|lan|home|internal|corp|arpa|test|invalid)$`)

// contactAt returns the contact for VAPID tokens. A node has no mail address, so the page's own address stands in for
// one. A page without a public name gets a placeholder, because Apple refuses both a private name and no contact.
func contactAt(origin string) string {
	u, err := url.Parse(origin)
	if err != nil || u.Scheme != "https" || privateName.MatchString(u.Hostname()) {
		return "mailto:nobody@example.org"
	}
	return origin
}
