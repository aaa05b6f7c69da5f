package chatexport

import (
	"archive/zip"
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"
	"unicode/utf16"

	"tertulia/chat"
	"tertulia/internal/convert/importstream"
	"tertulia/internal/convert/transcript"
)

// tree is the content of files by their names.
type tree map[string]string

// write puts the files into a new folder, and returns the path of name there.
func (files tree) write(t testing.TB, name string) string {
	t.Helper()
	dir := t.TempDir()
	for file, content := range files {
		file = filepath.Join(dir, file)
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, []byte(content), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	return filepath.Join(dir, name)
}

func (files tree) zipped() string {
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		w, _ := z.Create(name)
		io.WriteString(w, files[name])
	}
	z.Close()
	return b.String()
}

// inside returns the files in a folder.
func (files tree) inside(dir string) tree {
	moved := tree{}
	for name, content := range files {
		moved[dir+"/"+name] = content
	}
	return moved
}

// result is an export as a node would get it.
type result struct {
	chats  []importstream.Conversation
	rows   [][]string  // of each chat, without the times
	times  []time.Time // of all rows
	ids    []string    // of all rows
	report Report
	doubt  *DateAmbiguity
}

func (r result) String() string { return fmt.Sprintf("%q %q %v", r.chats, r.rows, r.times) }

// row writes a message on one line. A system line begins with a star.
func row(m *importstream.Message) (string, error) {
	text := join(" ", m.ID, m.Sender+":", m.Text)
	if m.System {
		text = join(" ", m.ID, "*", m.Text)
	}
	if m.Bot {
		text += " (bot)"
	}
	if m.ReplyTo != "" {
		text += " ↩" + m.ReplyTo
	}
	if m.File == nil {
		return text, nil
	}
	if m.File.Open == nil {
		return text + " [" + m.File.Name + " is missing]", nil
	}
	f, err := m.File.Open()
	if err != nil {
		return "", err
	}
	defer f.Close()
	content, err := io.ReadAll(f)
	return fmt.Sprintf("%s [%s = %s]", text, m.File.Name, content), err
}

func (x *Export) collect(order Order) (r result, err error) {
	defer x.Close()
	if x.format == nil {
		return r, nil
	}
	err = x.format.conversations(order, func(c importstream.Conversation, all messages) error {
		var rows []string
		err := all(func(m importstream.Message) error {
			if r.ids = append(r.ids, m.ID); c.Source == "whatsapp" {
				m.ID = ""
			}
			text, err := row(&m)
			rows, r.times = append(rows, text), append(r.times, m.Time)
			return err
		})
		r.chats, r.rows = append(r.chats, c), append(r.rows, rows)
		return err
	})
	r.report, r.doubt = x.source.report, x.Doubt
	return r, err
}

func tryRead(t testing.TB, path string, order Order) (result, error) {
	x, err := Open(t.Context(), path)
	if err != nil {
		return result{}, err
	}
	return x.collect(order)
}

// read returns what is found under a name among the files.
func (files tree) read(t *testing.T, name string) result {
	t.Helper()
	r, err := tryRead(t, files.write(t, name), "")
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	return r
}

// has checks the name and the rows of a chat.
func (r result) has(t *testing.T, chat int, name string, rows ...string) {
	t.Helper()
	if chat >= len(r.chats) {
		t.Fatalf("there is no chat %d in %v", chat, r)
	}
	if r.chats[chat].Name != name || !slices.Equal(r.rows[chat], rows) {
		t.Errorf("got %q:\n%q\nwant %q:\n%q", r.chats[chat].Name, r.rows[chat], name, rows)
	}
}

// refuses checks that err is a sentence about bad input, with all the words.
func refuses(t *testing.T, what string, err error, words ...string) {
	t.Helper()
	e, ok := errors.AsType[*chat.Error](err)
	if !ok || e.Code != chat.CodeInvalid || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, io.EOF) {
		t.Errorf("%s: got %v, want a refusal", what, err)
		return
	}
	for _, want := range words {
		if !strings.Contains(e.Message+" "+e.Hint, want) {
			t.Errorf("%s: %q, %q lacks %q", what, e.Message, e.Hint, want)
		}
	}
}

func asUTF16(text string, order binary.AppendByteOrder) string {
	var b []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		b = order.AppendUint16(b, unit)
	}
	return string(b)
}

var samples = tree{
	"_chat.txt": "[14/11/2023, 22:13:20] Zoë: Olá 🌱\nand more\n[14/11/2023, 22:14:20] Bob: 你好\n",
	"result.json": `{"name": "Garden", "id": 7, "messages": [
		{"id": 1, "type": "message", "date_unixtime": "1700000000", "from": "Zoë", "text": "Olá 🌱"}]}` + "\n",
	"2023-11-14.json": "[\n" + `{"user": "U1", "text": "Olá 🌱", "ts": "1700000000.000100", "user_profile": {"real_name": "Zoë"}}` + "\n]\n",
}

func TestExportParsesIdenticallyInEveryEncodingAndContainer(t *testing.T) {
	for name, text := range samples {
		file := "garden/" + name
		want := tree{file: text}.read(t, file).String()
		if !strings.Contains(want, "Zoë: Olá 🌱") {
			t.Fatal(want)
		}
		crlf := strings.ReplaceAll(text, "\n", "\r\n")
		for i, saved := range []string{
			"\ufeff" + text, crlf, strings.ReplaceAll(text, "\n", "\r"), strings.TrimSpace(text), "\n\n" + text + "\n\n",
			asUTF16("\ufeff"+crlf, binary.LittleEndian), asUTF16("\ufeff"+text, binary.BigEndian), asUTF16(text, binary.LittleEndian),
		} {
			if got := (tree{file: saved}).read(t, file).String(); got != want {
				t.Errorf("%s, encoding %d: got %s, want %s", name, i, got, want)
			}
		}
		byMac := tree{file: text, "__MACOSX/garden/._" + name: "\x00\x05", "garden/.DS_Store": "\x00"}
		for place, files := range map[string]tree{
			"garden":     {file: text},
			"garden.zip": {"garden.zip": tree{name: text}.zipped()},
			"mac.zip":    {"mac.zip": byMac.zipped()},
			"no ending":  {"no ending": byMac.inside("outer").zipped()},
		} {
			if got := files.read(t, place).String(); got != want {
				t.Errorf("%s in %s: got %s, want %s", name, place, got, want)
			}
		}
		x, err := OpenStream(t.Context(), strings.NewReader(byMac.zipped()))
		if err != nil {
			t.Fatal(err)
		}
		if got, err := x.collect(""); err != nil || got.String() != want {
			t.Errorf("%s in a pipe: got %s, %v, want %s", name, got, err, want)
		}
	}
}

func TestTemporaryCopyOfPipedExportIsRemoved(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	for _, text := range []string{samples["_chat.txt"], "nonsense"} {
		if x, err := OpenStream(t.Context(), strings.NewReader(text)); err == nil {
			x.Close()
		}
		if left, _ := os.ReadDir(dir); len(left) > 0 {
			t.Errorf("%q leaves %v", text, left)
		}
	}
}

func TestUnsupportedInputIsRefusedWithFormatAdvice(t *testing.T) {
	written := func(f transcript.Format) string {
		var b strings.Builder
		w, err := transcript.NewWriter(&b, f, "Lobby", transcript.Words{
			Day: time.Time.String, Escape: strings.TrimSpace, Tell: func(*chat.Message) transcript.MessageText { return transcript.MessageText{Name: "Bob", Text: "hi"} },
		})
		if err != nil || w.Add(chat.Message{Time: time.Unix(1700000000, 0)}) != nil {
			t.Fatal("no transcript", err)
		}
		return b.String()
	}
	files := tree{
		"object.json": `{"name":"not a chat"}`, "numbers.json": "[1, 2]", "people.json": `[{"id": "U1", "name": "ana"}]`, "word.json": `"chat"`,
		"messenger.json": `{"participants": [], "messages": [{"sender_name": "Ana", "timestamp_ms": 1700000000000}]}`, "chats.json": `{"chats": 3}`,
		"photo.jpg": "\xff\xd8\xff\xe0\x00\x10JFIF", "table.csv": "a,b\n1,2\n", "server.log": "2023-11-14 10:00:00 - started\n",
		"app.log": "2023-11-14 15:05:01 - main: started\n", "site.log": "[2023-11-14 15:05:01] INFO: started\n[2023-11-14 15:05:02] site.ERROR: failed\n",
		"photos.zip": tree{"a.jpg": "x", "b.txt": "y"}.zipped(), "empty.zip": tree{}.zipped(), "holiday/a.jpg": "x",
		"lobby.txt": written(transcript.Text), "lobby.html": written(transcript.Page), "list.txt": "milk\neggs\n", "shop.html": "<!doctype html><title>Shop</title>",
		"pages/messages.html": `<!DOCTYPE html><body><div class="page_wrap">`,
	}
	dir := files.write(t, "")
	advice := map[string]string{"lobby.txt": "as json", "lobby.html": "as json", "list.txt": "not a chat export", "shop.html": "not a chat export", "pages": "in JSON format", "pages/messages.html": "in JSON format"}
	for _, name := range append(slices.Collect(maps.Keys(files)), "holiday", "pages") {
		_, err := Open(t.Context(), filepath.Join(dir, name))
		refuses(t, name, err, "WhatsApp", "Telegram", "Slack", "jsonl", advice[name])
	}
	if _, err := Open(t.Context(), filepath.Join(dir, "none")); !errors.Is(err, fs.ErrNotExist) {
		t.Error(err)
	}
}

func TestADamagedExportIsRefusedBeforeAnythingIsImported(t *testing.T) {
	const first = `{"id": 1, "date_unixtime": "1700000000", "text": "a"}`
	long := strings.Repeat("a", 2*maxRowBytes)
	for _, c := range []struct{ content, want string }{
		{"", "empty"},
		{"[]", "no messages"},
		{`{"messages": [` + first, "incomplete"},
		{`{"messages": [` + first + ",\n{\n\"id\": 2\n\"text\": 3}]}", "invalid JSON on line 4"},
		{`{"messages": [` + first + "]}\n\n{}", "invalid JSON on line 3"},
		{`{"messages": [` + first + ",\n" + `{"id": 2, "date": "yesterday"}]}`, "line 2"},
		{`{"messages": [` + first + ",\n" + `{"text": "caf` + "\xe9" + `"}]}`, "Line 2 is not UTF-8"},
		{`{"messages": [` + first + ",\n" + `{"text": "\ud83c"}]}`, "incomplete Unicode character"},
		{`{"messages": [` + first + ",\n" + `{"text": "` + long + `"}]}`, "larger than 1 MB on line 2"},
		{`[{"ts": "1700000000.1"},` + "\n" + `{"ts": "1700000000.2", "text": "` + long + `"}]`, "larger than 1 MB on line 2"},
		{`[{"ts": "1700000000.1"}, {"ts": "NaN"}]`, "not a message"},
		{"14/11/2023, 22:13 - Ana: a\n14/11/2023, 22:14 - Jos\xe9: b\n", "Line 2 is not UTF-8"},
		{"14/11/2023, 22:13 - Ana: a\n14/11/2023, 22:14 - Bob: " + long, "larger than 1 MB on line 2"},
		{samples.zipped()[:100], "incomplete"},
	} {
		_, err := Open(t.Context(), tree{"export": c.content}.write(t, "export"))
		refuses(t, c.content[:min(len(c.content), 100)], err, c.want)
	}
}

func TestMultipleExportsAreRefusedAndListedInError(t *testing.T) {
	whatsApp, telegram, day := samples["_chat.txt"], samples["result.json"], samples["2023-11-14.json"]
	for want, files := range map[string]tree{
		"a.txt, b.json": {"a.txt": whatsApp, "b.json": telegram},
		"WhatsApp Chat - B.zip, WhatsApp Chat with A.txt, result.json": {"result.json": telegram, "WhatsApp Chat with A.txt": whatsApp, "WhatsApp Chat - B.zip": tree{"_chat.txt": whatsApp}.zipped()},
		"a/result.json, b/result.json":                                 {"a/result.json": telegram, "b/result.json": telegram},
		"_chat.txt, work":                                              {"_chat.txt": whatsApp, "work/general/2023-11-14.json": day},
		"work, work/result.json":                                       {"work/result.json": telegram, "work/general/2023-11-14.json": day},
	} {
		for _, path := range []string{files.write(t, ""), tree{"a.zip": files.zipped()}.write(t, "a.zip")} {
			_, err := Open(t.Context(), path)
			refuses(t, want, err, "Several exports were found: "+want+".")
		}
	}
	_, err := Open(t.Context(), tree{"a.zip": tree{"result.json": telegram}.zipped(), "b.txt": whatsApp, "photos.zip": tree{"a.jpg": "x"}.zipped()}.write(t, ""))
	refuses(t, "zips of any name", err, ": a.zip, b.txt.")
}

func TestExportFileAttachedInsideChatIsNotImportedAsAnotherChat(t *testing.T) {
	whatsApp, telegram, day := samples["_chat.txt"], samples["result.json"], samples["2023-11-14.json"]
	sending := whatsApp
	for _, name := range []string{"result.json", "WhatsApp Chat with A.txt", "WhatsApp Chat - B.zip", "_chat.txt"} {
		sending += "[14/11/2023, 22:15:00] Bob: <attached: " + name + ">\n"
	}
	for want, files := range map[string]tree{
		"Zoë, Bob": {"_chat.txt": sending, "result.json": telegram, "WhatsApp Chat with A.txt": whatsApp, "WhatsApp Chat - B.zip": samples.zipped()},
		"Garden":   {"result.json": telegram, "files/_chat.txt": whatsApp, "chats/chat_1/files/a.json": telegram},
		"general":  {"channels.json": `[{"id": "C1", "name": "general"}]`, "general/2023-11-14.json": day, "general/a.txt": whatsApp, "__uploads/F1/result.json": telegram},
	} {
		for _, r := range []result{files.read(t, ""), tree{"a.zip": files.zipped()}.read(t, "a.zip"), tree{"a.zip": files.zipped()}.read(t, "")} {
			if len(r.chats) != 1 || r.chats[0].Name != want {
				t.Errorf("got %v, want %s", r.chats, want)
			}
		}
	}
}

// claiming returns a zip whose entries have the content, and claim the sizes.
func claiming(content string, flags uint16, sizes ...uint64) string {
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for i, size := range sizes {
		w, _ := z.CreateRaw(&zip.FileHeader{
			Name: strings.Repeat("x", i) + "_chat.txt", Flags: flags, CRC32: crc32.ChecksumIEEE([]byte(content)),
			CompressedSize64: uint64(len(content)), UncompressedSize64: size,
		})
		io.WriteString(w, content)
	}
	z.Close()
	return b.String()
}

func TestZipOverSizeOrEntryLimitsIsRefused(t *testing.T) {
	text := strings.Repeat(samples["_chat.txt"], 1000)
	var many bytes.Buffer
	z := zip.NewWriter(&many)
	for range maxEntries + 1 {
		z.CreateRaw(&zip.FileHeader{Name: "a"})
	}
	z.Close()
	for _, c := range []struct{ name, content, want string }{
		{"one large entry", claiming(text, 0, 2<<30), "unpacks to more than 1 GB"},
		{"many entries that are large together", claiming(text, 0, 1<<29, 1<<29, 1<<29), "unpacks to more than 1 GB"},
		{"sizes that overflow", claiming(text, 0, 5, 1<<64-2), "unpacks to more than 1 GB"},
		{"more than it claims", claiming(text, 0, 30_000), "damaged"},
		{"less than it claims", claiming(text, 0, 300_000), "damaged"},
		{"a password", claiming(text, 1, uint64(len(text))), "password"},
		{"too many entries", many.String(), "too many files"},
	} {
		_, err := Open(t.Context(), tree{"a.zip": c.content}.write(t, "a.zip"))
		refuses(t, c.name, err, c.want)
	}

	again := tree{"_chat.txt": strings.Repeat("14/11/2023, 22:13 - Ana: a.jpg (file attached)\n", 3), "a.jpg": "12345"}
	x, err := Open(t.Context(), tree{"a.zip": again.zipped()}.write(t, "a.zip"))
	if err != nil {
		t.Fatal(err)
	}
	x.source.maxAttachedBytes = 14
	_, err = x.collect("")
	refuses(t, "a file that is named again and again", err, "unpacks to more")
}

func TestAttachmentPathsCannotEscapeExport(t *testing.T) {
	dir := tree{"secret": "secret", "export/files/ok": "fine"}.write(t, "")
	if err := errors.Join(os.Symlink(filepath.Join(dir, "secret"), filepath.Join(dir, "export", "link")), os.Symlink("..", filepath.Join(dir, "export", "up"))); err != nil {
		t.Fatal(err)
	}
	var rows []string
	for _, name := range []string{"../secret", "files/../../secret", `..\secret`, filepath.Join(dir, "secret"), "link", "up/secret", "files", `files\ok`} {
		rows = append(rows, fmt.Sprintf(`{"date_unixtime": 1700000000, "from": "Ana", "file_name": "f", "file": %q}`, name))
	}
	export := `{"name": "Garden", "messages": [` + strings.Join(rows, ",") + `]}`
	if err := os.WriteFile(filepath.Join(dir, "export", "result.json"), []byte(export), 0o600); err != nil {
		t.Fatal(err)
	}
	inZip := tree{"a.zip": tree{"export/result.json": export, "export/files/ok": "fine"}.zipped(), "secret": "secret"}
	for _, path := range []string{filepath.Join(dir, "export"), filepath.Join(dir, "export", "result.json"), inZip.write(t, "a.zip")} {
		r, err := tryRead(t, path, "")
		if err != nil || r.report.Missing != 7 {
			t.Fatal(r.report, err)
		}
		r.has(t, 0, "Garden", append(slices.Repeat([]string{"Ana: [f is missing]"}, 7), "Ana: [f = fine]")...)
	}
}

func TestWhatsAppAndSlackAttachmentNamesCannotContainPaths(t *testing.T) {
	tree{"_chat.txt": "14/11/2023, 22:13 - Ana: taxes/a.pdf (file attached)\n", "taxes/a.pdf": "secret"}.read(t, "").has(t, 0, "Ana", "Ana: [taxes/a.pdf is missing]")
	const day = `[{"ts": "1700000000", "user": "U1", "files": [{"id": "..", "name": "a"}, {"id": "F", "name": "../../a"}]}]`
	tree{"users.json": "[]", "general/2023-11-14.json": day, "a": "secret"}.read(t, "general").
		has(t, 0, "general", "1700000000 U1: [a is missing]", "1700000000/2 U1: [../../a is missing]")
}

func TestOversizedAttachmentIsSkippedAndCounted(t *testing.T) {
	path := tree{"_chat.txt": "14/11/2023, 22:13 - Ana: a.mp4 (file attached)\n", "a.mp4": ""}.write(t, "")
	if err := os.Truncate(filepath.Join(path, "a.mp4"), maxFileBytes+1); err != nil {
		t.Fatal(err)
	}
	r, err := tryRead(t, path, "")
	if err != nil || r.report.TooLarge != 1 || r.report.Missing != 0 {
		t.Fatal(r.report, err)
	}
	r.has(t, 0, "Ana", "Ana: [a.mp4 is missing]")
}

// node notes what it is given, and refuses the archive called "full".
type node struct{ got []string }

var errFull = chat.Errorf(chat.CodeDisk, "The disk is full.")

func (n *node) Import(_ context.Context, name string, file io.Reader) (chat.Room, uint64, error) {
	if name == "full" {
		return chat.Room{}, 0, errFull
	}
	b, err := io.ReadAll(file)
	n.got = append(n.got, string(b))
	return chat.Room{Name: name}, 1, err
}

func importInto(t *testing.T, n *node, path string) (Report, error) {
	t.Helper()
	x, err := Open(t.Context(), path)
	if err != nil {
		t.Fatal(err)
	}
	defer x.Close()
	return x.Import(t.Context(), n, "")
}

func TestNativeAndLegacyExportsArePassedToNodeUnchanged(t *testing.T) {
	for _, text := range []string{
		`[{"type": "SYSTEM", "message": "Ana entrou no chat", "timestamp": 1700000000.1}]`,
		`{"type":"chat","sender":"Ana","message":"hi","msg_id":"a"}` + "\n" + `{"type":"chat"}`,
		`[{"sender": "Ana", "message": "` + strings.Repeat("a", 2*maxRowBytes) + `"}]`,
	} {
		files := tree{"lobby.json": text}
		for _, path := range []string{files.write(t, "lobby.json"), tree{"a.zip": files.zipped()}.write(t, "a.zip")} {
			var n node
			if report, err := importInto(t, &n, path); err != nil || report.Archives[0].Room.Name != "lobby" || !slices.Equal(n.got, []string{text}) {
				t.Errorf("%.80s: %v, %v", text, report, err)
			}
		}
	}
}

func TestNativeExportWithFilesFolderUsesImportStream(t *testing.T) {
	files := tree{"lobby.jsonl": `{"type":"chat","sender":"Ana","message":"hi","timestamp":1700000000,"msg_id":"a"}`, "lobby_files/other.json": samples["result.json"]}
	for _, path := range []string{files.write(t, ""), tree{"a.zip": files.zipped()}.write(t, "a.zip")} {
		var n node
		if _, err := importInto(t, &n, path); err != nil || len(n.got) != 1 || !strings.HasPrefix(n.got[0], "tertulia feed") {
			t.Errorf("the node got %q, %v; want the stream that can carry files", n.got, err)
		}
	}
}

func TestFailedImportReportsArchivesCompletedSoFar(t *testing.T) {
	day := samples["2023-11-14.json"]
	report, err := importInto(t, new(node), tree{"a/2023-11-14.json": day, "full/2023-11-14.json": day, "z/2023-11-14.json": day}.write(t, ""))
	if !errors.Is(err, errFull) || len(report.Archives) != 1 || report.Archives[0].Room.Name != "a" {
		t.Error(report, err)
	}
	_, err = importInto(t, new(node), tree{"result.json": `{"name": "Garden", "messages": []}`}.write(t, ""))
	refuses(t, "no messages", err, "no messages")
}

// long returns an export of each format with n messages.
func long(n int) tree {
	var whatsApp, telegram, slack strings.Builder
	for i := range n {
		at, comma := 1_700_000_000+int64(i)*7, strings.Repeat(",", min(i, 1))
		fmt.Fprintf(&whatsApp, "[%s] Ana %d: message number %d\n", time.Unix(at, 0).UTC().Format("02/01/2006, 15:04:05"), i%9, i)
		fmt.Fprintf(&telegram, `%s{"id":%d,"type":"message","date_unixtime":"%d","from":"Ana %d","text":"message number %d"}`+"\n", comma, i, at, i%9, i)
		fmt.Fprintf(&slack, `%s{"type":"message","ts":"%d.000100","user":"U%d","text":"message number %d"}`+"\n", comma, at, i%9, i)
	}
	return tree{"_chat.txt": whatsApp.String(), "result.json": `{"messages":[` + telegram.String() + `],"id":1}`, "day.json": "[" + slack.String() + "]"}
}

func TestMemoryDoesNotGrowWithTheMessages(t *testing.T) {
	const rows, mostBytes = 24_000, 2 << 20 // all rows would take twice that
	heap := func() int64 {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return int64(m.HeapAlloc)
	}
	dir := long(rows).write(t, "")
	for name := range long(0) {
		before, seen := heap(), 0
		x, err := Open(t.Context(), filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		err = x.format.conversations("", func(_ importstream.Conversation, all messages) error {
			return all(func(importstream.Message) error {
				if seen++; seen%(rows/2) == 0 && heap()-before > mostBytes {
					return fmt.Errorf("%d bytes are in use", heap()-before)
				}
				return nil
			})
		})
		if x.Close(); err != nil || seen != rows {
			t.Errorf("%s, after %d messages: %v", name, seen, err)
		}
	}
}

func BenchmarkReading100000Messages(b *testing.B) {
	dir := long(100_000).write(b, "")
	for name := range long(0) {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if _, err := tryRead(b, filepath.Join(dir, name), ""); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}

// fuzz checks that a file of any content is read as text with times, or refused with a sentence.
func fuzz(f *testing.F, name string, seeds ...string) {
	for _, seed := range seeds {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, content string) {
		s := &source{ctx: t.Context(), name: "garden", files: fstest.MapFS{name: {Data: []byte(content)}}, maxAttachedBytes: 1 << 20}
		s, found, err := s.unzipped(name)
		var x *Export
		if err == nil {
			x, err = examine(s, found)
		}
		var r result
		if err == nil {
			r, err = x.collect("")
		}
		if err != nil {
			refuses(t, "the file", err)
			return
		}
		if slices.ContainsFunc(r.times, time.Time.IsZero) {
			t.Errorf("a message has no time: %v", r)
		}
	})
}

func FuzzZip(f *testing.F) { fuzz(f, "a.zip", samples.zipped(), workspace.zipped()) }
