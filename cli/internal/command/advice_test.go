package command

import (
	"bytes"
	"testing"
)

func TestSuggestedCommandsUseTheInvokedProgramName(t *testing.T) {
	var told bytes.Buffer
	Env{Err: &told, Name: "bin/tertulia-headless"}.Tell("`tertulia rooms` says: /x/tertulia is no directory.", "See: tertulia --help")
	if want := "`bin/tertulia-headless rooms` says: /x/tertulia is no directory.\nhint: See: bin/tertulia-headless --help\n"; told.String() != want {
		t.Errorf("got %s", told.String())
	}
}
