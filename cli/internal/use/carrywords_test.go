package use

import (
	"strings"
	"testing"

	"tertulia/chat"
)

func TestCarryingNothingNamesTheFilesThatStay(t *testing.T) {
	if got := carryWords(chat.Space{Carried: 12_000_000}); !strings.Contains(got, "keeps 12 MB") {
		t.Errorf("with files that stay, the text is %q", got)
	}
}
