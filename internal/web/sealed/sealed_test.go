package sealed

import (
	"bytes"
	"context"
	"crypto/ecdh"
	"crypto/rand"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"tertulia/internal/web/webtest"
)

const limit = 3 * MaxPiece

// echo serves channels that say each message back. dial opens one; all that a page sends goes into said.
func echo(t *testing.T, channels int) (url string, said *[][]byte, dial func() (*webtest.Channel, error)) {
	key, _ := ecdh.X25519().GenerateKey(rand.Reader)
	s := &Server{Key: key, Max: 100, MaxHost: channels, Serve: func(ctx context.Context, c *Conn) {
		for text := ""; c.Receive(ctx, limit, &text) == nil; {
			c.Send(text)
		}
	}}
	mux := http.NewServeMux()
	s.Handle(mux)
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	tap := &tap{}
	return server.URL, &tap.bodies, func() (*webtest.Channel, error) {
		return webtest.Dial(t.Context(), &http.Client{Transport: tap}, server.URL, webtest.KeyOf(key.PublicKey().Bytes()))
	}
}

type tap struct{ bodies [][]byte }

func (t *tap) RoundTrip(r *http.Request) (*http.Response, error) {
	body, _ := r.GetBody()
	b, _ := io.ReadAll(body)
	t.bodies = append(t.bodies, b)
	return http.DefaultTransport.RoundTrip(r)
}

func comesBack(t *testing.T, c *webtest.Channel, text string) {
	t.Helper()
	if err := c.Say(nil, text); err != nil {
		t.Fatal(err)
	}
	if got, err := c.Read(nil); err != nil || string(got) != `"`+text+`"` {
		t.Fatalf("%.20q came back as %.20q, %v", text, got, err)
	}
}

func TestChannelResistsEavesdroppingReplayAndJunkFrames(t *testing.T) {
	url, said, dial := echo(t, 1)
	c, err := dial()
	if err != nil {
		t.Fatal(err)
	}
	comesBack(t, c, strings.Repeat("secret", MaxPiece/3))
	heard := (*said)[1]
	if bytes.Contains(heard, []byte("secret")) {
		t.Error("the text is on the wire")
	}
	for name, body := range map[string][]byte{"a repeat": heard, "a part": heard[:19], "noise": append(c.ID(), 0, 1, 7), "no id": {1}} {
		if resp, err := http.Post(url+SayPath, "", bytes.NewReader(body)); err != nil || resp.StatusCode < 400 {
			t.Errorf("%s: %v, %v", name, resp, err)
		}
	}
	comesBack(t, c, "still here")
}

func TestBadHandshakeExtraChannelAndOversizedMessageAreRefused(t *testing.T) {
	url, _, dial := echo(t, 1)
	for _, first := range []string{"", strings.Repeat("x", 33), strings.Repeat("\x00", 32)} {
		if resp, err := http.Post(url+OpenPath, "", strings.NewReader(first)); err != nil || resp.StatusCode != http.StatusBadRequest {
			t.Errorf("the handshake %q: %v, %v", first, resp, err)
		}
	}
	c, err := dial()
	if err != nil {
		t.Fatal(err)
	}
	if _, err := dial(); err == nil || !strings.Contains(err.Error(), "503") {
		t.Errorf("one channel too many: %v", err)
	}
	c.Say(strings.Repeat("x", limit))
	if got, err := c.Read(nil); err == nil {
		t.Errorf("a message past the limit came back with %d bytes", len(got))
	}
}
