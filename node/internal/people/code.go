package people

import (
	"bytes"
	"fmt"
	"math/big"
	"slices"
	"strings"

	"golang.org/x/crypto/argon2"

	"tertulia/ordering"
)

// Parameters of the verification code. Computing one code with Argon2 takes about 0.1 s and 64 MiB.
const (
	codePasses = 3
	codeMemory = 64 << 10 // KiB
	codeGroups = 6        // groups of 5 digits, 99 bits in total
)

// CodeOf returns the verification code that two people compare. To impersonate one of them, an attacker needs
// a key that gives the same code, which takes 2^99 tries. A man in the middle who chooses a key for each side
// needs only 2^50 tries, so the hash is deliberately slow.
func CodeOf(a, b ordering.PersonKey) string {
	if bytes.Compare(a[:], b[:]) > 0 {
		a, b = b, a
	}
	sum := argon2.IDKey(slices.Concat(a[:], b[:]), []byte("tertulia code v1"), codePasses, codeMemory, 1, 32)
	rest, group := new(big.Int).SetBytes(sum), new(big.Int)
	groups := make([]string, codeGroups)
	for i := range groups {
		rest.DivMod(rest, big.NewInt(100_000), group)
		groups[i] = fmt.Sprintf("%05d", group)
	}
	return strings.Join(groups, " ")
}
