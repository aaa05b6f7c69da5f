package command

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"

	"tertulia/chat"
)

// A shell passes <(command) as such a name. The pipe stays open, so a reader that waits for its end never returns.
func TestReadSecretRejectsOversizedPipeWithoutWaitingForEOF(t *testing.T) {
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	defer w.Close()
	go w.WriteString(strings.Repeat("a", maxSecretBytes+1))
	_, err = ReadSecret("token", fmt.Sprintf("/dev/fd/%d", r.Fd()))
	if e, ok := errors.AsType[*chat.Error](err); !ok || !strings.Contains(e.Hint, "larger than 4096 bytes") {
		t.Errorf("got %v, want a refusal by size", err)
	}
}
