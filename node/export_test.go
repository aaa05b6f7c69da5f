package node

import (
	"bytes"
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/node/archive"
	"tertulia/node/internal/portable"
	"tertulia/storage/datakey"
)

// exported returns the lines of an export.
func (r *rig) exported(room string) (lines [][]byte) {
	r.t.Helper()
	err := r.Export(r.t.Context(), room, false, func(object []byte) error {
		lines = append(lines, bytes.Clone(object))
		return nil
	})
	if err != nil {
		r.t.Fatal(err)
	}
	return lines
}

// checked checks a file with these lines.
func checked(t testing.TB, lines ...[]byte) Checked {
	t.Helper()
	path := filepath.Join(t.TempDir(), "room.json")
	if err := os.WriteFile(path, bytes.Join(lines, []byte("\n")), 0o600); err != nil {
		t.Fatal(err)
	}
	return savedAt(t, path)[0].Check(t.Context(), func(uint64) {})
}

func savedAt(t testing.TB, path string) []*SavedRoom {
	t.Helper()
	rooms, done, err := OpenSaved(t.Context(), path, datakey.Access{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { done() })
	return rooms
}

// conversation is a room in which two nodes said several things.
func conversation(t *testing.T) (ana, bob *rig, room string) {
	t.Helper()
	ana, bob = start(t, loopback(t, "n1")), start(t, loopback(t, "n2"))
	room = ana.create("Garden").ID
	bob.join(ana.invite(chat.InviteOptions{Room: room}))
	say := func(n *rig, who, text, replyTo string) string {
		return must(n.Send(t.Context(), chat.Draft{Room: room, Username: who, Text: text, ReplyTo: replyTo}))(t).ID
	}
	first := say(ana, "Ana", "Who waters the tomatoes?", "")
	bob.until("it has the question", func() bool {
		page := must(bob.Page(t.Context(), chat.PageQuery{Room: room}))(t)
		return slices.ContainsFunc(page.Messages, func(m chat.Message) bool { return m.ID == first })
	})
	say(bob, "Bob", "I do <b>today</b> 👋", first)
	for i := range 5 {
		say(ana, "Ana", fmt.Sprintf("row %d", i), "")
	}
	if err := ana.PromoteMember(t.Context(), room, "n2"); err != nil {
		t.Fatal(err)
	}
	bob.until("it is an administrator", func() bool { return bob.inner().View().IsAdmin(bob.device()) })
	if err := bob.RenameRoom(t.Context(), room, "Our garden"); err != nil {
		t.Fatal(err)
	}
	for _, n := range []*rig{ana, bob} {
		n.until("all is final", func() bool {
			r := must(n.Room(t.Context(), room))(t)
			return r.Total == r.FinalIndex && r.Name == "Our garden" && r.Total >= 11
		}, ana, bob)
	}
	return ana, bob, room
}

func TestExportVerifiesAndTamperingIsDetected(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, room := conversation(t)
		lines := ana.exported(room)
		found := checked(t, lines...)
		status := must(ana.Status(t.Context()))(t).Rooms[0]
		if found.Err != nil || found.Messages != uint64(len(lines)) || found.OrderHash != status.OrderHash {
			t.Fatalf("%d lines: %+v, want the order hash %s", len(lines), found, status.OrderHash)
		}
		if other := checked(t, bob.exported(room)...); other != found {
			t.Errorf("the other member exports %+v", other)
		}

		seed := rand.Uint64()
		random := rand.New(rand.NewPCG(seed, 0))
		for range 500 {
			changed := slices.Clone(lines)
			i := random.IntN(len(lines))
			changed[i] = bytes.Clone(lines[i])
			at := random.IntN(len(changed[i]))
			changed[i][at] ^= byte(1 + random.IntN(255))
			was, _ := archive.DigestOf(lines[i])
			is, err := archive.DigestOf(changed[i])
			if now, _ := archive.Decode(changed[i]); err == nil && is == was && strings.Contains(string(lines[i]), now.Digest) {
				continue // it says the same
			}
			if found := checked(t, changed...); found.Err == nil {
				t.Fatalf("seed %d: nobody found the change of\n%s\nto\n%s", seed, lines[i], changed[i])
			}
		}
		swapped := slices.Clone(lines)
		swapped[3], swapped[4] = swapped[4], swapped[3]
		if checked(t, swapped...).Err == nil || checked(t, slices.Delete(slices.Clone(lines), 3, 4)...).Err == nil {
			t.Error("nobody found that messages are missing, or in another order")
		}
		text := slices.Clone(lines)
		i := slices.IndexFunc(text, func(b []byte) bool { return bytes.Contains(b, []byte("row 2")) })
		text[i] = bytes.Replace(text[i], []byte("row 2"), []byte("row 7"), 1)
		if err := checked(t, text...).Err; err == nil || !strings.Contains(err.Error(), fmt.Sprintf("Message %d (Ana: “row 7”) was changed: its text", i+1)) {
			t.Errorf("another text is called: %v", err)
		}
	})
}

func TestImportedArchiveReadsAndReexportsLikeOriginalRoom(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, _, room := conversation(t)
		lines := ana.exported(room)
		file := bytes.Join(lines, []byte("\n"))
		eva := start(t, loopback(t, "n3"))
		imported, added, err := eva.Import(t.Context(), "file", bytes.NewReader(file))
		if err != nil || added != uint64(len(lines)) || imported.Name != "Our garden" || imported.State != chat.Archived || imported.Unread != 0 {
			t.Fatalf("imported %+v, %d added, %v", imported, added, err)
		}
		if got := eva.exported(imported.ID); !bytes.Equal(bytes.Join(got, []byte("\n")), file) {
			t.Error("the archive is exported otherwise than it came")
		}
		want := must(ana.Finals(t.Context(), room, 0, chat.MaxPage))(t)
		got := must(eva.Finals(t.Context(), "Our garden", 0, chat.MaxPage))(t)
		for i := range want {
			w, g := want[i], got[i]
			if g.ID != w.ID || g.Text != w.Text || g.Sender != w.Sender || g.SenderID != w.SenderID || g.Hash != w.Hash || g.ReplyTo != w.ReplyTo ||
				!g.Time.Equal(w.Time) || g.Change != w.Change || g.Origin != w.Origin || g.Lamport != w.Lamport {
				t.Errorf("message %d reads\n%+v, was\n%+v", i+1, g, w)
			}
		}
		if hits := must(eva.Search(t.Context(), chat.SearchQuery{Text: "tomat", From: "Ana"}))(t); len(hits) != 1 {
			t.Errorf("a search in the archive finds %d messages", len(hits))
		}
		if _, err := eva.Send(t.Context(), chat.Draft{Room: imported.ID, Username: "Eva", Text: "hello"}); chat.CodeOf(err) != chat.CodeForbidden {
			t.Errorf("writing in the archive: %v", err)
		}
		if _, added, err := eva.Import(t.Context(), "file", bytes.NewReader(file)); err != nil || added != 0 {
			t.Errorf("imported again: %d added, %v", added, err)
		}

		eva = eva.restart()
		rooms := must(eva.Rooms(t.Context()))(t)
		if len(rooms) != 1 || rooms[0].Total != uint64(len(lines)) || rooms[0].State != chat.Archived {
			t.Fatalf("after a restart: %+v", rooms)
		}
		if err := eva.LeaveRoom(t.Context(), imported.ID); err != nil {
			t.Fatal(err)
		}
		eva = eva.restart()
		if rooms := must(eva.Rooms(t.Context()))(t); len(rooms) != 0 {
			t.Errorf("a deleted archive is there again: %+v", rooms)
		}
		if _, added, err := eva.Import(t.Context(), "file", bytes.NewReader(file)); err != nil || added != uint64(len(lines)) {
			t.Errorf("imported after it was deleted: %d added, %v", added, err)
		}
	})
}

func TestAnExportHasNoTextThatWasErased(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, _, room := conversation(t)
		hits := must(ana.Search(t.Context(), chat.SearchQuery{Text: "tomatoes"}))(t)
		if err := ana.host.Store.Forget(t.Context(), []uint64{hits[0].Arrival}); err != nil {
			t.Fatal(err)
		}
		lines := ana.exported(room)
		i := hits[0].Index - 1
		if r, err := archive.Decode(lines[i]); err != nil || r.Message != "" || r.Signed != nil || r.Sender != "Ana" {
			t.Errorf("it is exported as %s (%v)", lines[i], err)
		}
		found := checked(t, lines...)
		if found.Err != nil {
			t.Error(found.Err)
		}
		eva := start(t, loopback(t, "n3"))
		if _, _, err := eva.Import(t.Context(), "", bytes.NewReader(bytes.Join(lines, nil))); err != nil {
			t.Fatal(err)
		}
		if m := must(eva.Finals(t.Context(), "Our garden", i, 1))(t)[0]; !m.Forgotten() || m.Sender != "Ana" {
			t.Errorf("in an archive it reads %+v", m)
		}
		ana.stop()
		if of := savedAt(t, ana.cfg.Dir)[0].Check(t.Context(), func(uint64) {}); of != found {
			t.Errorf("the directory has %+v, its export %+v", of, found)
		}
	})
}

// restart stops the node and starts it again.
func (r *rig) restart() *rig {
	r.stop()
	return r.again()
}

func TestImportOfMalformedFileCreatesNoArchive(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		n := start(t, loopback(t, "n1"))
		var file strings.Builder
		for i := range portable.ImportedAtOnce + 1 {
			fmt.Fprintf(&file, `{"type":"CHAT","sender":"Ana","message":"m%d","timestamp":1.5,"msg_id":"a%d"}`+"\n", i, i)
		}
		_, _, err := n.Import(t.Context(), "old", strings.NewReader(file.String()+`{"type":1}`))
		if err == nil || !strings.Contains(err.Error(), fmt.Sprintf("line %d", portable.ImportedAtOnce+2)) {
			t.Errorf("the mistake is called: %v", err)
		}
		if rooms := must(n.Rooms(t.Context()))(t); len(rooms) != 0 {
			t.Errorf("there is %+v", rooms)
		}
		room, added, err := n.Import(t.Context(), "old", strings.NewReader(file.String()))
		if err != nil || added != portable.ImportedAtOnce+1 || room.Name != "old" {
			t.Fatalf("without the mistake: %+v, %d, %v", room, added, err)
		}
		file.WriteString(`{"type":"CHAT","sender":"Bob","message":"new","timestamp":2,"msg_id":"b","seq_number":9,"leader_id":"node3"}`)
		if _, added, err = n.Import(t.Context(), "old", strings.NewReader(file.String())); err != nil || added != 1 {
			t.Errorf("a file that has grown: %d added, %v", added, err)
		}
		last := must(n.Page(t.Context(), chat.PageQuery{Room: "old", Limit: 1}))(t).Messages[0]
		if last.Text != "new" || last.Sender != "Bob" || last.Leader != "node3" || last.Index != portable.ImportedAtOnce+2 || last.ClientID != "b" {
			t.Errorf("its last message is %+v", last)
		}
	})
}

// Where a voter lies, or a program has a mistake, two members may hold different orders, each of
// them whole and signed. Two copies of a directory that go on apart have the same effect.
func TestCompareReportsFirstDifferenceBetweenHistories(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		n := start(t, loopback(t, "n1"))
		room := n.create("Garden").ID
		say := func(text string) {
			must(n.Send(t.Context(), chat.Draft{Room: room, Username: "Ana", Text: text}))(t)
			n.until("it is final", func() bool { r := n.state(room); return r.Total == r.FinalIndex })
		}
		say("before")
		n.stop()
		copied := loopback(t, "n1")
		if err := os.CopyFS(copied.Dir, os.DirFS(n.cfg.Dir)); err != nil {
			t.Fatal(err)
		}
		n = n.again()
		say("here")
		say("and more")
		n.stop()
		here := n.cfg.Dir
		n = start(t, copied)
		say("there")
		n.stop()

		a, b := savedAt(t, here), savedAt(t, copied.Dir)
		x, y, d := Compare(t.Context(), a[0], b[0], func(uint64) {})
		if x.Err != nil || y.Err != nil || x.Messages != 4 || y.Messages != 3 {
			t.Errorf("alone, each is sound: %+v, %+v", x, y)
		}
		if d == nil || d.Index != 3 || d.A.Message != "here" || d.B.Message != "there" {
			t.Errorf("the first difference is %+v", d)
		}
	})
}

func TestDataDirectoryCheckMatchesExportAndOtherMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, room := conversation(t)
		exported := checked(t, ana.exported(room)...)
		if _, _, err := OpenSaved(t.Context(), ana.cfg.Dir, datakey.Access{}); chat.CodeOf(err) != chat.CodeBusy {
			t.Errorf("a directory in use: %v", err)
		}
		ana.stop()
		bob.stop()
		a, b := savedAt(t, ana.cfg.Dir), savedAt(t, bob.cfg.Dir)
		if found := a[0].Check(t.Context(), func(uint64) {}); found != exported {
			t.Errorf("the directory has %+v, its export %+v", found, exported)
		}
		if x, y, d := Compare(context.Background(), a[0], b[0], func(uint64) {}); d != nil || x != y || x.Err != nil {
			t.Errorf("two members compare as %+v, %+v, %+v", x, y, d)
		}
	})
}
