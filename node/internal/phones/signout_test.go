package phones

import (
	"bytes"
	"crypto/ed25519"
	"testing"

	"tertulia/node/internal/people"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

func TestClaimAnswerUsesBrowserKeyAsProofAfterSignOut(t *testing.T) {
	person := ed25519.NewKeyFromSeed(bytes.Repeat([]byte{1}, ed25519.SeedSize))
	browser := ed25519.NewKeyFromSeed(bytes.Repeat([]byte{2}, ed25519.SeedSize))
	c := claim{Claim: ordering.Claim{Person: people.PersonKey(person)}, key: browser}
	var answering roomview.View
	if identity, ok := c.identityIn(encodeIdentity(&answering, person, "mark", proof{})); !ok || identity.Read != "mark" || identity.Proof != nil {
		t.Errorf("without a sign-out, the identity is %+v", identity)
	}
	answering.SignOuts.AddSignOut(c.Person, 7)
	if identity, ok := c.identityIn(encodeIdentity(&answering, person, "", proof{})); !ok || !bytes.Equal(identity.Proof, browser.Seed()) {
		t.Errorf("after a sign-out, the identity is %+v", identity)
	}
}
