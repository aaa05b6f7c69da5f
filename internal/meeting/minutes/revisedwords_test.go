package minutes

import (
	"crypto/sha256"
	"fmt"
	"testing"
)

func TestTheWordingOfVersion4IsUnchanged(t *testing.T) {
	const want = "741377e906a6548ee293f95895fa9b908ee84c6e4f5bd3c00c26545aada438c2"
	if got := fmt.Sprintf("%x", sha256.Sum256(fmt.Append(nil, revisedEnglish, revisedPortuguese))); got != want {
		t.Errorf("the wording has changed, so saved minutes no longer verify: %s", got)
	}
}
