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

// What it costs to try a pair of keys: about a tenth of a second, in which 64 MiB are busy.
const (
	codePasses = 3
	codeMemory = 64 << 10 // KiB
	codeGroups = 6        // of 5 digits, together 99 bits
)

// CodeOf returns the code that two people compare. Somebody who wants to pass for one of them
// needs a key with which the other sees the same code: that takes 2^99 tries. If he stands
// between the two, and may choose a key for each side, 2^50 tries will do. Therefore each try
// is slow.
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
