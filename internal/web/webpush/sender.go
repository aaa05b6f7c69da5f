package webpush

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"time"
)

// Limits of a request.
const (
	requestWait    = 20 * time.Second
	maxReasonBytes = 256 // read from the body of a response
)

// ErrGone reports that a subscription has ended, so the caller must delete it.
var ErrGone = errors.New("webpush: the subscription has ended")

// TemporaryError reports that a push service was unreachable or busy, so the caller may retry.
type TemporaryError struct {
	Cause      error
	RetryAfter time.Duration // the wait that the service asked for; not positive if it asked for none
}

func (e *TemporaryError) Error() string { return e.Cause.Error() }

// Message is a push message.
type Message struct {
	Payload []byte        // at most MaxPayload bytes
	TTL     time.Duration // how long the service keeps the message for a browser that is offline
	Topic   string        // the message replaces an undelivered one with the same topic; the service sees only a keyed hash
	Contact string        // an https or mailto URL of the sender; Apple refuses messages without one
}

// Sender posts messages under one VAPID key. It is safe for concurrent use.
type Sender struct {
	signer    *signer
	transport http.RoundTripper
}

// NewSender returns a Sender whose key is derived from secret, so the same secret gives the same key.
func NewSender(secret []byte, transport http.RoundTripper) (*Sender, error) {
	s, err := newSigner(secret)
	return &Sender{signer: s, transport: transport}, err
}

// PublicKey returns the applicationServerKey with which a browser must subscribe, in base64url.
func (s *Sender) PublicKey() string { return s.signer.public }

// PrivateKey returns the key with which [Sender.WithKey] can send in the place of s.
func (s *Sender) PrivateKey() []byte {
	key, _ := s.signer.key.Bytes() // the key has been validated
	return key
}

// WithKey returns a Sender that shares the connections of s, and has the private key of another Sender.
func (s *Sender) WithKey(key []byte) (*Sender, error) {
	other, err := signerOf(key)
	return &Sender{signer: other, transport: s.transport}, err
}

// Send posts m once. An error other than [ErrGone] or a [*TemporaryError] means that a retry would not help. No error
// contains the endpoint's path, which is a secret.
func (s *Sender) Send(ctx context.Context, to *Recipient, m Message) error {
	ctx, cancel := context.WithTimeout(ctx, requestWait)
	defer cancel()
	request, err := s.request(ctx, to, m)
	if err != nil {
		return err
	}
	response, err := s.transport.RoundTrip(request) // unlike an http.Client, a transport follows no redirects
	if err != nil {
		return &TemporaryError{Cause: fmt.Errorf("webpush: post to %s: %w", to.endpoint.Host, err)}
	}
	defer response.Body.Close()
	reason, _ := io.ReadAll(io.LimitReader(response.Body, maxReasonBytes)) // the status decides, even if the body breaks off
	if len(to.endpoint.Path) > 1 {
		reason = bytes.ReplaceAll(reason, []byte(to.endpoint.Path), nil)
	}
	err = fmt.Errorf("webpush: %s answers %d %q", to.endpoint.Host, response.StatusCode, reason)
	switch status := response.StatusCode; {
	case status/100 == 2:
		return nil
	case status == http.StatusNotFound || status == http.StatusGone:
		return ErrGone
	case isThrottled(to.service, status) || status/100 == 5:
		return &TemporaryError{Cause: err, RetryAfter: retryAfter(response.Header.Get("Retry-After"))}
	}
	return err
}

func isThrottled(service Service, status int) bool {
	return status == http.StatusTooManyRequests || service == Microsoft && status == http.StatusNotAcceptable
}

// request builds the request of RFC 8030, section 5.
func (s *Sender) request(ctx context.Context, to *Recipient, m Message) (*http.Request, error) {
	body, err := to.encrypt(m.Payload)
	if err != nil {
		return nil, err
	}
	origin := url.URL{Scheme: to.endpoint.Scheme, Host: to.endpoint.Host}
	authorization, err := s.signer.authorization(origin.String(), m.Contact, time.Now())
	if err != nil {
		return nil, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, to.endpoint.String(), bytes.NewReader(body))
	if err != nil {
		return nil, ErrUnknownService
	}
	h := request.Header
	h.Set("Authorization", authorization)
	h.Set("Content-Encoding", "aes128gcm")
	h.Set("Content-Type", "application/octet-stream")
	h.Set("TTL", strconv.Itoa(int(m.TTL.Seconds())))
	h.Set("Urgency", "high") // otherwise Android defers the message while the phone dozes
	// Apple is reported to refuse topics that the RFC allows. After 20 messages with a topic, Google delivers only one
	// every three minutes.
	if m.Topic != "" && to.service != Apple && to.service != Google {
		mac := hmac.New(sha256.New, to.auth)
		mac.Write([]byte(m.Topic))
		h.Set("Topic", base64url.EncodeToString(mac.Sum(nil)[:24])) // 32 characters, the most that is allowed
	}
	return request, nil
}

// retryAfter parses a Retry-After header, which has a number of seconds or a date.
func retryAfter(header string) time.Duration {
	if date, err := http.ParseTime(header); err == nil {
		return time.Until(date)
	}
	seconds, _ := strconv.ParseUint(header, 10, 31) // 0 if malformed, and the maximum if too large
	return time.Duration(seconds) * time.Second
}
