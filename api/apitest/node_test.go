package apitest

import (
	"testing"

	"tertulia/chat"
)

func TestFakeNodeIsUsableWithoutConstructor(t *testing.T) {
	n := &Node{Name: "mine"}
	n.AddRoom("a", chat.Joined)
	n.Put("a", chat.Message{Text: "hello"})
	if err := n.RemoveDevice(t.Context(), "desk"); err != nil || len(n.Calls()) != 1 {
		t.Errorf("calls %q, error %v", n.Calls(), err)
	}
}
