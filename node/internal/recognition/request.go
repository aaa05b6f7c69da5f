package recognition

import (
	"bytes"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"slices"

	"golang.org/x/crypto/chacha20"

	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// Sizes in a request, in bytes.
const (
	nonceSize   = chacha20.NonceSize
	markerSize  = 16
	paddedSize  = 2 << 10 // a request is padded to a multiple of this, to hide the number of groups
	maxBodySize = 128 << 10
)

// request is the data of a [Call]: a random nonce, and a body with one introduction after the other. Each starts with a
// marker, by which a holder of its key finds it. To anybody else, all of the request looks random.
//
// The encryption needs no authentication, because the connection is authenticated and the entries are signed.
type request struct {
	from, to ordering.DeviceKey
	nonce    [nonceSize]byte
	body     []byte
}

func newRequest(from, to ordering.DeviceKey) *request {
	req := &request{from: from, to: to}
	rand.Read(req.nonce[:])
	return req
}

func decodeRequest(from, to ordering.DeviceKey, data []byte) (_ *request, isValid bool) {
	if len(data) < nonceSize || len(data) > maxBodySize+paddedSize {
		return nil, false
	}
	return &request{from: from, to: to, nonce: [nonceSize]byte(data), body: data[nonceSize:]}, true
}

func (req *request) isEmpty() bool { return len(req.body) == 0 }

func (req *request) encode() []byte {
	size := nonceSize + len(req.body)
	padding := make([]byte, (paddedSize-size%paddedSize)%paddedSize)
	rand.Read(padding)
	return slices.Concat(req.nonce[:], req.body, padding)
}

// add appends an introduction, unless the request would become too large.
func (req *request) add(key replica.IntroductionKey, runs []ordering.Run) {
	var e ordering.Encoder
	e.U16(uint16(len(runs)))
	for _, run := range runs {
		e.Run(run)
	}
	if len(req.body)+markerSize+len(e.B) <= maxBodySize {
		req.body = slices.Concat(req.body, req.marker(key), req.crypt(key, e.B))
	}
}

// find returns the introduction that was added with key, or nil. The caller must verify the runs.
func (req *request) find(key replica.IntroductionKey) (runs []ordering.Run) {
	_, encrypted, found := bytes.Cut(req.body, req.marker(key))
	if !found {
		return nil
	}
	d := ordering.Decoder{B: req.crypt(key, encrypted)}
	for range d.Count(1, replica.MaxShown) {
		runs = append(runs, d.Run())
	}
	if d.Err != nil {
		return nil
	}
	return runs
}

func (req *request) marker(key replica.IntroductionKey) []byte {
	return req.derive(key, "tertulia recognition marker 1")[:markerSize]
}

// crypt returns the result of encrypting or decrypting text.
func (req *request) crypt(key replica.IntroductionKey, text []byte) []byte {
	stream, err := chacha20.NewUnauthenticatedCipher(req.derive(key, "tertulia recognition cipher 1"), req.nonce[:])
	if err != nil {
		panic(err) // both sizes are constant
	}
	result := make([]byte, len(text))
	stream.XORKeyStream(result, text)
	return result
}

// derive returns the key for one purpose. The key depends on both devices, so that a request can be neither sent back to
// its sender nor replayed to a third device.
func (req *request) derive(key replica.IntroductionKey, purpose string) []byte {
	mac := hmac.New(sha256.New, key[:])
	mac.Write([]byte(purpose + "\x00"))
	mac.Write(req.from[:])
	mac.Write(req.to[:])
	mac.Write(req.nonce[:])
	return mac.Sum(nil)
}
