package node

import (
	"bytes"
	"context"
	"encoding/base64"
	"errors"
	"image"
	"image/jpeg"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/p2p/wire"
	"tertulia/storage/files"
)

func randomBytes(size int) []byte {
	b := make([]byte, size)
	rand.NewChaCha8([32]byte{byte(size)}).Read(b)
	return b
}

// sends sends a file with a text.
func (r *rig) sends(name string, data []byte, text string) chat.Sent {
	r.t.Helper()
	file := must(r.AddFile(r.t.Context(), name, bytes.NewReader(data), chat.FileOptions{}))(r.t)
	return must(r.Send(r.t.Context(), chat.Draft{Room: lobby, Text: text, File: file}))(r.t)
}

func (r *rig) receives(id string, want []byte) {
	r.t.Helper()
	var got bytes.Buffer
	ctx, cancel := context.WithTimeout(r.t.Context(), 3*time.Minute)
	defer cancel()
	if err := r.ReadFile(ctx, lobby, id, &got); err != nil || !bytes.Equal(got.Bytes(), want) {
		r.t.Errorf("%s reads %d bytes, %v; want %d", r.NodeID(), got.Len(), err, len(want))
	}
}

func TestSmallFileDownloadsAutomaticallyAndLargeFileOnDemand(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		small, large := randomBytes(300<<10), randomBytes(chat.DefaultFetchBelow+100_000)
		id := a.sends("../../etc/plan\u202efdp.exe", small, "").ID
		b.untilShown(id)
		b.until("it is here", func() bool { m := b.shown(id); return m.File != nil && m.File.State == chat.FileHere })
		m := b.shown(id)
		if m.File.Name != "planfdp.exe" || m.File.Size != int64(len(small)) || m.Forgotten() {
			t.Errorf("it came as %+v", m.File)
		}
		b.receives(id, small)
		id = a.sends("film.mkv", large, "our film").ID
		b.untilShown(id)
		if m := b.shown(id); m.File.State != chat.FileElsewhere || m.Text != "our film" {
			t.Errorf("%+v", m.File)
		}
		b.receives(id, large)
		a.does(chat.KindDeleted, id, "")
		for _, r := range nodes {
			r.until("the file is gone", func() bool {
				left := must(os.ReadDir(filepath.Join(r.cfg.Dir, files.Dir)))(t)
				return r.shown(id).File == nil && len(left) == 1
			}, nodes...)
		}
		if err := b.ReadFile(t.Context(), lobby, id, io.Discard); chat.CodeOf(err) != chat.CodeNotFound {
			t.Errorf("after it was deleted: %v", err)
		}
	})
}

// Five members have a part each: more than are asked at a time. Together they have the file.
func TestFileIsAssembledFromPiecesHeldBySeveralMembers(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3", "n4", "n5", "n6", "n7")
		a, d, holders := nodes[0], nodes[1], nodes[2:]
		fetchesOnRequest(nodes...)
		data := randomBytes(chat.DefaultFetchBelow + 1)
		id := a.sends("film.mkv", data, "").ID
		for _, r := range nodes[1:] {
			r.untilShown(id)
		}
		file := files.ID(must(a.host.Store.Files(t.Context(), a.inner().ID, 1))(t)[0].Line.File.ID)
		source := must(a.cache.Store.Read(file))(t)
		for i, r := range holders {
			part := must(r.cache.Store.Fill(file, int64(len(data))))(t)
			if err := part.SetHashes(source.Hashes()); err != nil {
				t.Fatal(err)
			}
			for k := range 33 {
				if k%len(holders) == i {
					if err := part.Put(k, must(source.Piece(k))(t)); err != nil {
						t.Fatal(err)
					}
				}
			}
			part.Close()
		}
		a.stop()
		d.until("the author is away", func() bool { return !slices.Contains(d.inner().View().Connected, a.device()) })
		d.receives(id, data)
	})
}

// Whoever has read a message can send its file again, and delete that.
func TestDeletingRepostKeepsOriginalMessagesFile(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		data := randomBytes(300 << 10)
		id := a.sends("plan.pdf", data, "").ID
		b.untilShown(id)
		b.receives(id, data)
		file := must(b.host.Store.Files(t.Context(), b.inner().ID, 1))(t)[0].Line.File
		again := must(b.Send(t.Context(), chat.Draft{Room: lobby, File: base64.RawURLEncoding.EncodeToString(file.Encode())}))(t).ID
		a.untilShown(again)
		b.does(chat.KindDeleted, again, "")
		for _, r := range nodes {
			r.until("the second is erased", func() bool {
				return len(must(r.host.Store.Files(t.Context(), r.inner().ID, 9))(t)) == 1
			}, nodes...)
			r.receives(id, data)
		}
	})
}

func TestPhotoExifIsStrippedUnlessKeepMetadataIsSet(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := start(t, loopback(t, "n1"))
		a.create(lobby)
		var b bytes.Buffer
		if err := jpeg.Encode(&b, image.NewGray(image.Rect(0, 0, 9, 9)), nil); err != nil {
			t.Fatal(err)
		}
		secret := slices.Concat(b.Bytes()[:2], []byte("\xff\xe1\x00\x0eExif\x00\x00GPS 12"), b.Bytes()[2:])
		id := a.sends("me.jpg", secret, "").ID
		a.receives(id, b.Bytes())
		file := must(a.AddFile(t.Context(), "me.jpg", bytes.NewReader(secret), chat.FileOptions{KeepMetadata: true}))(t)
		a.receives(must(a.Send(t.Context(), chat.Draft{Room: lobby, File: file}))(t).ID, secret)
		if f := a.shown(id).File; f.Type != "image/jpeg" {
			t.Errorf("%+v", f)
		}
	})
}

type broken struct{}

func (broken) Read([]byte) (int, error) { return 0, errors.New("gone") }

func TestInterruptedUploadLeavesNoFileOnDisk(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := start(t, loopback(t, "n1"))
		a.create(lobby)
		if _, err := a.AddFile(t.Context(), "x", io.MultiReader(strings.NewReader(strings.Repeat("x", 1<<20)), broken{}), chat.FileOptions{}); err == nil {
			t.Error("it was taken")
		}
		if left, err := os.ReadDir(filepath.Join(a.cfg.Dir, files.Dir)); err != nil || len(left) > 0 {
			t.Errorf("left %v, %v", left, err)
		}
		_, err := a.Send(t.Context(), chat.Draft{Room: lobby, File: "AAAA"})
		wantCode(t, err, chat.CodeNotFound)
		if err := (handler{a.Node}).ServeFile(t.Context(), a.device(), wire.FileRequest{Room: a.inner().ID, Count: 9, First: wire.MaxPieces}, nil); err != nil {
			t.Error(err)
		}
	})
}
