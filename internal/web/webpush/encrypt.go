package webpush

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/ecdh"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
)

// Sizes in bytes.
const (
	// MaxPayload is what remains of the 4096 bytes that every push service accepts, after the header, the padding
	// delimiter and the authentication tag (RFC 8291, section 4).
	MaxPayload = 3993

	recordSize = 4096
	saltBytes  = 16
	padTo      = 512 // payloads are padded to a multiple of this, which hides the length of a text
)

// encrypt returns the request body for payload, encrypted with a new key pair and salt.
func (r *Recipient) encrypt(payload []byte) ([]byte, error) {
	if len(payload) > MaxPayload {
		return nil, fmt.Errorf("webpush: a payload has %d bytes, and the limit is %d", len(payload), MaxPayload)
	}
	own, err := ecdh.P256().GenerateKey(rand.Reader)
	if err != nil {
		return nil, err
	}
	salt := make([]byte, saltBytes)
	rand.Read(salt)
	padded := min((len(payload)/padTo+1)*padTo, MaxPayload)
	return r.encryptWith(own, salt, payload, padded-len(payload))
}

// encryptWith derives the content key (RFC 8291, section 3.4), and returns one aes128gcm record with its header
// (RFC 8188, section 2).
func (r *Recipient) encryptWith(own *ecdh.PrivateKey, salt, payload []byte, padding int) ([]byte, error) {
	shared, err := own.ECDH(r.key)
	if err != nil {
		return nil, err
	}
	public := own.PublicKey().Bytes()
	info := "WebPush: info\x00" + string(r.key.Bytes()) + string(public)
	secret, errSecret := hkdf.Key(sha256.New, shared, r.auth, info, 32)
	key, errKey := hkdf.Key(sha256.New, secret, salt, "Content-Encoding: aes128gcm\x00", 16)
	nonce, errNonce := hkdf.Key(sha256.New, secret, salt, "Content-Encoding: nonce\x00", 12)
	block, err := aes.NewCipher(key)
	if err = errors.Join(errSecret, errKey, errNonce, err); err != nil {
		return nil, err
	}
	gcm, err := cipher.NewGCM(block)
	if err != nil {
		return nil, err
	}
	const lastRecord = 2 // the delimiter between the payload and its padding
	header := slices.Concat(salt, binary.BigEndian.AppendUint32(nil, recordSize), []byte{byte(len(public))}, public)
	return gcm.Seal(header, nonce, slices.Concat(payload, []byte{lastRecord}, make([]byte, padding)), nil), nil
}
