package node

import (
	"bytes"
	"image"
	"image/jpeg"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"tertulia/chat"
	"tertulia/storage/files"
)

func TestAddFileReportsUnstrippedMetadataAndStoresOneCopy(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := start(t, loopback(t, "n1"))
		a.create(lobby)
		var b bytes.Buffer
		if err := jpeg.Encode(&b, image.NewGray(image.Rect(0, 0, 9, 9)), nil); err != nil {
			t.Fatal(err)
		}
		plain, heic := b.Bytes(), []byte("\x00\x00\x00\x10ftypheic\x00\x00\x00\x00")
		taken := slices.Concat(plain[:2], []byte("\xff\xfe\x00\x08GPS 12"), plain[2:])
		for i, c := range []struct {
			file, want []byte
			mediaType  string
			uncleaned  chat.Uncleaned
		}{
			{taken, plain, "image/jpeg", ""},
			{taken[:len(taken)-3], plain[:len(plain)-3], "image/jpeg", chat.UncleanedDamaged},
			{heic, heic, "image/heic", chat.UncleanedDamaged},
			{[]byte("II*\x00"), []byte("II*\x00"), "application/octet-stream", chat.UncleanedFormat},
			{nil, nil, "text/plain", ""},
		} {
			o := chat.FileOptions{Uncleaned: new(chat.Uncleaned)}
			file := must(a.AddFile(t.Context(), "f", bytes.NewReader(c.file), o))(t)
			id := must(a.Send(t.Context(), chat.Draft{Room: lobby, File: file}))(t).ID
			a.receives(id, c.want)
			if got := a.shown(id).File.Type; got != c.mediaType || *o.Uncleaned != c.uncleaned {
				t.Errorf("file %d is %s, %q", i, got, *o.Uncleaned)
			}
			if kept := must(os.ReadDir(filepath.Join(a.cfg.Dir, files.Dir)))(t); len(kept) != i+1 {
				t.Errorf("after file %d the store has %v", i, kept)
			}
		}
	})
}

func TestAddFileRejectsTruncatedUpload(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := start(t, loopback(t, "n1"))
		half := io.MultiReader(strings.NewReader(strings.Repeat("x", 9000)), iotest.ErrReader(io.ErrUnexpectedEOF)) // as the body of a request ends
		if _, err := a.AddFile(t.Context(), "x", half, chat.FileOptions{}); chat.CodeOf(err) != chat.CodeInvalid {
			t.Errorf("it ended with %v", err)
		}
	})
}

func TestARepeatedUploadIsADuplicate(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := start(t, loopback(t, "n1"))
		a.create(lobby)
		send := func(id, data string) (chat.Sent, error) {
			file := must(a.AddFile(t.Context(), "f", strings.NewReader(data), chat.FileOptions{}))(t)
			return a.Send(t.Context(), chat.Draft{Room: lobby, File: file, ClientID: id})
		}
		all := map[string]string{"long": strings.Repeat("x", 600_000), "photo": "\xff\xd8\xff\xfe\x00\x08GPS 12\xff\xd9", "empty": ""}
		first := map[string]string{}
		for id, data := range all {
			first[id] = must(send(id, data))(t).ID
		}
		for range 2 {
			for id, data := range all {
				if again, err := send(id, data); !again.Duplicate || again.ID != first[id] {
					t.Errorf("%s again: %+v, %v", id, again, err)
				}
				if state := a.shown(first[id]).File.State; state != chat.FileHere {
					t.Errorf("after its second upload, the state of %s is %q", id, state)
				}
			}
			if _, err := send("long", all["long"][1:]+"y"); chat.CodeOf(err) != chat.CodeConflict {
				t.Errorf("another file: %v", err)
			}
			if err := os.RemoveAll(filepath.Join(a.cfg.Dir, files.Dir)); err != nil { // the first one need not be here
				t.Fatal(err)
			}
			a = a.restart()
		}
	})
}
