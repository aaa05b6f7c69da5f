package dbfile

import (
	"net/url"
	"strings"
	"testing"
)

func TestURIHasNoSlashBeforeDriveLetter(t *testing.T) {
	if uri := (File{Path: "C:/Users/Ana #1/tertulia.db"}).uri(url.Values{}); !strings.HasPrefix(uri, "file:C:/Users/Ana%20%231/tertulia.db?") {
		t.Error(uri)
	}
}
