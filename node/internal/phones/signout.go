package phones

import (
	"bytes"
	"context"
	"crypto/ed25519"

	"tertulia/chat"
	"tertulia/node/internal/people"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// A lost phone still has its person's key. After a sign-out, that key is therefore not enough: a browser must also
// present a proof, which is the key of a browser that an administrator has confirmed since (docs/protocol.md#sign-out).

// proof is the seed of a confirmed browser's key. The zero value is no proof.
type proof = [ed25519.SeedSize]byte

func keyOfSeed(seed [ed25519.SeedSize]byte) ordering.PersonKey {
	return people.PersonKey(ed25519.NewKeyFromSeed(seed[:]))
}

// isSignedOut reports whether a browser that presents the key of person and the proof p is refused.
func isSignedOut(v *roomview.View, person ordering.PersonKey, p proof) bool {
	return v.SignedOutAt(person) > 0 && v.IsSignedOut(person, keyOfSeed(p)) // deriving the key is slow, and rarely needed
}

// SignOut implements chat.SignOuts.
func (cs *browserClaims) SignOut(ctx context.Context, room, person, number string) error {
	r, p, err := cs.decisions.administered(ctx, room, person)
	if err != nil {
		return err
	}
	v := r.View()
	var confirmation func(by string) []byte
	if number != "" {
		confirmation, err = cs.confirmation(ctx, v, p, number)
		if err != nil {
			return err
		}
	}
	err = cs.decisions.decide(ctx, r, func(by string) []byte {
		return ordering.SignOut{By: by, Person: p.Person, Name: nameInLine(v, p.Person, p.Name)}.Encode()
	})
	if err != nil || confirmation == nil {
		return err
	}
	return cs.decisions.decide(ctx, r, confirmation)
}

// proofSeparator precedes the proof in an answer to a claim. A read mark never contains it.
const proofSeparator = "\x00"

// encodeIdentity returns the plaintext of an answer to a claim.
func encodeIdentity(key ed25519.PrivateKey, read string, p proof) []byte {
	text := append(key.Seed(), read...)
	if p == (proof{}) {
		return text
	}
	text = append(text, proofSeparator...)
	return append(text, p[:]...)
}

// decodeIdentity reads what encodeIdentity returns, and reports whether it has the key of person.
func decodeIdentity(text []byte, person ordering.PersonKey) (chat.PhoneIdentity, bool) {
	if len(text) < ed25519.SeedSize {
		return chat.PhoneIdentity{}, false
	}
	seed := text[:ed25519.SeedSize]
	read, p, _ := bytes.Cut(text[ed25519.SeedSize:], []byte(proofSeparator))
	identity := chat.PhoneIdentity{Seed: seed, Read: string(read), Proof: p}
	return identity, keyOfSeed([ed25519.SeedSize]byte(seed)) == person
}
