package webpush

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"sync"
	"time"
)

// Limits of tokens.
const (
	tokenLife = 12 * time.Hour // RFC 8292 allows 24 hours; the rest is a margin for a wrong clock
	tokenUse  = 2 * time.Hour  // how long a token is reused, so that a push service can cache its verification
	maxTokens = 256            // cached tokens
)

// signer makes the VAPID credentials of RFC 8292. It is safe for concurrent use.
type signer struct {
	key    *ecdsa.PrivateKey
	public string // the uncompressed point, in base64url

	mu      sync.Mutex // guards the fields below
	headers map[claims]string
	expiry  int64 // of all cached headers, in Unix seconds
}

// claims is the body of a token.
type claims struct {
	Audience string `json:"aud"`
	Expiry   int64  `json:"exp"`
	Contact  string `json:"sub"`
}

// newSigner derives a P-256 key from secret.
func newSigner(secret []byte) (*signer, error) {
	// One value in four billion is not a valid scalar. The next salt is then tried.
	for salt := byte(0); ; salt++ {
		scalar, err := hkdf.Key(sha256.New, secret, []byte{salt}, "tertulia vapid key v1", 32)
		if err != nil {
			return nil, err
		}
		if s, err := signerOf(scalar); err == nil {
			return s, nil
		}
	}
}

// signerOf returns the signer with a private P-256 key.
func signerOf(scalar []byte) (*signer, error) {
	key, err := ecdsa.ParseRawPrivateKey(elliptic.P256(), scalar)
	if err != nil {
		return nil, err
	}
	public, err := key.PublicKey.Bytes()
	return &signer{key: key, public: base64url.EncodeToString(public)}, err
}

// authorization returns the Authorization header for the push service whose origin is audience.
func (s *signer) authorization(audience, contact string, now time.Time) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	// The age is that of the wall clock, which also runs while the computer sleeps, and which can be set back.
	if age := tokenLife - time.Unix(s.expiry, 0).Sub(now); age < 0 || age > tokenUse || len(s.headers) >= maxTokens {
		s.headers, s.expiry = make(map[claims]string), now.Add(tokenLife).Unix()
	}
	c := claims{Audience: audience, Expiry: s.expiry, Contact: contact}
	if header, ok := s.headers[c]; ok {
		return header, nil
	}
	body, err := json.Marshal(c)
	if err != nil {
		return "", err
	}
	signed := base64url.EncodeToString([]byte(`{"typ":"JWT","alg":"ES256"}`)) + "." + base64url.EncodeToString(body)
	digest := sha256.Sum256([]byte(signed))
	r, t, err := ecdsa.Sign(rand.Reader, s.key, digest[:])
	if err != nil {
		return "", err
	}
	signature := append(r.FillBytes(make([]byte, 32)), t.FillBytes(make([]byte, 32))...) // ES256 uses two integers of fixed size, not ASN.1
	s.headers[c] = "vapid t=" + signed + "." + base64url.EncodeToString(signature) + ", k=" + s.public
	return s.headers[c], nil
}
