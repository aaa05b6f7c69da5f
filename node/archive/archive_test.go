package archive

import (
	"bytes"
	"errors"
	"io"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"

	"tertulia/chat"
)

// earlier is a file as the earlier programs wrote it.
const earlier = `[
  {"type": "CHAT", "sender": "Ana", "message": "ol\u00e1", "timestamp": 1734567890.25, "msg_id": "a-1", "lamport_ts": 1, "origin_node": "node1"},
  {"type": "CHAT", "sender": "José", "message": "oi 👋", "timestamp": 1734567891, "msg_id": "b-1", "seq_number": 2, "leader_id": null}
]
`

func read(file string) (all []Record, err error) {
	for line, err := range Read(strings.NewReader(file)) {
		if err != nil {
			return all, err
		}
		all = append(all, line.Record)
	}
	return all, nil
}

func in(t *testing.T, e encoding.Encoding, text string) string {
	t.Helper()
	s, err := e.NewEncoder().String(text)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestArchiveIsReadInAnyEncodingLineEndingAndLayout(t *testing.T) {
	lines := strings.NewReplacer("[\n", "", "]\n", "", "},\n", "}\n").Replace(earlier)
	for name, file := range map[string]string{
		"as it was written":        earlier,
		"with a byte-order mark":   "\ufeff" + earlier,
		"with lines of Windows":    strings.ReplaceAll(earlier, "\n", "\r\n"),
		"UTF-16 of Windows":        in(t, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), earlier),
		"UTF-16, high byte first":  in(t, unicode.UTF16(unicode.BigEndian, unicode.UseBOM), earlier),
		"UTF-16 without a mark":    in(t, unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), earlier),
		"UTF-16BE without a mark":  in(t, unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM), earlier),
		"an object a line":         lines,
		"without the last newline": strings.TrimSpace(earlier),
		"behind empty lines":       "\n \n" + earlier,
	} {
		all, err := read(file)
		if err != nil || len(all) != 2 || all[0].Message != "olá" || all[1].Sender != "José" || all[1].Message != "oi 👋" || all[0].Timestamp != 1734567890.25 {
			t.Errorf("%s: read %+v, %v", name, all, err)
		}
	}
}

func TestParseErrorsIncludeLineNumber(t *testing.T) {
	for _, k := range []struct{ file, want string }{
		{"", "The file is empty."},
		{"hello", "not the history of a room"},
		{strings.Replace(earlier, `1734567891`, `"noon"`, 1), `Message 2 (line 3) has a value of the wrong type (string) in the field "timestamp"`},
		{strings.Replace(earlier, `"José"`, "\"Jos\xe9\"", 1), "Line 3 is not UTF-8"},
		{strings.Replace(earlier, `José`, `Jos\ud83d`, 1), "Message 2 (line 3) contains an incomplete Unicode character"},
		{strings.Replace(earlier, `"msg_id": "b-1"`, `"msg_id" "b-1"`, 1), "Line 3 is not valid JSON"},
		{earlier[:len(earlier)-3], "ends unexpectedly after message 2 (line 3)"},
		{earlier[:250], "ends unexpectedly after message 1 (line 2)"},
		{strings.Replace(earlier, "}\n]", "},\n1]", 1), "Message 3 (line 4) is not a valid message"},
		{strings.Replace(earlier, "}\n]", "},\n{}]", 1), "Message 3 (line 4) is not a valid message"},
		{`{"type":"CHAT","message":"a"}]`, "Line 1 is not valid JSON"},
		{`{"type":"CHAT","message":"a"}` + "\n\xe9", "Line 2 is not UTF-8"},
		{earlier + earlier, "more data after the end"},
	} {
		_, err := read(k.file)
		told, ok := errors.AsType[*chat.Error](err)
		if !ok || !strings.Contains(told.Message+" "+told.Hint, k.want) {
			t.Errorf("%.40q: %v, want %q", k.file, err, k.want)
		}
	}
}

func TestRecordDigestIgnoresJSONFormatting(t *testing.T) {
	b, err := Record{Type: Chat, Sender: "Ana", Message: "<oi> é 👋\n", Timestamp: Seconds(1734567890123), ID: "x/1", Late: true}.Encode()
	if err != nil {
		t.Fatal(err)
	}
	all, err := read(string(b))
	if err != nil || all[0].Digest == "" {
		t.Fatalf("%s: %v", b, err)
	}
	other := `{ "digest": "", "late":true, "msg_id":"x\/1", "timestamp":1734567890.123,
		"message":"\u003coi> \u00e9 \ud83d\udc4b\n", "type" : "chat", "sender":"Ana"}`
	if got, err := DigestOf([]byte(other)); err != nil || got != all[0].Digest {
		t.Errorf("digest %s, want %s (%v)", got, all[0].Digest, err)
	}
	if got, err := DigestOf([]byte(strings.Replace(other, "true", "false", 1))); err != nil || got == all[0].Digest {
		t.Errorf("another object has the same digest (%v)", err)
	}
}

func TestUnknownFormatErrorListsSupportedFormats(t *testing.T) {
	for _, file := range []string{
		`{"name":"shopping"}`, `{}`, `[1]`, `[null]`, `[[]]`, `{"type":"module","name":"app"}`, `{"type":"error","message":"no"}`,
		`{"message":{"a":1}}`, `{"name":"Family","type":"private_group","id":7,"messages":[{"id":1`,
		`[{"type":"message","user":"U1","text":"hi","ts":"1699999999.000200"}]`,
		"[14/11/23, 09:15:02] Ana: hi", "[Intro]\nla la", "PK\x03\x04\x00", "\xff\xd8\xff\xe0",
	} {
		_, err := read(file)
		if told, ok := errors.AsType[*chat.Error](err); !ok || told.Code != chat.CodeInvalid || !strings.Contains(told.Hint, "WhatsApp") {
			t.Errorf("%q: %v", file, err)
		}
	}
}

func TestAHugeRowIsRefusedBeforeItIsRead(t *testing.T) {
	text := strings.NewReader(strings.Repeat(`a\"`, 7<<20))
	var last error
	for _, last = range Read(io.MultiReader(strings.NewReader(strings.TrimSuffix(earlier, "\n]\n")+",\n"+`{"type":"CHAT","message":"`), text)) {
	}
	if last == nil || !strings.Contains(last.Error(), "Message 3 (after line 3) is larger than 1 MB") || text.Len() < 19<<20 {
		t.Errorf("%v, with %d bytes left", last, text.Len())
	}
	longest := `{"type":"CHAT","message":"` + strings.Repeat(`\u0001`, chat.MaxTextBytes-1) + `\\","runs":["` + strings.Repeat(strings.Repeat("AAAA", 90_000)+`","`, 4) + `"]}`
	if all, err := read(longest); err != nil || all[0].CheckLimits(1) != nil {
		t.Errorf("the longest text, with large runs: %v", err)
	}
}

func FuzzRead(f *testing.F) {
	f.Add([]byte(earlier))
	f.Add([]byte("\xff\xfe[\x00]\x00"))
	f.Add([]byte(`{"type":"chat","timestamp":1,"msg_id":"0","conversation_key":"k","file_name":"a","signed":"AAAA"} {"type":"JOIN"}`))
	f.Fuzz(func(t *testing.T, file []byte) {
		for line, err := range Read(bytes.NewReader(file)) {
			if err != nil {
				if chat.CodeOf(err) != chat.CodeInvalid {
					t.Fatalf("an error that is not for people: %v", err)
				}
				return
			}
			if again, err := Decode(line.Object); err != nil || again.Message != line.Message || bytes.Contains(line.Object, []byte("\n")) {
				t.Fatalf("%q does not read the same again: %v", line.Object, err)
			}
			if line.FileIn(); line.EntryOf(line.ID).Seq == 0 {
				t.Fatalf("%q has no number", line.ID)
			}
		}
	})
}
