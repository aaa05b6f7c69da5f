// Package pushtest is a mock push service for tests. It checks each request as RFC 8030 and RFC 8292 require of a
// service, and decrypts it as RFC 8291 requires of a browser. It shares no code with package webpush.
package pushtest

import (
	"bytes"
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/ecdh"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/big"
	"net"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

// maxPushes is how many pushes to one browser can wait for the test to read them.
const maxPushes = 64

var (
	base64url     = base64.RawURLEncoding
	authorization = regexp.MustCompile(`^vapid t=([\w-]+\.([\w-]+))\.([\w-]{86}), ?k=([\w-]{87})$`)
	headers       = map[string]*regexp.Regexp{
		"Content-Encoding": regexp.MustCompile(`^aes128gcm$`),
		"TTL":              regexp.MustCompile(`^\d+$`),
		"Topic":            regexp.MustCompile(`^[\w-]{0,32}$`),
		"Urgency":          regexp.MustCompile(`^(|very-low|low|normal|high)$`),
	}
)

// Service is the HTTP handler of the mock. An invalid request fails the test T.
type Service struct {
	T        *testing.T
	browsers sync.Map // by endpoint
}

// Browser is one subscription. Its JSON form is that of a PushSubscription.
type Browser struct {
	Endpoint string            `json:"endpoint"`
	Keys     map[string]string `json:"keys"`

	Pushes  chan Push             `json:"-"` // receives each valid request, before it is answered
	Answers chan http.HandlerFunc `json:"-"` // scripts the next responses; without one, the response is 201

	serverKey string
	key       *ecdh.PrivateKey
	auth      []byte
}

// Push is a decrypted push message.
type Push struct {
	Header  http.Header
	Payload []byte
	Size    int // of the encrypted body
}

// Subscribe returns a new subscription at host, which accepts only tokens that are signed with serverKey.
func (s *Service) Subscribe(host, serverKey string) *Browser {
	key, err := ecdh.P256().GenerateKey(rand.Reader)
	if err != nil {
		s.T.Fatal(err)
	}
	b := &Browser{
		Endpoint:  "https://" + host + "/send/" + rand.Text(),
		serverKey: serverKey,
		key:       key,
		auth:      []byte(rand.Text()[:16]),
		Pushes:    make(chan Push, maxPushes),
		Answers:   make(chan http.HandlerFunc, maxPushes),
	}
	b.Keys = map[string]string{
		"p256dh": base64url.EncodeToString(key.PublicKey().Bytes()),
		"auth":   base64url.EncodeToString(b.auth),
	}
	s.browsers.Store(b.Endpoint, b)
	return b
}

// Transport serves the mock on loopback until the test ends. It returns a transport that connects there, whatever the
// host of a request is.
func (s *Service) Transport() *http.Transport {
	server := httptest.NewTLSServer(s)
	s.T.Cleanup(server.Close)
	dialer := tls.Dialer{Config: server.Client().Transport.(*http.Transport).TLSClientConfig}
	return &http.Transport{DialTLSContext: func(ctx context.Context, network, _ string) (net.Conn, error) {
		return dialer.DialContext(ctx, network, server.Listener.Addr().String())
	}}
}

// Status returns an answer with a status code, and with headers that are given as pairs of name and value.
func Status(code int, header ...string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		for pair := range slices.Chunk(header, 2) {
			w.Header().Set(pair[0], pair[1])
		}
		w.WriteHeader(code)
	}
}

func (s *Service) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	found, ok := s.browsers.Load("https://" + r.Host + r.URL.Path)
	if !ok || r.Method != http.MethodPost {
		s.T.Errorf("the push service gets %s %s%s", r.Method, r.Host, r.URL)
		return
	}
	b := found.(*Browser)
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return // the sender has stopped
	}
	payload, err := b.decrypt(body)
	if err = errors.Join(err, b.check(r)); err != nil {
		s.T.Errorf("the push service refuses a request: %v", err)
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	answer := Status(http.StatusCreated)
	select {
	case answer = <-b.Answers:
	default:
	}
	b.Pushes <- Push{Header: r.Header, Payload: payload, Size: len(body)}
	answer(w, r)
}

// check verifies the headers and the token of a request.
func (b *Browser) check(r *http.Request) error {
	for name, valid := range headers {
		if !valid.MatchString(r.Header.Get(name)) {
			return fmt.Errorf("%s is %q", name, r.Header.Get(name))
		}
	}
	parts := authorization.FindStringSubmatch(r.Header.Get("Authorization"))
	if parts == nil || parts[4] != b.serverKey {
		return fmt.Errorf("%q is not a credential for the key %s", r.Header.Get("Authorization"), b.serverKey)
	}
	key, err := ecdsa.ParseUncompressedPublicKey(elliptic.P256(), decode(parts[4]))
	digest := sha256.Sum256([]byte(parts[1]))
	signature := decode(parts[3])
	toInt := func(half []byte) *big.Int { return new(big.Int).SetBytes(half) }
	if err != nil || !ecdsa.Verify(key, digest[:], toInt(signature[:32]), toInt(signature[32:])) {
		return errors.New("the token has a wrong signature")
	}
	var token struct {
		Alg, Aud, Sub string
		Exp           int64
	}
	for part := range strings.SplitSeq(parts[1], ".") {
		err = errors.Join(err, json.Unmarshal(decode(part), &token))
	}
	left := time.Until(time.Unix(token.Exp, 0))
	contact := strings.HasPrefix(token.Sub, "https://") || strings.HasPrefix(token.Sub, "mailto:")
	validExpiry := left > 0 && left <= 24*time.Hour
	validClaims := token.Aud == "https://"+r.Host && validExpiry && contact
	if token.Alg != "ES256" || !validClaims {
		return fmt.Errorf("the token is %+v", token)
	}
	return err
}

func decode(text string) []byte {
	data, _ := base64url.DecodeString(text) // a malformed text fails the checks that follow
	return data
}

// decrypt returns the payload in the body of a request.
func (b *Browser) decrypt(body []byte) ([]byte, error) {
	const headerBytes = 16 + 4 + 1 + 65
	validSize := len(body) >= headerBytes && len(body) <= 4096
	if !validSize || body[20] != 65 || int(binary.BigEndian.Uint32(body[16:])) <= len(body)-headerBytes {
		return nil, fmt.Errorf("a body of %d bytes is not one record", len(body))
	}
	sender, err := ecdh.P256().NewPublicKey(body[21:headerBytes])
	if err != nil {
		return nil, err
	}
	shared, err := b.key.ECDH(sender)
	if err != nil {
		return nil, err
	}
	info := slices.Concat([]byte("WebPush: info\x00"), b.key.PublicKey().Bytes(), sender.Bytes(), []byte{1})
	prk := mac(body[:16], mac(mac(b.auth, shared), info))
	block, _ := aes.NewCipher(mac(prk, []byte("Content-Encoding: aes128gcm\x00\x01"))[:16]) // the key has a valid size
	gcm, _ := cipher.NewGCM(block)
	padded, err := gcm.Open(nil, mac(prk, []byte("Content-Encoding: nonce\x00\x01"))[:12], body[headerBytes:], nil)
	payload, last := bytes.CutSuffix(bytes.TrimRight(padded, "\x00"), []byte{2})
	if err == nil && !last {
		err = errors.New("the padding has no delimiter")
	}
	return payload, err
}

func mac(key, data []byte) []byte {
	h := hmac.New(sha256.New, key)
	h.Write(data)
	return h.Sum(nil)
}
