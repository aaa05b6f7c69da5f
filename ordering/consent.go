package ordering

import "crypto/ed25519"

// Consent is the signature by which a device lets another one remove it from any room
// (docs/protocol.md#devices). The devices of one person give it to each other.
type Consent [ed25519.SignatureSize]byte

// SignConsent lets the device to remove the one that has the key.
func SignConsent(key ed25519.PrivateKey, to DeviceKey) Consent {
	return Consent(ed25519.Sign(key, consentTo(to)))
}

// Verify reports whether the device of has given c to the device to.
func (c Consent) Verify(of, to DeviceKey) bool {
	return c != Consent{} && ed25519.Verify(of[:], consentTo(to), c[:])
}

func consentTo(d DeviceKey) []byte { return append([]byte("tertulia consent v1\x00"), d[:]...) }

// Consented reports whether e removes a device that has given its consent to the author.
func (e *Entry) Consented() bool {
	d, err := DecodeDecision(e.Body)
	return e.Kind == LineDecision && err == nil && d.Consent.Verify(d.Device, e.Origin.Device)
}
