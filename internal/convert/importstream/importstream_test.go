package importstream

import (
	"bytes"
	"context"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"tertulia/chat"
)

// recorder keeps what it is given. An old one refuses all but JSON, as version 0.2.0 does.
type recorder struct {
	old bool
	got []byte
}

func (n *recorder) Import(_ context.Context, _ string, file io.Reader) (_ chat.Room, _ uint64, err error) {
	if n.got, err = io.ReadAll(file); n.old && !bytes.HasPrefix(n.got, []byte("{")) {
		err = &chat.Error{Code: chat.CodeInvalid, Message: "This is not the history of a room."}
	}
	return chat.Room{}, 0, err
}

func twoMessages(yield func(Message, error) bool) {
	open := func() (io.ReadCloser, error) { return io.NopCloser(strings.NewReader("+0\nend\n")), nil }
	_ = yield(Message{Sender: "Ana", Text: "a\nb", Time: time.Unix(60, 0), File: &File{"f", open}}, nil) && yield(Message{Text: "c", System: true}, nil)
}

func stream(t testing.TB) []byte {
	var n recorder
	if _, _, err := Import(t.Context(), &n, Conversation{}, twoMessages); err != nil {
		t.Fatal(err)
	}
	return n.got
}

// read returns the texts of a stream, each with its file.
func read(stream []byte) (all string, _ error) {
	r := NewReader(bytes.NewReader(stream))
	for line, err := range r.Lines {
		var content []byte
		if err == nil && r.File() != nil {
			content, err = io.ReadAll(r.File())
		}
		if err != nil {
			return all, err
		}
		all += line.Message + "(" + string(content) + ")"
	}
	return all, nil
}

func TestTruncatedStreamIsRejected(t *testing.T) {
	whole := stream(t)
	if all, err := read(whole); err != nil || all != "a\nb(+0\nend\n)c()" {
		t.Errorf("it reads %q: %v", all, err)
	}
	for size := range whole {
		if _, err := read(whole[:size]); chat.CodeOf(err) != chat.CodeInvalid {
			t.Errorf("cut after %d bytes: %v", size, err)
		}
	}
}

func TestOldNodeFailsImportButGetsExportWithoutFiles(t *testing.T) {
	n := &recorder{old: true}
	if _, _, err := Import(t.Context(), n, Conversation{}, twoMessages); !errors.Is(err, errOldNode) {
		t.Errorf("a conversation: %v", err)
	}
	const export = `{"type":"chat","message":"hi"}`
	files := fstest.MapFS{"a.json": {Data: []byte(export)}, "a_files/b": {}}
	if _, _, err := ImportFile(t.Context(), n, files, "a.json"); err != nil || string(n.got) != export {
		t.Errorf("an export arrives as %q: %v", n.got, err)
	}
}

func FuzzReader(f *testing.F) {
	f.Add(stream(f))
	f.Fuzz(func(t *testing.T, stream []byte) {
		if _, err := read(stream); err != nil && chat.CodeOf(err) != chat.CodeInvalid {
			t.Fatalf("an error that is not for people: %v", err)
		}
	})
}
