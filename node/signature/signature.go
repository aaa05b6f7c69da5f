// Package signature speeds up Ed25519 verification for keys that sign often.
//
// All members must agree on whether a signature is valid, even a maliciously crafted one, and batch
// verification accepts some signatures that crypto/ed25519 rejects. So this package checks each signature
// separately, with the same equation as crypto/ed25519. The speedup comes from precomputed tables of the
// key's multiples.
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
	// A key gets a table after this many valid signatures. Building one costs about 12 verifications.
	tableThreshold = 12
	maxTables      = 192         // each table takes 165 kB
	maxKeys        = 4096        // keys whose signatures are counted
	tableTTL       = time.Minute // all tables and counts are dropped after this long
)

// Window sizes: the bits of a scalar that one table lookup covers. A window must fit within two bytes.
const (
	keyBits  = 6  // small, so that a crowd of authors fits, and a table pays off after a few dozen messages
	baseBits = 10 // the base point's table takes 1.6 MB
)

var base = sync.OnceValue(func() *table { return newTable(edwards25519.NewGeneratorPoint(), baseBits) })

type key = [ed25519.PublicKeySize]byte

// Verifier verifies signatures. Its zero value is ready, and any goroutine may use it.
type Verifier struct {
	mu     sync.Mutex
	counts map[key]int
	tables map[key]*table // multiples of each negated public key
}

// Verify is equivalent to ed25519.Verify.
func (v *Verifier) Verify(public ed25519.PublicKey, message, sig []byte) bool {
	var c claims
	return v.begin(&c, public, message, sig) && c.hold()
}

// VerifyRun is equivalent to ordering.VerifyRun. The run's signatures share a single field inversion.
func (v *Verifier) VerifyRun(run ordering.Run) (ordering.Verified, error) {
	c := claims{make([]point, 0, len(run.Entries)+1), make([][32]byte, 0, len(run.Entries)+1)}
	begin := func(public ed25519.PublicKey, message, sig []byte) bool { return v.begin(&c, public, message, sig) }
	verified, err := ordering.VerifyRunBy(begin, run)
	if !c.hold() {
		return ordering.VerifyRunBy(v.Verify, run) // verify one by one to locate the bad signature
	}
	return verified, err
}

// begin starts verifying a signature. If the key has a table, the last step is deferred to c, so a true
// result counts only if [claims.hold] succeeds.
func (v *Verifier) begin(c *claims, public, message, sig []byte) bool {
	v.mu.Lock()
	t := v.tables[key(public)]
	v.mu.Unlock()
	if t != nil {
		return c.add(t, public, message, sig)
	}
	valid := ed25519.Verify(public, message, sig)
	if valid && v.count(key(public)) {
		v.build(key(public))
	}
	return valid
}

// count counts a valid signature by k. It reports whether k has reached the threshold and got a place for a table.
func (v *Verifier) count(k key) bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.counts == nil {
		v.counts, v.tables = make(map[key]int), make(map[key]*table)
		time.AfterFunc(tableTTL, v.forget)
	}
	if v.counts[k] > 0 || len(v.counts) < maxKeys {
		v.counts[k]++
	}
	if v.counts[k] != tableThreshold || len(v.tables) == maxTables {
		return false
	}
	v.tables[k] = nil
	return true
}

// build builds k's table, without the lock, so that other goroutines go on verifying.
func (v *Verifier) build(k key) {
	t := tableOf(k)
	v.mu.Lock()
	defer v.mu.Unlock()
	if _, placed := v.tables[k]; placed { // forget may have run meanwhile
		v.tables[k] = t
	}
}

func (v *Verifier) forget() {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.counts, v.tables = nil, nil
}

// tableOf builds the table for the negation of k. It returns nil if k is not a curve point.
func tableOf(k key) *table {
	a, err := new(edwards25519.Point).SetBytes(k[:])
	if err != nil {
		return nil
	}
	return newTable(a.Negate(a), keyBits)
}

// claims holds deferred signature checks. Each signature is valid if its point [S]B - [k]A encodes to R (RFC
// 8032, 5.1.7, without the cofactor).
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
		panic(err) // unreachable: only a wrong length fails
	}
	r := identity()
	base().addTimes(&r, s)
	minusA.addTimes(&r, k)
	c.points, c.commitments = append(c.points, r), append(c.commitments, [32]byte(sig))
	return true
}

// hold reports whether all deferred checks pass. It may be called only once.
func (c *claims) hold() bool {
	if len(c.points) > 0 {
		normalize(c.points)
	}
	return slices.EqualFunc(c.points, c.commitments, func(p point, r [32]byte) bool { return p.encoding() == r })
}
