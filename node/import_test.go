package node

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/png"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/chat/folder"
	"tertulia/chat/jsonline"
	"tertulia/internal/convert/importstream"
	"tertulia/internal/convert/transcript"
	"tertulia/node/internal/portable"
	"tertulia/ordering"
	"tertulia/ordering/linear"
	"tertulia/storage"
	"tertulia/storage/files"
)

var family = importstream.Conversation{Source: "telegram", Key: "7", Name: "Family"}

// told returns a message of another program, which was written so many minutes into a day.
func told(minute int, sender, text string) importstream.Message {
	return importstream.Message{ID: fmt.Sprint("m", minute), Sender: sender, Text: text, Time: time.Date(2023, 11, 14, 0, minute, 0, 0, time.UTC)}
}

func carrying(m importstream.Message, name string, content []byte) importstream.Message {
	m.File = &importstream.File{Name: name}
	if content != nil {
		m.File.Open = func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(content)), nil }
	}
	return m
}

// bring imports messages of the family, and then fails with an error unless that is nil.
func (r *rig) bring(failure error, messages ...importstream.Message) (added uint64, err error) {
	_, added, err = importstream.Import(r.t.Context(), r, family, func(yield func(importstream.Message, error) bool) {
		if !slices.ContainsFunc(messages, func(m importstream.Message) bool { return !yield(m, nil) }) && failure != nil {
			yield(importstream.Message{}, failure)
		}
	})
	return added, err
}

func (r *rig) archived(room string) []chat.Message {
	return must(r.Page(r.t.Context(), chat.PageQuery{Room: room, Limit: chat.MaxPage}))(r.t).Messages
}

// archiveReads fails unless a room has these lines, with a bar between them.
func (r *rig) archiveReads(room, want string) {
	r.t.Helper()
	var lines []string
	for _, m := range r.archived(room) {
		if m.Kind.Said() {
			lines = append(lines, m.Sender+": "+m.Text)
		} else {
			lines = append(lines, "* "+jsonline.MessageOf(m).Text)
		}
	}
	if got := strings.Join(lines, "|"); got != want {
		r.t.Errorf("the archive reads %q, want %q", got, want)
	}
}

func (r *rig) hasFile(m chat.Message, want []byte) {
	r.t.Helper()
	var got bytes.Buffer
	if m.File == nil || m.File.State != chat.FileHere {
		r.t.Fatalf("the file of %q is %+v", m.Text, m.File)
	}
	if err := r.ReadFile(r.t.Context(), m.RoomID, m.ID, &got); err != nil || !bytes.Equal(got.Bytes(), want) {
		r.t.Errorf("%s has %d bytes, want %d: %v", m.File.Name, got.Len(), len(want), err)
	}
}

// keepsOnly waits until the disk has so many rooms and files.
func (r *rig) keepsOnly(rooms, kept int) {
	r.t.Helper()
	r.until(fmt.Sprintf("%d rooms and %d files", rooms, kept), func() bool {
		all, _ := os.ReadDir(filepath.Join(r.cfg.Dir, files.Dir))
		return len(all) == kept && len(must(r.host.Store.Rooms(r.t.Context()))(r.t)) == rooms
	})
}

// saveWithFiles exports a room with its files, as room.json in a new folder.
func (r *rig) saveWithFiles(room string) (dir string) {
	dir = r.t.TempDir()
	must(0, os.WriteFile(filepath.Join(dir, "room.json"), bytes.Join(r.exported(room), []byte("\n")), 0o600))(r.t)
	_, _, err := folder.Save(r.t.Context(), r, room, false, filepath.Join(dir, "room_files"))
	must(0, err)(r.t)
	return dir
}

func TestThirdPartyImportSurvivesRestartAndExportRoundTrip(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		var photo bytes.Buffer
		must(0, png.Encode(&photo, image.NewGray(image.Rect(0, 0, 2, 2))))(t)
		notes := bytes.Repeat([]byte("+0\nend\n"), 50_000)
		all := []importstream.Message{
			told(0, "", "Ana founded the group"), carrying(told(1, "Ana", "the lighthouse"), "../sea.png", photo.Bytes()), told(2, "Ana", "nice"),
			carrying(told(3, "\u202aBob\u202c", ""), "packing.txt", notes), carrying(told(4, strings.Repeat("é", 70), "gone"), "film.mp4", nil),
		}
		all[0].System, all[1].SenderID, all[2].SenderID, all[2].ReplyTo = true, "1", "2", "m1"
		check := func(n *rig) {
			t.Helper()
			n.archiveReads("Family", "* Ana founded the group|Ana: the lighthouse|Ana: nice|Bob: |"+strings.Repeat("é", 63)+"…: [film.mp4] gone")
			got := n.archived("Family")
			if got[0].Kind != chat.KindNotice || !got[1].Time.Equal(all[1].Time) || got[2].ReplyTo != got[1].ID || got[1].File.Type != "image/png" {
				t.Errorf("the first messages are %+v", got[:3])
			}
			if got[1].SenderID == got[2].SenderID || got[1].Author() != "Ana" || got[2].Author() == "Ana" {
				t.Errorf("the two Anas are %s and %s", got[1].Author(), got[2].Author())
			}
			n.hasFile(got[1], photo.Bytes())
			n.hasFile(got[3], notes)
			for word, i := range map[string]int{"founded": 0, "lighthouse": 1, "packing": 3} {
				if hits := must(n.Search(t.Context(), chat.SearchQuery{Text: word}))(t); len(hits) != 1 || hits[0].ID != got[i].ID {
					t.Errorf("%q finds %+v", word, hits)
				}
			}
		}
		n := start(t, loopback(t, "n1"))
		if first, again := must(n.bring(nil, all...))(t), must(n.bring(nil, all...))(t); first != 5 || again != 0 {
			t.Errorf("%d messages were new, and then %d", first, again)
		}
		n = n.restart()
		check(n)
		n.keepsOnly(1, 2)
		dir, exported := n.saveWithFiles("Family"), n.exported("Family")
		must(0, n.LeaveRoom(t.Context(), "Family"))(t)
		n.keepsOnly(0, 0)
		if _, added, err := importstream.ImportFile(t.Context(), n, os.DirFS(dir), "room.json"); err != nil || added != 5 {
			t.Fatalf("its export has %d messages: %v", added, err)
		}
		check(n)
		if !slices.EqualFunc(exported, n.exported("Family"), bytes.Equal) {
			t.Error("the second export is another")
		}
	})
}

func TestExportsOfOneConversationAreMergedInAnyOrder(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		n := start(t, loopback(t, "n1"))
		answer := told(5, "B", "5")
		answer.ReplyTo = "m1"
		for _, step := range []struct {
			what   string
			export []importstream.Message
			added  uint64
			want   string
		}{
			{"the first", []importstream.Message{told(2, "A", "2"), carrying(told(4, "A", "4"), "a.txt", nil), answer}, 3, "A: 2|A: [a.txt] 4|B: 5"},
			{"later, edited, with a gap", []importstream.Message{told(2, "Ana", "two"), answer, told(6, "A", "6")}, 1, "A: 2|A: [a.txt] 4|B: 5|A: 6"},
			{"beginning later", []importstream.Message{told(6, "A", "6"), told(7, "B", "7")}, 1, "A: 2|A: [a.txt] 4|B: 5|A: 6|B: 7"},
			{"with its file", []importstream.Message{carrying(told(4, "A", "4"), "a.txt", []byte("a"))}, 0, "A: 2|A: 4|B: 5|A: 6|B: 7"},
			{"earlier", []importstream.Message{told(1, "B", "1"), told(2, "A", "2"), told(3, "B", "3")}, 2, "B: 1|A: 2|B: 3|A: 4|B: 5|A: 6|B: 7"},
		} {
			if added, err := n.bring(nil, step.export...); err != nil || added != step.added {
				t.Fatalf("%s: %d added, %v", step.what, added, err)
			}
			n.archiveReads("Family", step.want)
		}
		n.keepsOnly(1, 1)
		got := n.archived("Family")
		if n.hasFile(got[3], []byte("a")); got[4].ReplyTo != got[0].ID {
			t.Errorf("the answer is to %s, want %s", got[4].ReplyTo, got[0].ID)
		}
		if room := must(n.Rooms(t.Context()))(t)[0]; room.Total != 7 || room.Unread != 0 {
			t.Errorf("the archive is %+v", room)
		}
	})
}

func TestImportKeepsMessagesWithMissingOrDuplicateIDs(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		n := start(t, loopback(t, "n1"))
		for i, export := range [][]string{{"a", "ok", "ok"}, {"ok", "ok", "b"}, {"twice", "the same id"}, {"twice", "the same id"}} {
			var messages []importstream.Message
			for _, text := range export {
				m := told(1, "A", text)
				if i < 2 {
					m.ID = ""
				}
				messages = append(messages, m)
			}
			must(n.bring(nil, messages...))(t)
		}
		n.archiveReads("Family", "A: a|A: ok|A: ok|A: b|A: twice|A: the same id")
	})
}

func TestFailedImportLeavesNoRoomsOrFilesBehind(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		n := start(t, loopback(t, "n1"))
		var many []importstream.Message
		for i := range portable.ImportedAtOnce + 2 {
			many = append(many, told(i, "A", "a"))
		}
		many[1] = carrying(many[1], "first.txt", []byte("1"))
		many[len(many)-1] = carrying(many[len(many)-1], "last.txt", []byte("2"))
		many = append(many, told(9998, "A", strings.Repeat("a", chat.MaxTextBytes)), told(9999, "A", strings.Repeat("b", chat.MaxTextBytes)))
		failure := fmt.Errorf("the zip is cut: %w", io.ErrUnexpectedEOF)
		for rooms := range 2 {
			if _, err := n.bring(failure, many...); !errors.Is(err, failure) {
				t.Fatal(err)
			}
			n.keepsOnly(rooms, 0)
			must(n.bring(nil, many[0]))(t)
		}
		n.archiveReads("Family", "A: a")
		long := fmt.Sprintf(`{"type":"SYSTEM","message":"a"} {"type":"CHAT","message":"%s"}`, strings.Repeat("a", chat.MaxTextBytes+1))
		if _, _, err := n.Import(t.Context(), "long", strings.NewReader(long)); err == nil || !strings.Contains(err.Error(), "Message 2 has 65537 bytes") {
			t.Errorf("a text past the limit: %v", err)
		}
		n.keepsOnly(1, 0)
	})
}

func TestImportIncludesAttachmentsAndRejectsModifiedOnes(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, eva := start(t, loopback(t, "n1")), start(t, loopback(t, "n2"))
		room := must(ana.CreateRoom(t.Context(), "plans", chat.Lamport))(t)
		file := must(ana.AddFile(t.Context(), "plan.txt", strings.NewReader("dig"), chat.FileOptions{}))(t)
		must(ana.Send(t.Context(), chat.Draft{Room: room.ID, Username: "Ana", File: file}))(t)
		ana.until("it is final", func() bool {
			exportable := must(ana.Room(t.Context(), room.ID))(t).FinalIndex // may be a moment behind the history
			return slices.ContainsFunc(ana.archived("plans"), func(m chat.Message) bool { return m.File != nil && m.State == chat.Final && m.Index <= exportable })
		})
		dir := ana.saveWithFiles("plans")
		saved := must(filepath.Glob(filepath.Join(dir, "room_files", "*")))(t)[0]
		must(0, os.WriteFile(saved, []byte("nap"), 0o600))(t)
		if _, _, err := importstream.ImportFile(t.Context(), eva, os.DirFS(dir), "room.json"); err == nil || !strings.Contains(err.Error(), "its file differs from the signed file") {
			t.Errorf("a changed file: %v", err)
		}
		eva.keepsOnly(0, 0)
		must(0, os.Remove(saved))(t)
		for range 2 { // first without the file
			if _, _, err := importstream.ImportFile(t.Context(), eva, os.DirFS(dir), "room.json"); err != nil {
				t.Fatal(err)
			}
			must(0, os.WriteFile(saved, []byte("dig"), 0o600))(t)
		}
		got := eva.archived("plans")
		eva.hasFile(got[len(got)-1], []byte("dig"))
		if found := checked(t, eva.exported("plans")...); found.Err != nil {
			t.Error(found.Err)
		}
	})
}

// olderRows is a history of the older programs.
const olderRows = `
{"type":"SYSTEM","message":"Rui entrou","timestamp":1600000000.5,"msg_id":"n1_1","lamport_ts":1,"origin_node":"n1"}
{"type":"JOIN","timestamp":1600000001,"msg_id":"n2_1","origin_node":"n2"}
{"type":"CHAT","sender":"Rui","message":"Ol\u00e1 \ud83d\udc4b","timestamp":1600000002,"msg_id":"n1_2","lamport_ts":2,"origin_node":"n1"}
{"type":"READ_CONFIRM","reader":"Bia","ref_msg_id":"n1_2","timestamp":1600000003,"msg_id":"n2_2","origin_node":"n2"}
{"type":"HEARTBEAT"}
{"type":"LEAVE","sender":"Bia","timestamp":1600000004,"msg_id":"n2_3","origin_node":"n2"}
`

func (r *rig) imports(file string, want uint64) chat.Room {
	r.t.Helper()
	room, added, err := r.Import(r.t.Context(), "older", strings.NewReader(file))
	if err != nil || added != want {
		r.t.Fatalf("%d messages were new, want %d: %v", added, want, err)
	}
	return room
}

func TestLegacyImportKeepsSystemLinesAndReadReceipts(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		const want = "* Rui entrou|Rui: Olá 👋|* Bia left"
		n := start(t, loopback(t, "n1"))
		room := n.imports(olderRows, 3)
		n = n.restart()
		n.archiveReads(room.ID, want)
		if readers := must(n.Readers(t.Context(), room.ID))(t); len(readers) != 1 || readers[0].Name != "Bia" || readers[0].UpTo != 2 {
			t.Errorf("the readers are %+v", readers)
		}
		var file strings.Builder
		must(0, transcript.WriteHistory(&file, room, func(each func(chat.Message) error) error { return transcript.Read(t.Context(), n, room.ID, each) }))(t)
		if shape := `[
{"type":"SYSTEM","message":"Rui entrou","timestamp":1600000000.5,"msg_id":"n1_1","lamport_ts":1,"origin_node":"n1","seq_number":1,"leader_id":""},
{"type":"CHAT","sender":"Rui","message":"Ol\u00e1 \ud83d\udc4b","timestamp":1600000002,"msg_id":"n1_2","lamport_ts":2,"origin_node":"n1","seq_number":2,"leader_id":""},
{"type":"SYSTEM","message":"Bia left","timestamp":1600000004,"msg_id":"n2_3","lamport_ts":3,"origin_node":"n2","seq_number":3,"leader_id":""}
]
`; file.String() != shape {
			t.Errorf("in their format it is %s", &file)
		}
		must(0, n.LeaveRoom(t.Context(), room.ID))(t)
		n.archiveReads(n.imports(file.String(), 3).ID, want)
	})
}

func TestConversationsWithSimilarBeginningsImportAsSeparateArchives(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		n := start(t, loopback(t, "n1"))
		laterOn, otherWords := strings.ReplaceAll(olderRows, "16000", "17000"), strings.Replace(olderRows, `Ol\u00e1 \ud83d\udc4b`, "Oi", 1)
		a, b, c := n.imports(olderRows, 3), n.imports(laterOn, 3), n.imports(otherWords, 3)
		more := `{"type":"CHAT","sender":"Rui","message":"Fim","timestamp":1700000009,"msg_id":"n1_3"}`
		if n.imports(olderRows, 0).ID != a.ID || n.imports(laterOn, 0).ID != b.ID || n.imports(otherWords+more, 1).ID != c.ID {
			t.Error("a file went into another archive the second time")
		}
		n.keepsOnly(3, 0)
		n.archiveReads(a.ID, "* Rui entrou|Rui: Olá 👋|* Bia left")
		n.archiveReads(c.ID, "* Rui entrou|Rui: Oi|* Bia left|Rui: Fim")
	})
}

func TestReimportRepairsArchiveStoredByVersion020(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		n := start(t, loopback(t, "n1"))
		meta := storage.Room{ID: ordering.RoomID{1}, Name: "older", State: string(chat.Archived), Mode: ordering.Lamport}
		w := &storage.Write{Room: meta.ID, Meta: &meta}
		for i, object := range strings.Split(strings.TrimSpace(olderRows), "\n") { // as version 0.2.0 stored them
			index, person := uint64(i+1), &ordering.Stamp{Key: [32]byte{1}, ID: fmt.Sprint(i)}
			e := ordering.Seal(ordering.Entry{Room: meta.ID, Origin: ordering.Origin{Device: person.Key}, Seq: index, TS: index, Kind: ordering.LineMessage, Client: person})
			w.Entries = append(w.Entries, storage.Entry{Entry: e, Run: 1, Line: &storage.Line{Sender: "?", Text: "(row)", Readable: true}, Quiet: true, Record: []byte(object)})
			w.Finals = append(w.Finals, linear.Final{ID: e.ID(), Hash: e.Hash(), Fate: linear.Shown, Index: index})
		}
		must(0, n.host.Store.Commit(t.Context(), w))(t)
		n = n.restart()
		n.archiveReads(meta.ID.String(), strings.Repeat("|?: (row)", 6)[1:])
		n.imports(olderRows, 0)
		n.archiveReads(meta.ID.String(), "* Rui entrou|Rui: Olá 👋|* Bia left")
		n.keepsOnly(1, 0)
	})
}
