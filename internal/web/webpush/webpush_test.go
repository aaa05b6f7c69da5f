package webpush

import (
	"bytes"
	"context"
	"crypto/ecdh"
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"tertulia/internal/web/webpush/pushtest"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// example returns the subscription of RFC 8291, appendix A, with another endpoint.
func example(endpoint string) Subscription {
	s := Subscription{Endpoint: endpoint}
	s.Keys.P256dh = "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4"
	s.Keys.Auth = "BTBZMqHH6r4Tts7J_aSIgg"
	return s
}

func TestEncryptionGivesTheExampleOfRFC8291(t *testing.T) {
	own := must(ecdh.P256().NewPrivateKey(must(base64url.DecodeString("yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw"))))
	salt := must(base64url.DecodeString("DGv6ra1nlYgDCS1FRnbzlw"))
	body := must(must(example("https://fcm.googleapis.com/x").Parse()).encryptWith(own, salt, []byte("When I grow up, I want to be a watermelon"), 0))
	const want = "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A_" +
		"yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN"
	if got := base64url.EncodeToString(body); got != want {
		t.Errorf("got %s", got)
	}
}

func TestOnlyTheKnownPushServicesAreAccepted(t *testing.T) {
	for endpoint, want := range map[string]Service{
		"https://fcm.googleapis.com/fcm/send/a:b":                Google,
		"https://fcm.googleapis.com:443/wp/a":                    Google,
		"https://jmt17.google.com/fcm/send/a":                    Google,
		"https://updates.push.services.mozilla.com/wpush/v2/a":   Mozilla,
		"https://web.push.apple.com/a":                           Apple,
		"https://wns2-par02p.notify.windows.com/w/?token=a%2bb":  Microsoft,
		"http://fcm.googleapis.com/a":                            "",
		"https://fcm.googleapis.com:8443/a":                      "",
		"https://fcm.googleapis.com:/a":                          "",
		"https://user@fcm.googleapis.com/a":                      "",
		"https://fcm.googleapis.com@example.org/a":               "",
		"https://fcm.googleapis.com.example.org/a":               "",
		"https://fcm.googleapis.com./a":                          "",
		"https://a.fcm.googleapis.com/a":                         "",
		"https://storage.googleapis.com/a":                       "",
		"https://notpush.apple.com/a":                            "",
		"https://.push.apple.com/a":                              "",
		"https://example.org/.push.apple.com":                    "",
		"https://example.org#.push.apple.com":                    "",
		"https://example.org\\.push.apple.com/":                  "",
		"https://[2001:db8::1%25.push.apple.com]/":               "",
		"https://192.0.2.1/a":                                    "",
		"https:fcm.googleapis.com/a":                             "",
		"https://web.push.apple.com/" + strings.Repeat("a", 3e3): "",
		"": "",
	} {
		r, err := example(endpoint).Parse()
		if want == "" && !errors.Is(err, ErrUnknownService) || want != "" && (err != nil || r.Service() != want) {
			t.Errorf("%.80s: %+v, %v", endpoint, r, err)
		}
	}
}

func TestMalformedKeysAreRefused(t *testing.T) {
	good := example("https://fcm.googleapis.com/a")
	for _, keys := range [][2]string{
		{"", good.Keys.Auth}, {"?", good.Keys.Auth}, {strings.Replace(good.Keys.P256dh, "sr7", "sr8", 1), good.Keys.Auth},
		{good.Keys.P256dh, ""}, {good.Keys.P256dh, "AAAA"},
	} {
		s := good
		s.Keys.P256dh, s.Keys.Auth = keys[0], keys[1]
		if _, err := s.Parse(); !errors.Is(err, ErrKeys) {
			t.Errorf("%q: %v", keys, err)
		}
	}
}

// subscribe returns a browser at a mock service, and a function that sends to it.
func subscribe(t *testing.T, host string) (*pushtest.Browser, func(context.Context, Message) error) {
	service := &pushtest.Service{T: t}
	sender := must(NewSender([]byte("secret"), service.Transport()))
	b := service.Subscribe(host, sender.PublicKey())
	s := Subscription{Endpoint: b.Endpoint}
	s.Keys.P256dh, s.Keys.Auth = b.Keys["p256dh"], b.Keys["auth"]
	return b, func(ctx context.Context, m Message) error {
		m.Contact = "https://chat.example.org"
		return sender.Send(ctx, must(s.Parse()), m)
	}
}

func TestABrowserDecryptsPayloadsUpToTheLimit(t *testing.T) {
	b, send := subscribe(t, "fcm.googleapis.com")
	for length, size := range map[int]int{0: 615, 1: 615, 511: 615, 512: 1127, MaxPayload: 4096} {
		payload := bytes.Repeat([]byte("x"), length)
		if err := send(t.Context(), Message{Payload: payload}); err != nil {
			t.Fatal(err)
		}
		if got := <-b.Pushes; !bytes.Equal(got.Payload, payload) || got.Size != size {
			t.Errorf("%d bytes arrive as %d in a body of %d", length, len(got.Payload), got.Size)
		}
	}
	if err := send(t.Context(), Message{Payload: make([]byte, MaxPayload+1)}); err == nil || len(b.Pushes) > 0 {
		t.Error("a payload above the limit is sent")
	}
}

func TestPushHeadersCarryTTLUrgencyAndHashedTopic(t *testing.T) {
	for host, topicLength := range map[string]int{"updates.push.services.mozilla.com": 32, "fcm.googleapis.com": 0, "web.push.apple.com": 0} {
		b, send := subscribe(t, host)
		if err := send(t.Context(), Message{TTL: time.Hour, Topic: "garden"}); err != nil {
			t.Fatal(err)
		}
		if h := (<-b.Pushes).Header; h.Get("TTL") != "3600" || h.Get("Urgency") != "high" || len(h.Get("Topic")) != topicLength {
			t.Errorf("%s gets %v", host, h)
		}
	}
}

func TestTheStatusDecidesBetweenDeletingRetryingAndGivingUp(t *testing.T) {
	b, send := subscribe(t, "fcm.googleapis.com")
	for status, want := range map[int]string{404: "gone", 410: "gone", 429: "retry", 503: "retry", 400: "fail", 403: "fail", 307: "fail"} {
		b.Answers <- pushtest.Status(status, "Retry-After", "90", "Location", b.Endpoint)
		err, got := send(t.Context(), Message{}), "fail"
		if temporary, ok := errors.AsType[*TemporaryError](err); ok && temporary.RetryAfter == 90*time.Second {
			got = "retry"
		} else if errors.Is(err, ErrGone) {
			got = "gone"
		}
		if <-b.Pushes; err == nil || got != want || len(b.Pushes) > 0 {
			t.Errorf("status %d: %v, and %d more requests", status, err, len(b.Pushes))
		}
	}
}

func TestStatus406FromWindowsPushServiceIsTemporary(t *testing.T) {
	b, send := subscribe(t, "db5.notify.windows.com")
	b.Answers <- pushtest.Status(http.StatusNotAcceptable)
	err := send(t.Context(), Message{})
	if _, ok := errors.AsType[*TemporaryError](err); !ok {
		t.Errorf("got %v", err)
	}
}

func TestAbortedRequestIsTemporaryErrorThatOmitsEndpoint(t *testing.T) {
	b, send := subscribe(t, "fcm.googleapis.com")
	b.Answers <- func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }
	err := send(t.Context(), Message{})
	if _, ok := errors.AsType[*TemporaryError](err); !ok || strings.Contains(err.Error(), "/send/") {
		t.Errorf("got %v", err)
	}
}

func TestATokenIsReusedUntilItIsOldOrTheClockIsSetBack(t *testing.T) {
	s, now := must(newSigner([]byte("secret"))), time.Now()
	at := func(d time.Duration) string {
		return must(s.authorization("https://a.example", "https://b.example", now.Add(d)))
	}
	if first := at(0); first != at(time.Hour) || first == at(3*time.Hour) || at(3*time.Hour) == at(-24*time.Hour) {
		t.Error("tokens are renewed at the wrong times")
	}
}
