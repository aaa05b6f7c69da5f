//go:build e2e

package e2e

import (
	"bytes"
	"encoding/json"
	"fmt"
	"image"
	"image/png"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/godbus/dbus/v5"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/client"
	"tertulia/desktop/desktoptest"
	"tertulia/internal/locale/phrase"
)

// sentPicture is what a JSON line says of a picture.
type sentPicture struct {
	ID, Text, Album string
	File            struct {
		Type, Blur    string
		Width, Height int
	}
}

// pictures waits until so many pictures are final in the lobby, and returns them.
func (m *member) pictures(count int) (all []sentPicture) {
	m.t.Helper()
	eventually(m.t, fmt.Sprint(count, " pictures at ", m.name), func() bool {
		all = nil
		for l := range strings.Lines(m.command("history", "--json")) {
			var p sentPicture
			if must(m.t, json.Unmarshal([]byte(l), &p)); p.File.Type == "image/png" {
				all = append(all, p)
			}
		}
		return len(all) == count
	})
	return all
}

// wantAlbum checks that pictures have some sizes, a blur each, and one album.
func wantAlbum(t *testing.T, got []sentPicture, sizes ...image.Point) {
	t.Helper()
	for i, p := range got {
		if image.Pt(p.File.Width, p.File.Height) != sizes[i] || !picture.IsBlur(p.File.Blur) || p.Album == "" || p.Album != got[0].Album {
			t.Errorf("picture %d of %v pixels came as %+v, and the first in %q", i, sizes[i], p, got[0].Album)
		}
	}
}

func grayPNG(t *testing.T, size image.Point) []byte {
	var file bytes.Buffer
	must(t, png.Encode(&file, image.NewGray(image.Rectangle{Max: size})))
	return file.Bytes()
}

func writtenFile(t *testing.T, name string, content []byte) string {
	path := filepath.Join(t.TempDir(), name)
	must(t, os.WriteFile(path, content, 0o700))
	return path
}

func TestWindowSendsPicturesAsAlbumAndOpensFilesWithDesktopApps(t *testing.T) {
	opener := writtenFile(t, "xdg-open", []byte("#!/bin/sh\nprintf '%s\\n' \"$@\" >>\"$0.log\"\n"))
	bus := desktoptest.StartBus(t)
	manager, err := dbus.Connect(bus)
	must(t, err)
	defer manager.Close()
	show := func(uris []string, _ string) *dbus.Error {
		if err := os.WriteFile(opener+".shown", []byte(strings.Join(uris, "\n")+"\n"), 0o600); err != nil {
			return dbus.MakeFailedError(err)
		}
		return nil
	}
	must(t, manager.ExportMethodTable(map[string]any{"ShowItems": show}, "/org/freedesktop/FileManager1", "org.freedesktop.FileManager1"))
	_, err = manager.RequestName("org.freedesktop.FileManager1", 0)
	must(t, err)
	reached := func(log string, want ...string) {
		t.Helper()
		eventually(t, fmt.Sprintf("%q on the desktop", want), func() bool {
			got, _ := os.ReadFile(opener + log)
			return string(got) == strings.Join(want, "\n")+"\n"
		})
	}

	other, w := newMember(t, "n1"), newWindow(newDesktop(t), newMember(t, "ana"), bus)
	w.env = []string{"PATH=" + filepath.Dir(opener) + ":" + os.Getenv("PATH")}
	w.open("--join", other.up("--bootstrap").Invite)
	w.introduce("Ana")
	w.shows("lobby")

	sizes, list := []image.Point{{400, 300}, {300, 400}, {640, 200}, {256, 256}}, ""
	for i, size := range sizes {
		list += (&url.URL{Scheme: "file", Path: writtenFile(t, fmt.Sprint("photo ", i, ".png"), grayPNG(t, size))}).String() + "\r\n"
	}
	w.copies("text/uri-list", []byte(list))
	w.clickOn(phrase.Write)
	w.write("the coast")
	w.composes("the coast")
	w.keys("ctrl+v")
	w.read("photo 0.png")
	w.still()
	w.picture("sheet")
	w.clickOn(phrase.Send)
	got := other.pictures(len(sizes))
	if wantAlbum(t, got, sizes...); got[0].Text != "the coast" || got[1].Text != "" {
		t.Errorf("the captions are %+v", got)
	}

	other.shares("Bob", "lobby", writtenFile(t, "plan $1.pdf", []byte("%PDF-1.7")), "to read")
	other.shares("Bob", "lobby", writtenFile(t, "bill.pdf.sh", []byte("true")), "to run")
	eventually(t, "the files are fetched", func() bool {
		page, _ := w.node.Page(t.Context(), chat.PageQuery{Room: "lobby", Limit: 2})
		return len(page.Messages) == 2 && page.Messages[1].Text == "to run" &&
			!slices.ContainsFunc(page.Messages, func(m chat.Message) bool { return m.File.State != chat.FileHere })
	})
	plan, bill := filepath.Join(w.home, "plan $1.pdf"), filepath.Join(w.home, "bill.pdf.sh")
	w.read("to run")
	w.still()
	w.clickOn("bill.pdf.sh")
	w.read(phrase.ProgramOpen)
	w.still()
	w.picture("warning")
	w.clickOn(phrase.Cancel)
	w.gone(phrase.ProgramOpen)
	w.still()
	w.clickOn("plan $1.pdf")
	reached(".log", plan)
	w.gone(phrase.FileSaved) // the notice moves the rows
	w.still()
	w.choose("to read", rightButton, phrase.FileReveal)
	reached(".shown", (&url.URL{Scheme: "file", Path: plan}).String())
	w.choose("to run", rightButton, phrase.Open)
	w.clickOn(phrase.ProgramOpen)
	reached(".log", plan, bill)
	w.close()
}

// A release reads the pictures of an album one by one, and passes them on whole. After its upgrade they are an album.
// In the same way it reads a voice message, whose duration and waveform are in a payload section, as an ordinary file.
func TestTheNodeOfAReleaseReadsAnAlbumAsPicturesUntilItsUpgrade(t *testing.T) {
	forEachRelease(t, func(t *testing.T, release string) {
		old, ana, late := newMember(t, "old").with(release), newMember(t, "ana"), newMember(t, "late")
		ana.up("--join", old.up("--bootstrap").Invite)
		sizes := []image.Point{{40, 30}, {30, 40}}
		path := writtenFile(t, "sea.png", grayPNG(t, sizes[0]))
		first := old.shares("Bob", "lobby", path, "of the release")
		ana.settles("lobby", "of the release")
		node, err := client.Local(ana.dir)
		must(t, err)
		defer node.Close()
		for _, size := range sizes {
			file, err := node.AddFile(t.Context(), "sea.png", bytes.NewReader(grayPNG(t, size)), chat.FileOptions{})
			must(t, err)
			_, err = node.Send(t.Context(), chat.Draft{Room: "lobby", Username: "Ana", File: file, Album: "trip"})
			must(t, err)
		}
		if p := ana.pictures(3)[0]; p.Album != "" || (p.File.Width == 0) != (filepath.Base(release) == "0.2.0") { // later ones tell the size
			t.Errorf("the picture of the release reads %+v", p)
		}
		ana.saves("Ana", "lobby", first, path)
		old.saves("Bob", "lobby", old.pictures(3)[1].ID, path)
		ana.types("Ana", "lobby", fmt.Sprintf(`{"voice":%q,"text":"listen"}`, toneWAV(t)))
		voice, ogg := ana.settles("lobby", "listen"), ana.savedOgg("listen")
		if file, _ := old.settles("lobby", "listen").File.(map[string]any); !strings.HasSuffix(fmt.Sprint(file["name"]), ".ogg") {
			t.Errorf("the release reads the voice message as %v", file)
		}
		old.saves("Bob", "lobby", voice.ID, ogg)
		old.refusedNothing()
		exported := filepath.Join(t.TempDir(), "lobby.json")
		ana.command("export", "lobby", "--output", exported)
		ana.stop()
		old.command("import", exported)

		late.up("--join", strings.TrimSpace(old.command("invite", "--room", "lobby")))
		wantAlbum(t, late.pictures(3)[1:], sizes...)
		late.hasVoice(voice, ogg)
		old.stop()
		upgraded := old.with("")
		upgraded.up()
		wantAlbum(t, upgraded.pictures(3)[1:], sizes...)
		upgraded.hasVoice(voice, ogg)
	})
}
