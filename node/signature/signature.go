// Package signature verifies Ed25519 signatures faster for keys that sign often.
//
// All members must judge a signature alike, also one that was made to be doubtful. Verifying in batches
// accepts some that crypto/ed25519 refuses. So this package computes the same equation as crypto/ed25519 for
// each signature by itself. It only takes the multiples of the key from a table.
package signature

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha512"
	"sync"
	"time"

	"filippo.io/edwards25519"
)

// Limits of a Verifier.
const (
	often     = 24          // valid signatures of a key until it gets a table, which costs as much as five
	maxTables = 128         // of 220 kB each
	maxKeys   = 4096        // whose signatures are counted
	keptFor   = time.Minute // then all tables and counts are dropped
)

// Bits of a scalar that one addition covers.
const (
	keyBits  = 6
	baseBits = 8 // its table has 655 kB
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
	v.mu.Lock()
	t := v.tables[key(public)]
	v.mu.Unlock()
	if t != nil {
		return verify(t, public, message, sig)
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

// verify reports whether S is canonical and [S]B - [k]A has the encoding R (RFC 8032, 5.1.7, without the cofactor).
func verify(minusA *table, public, message, sig []byte) bool {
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
	r := edwards25519.NewIdentityPoint()
	base().addTimes(r, s)
	minusA.addTimes(r, k)
	return bytes.Equal(sig[:32], r.Bytes())
}

// table has multiples of a point P: rows[i][j] is [(j+1) << (i*bits)]P.
type table struct {
	bits int
	rows [][]edwards25519.Point
}

func newTable(p *edwards25519.Point, bits int) *table {
	const scalarBits = 253 + 1 // and a carry
	t := &table{bits, make([][]edwards25519.Point, (scalarBits+bits-1)/bits)}
	for i := range t.rows {
		row := make([]edwards25519.Point, 1<<(bits-1))
		row[0].Set(p)
		for j := 1; j < len(row); j++ {
			row[j].Add(&row[j-1], p)
		}
		last := &row[len(row)-1]
		t.rows[i], p = row, new(edwards25519.Point).Add(last, last)
	}
	return t
}

// addTimes adds [s]P to sum. Its time depends on s, which is no secret here.
func (t *table) addTimes(sum *edwards25519.Point, s *edwards25519.Scalar) {
	var b [33]byte
	copy(b[:], s.Bytes())
	carry := 0
	for i, row := range t.rows {
		at := i * t.bits
		digit := (int(b[at/8])|int(b[at/8+1])<<8)>>(at%8)&(1<<t.bits-1) + carry
		if carry = 0; digit > len(row) {
			digit, carry = digit-1<<t.bits, 1
		}
		if digit > 0 {
			sum.Add(sum, &row[digit-1])
		} else if digit < 0 {
			sum.Subtract(sum, &row[-digit-1])
		}
	}
}
