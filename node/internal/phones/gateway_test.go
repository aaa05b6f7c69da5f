package phones

import (
	"crypto/ecdh"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"testing"

	"tertulia/ordering"
)

func TestOnlyTheHolderOfAPageKeyCanProveIt(t *testing.T) {
	newKey := func() *ecdh.PrivateKey {
		key, _ := ecdh.X25519().GenerateKey(rand.Reader)
		return key
	}
	mailbox, ana, mallory := &tunnelGate{key: newKey()}, newKey(), newKey()
	anasDevice, otherDevice := ordering.DeviceKey{1}, ordering.DeviceKey{2}
	claimAnasKey := func(with *ecdh.PrivateKey, device ordering.DeviceKey) []byte {
		mac, _ := proofMAC(with, mailbox.key.PublicKey().Bytes(), device)
		proof, _ := json.Marshal(tunnelProof{Key: ana.PublicKey().Bytes(), MAC: mac})
		return proof
	}
	sum := sha256.Sum256(ana.PublicKey().Bytes())
	if key, proven := mailbox.checkProof(anasDevice, claimAnasKey(ana, anasDevice)); !proven || key != encodeKeyName([10]byte(sum[:])) {
		t.Errorf("the holder gets %q, %v", key, proven)
	}
	for what, proof := range map[string][]byte{
		"a copied proof": claimAnasKey(ana, anasDevice), "another key": claimAnasKey(mallory, otherDevice), "nothing": nil, "empty fields": []byte("{}"),
	} {
		if _, proven := mailbox.checkProof(otherDevice, proof); proven {
			t.Errorf("%s is accepted", what)
		}
	}
}
