package phones

import (
	"bytes"
	"context"
	"crypto/ed25519"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/people"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// A lost phone still has its person's key. After a sign-out, that key is therefore not enough: a browser must also
// present a proof, which is the key of a browser that an administrator has confirmed since (docs/protocol/phones.md#sign-out).

// proof is the seed of a confirmed browser's key. The zero value is no proof.
type proof = [ed25519.SeedSize]byte

func keyOfSeed(seed [ed25519.SeedSize]byte) ordering.PersonKey {
	return people.PersonKey(ed25519.NewKeyFromSeed(seed[:]))
}

// errProofUnknown is temporary, so the page keeps its person and tries again.
var errProofUnknown = chat.Errorf(chat.CodeBusy, "This computer has not yet received the confirmation of this browser.")

// checkSignedIn returns why a browser that presents the key of person and the proof p is refused, or nil.
func checkSignedIn(v *roomview.View, person ordering.PersonKey, p proof) error {
	if v.SignedOutAt(person) == 0 {
		return nil
	}
	browser := keyOfSeed(p)
	if _, isConfirmed := v.MergedPeople[browser]; !isConfirmed && p != (proof{}) {
		return errProofUnknown
	}
	if v.IsSignedOut(person, browser) {
		return chat.ErrSignedOut
	}
	return nil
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
	err = cs.decisions.decide(ctx, r, clientid.None, func(by string) []byte {
		return ordering.SignOut{By: by, Person: p.Person, Name: nameInLine(v, p.Person, p.Name)}.Encode()
	})
	if err != nil || confirmation == nil {
		return err
	}
	return cs.decisions.decide(ctx, r, clientid.None, confirmation)
}

// proofSeparator follows the read mark in an answer to a claim, if the person has been signed out. The proof comes
// next. If there is none, the browser's own key is the proof. A read mark never contains the separator.
const proofSeparator = "\x00"

// encodeIdentity returns the plaintext of an answer to a claim.
func encodeIdentity(v *roomview.View, key ed25519.PrivateKey, read string, p proof) []byte {
	text := append(key.Seed(), read...)
	if v.SignedOutAt(people.PersonKey(key)) == 0 {
		return text
	}
	text = append(text, proofSeparator...)
	if p == (proof{}) {
		return text
	}
	return append(text, p[:]...)
}

// identityIn reads what encodeIdentity returns, and reports whether it has the key that c asks for. The answer can
// arrive before the decisions that led to it.
func (c *claim) identityIn(text []byte) (chat.PhoneIdentity, bool) {
	if len(text) < ed25519.SeedSize {
		return chat.PhoneIdentity{}, false
	}
	seed := text[:ed25519.SeedSize]
	read, p, needsProof := bytes.Cut(text[ed25519.SeedSize:], []byte(proofSeparator))
	if needsProof && len(p) == 0 {
		p = c.key.Seed()
	}
	identity := chat.PhoneIdentity{Seed: seed, Read: string(read), Proof: p}
	return identity, keyOfSeed([ed25519.SeedSize]byte(seed)) == c.Person
}
