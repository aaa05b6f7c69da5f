package card

import (
	"crypto/sha256"
	"fmt"
	"testing"
)

func TestTheWordingThatMinutesVerifyIsUnchanged(t *testing.T) {
	const want = "b7209fa7e2b7f756e8c649a84a34708b7b7781faff967f995da320bc20d3ed74"
	if got := fmt.Sprintf("%x", sha256.Sum256(fmt.Append(nil, english, portuguese))); got != want {
		t.Errorf("the wording has changed, so saved minutes no longer verify: %s", got)
	}
}
