package node

import (
	"context"
	"encoding/hex"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/p2p/wire"
	"tertulia/storage/files"
)

func (r *rig) wantFile(id string, want chat.FileState) {
	r.t.Helper()
	if got := r.untilShown(id).File.State; got != want {
		r.t.Errorf("the file of %s is %s at %s, want %s", id, got, r.NodeID(), want)
	}
}

func (r *rig) fetchesBelow(size int64) {
	r.t.Helper()
	if err := r.SetRoomSettings(r.t.Context(), lobby, chat.RoomSettings{FetchBelow: size}); err != nil {
		r.t.Fatal(err)
	}
}

func TestClearFilesKeepsOnlyCopyAndClearedOrCancelledFilesAreNotRefetched(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b, ctx := nodes[0], nodes[1], t.Context()
		b.fetchesBelow(1000)
		data := randomBytes(1000)
		lost, shared := a.sends("lost", data, "").ID, a.sends("shared", data, "").ID
		b.untilShown(shared)
		b.receives(shared, data)
		b.wantFile(lost, chat.FileElsewhere)
		if c := must(a.ClearFiles(ctx, chat.Clearing{Room: lobby}))(t); c.Files != 1 || c.Kept != 1 {
			t.Errorf("%+v", c)
		}
		if s := must(a.Space(ctx))(t); len(s.Largest) != 1 || s.Largest[0].Message != lost || s.Rooms[0].Files != s.Largest[0].Size {
			t.Errorf("%+v", s)
		}
		must(a.ClearFiles(ctx, chat.Clearing{Room: lobby, Message: lost, Force: true}))(t)
		read := make(chan error, 1)
		go func() { read <- b.ReadFile(ctx, lobby, lost, io.Discard) }()
		b.until("it is fetched", func() bool { return b.shown(lost).File.State == chat.FileComing })
		wantCode(t, b.CancelFile(ctx, lobby, lost), "")
		wantCode(t, <-read, chat.CodeNotFound)

		b.fetchesBelow(0)
		b.stop()
		b = b.again()
		a.cache.Resume(ctx)
		b.cache.Resume(ctx)
		b.wantFile(lost, chat.FileElsewhere)
		a.wantFile(shared, chat.FileElsewhere)
		a.receives(shared, data)
	})
}

func TestStorageLimitsEvictOldestReceivedFiles(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		data := randomBytes(10_000)
		var ids []string
		for i, from := range []*rig{b, a, a, a} { // 40, 30, 20 and 10 days old
			id := from.sends("plan", data, "").ID
			for _, r := range nodes {
				r.untilShown(id)
				r.receives(id, data)
			}
			used := time.Now().AddDate(0, 0, 10*i-40)
			if err := os.Chtimes(filepath.Join(b.cfg.Dir, files.Dir, b.shown(id).File.ID), used, used); err != nil {
				t.Fatal(err)
			}
			ids = append(ids, id)
		}
		for i, l := range []chat.FileLimits{{Days: 25}, {Bytes: 25_000}} {
			if c := must(b.SetFileLimits(t.Context(), l))(t); c.Files != 1 {
				t.Errorf("%+v: %+v", l, c)
			}
			b.wantFile(ids[i+1], chat.FileElsewhere)
		}
		a.cache.Clearing.Store(files.ID(must(hex.DecodeString(a.shown(ids[3]).File.ID))(t)), true)
		if c := must(b.SetFileLimits(t.Context(), chat.FileLimits{Days: 1}))(t); c != (chat.Cleared{Kept: 1}) {
			t.Errorf("while the other member clears the same file: %+v", c)
		}
	})
}

// spoiler sends other bytes than the pieces of a file have.
type spoiler struct {
	handler
}

func (s spoiler) ServeFile(ctx context.Context, d ordering.DeviceKey, req wire.FileRequest, send func(wire.Frame) error) error {
	return s.handler.ServeFile(ctx, d, req, func(f wire.Frame) error {
		if piece, ok := f.(*wire.FilePiece); ok {
			piece.Data[0]++
		}
		return send(f)
	})
}

func TestCorruptFilePieceIsRejectedAndWarningNamesSender(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		cfg := loopback(t, "n1")
		cfg.answers = func(h handler) p2p.Handler { return spoiler{h} }
		nodes := gather(t, cfg, loopback(t, "n2"))
		a, b := nodes[0], nodes[1]
		data := randomBytes(300 << 10)
		id := a.sends("plan.pdf", data, "").ID
		b.until("the sender is named", func() bool {
			return slices.ContainsFunc(must(b.Status(t.Context()))(t).Warnings, func(w chat.Warning) bool {
				return w.Kind == chat.WarnWrongPiece && slices.Equal(w.Members, []string{b.inner().View().TitleOf(a.device())})
			})
		})
		if f := b.shown(id).File; f.State != chat.FileComing || f.Here > 0 {
			t.Errorf("it is %+v", f)
		}
		a.stop()
		a.again(func(c *Config) { c.answers = nil })
		b.receives(id, data)
	})
}

func TestADeletedRoomFreesItsDiskAndCanBeJoinedAgain(t *testing.T) {
	t.Parallel()
	for _, order := range []chat.Order{chat.Lamport, chat.Leader} {
		t.Run(string(order), func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				a, b, ctx := start(t, loopback(t, "n1")), start(t, loopback(t, "n2")), t.Context()
				must(b.CreateRoom(ctx, lobby, order))(t) // so it votes
				a.join(b.invite(chat.InviteOptions{}))
				b.until("both are in the view", func() bool { return len(b.inner().View().Order.View) == 2 })
				for i := range 10 {
					b.say(fmt.Sprint(i, strings.Repeat(" marmalade", 6000)))
				}
				data := randomBytes(1 << 20)
				id := b.sends("plan.pdf", data, "").ID
				a.untilShown(id)
				a.receives(id, data)
				before := b.inner().View().Origin
				wantCode(t, b.DeleteRoom(ctx, lobby, true), chat.CodeNotFound)
				wantCode(t, b.LeaveRoom(ctx, lobby), "")
				if err := b.DeleteRoom(ctx, lobby, false); err != nil {
					wantCode(t, err, chat.CodeConflict) // the node deletes the room once the other member can do without it
				}
				b.until("the disk is free", func() bool {
					space := must(b.Space(ctx))(t)
					return len(space.Rooms) == 0 && space.Used < 600<<10
				})
				alone := a.say("alone").ID
				a.until("the other goes on", func() bool { return a.shown(alone).State == chat.Final })

				b.join(a.invite(chat.InviteOptions{}))
				back := b.say("back").ID
				sameLists(13, a, b)
				b.until("it is final", func() bool { return b.shown(back).State == chat.Final })
				b.receives(id, data)
				if now := b.inner().View().Origin; now == before || b.host.Origin() != before || len(a.state(lobby).Forked) > 0 {
					t.Errorf("it wrote as %s and writes as %s; forked: %v", before.Tag(), now.Tag(), a.state(lobby).Forked)
				}
				if found := must(b.Search(ctx, chat.SearchQuery{Text: "marmalade"}))(t); len(found) != 10 {
					t.Errorf("%d messages are found", len(found))
				}

				a.stop()
				b.until("it is alone", func() bool { return b.state(lobby).Online == 1 })
				wantCode(t, b.LeaveRoom(ctx, lobby), "")
				wantCode(t, b.DeleteRoom(ctx, lobby, false), chat.CodeConflict)
			})
		})
	}
}

func TestListedFileOfAnEarlierRoomIsClearedByTheRoomsName(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := acquainted(t, "Ana", "Bob")[0]
		ana.sends("old.bin", []byte("the larger file"), "")
		ana.continues()
		ana.sends("new.bin", []byte("smaller"), "")
		listed := must(ana.Space(t.Context()))(t).Largest[0]
		must(ana.ClearFiles(t.Context(), chat.Clearing{Room: listed.Room, Message: listed.Message, Force: true}))(t)
		if left := must(ana.Space(t.Context()))(t).Largest; len(left) != 1 || left[0].Name != "new.bin" {
			t.Errorf("the remaining files are %+v", left)
		}
	})
}
