package chat

import "testing"

func TestBytesInAnErrorAreTranslatedAsText(t *testing.T) {
	err := Errorf(CodeInvalid, "This directory belongs to the node %q.", []byte("desk"))
	if got := err.MessagePhrase.Args[0]; got != "desk" {
		t.Errorf("the argument is %q", got)
	}
}
