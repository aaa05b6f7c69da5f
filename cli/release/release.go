// Package release checks a download against the signed sums of its release.
//
// A release has two files beside the downloads. SHA256SUMS is what sha256sum prints for them, and
// SHA256SUMS.minisig is minisign's signature of that file.
package release

import (
	"crypto/sha256"
	_ "embed"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"strings"

	"aead.dev/minisign"
)

// The files beside the downloads.
const (
	SumsFile      = "SHA256SUMS"
	SignatureFile = SumsFile + ".minisig"
)

// Key is the public key that signs releases, as minisign writes it. It is "" until the key is made.
//
//go:embed key.pub
var Key string

// Errors of Open and Find.
var (
	ErrKey       = errors.New("release: not a public key")
	ErrOtherKey  = errors.New("release: signed by another key")
	ErrSignature = errors.New("release: wrong signature")
	ErrUnlisted  = errors.New("release: not in the sums")
)

// Sums holds a release's checksums, after their signature was verified.
type Sums struct {
	Title string // the signature's trusted comment, such as "Tertulia 0.2.0"
	KeyID string // as minisign prints it
	lines string
}

// Open verifies that key has signed sums.
func Open(key string, sums, signature []byte) (Sums, error) {
	var public minisign.PublicKey
	if public.UnmarshalText([]byte(strings.TrimSpace(key))) != nil {
		return Sums{}, ErrKey
	}
	var signed minisign.Signature
	if signed.UnmarshalText(signature) != nil {
		return Sums{}, ErrSignature
	}
	if signed.KeyID != public.ID() {
		return Sums{}, ErrOtherKey
	}
	if !minisign.Verify(public, sums, signature) {
		return Sums{}, ErrSignature
	}
	return Sums{signed.TrustedComment, fmt.Sprintf("%016X", public.ID()), string(sums)}, nil
}

// Find returns the name of a download in the release. It matches by checksum, because browsers rename files.
func (s Sums) Find(download io.Reader) (string, error) {
	hash := sha256.New()
	if _, err := io.Copy(hash, download); err != nil {
		return "", err
	}
	sum := hex.EncodeToString(hash.Sum(nil))
	for line := range strings.Lines(s.lines) {
		if name, ok := strings.CutPrefix(line, sum+"  "); ok {
			return strings.TrimSpace(name), nil
		}
	}
	return "", ErrUnlisted
}
