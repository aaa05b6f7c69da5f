package web

import (
	"bytes"
	"crypto/rand"
	"image"
	"image/png"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/web/webtest"
)

func (p phone) upload(name string, file []byte) object {
	p.t.Helper()
	if _, err := p.Transfer(object{"upload": object{"name": name, "size": len(file), "draft": p.Draft(name)}}, file); err != nil {
		p.t.Fatal(err)
	}
	return object{"room": p.Head.Room, "id": p.final(name).Key}
}

func as(what string, message object) object {
	message["as"] = what
	return object{"download": message}
}

func TestFileTransferBetweenPhonesDeduplicatesRepeatedUpload(t *testing.T) {
	h := newHost(t)
	kim, lee := h.phone("Kim"), h.phone("Lee")
	file := make([]byte, 300_000)
	rand.Read(file)
	first, again := kim.upload("notes.html", file), kim.upload("notes.html", file)
	got, err := lee.Transfer(as("file", first), nil)
	if err != nil || !bytes.Equal(got.Bytes, file) || got.File.Type != "application/octet-stream" || first["id"] != again["id"] {
		t.Errorf("%d bytes as %+v, %v; sent as %v and %v", len(got.Bytes), got.File, err, first["id"], again["id"])
	}
	if _, err := kim.Transfer(object{"upload": object{"name": "big", "size": maxUpload + 1, "draft": kim.Draft("big")}}, nil); codeOf(err) != chat.CodeInvalid {
		t.Errorf("a file past the limit: %v", err)
	}
	h.ok(kim.change("deleted", first["id"].(string), ""))
	if _, err := lee.Transfer(as("file", first), nil); codeOf(err) != chat.CodeNotFound {
		t.Errorf("the file of a deleted message: %v", err)
	}
}

func TestPicturesAreReencodedAndInvalidOnesRefused(t *testing.T) {
	kim := newHost(t).phone("Kim")
	var photo bytes.Buffer
	png.Encode(&photo, image.NewGray(image.Rect(0, 0, 2*thumbnailSide, 100)))
	got, err := kim.Transfer(as("thumbnail", kim.upload("a.png", append(photo.Bytes(), "<script>"...))), nil)
	if err != nil {
		t.Fatal(err)
	}
	if size, _, _ := image.DecodeConfig(bytes.NewReader(got.Bytes)); size.Width != thumbnailSide || got.File.Type != "image/jpeg" || bytes.Contains(got.Bytes, []byte("<script>")) {
		t.Errorf("the thumbnail is %+v, %+v", size, got.File)
	}
	for name, file := range map[string]string{"b.svg": `<svg xmlns="http://www.w3.org/2000/svg" onload="alert(1)"/>`, "c.gif": "GIF89a<script>"} {
		if got, err := kim.Transfer(as("picture", kim.upload(name, []byte(file))), nil); codeOf(err) != chat.CodeInvalid || len(got.Bytes) > 0 {
			t.Errorf("%s as a picture: %q, %v", name, got.Bytes, err)
		}
	}
}

func TestOnlyTheInstallersOfAFolderAreOffered(t *testing.T) {
	h := newHost(t)
	dir := t.TempDir()
	for _, name := range []string{"tertulia_1_amd64.deb", "diary.txt"} {
		h.ok(os.WriteFile(filepath.Join(dir, name), []byte("bytes of "+name), 0o600))
	}
	must(h.OfferInstallers(h.ctx, dir))
	origin, _, _ := strings.Cut(h.address.URL, "/#")
	for path, want := range map[string]string{
		"": `[{"name":"tertulia_1_amd64.deb","size":"29 bytes"}]`, "tertulia_1_amd64.deb": "bytes of tertulia_1_amd64.deb",
		"diary.txt": "404 page not found", "..%2F" + filepath.Base(dir) + "%2Fdiary.txt": "404 page not found",
	} {
		resp := must(http.Get(origin + "/installers/" + path))
		if got := strings.TrimSpace(string(must(io.ReadAll(resp.Body)))); got != want {
			t.Errorf("%q gives %q, want %q", path, got, want)
		}
		resp.Body.Close()
	}
}

func TestTheLocalPageSendsAFileBeyondTheLimitOfPhones(t *testing.T) {
	h := newHost(t)
	local := h.enter(must(h.OpenPhones(h.ctx, chat.PhoneOptions{Mine: true, Local: true})).URL, webtest.Person{Key: "own"})
	local.call(object{"call": "go", "room": h.room.ID})
	local.until("the room is open", func() bool { return local.Head.Room == h.room.ID })
	local.upload("film.bin", make([]byte, maxUpload+1))
	if last := h.now().Last; last.File == nil || last.File.Size != maxUpload+1 {
		t.Errorf("the last message is %+v", last)
	}
}
