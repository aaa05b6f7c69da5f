package monogram

import (
	"crypto/sha256"
	"fmt"
	"testing"
)

func TestKeysAreSpreadEvenlyOverThePalette(t *testing.T) {
	const each = 1000
	var count [Colors]int
	for i := range each * Colors {
		count[Color(fmt.Sprintf("%x", sha256.Sum256(fmt.Append(nil, i))))]++
	}
	for _, n := range count {
		if n < each*9/10 || n > each*11/10 {
			t.Fatalf("the colours are chosen %v times", count)
		}
	}
}
