package api_test

import (
	"io"
	"log/slog"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tertulia/api"
	"tertulia/api/apitest"
	"tertulia/chat"
)

func TestUploadResponseReportsUnstrippedMetadata(t *testing.T) {
	for uncleaned, end := range map[chat.Uncleaned]string{"": `"id":"n1/1"}`, chat.UncleanedDamaged: `"id":"n1/1","uncleaned":"damaged"}`} {
		n := apitest.New()
		n.Answers.Uncleaned = uncleaned
		c, s := start(t, n)
		o := chat.FileOptions{Uncleaned: new(chat.Uncleaned)}
		if must(c.AddFile(t.Context(), "a.jpg", strings.NewReader("x"), o))(t); *o.Uncleaned != uncleaned {
			t.Errorf("AddFile says %q, want %q", *o.Uncleaned, uncleaned)
		}
		resp := must(httpClient(s, false).Post("http://localhost/v1/rooms/lobby/files?name=a.jpg", "", strings.NewReader("x")))(t)
		if body := must(io.ReadAll(resp.Body))(t); !strings.HasSuffix(string(body), end+"\n") {
			t.Errorf("plain HTTP says %s, want %s", body, end)
		}
		resp.Body.Close()
	}
}

// untouched is the body of a request that nobody may read.
type untouched struct{ t *testing.T }

func (u untouched) Read([]byte) (int, error) {
	u.t.Error("the body is read") // the server says "100 Continue" at the first read
	return 0, io.EOF
}

func TestARequestThatIsTooLargeIsRefusedUnread(t *testing.T) {
	h := api.NewHandler(apitest.New(), slog.New(slog.DiscardHandler))
	for path, want := range map[string]string{"files?name=big.bin": "big.bin is too large", "files": "The file is too large", "messages": "is longer than"} {
		w, r := httptest.NewRecorder(), httptest.NewRequest("POST", "/v1/rooms/lobby/"+path, untouched{t})
		r.ContentLength = 1<<30 + 1
		if path == "files" { // a form may be longer by its fields
			r.Header.Set("Content-Type", multipart)
			r.ContentLength += 1 << 20
		}
		r.Header.Set("Expect", "100-continue")
		if h.ServeHTTP(w, r); w.Code != 400 || !strings.Contains(w.Body.String(), want) {
			t.Errorf("%s: %d %s", path, w.Code, w.Body)
		}
	}
}

func TestAClientDoesNotUploadAFileThatIsTooLarge(t *testing.T) {
	c, _ := start(t, apitest.New())
	f := must(os.Create(filepath.Join(t.TempDir(), "big.bin")))(t)
	defer f.Close()
	if err := f.Truncate(1<<30 + 1); err != nil {
		t.Fatal(err)
	}
	_, err := c.AddFile(t.Context(), "big.bin", f, chat.FileOptions{})
	if at := must(f.Seek(0, io.SeekCurrent))(t); chat.CodeOf(err) != chat.CodeInvalid || at != 0 {
		t.Errorf("after %d bytes: %v", at, err)
	}
}
