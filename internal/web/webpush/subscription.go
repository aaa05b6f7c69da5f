// Package webpush posts encrypted messages to the push services of browsers. It implements the application server of
// RFC 8030, with the encryption of RFC 8291 and the VAPID tokens of RFC 8292.
//
// A browser names the URL to post to, so that URL is untrusted. [Subscription.Parse] accepts only the known push
// services, and [Sender] follows no redirects.
//
// The package uses only the standard library, because webpush-go relies on deprecated APIs. Its encryption is tested
// against the example of RFC 8291.
package webpush

import (
	"crypto/ecdh"
	"encoding/base64"
	"errors"
	"net/url"
	"regexp"
	"strings"
)

// Sizes in bytes.
const (
	maxEndpointBytes = 2048
	authBytes        = 16
)

// Errors of [Subscription.Parse].
var (
	ErrUnknownService = errors.New("webpush: the endpoint is not at a known push service")
	ErrKeys           = errors.New("webpush: the keys of the subscription are malformed")
)

// Service identifies the operator of a push service.
type Service string

// The known push services.
const (
	Apple     Service = "apple"     // Safari
	Google    Service = "google"    // Chrome, and most browsers that are based on Chromium
	Microsoft Service = "microsoft" // Edge on Windows
	Mozilla   Service = "mozilla"   // Firefox
)

// hosts matches the whole host of an endpoint, so a port or an IP address never matches.
var hosts = map[Service]*regexp.Regexp{
	Apple:     regexp.MustCompile(`^([a-z0-9-]+\.)+push\.apple\.com$`),
	Google:    regexp.MustCompile(`^(fcm\.googleapis|jmt17\.google)\.com$`),
	Microsoft: regexp.MustCompile(`^([a-z0-9-]+\.)+notify\.windows\.com$`),
	Mozilla:   regexp.MustCompile(`^updates\.push\.services\.mozilla\.com$`),
}

var base64url = base64.RawURLEncoding

// Subscription is the JSON form of a browser's PushSubscription.
type Subscription struct {
	Endpoint string
	Keys     struct{ P256dh, Auth string } // in base64url
}

// Recipient is a [Subscription] that has been validated.
type Recipient struct {
	service  Service
	endpoint *url.URL
	key      *ecdh.PublicKey
	auth     []byte
}

// Service returns the operator of the recipient's push service.
func (r *Recipient) Service() Service { return r.service }

// Parse validates s. The endpoint must be an https URL at a known push service, without a port or user information.
func (s Subscription) Parse() (*Recipient, error) {
	u, err := url.Parse(s.Endpoint)
	if err != nil || len(s.Endpoint) > maxEndpointBytes || u.Scheme != "https" || u.User != nil {
		return nil, ErrUnknownService
	}
	u.Host = strings.TrimSuffix(u.Host, ":443") // the audience of a token omits the default port
	r := &Recipient{endpoint: u}
	for service, host := range hosts {
		if host.MatchString(u.Host) {
			r.service = service
		}
	}
	if r.service == "" {
		return nil, ErrUnknownService
	}
	point, err := base64url.DecodeString(strings.TrimRight(s.Keys.P256dh, "="))
	if err != nil {
		return nil, ErrKeys
	}
	r.key, err = ecdh.P256().NewPublicKey(point)
	if err != nil { // also checks that the point is on the curve
		return nil, ErrKeys
	}
	r.auth, err = base64url.DecodeString(strings.TrimRight(s.Keys.Auth, "="))
	if err != nil || len(r.auth) != authBytes {
		return nil, ErrKeys
	}
	return r, nil
}
