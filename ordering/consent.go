package ordering

import "crypto/ed25519"

// Consent is a signature by which a device authorizes another device to remove it from any room
// (docs/protocol/members.md#devices). A person's linked devices exchange consents.
type Consent [ed25519.SignatureSize]byte

// SignConsent authorizes the device "to" to remove the device that owns key.
func SignConsent(key ed25519.PrivateKey, to DeviceKey) Consent {
	return Consent(ed25519.Sign(key, consentTo(to)))
}

// Verify reports whether c was issued by the device "of" to the device "to".
func (c Consent) Verify(of, to DeviceKey) bool {
	return c != Consent{} && ed25519.Verify(of[:], consentTo(to), c[:])
}

func consentTo(d DeviceKey) []byte { return append([]byte("tertulia consent v1\x00"), d[:]...) }

// Consented reports whether e removes a device that has authorized e's author to do so.
func (e *Entry) Consented() bool {
	d, err := DecodeDecision(e.Body)
	return e.Kind == LineDecision && err == nil && d.Consent.Verify(d.Device, e.Origin.Device)
}
