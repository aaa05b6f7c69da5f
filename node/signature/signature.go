// Package signature verifies Ed25519 signatures faster for keys that sign often.
//
// All members must judge a signature alike, also one that was made to be doubtful. Verifying in batches
// accepts some that crypto/ed25519 refuses. So this package computes the same equation as crypto/ed25519 for
// each signature by itself. It only takes the multiples of the key from a table.
package signature

import (
	"crypto/ed25519"
	"crypto/sha512"
	"slices"
	"sync"
	"time"

	"filippo.io/edwards25519"

	"tertulia/ordering"
)

// Limits of a Verifier.
const (
	often     = 64          // valid signatures of a key until it gets a table, which costs as much as forty
	maxTables = 64          // of 490 kB each
	maxKeys   = 4096        // whose signatures are counted
	keptFor   = time.Minute // then all tables and counts are dropped
)

// Bits of a scalar that one addition covers. They lie within two bytes.
const (
	keyBits  = 8
	baseBits = 10 // its table has 1.6 MB
)

var base = sync.OnceValue(func() *table { return newTable(edwards25519.NewGeneratorPoint(), baseBits) })

type key = [ed25519.PublicKeySize]byte

// Verifier verifies signatures. Its zero value is ready, and any goroutine may use it.
type Verifier struct {
	mu     sync.Mutex
	counts map[key]int
	tables map[key]*table // of the negated key
}

// Verify returns what ed25519.Verify does.
func (v *Verifier) Verify(public ed25519.PublicKey, message, sig []byte) bool {
	var c claims
	return v.begin(&c, public, message, sig) && c.hold()
}

// VerifyRun returns what ordering.VerifyRun does. The signatures share the division that each needs at its end.
func (v *Verifier) VerifyRun(run ordering.Run) (ordering.Verified, error) {
	c := claims{make([]point, 0, len(run.Entries)+1), make([][32]byte, 0, len(run.Entries)+1)}
	verified, err := ordering.VerifyRunBy(func(public ed25519.PublicKey, message, sig []byte) bool { return v.begin(&c, public, message, sig) }, run)
	if !c.hold() {
		return ordering.VerifyRunBy(v.Verify, run) // which tells where
	}
	return verified, err
}

// begin reports whether a signature is valid, provided that c holds afterwards.
func (v *Verifier) begin(c *claims, public, message, sig []byte) bool {
	v.mu.Lock()
	t := v.tables[key(public)]
	v.mu.Unlock()
	if t != nil {
		return c.add(t, public, message, sig)
	}
	valid := ed25519.Verify(public, message, sig)
	if valid {
		v.count(key(public))
	}
	return valid
}

// count notes a valid signature, and makes the key's table when that pays.
func (v *Verifier) count(k key) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.counts == nil {
		v.counts, v.tables = make(map[key]int), make(map[key]*table)
		time.AfterFunc(keptFor, v.forget)
	}
	if v.counts[k] > 0 || len(v.counts) < maxKeys {
		v.counts[k]++
	}
	if v.counts[k] == often && len(v.tables) < maxTables {
		v.tables[k] = tableOf(k)
	}
}

func (v *Verifier) forget() {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.counts, v.tables = nil, nil
}

// tableOf returns nil for a key that is no point of the curve.
func tableOf(k key) *table {
	a, err := new(edwards25519.Point).SetBytes(k[:])
	if err != nil {
		return nil
	}
	return newTable(a.Negate(a), keyBits)
}

// claims are signatures that are valid if each point [S]B - [k]A has the encoding R (RFC 8032, 5.1.7, without the cofactor).
type claims struct {
	points      []point
	commitments [][32]byte
}

// add reports whether a signature is well-formed, with a canonical S. If so, it adds the claim.
func (c *claims) add(minusA *table, public, message, sig []byte) bool {
	if len(sig) != ed25519.SignatureSize {
		return false
	}
	s, err := edwards25519.NewScalar().SetCanonicalBytes(sig[32:])
	if err != nil {
		return false
	}
	h := sha512.New()
	h.Write(sig[:32])
	h.Write(public)
	h.Write(message)
	k, err := edwards25519.NewScalar().SetUniformBytes(h.Sum(make([]byte, 0, sha512.Size)))
	if err != nil {
		panic(err) // of the length alone
	}
	r := identity()
	base().addTimes(&r, s)
	minusA.addTimes(&r, k)
	c.points, c.commitments = append(c.points, r), append(c.commitments, [32]byte(sig))
	return true
}

// hold reports whether every claim holds. It may be called once.
func (c *claims) hold() bool {
	if len(c.points) > 0 {
		normalize(c.points)
	}
	return slices.EqualFunc(c.points, c.commitments, func(p point, r [32]byte) bool { return p.encoding() == r })
}
