package api_test

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"tertulia/api"
	"tertulia/api/apitest"
	"tertulia/chat"
)

func TestFileUploadPassesAlbumParameterToDraft(t *testing.T) {
	n := apitest.New()
	var album string
	n.OnSend = func(d chat.Draft) error { album = d.Album; return nil }
	r := httptest.NewRequest(http.MethodPost, filesPath+"?name=a.png&album=trip", strings.NewReader("a"))
	w := httptest.NewRecorder()
	if api.NewHandler(n, slog.New(slog.DiscardHandler)).ServeHTTP(w, r); album != "trip" {
		t.Errorf("the draft has the album %q: %s", album, w.Body)
	}
}
