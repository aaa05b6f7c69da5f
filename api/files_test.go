package api_test

import (
	"io"
	"strings"
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
)

func TestTheAnswerSaysThatAFileWasNotCleaned(t *testing.T) {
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
