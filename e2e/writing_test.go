//go:build e2e

package e2e

import (
	"fmt"
	"syscall"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
)

// clickBeside clicks so many pixels to the right of the middle of a text.
func (w *window) clickBeside(text string, pixels int, click ...string) {
	w.screen.t.Helper()
	at := w.read(text)
	w.do(append([]string{"mousemove", "--window", w.id, fmt.Sprint(at.X + pixels), fmt.Sprint(at.Y), "click"}, click...)...)
}

// pastes writes text by way of the clipboard, and waits until the composer has all.
func (w *window) pastes(text, all string) {
	w.screen.t.Helper()
	w.copies("UTF8_STRING", []byte(text))
	w.keys("ctrl+v")
	w.composes(all)
}

func TestComposerHandlesHebrewEmojiAndFormatting(t *testing.T) {
	w, witness := newWindow(newDesktop(t), newMember(t, "ana"), ""), newMember(t, "n1")
	w.open("--join", witness.up("--bootstrap").Invite)
	w.write("Ana")
	w.keys("Return")
	w.shows("lobby")

	// A click behind the English word, and one into the empty space where the sentence ends.
	if _, err := w.run("setxkbmap", "-layout", "us,il"); err != nil { // else xdotool lends keys, and takes them back too soon
		t.Fatal(err)
	}
	w.write("שלום, ניפגש ב Zoo מחר (בבוקר)?")
	w.composes("שלום, ניפגש ב Zoo מחר (בבוקר)?")
	if first, middle, last := w.read("שלום"), w.read("Zoo"), w.read("בבוקר"); first.X < middle.X || middle.X < last.X || last.X < w.read(phrase.Emoji).X/2 {
		t.Errorf("the sentence does not run from the right edge: %v, %v, %v", first, middle, last)
	}
	w.clickBeside("Zoo", 11, leftButton)
	w.write("m")
	w.clickBeside("Zoom", -300, leftButton)
	w.keys("BackSpace")
	w.write("!")
	const sentence = "שלום, ניפגש ב Zoom מחר (בבוקר)!"
	w.pastes(" 👨‍👩‍👧🇧🇷", sentence+" 👨‍👩‍👧🇧🇷")
	w.picture("emoji")
	w.keys("BackSpace", "BackSpace", "BackSpace")
	w.clickOn(phrase.Send)
	witness.has("lobby", sentence)

	w.write("butler")
	w.composes("butler")
	w.clickBeside("butler", 0, "--repeat", "2", "--delay", "20", leftButton)
	w.choose("butler", rightButton, phrase.Formatting)
	w.read(phrase.FormatSpoiler)
	w.picture("menu")
	w.clickOn(phrase.FormatSpoiler)
	w.composes("||butler||")
	w.keys("End")
	w.write(" plan")
	w.keys("ctrl+shift+Left", "ctrl+k")
	w.read(phrase.LinkAddress)
	w.write("example.org/p")
	w.picture("link")
	w.keys("Return")
	w.gone(phrase.LinkAddress)
	w.write(" now")
	w.keys("ctrl+b")
	const marked = "||butler|| [plan](https://example.org/p) **now**"
	w.composes(marked)
	w.picture("marks")
	w.keys("Return")
	witness.has("lobby", marked)
	w.close()
}

func TestTextTypedAfterClickInStalledWindowGoesToClickedConversation(t *testing.T) {
	w, _ := lobbyWithWitness(t)
	if _, err := w.node.CreateRoom(t.Context(), "Garden", chat.Lamport); err != nil {
		t.Fatal(err)
	}
	w.read("Garden")
	w.still()
	at := w.read("Garden")
	w.cmd.Process.Signal(syscall.SIGSTOP)
	w.do("mousemove", "--window", w.id, fmt.Sprint(at.X), fmt.Sprint(at.Y), "click", leftButton)
	w.write("seeds")
	w.keys("Return", "alt+Down")
	w.write("rain")
	w.keys("Return")
	w.cmd.Process.Signal(syscall.SIGCONT)
	w.has("Garden", "seeds")
	w.has("lobby", "rain")
}

func TestTextTypedAfterPasteInStalledWindowBecomesCaption(t *testing.T) {
	w, _ := lobbyWithWitness(t)
	if _, err := w.node.CreateRoom(t.Context(), "Garden", chat.Lamport); err != nil {
		t.Fatal(err)
	}
	w.read("Garden")
	w.copies("text/uri-list", []byte("file://"+sunset(t)+"\r\n"))
	w.cmd.Process.Signal(syscall.SIGSTOP)
	w.keys("ctrl+v")
	w.write("evening")
	w.keys("Return", "ctrl+k")
	w.write("Garden")
	w.keys("Return")
	w.write("seeds")
	w.keys("Return")
	w.cmd.Process.Signal(syscall.SIGCONT)
	w.has("lobby", "evening")
	w.has("Garden", "seeds")
}
