//go:build e2e

package e2e

import (
	"bytes"
	"image"
	"image/png"
	"math/rand/v2"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// copies has another program put something into the clipboard.
func (s *screen) copies(form string, data []byte) {
	s.t.Helper()
	owner := exec.Command("xclip", "-quiet", "-display", s.display, "-selection", "clipboard", "-t", form)
	owner.Stdin = bytes.NewReader(data)
	if err := owner.Start(); err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() {
		_ = owner.Process.Kill() // it ends by itself when something else is copied
		_ = owner.Wait()
	})
	eventually(s.t, "it is copied", func() bool { return bytes.Contains(s.pasted("TARGETS"), []byte(form)) })
}

func (s *screen) pasted(form string) []byte {
	data, _ := s.tool("xclip", "-o", "-selection", "clipboard", "-t", form) // nothing while there is no such form
	return data
}

func TestPicturesAndFilesGoThroughTheClipboard(t *testing.T) {
	noise := image.NewGray(image.Rect(0, 0, 1300, 1000)) // so much that it comes in parts
	rand.NewChaCha8([32]byte{}).Read(noise.Pix)
	var file bytes.Buffer
	path := filepath.Join(t.TempDir(), "the harbour.png")
	if err := png.Encode(&file, noise); err != nil || os.WriteFile(path, file.Bytes(), 0o600) != nil {
		t.Fatal("no picture", err)
	}
	other := newMember(t, "n1")
	w := newWindow(newDesktop(t), newMember(t, "ana"), "")
	w.open("--join", other.up("--bootstrap").Invite)
	w.introduce("Ana")
	w.shows("lobby")
	w.clickOn(label(t, "textWrite"))

	other.command("picture", "set", path, "--username", "Bob")
	other.attach("Bob", "--room", "lobby", "--follow", "--from", "1").expect("his picture", 1, func(l line) bool { return l.Kind == "picture" })

	// Text that looks like a file, while the window itself owns the clipboard.
	w.write("/etc")
	w.composes("/etc")
	w.keys("ctrl+a", "ctrl+c", "End", "ctrl+v")
	w.composes("/etc/etc")

	w.copies("image/png", file.Bytes())
	w.keys("ctrl+v")
	w.read(label(t, "textKeepMetadata"))
	w.copies("text/uri-list", []byte((&url.URL{Scheme: "file", Path: path}).String()+"\r\n"))
	w.keys("ctrl+v")
	w.read("the harbour.png")
	w.keys("Return")
	other.has("lobby", "/etc/etc")
	w.gone(label(t, "textKeepMetadata"))
	w.still()

	w.choose("/etc/etc", rightButton, label(t, "textPictureShow"))
	w.read(label(t, "textSave"))
	w.keys("ctrl+c")
	eventually(t, "the picture is copied", func() bool {
		p, err := png.Decode(bytes.NewReader(w.pasted("image/png")))
		return err == nil && p.Bounds() == noise.Rect
	})
	w.keys("Escape")
	w.gone(label(t, "textSave"))
	w.close()
}
