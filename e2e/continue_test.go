//go:build e2e

package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestAPhoneStaysItsPersonAndExportsStayWholeWhenARoomIsContinued(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	h.ana.writes("Before the loss")
	p := h.joins(h.address, "Bia")
	p.writes("Hello from the phone")
	h.ana.hearsFrom("Bia", "Hello from the phone")

	h.host.command("rooms", "continue", "lobby", "--yes")
	h.ana = h.host.attach("Ana")
	h.ana.writes("After the loss")
	p.sees(row("After the loss"))
	p.sees(row("Before the loss"))
	p.writes("Still the same person")
	h.ana.hearsFrom("Bia", "Still the same person")
	if members := h.host.command("members", "lobby"); strings.Count(members, "Bia") != 1 {
		t.Errorf("the members are:\n%s", members)
	}

	dir := t.TempDir()
	h.host.command("export", "lobby", "--output", filepath.Join(dir, "lobby.txt"))
	transcript, err := os.ReadFile(filepath.Join(dir, "lobby.txt"))
	if err != nil {
		t.Fatal(err)
	}
	for what, text := range map[string]string{"history": h.host.command("history", "lobby"), "transcript": string(transcript)} {
		before, after := strings.Index(text, "Before the loss"), strings.Index(text, "After the loss")
		if before < 0 || after < before {
			t.Errorf("the %s is:\n%s", what, text)
		}
	}
	h.host.command("export", "lobby", "--output", filepath.Join(dir, "lobby.json"))
	for _, name := range []string{"lobby.json", "lobby.earlier-1.json"} {
		if sound, words := verify(t, filepath.Join(dir, name)); !sound {
			t.Errorf("%s: %s", name, words)
		}
	}
}

func TestADraftOnTheOwnersPageMovesToTheRoomThatReplacesItsRoom(t *testing.T) {
	s := newStudy(t)
	s.do("fill", named("textbox", "Write a message…"), "not sent yet")
	s.host.command("rooms", "continue", "lobby", "--yes")
	s.host.attach("Ana").writes("After the loss")
	s.sees(row("After the loss"))
	s.do("holds", `document.querySelector(".composer textarea").value === "not sent yet"`)
}
