package linkpreview

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"image"
	"image/png"
	"io"
	"net/http"
	"os/exec"
	"strings"
	"sync/atomic"
	"testing"

	"code.dny.dev/ssrf"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/internal/testing/testenv"
)

const site = "http://" + testenv.PublicHost

// serve starts a site on which /page has the given type and body.
func serve(t *testing.T, contentType, page string) *http.ServeMux {
	t.Helper()
	mux := http.NewServeMux()
	mux.HandleFunc("/page", func(w http.ResponseWriter, r *http.Request) {
		if !strings.Contains(r.UserAgent(), "bot") { // as some sites do
			return
		}
		w.Header().Set("Content-Type", contentType)
		io.WriteString(w, page)
	})
	mux.HandleFunc("/photo.png", func(w http.ResponseWriter, _ *http.Request) {
		png.Encode(w, image.NewGray(image.Rect(0, 0, 1200, 630)))
	})
	mux.HandleFunc("/to", func(w http.ResponseWriter, r *http.Request) { http.Redirect(w, r, r.URL.RawQuery, http.StatusFound) })
	testenv.ServePublic(t, mux)
	return mux
}

func TestAPreviewHasThePagesTitleDescriptionAndPicture(t *testing.T) {
	for _, c := range []struct {
		name, contentType, page, title, description string
		picture                                     bool
	}{
		{"Open Graph", "text/html", `<title>Site</title><meta name=description content=plain><META Property="og:title" content="Tom &amp; Jerry">
			<meta content="two
			lines" property="og:description"/><meta property="og:image" content="photo.png">`, "Tom & Jerry", "two lines", true},
		{"plain HTML", "text/html", `<title> A &lt;b&gt; </title><meta name="Description" content="Text"><svg><title>Icon</title></svg>`, "A <b>", "Text", false},
		{"a script with a tag", "text/html", `<script>"<title>no</title>"</script><title>yes</title>`, "yes", "", false},
		{"a missing picture", "text/html", `<title>T</title><meta property="og:image" content="/gone.png">`, "T", "", false},
		{"Latin-1 by the header", "text/html; charset=iso-8859-1", "<title>Reuni\xe3o</title>", "Reunião", "", false},
		{"Shift JIS by a tag", "text/html", "<meta charset=shift_jis><title>\x93\xfa\x96\x7b</title>", "日本", "", false},
		{"late UTF-8", "text/html", strings.Repeat(" ", 2000) + "<title>Reunião</title>", "Reunião", "", false},
		{"a late tag", "text/html", strings.Repeat(" ", 2000) + "<meta charset=koi8-r><title>\xc4\xc1</title>", "да", "", false},
		{"a late header tag", "text/html", strings.Repeat(" ", 2000) + `<meta http-equiv=Content-Type content="text/html; charset=koi8-r">` + "<title>\xc4\xc1</title>", "да", "", false},
		{"escaped twice", "text/html", `<title>Joe&amp;#39;s</title><meta name=description content="a&amp;amp;b ?x&amp;copy=1">`, "Joe's", "a&b ?x&copy=1", false},
		{"an older picture tag", "text/html", `<title>T</title><meta name="twitter:image:src" content="/photo.png">`, "T", "", true},
		{"a long title", "text/html", "<title>" + strings.Repeat("é", 999) + "</title>", strings.Repeat("é", 126) + "…", "", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			serve(t, c.contentType, c.page)
			p, err := Fetch(t.Context(), site+"/to?/page")
			if err != nil || p.URL != site+"/to?/page" || p.Title != c.title || p.Description != c.description || picture.IsPortrait(p.Picture) != c.picture {
				t.Errorf("got %+.80v, %v", p, err)
			}
		})
	}
}

func TestALinkToAPictureShowsThatPicture(t *testing.T) {
	serve(t, "", "")
	if p, err := Fetch(t.Context(), site+"/photo.png"); err != nil || p.Title != "photo.png" || !picture.IsPortrait(p.Picture) {
		t.Errorf("got %+.80v, %v", p, err)
	}
}

func TestNoLocalOrPrivateAddressIsContactedNotEvenByARedirectOrAPicture(t *testing.T) {
	var contacted atomic.Int32
	mux := serve(t, "text/html", `<title>T</title><meta property="og:image" content="http://127.0.0.1/inside">`)
	mux.HandleFunc("/inside", func(w http.ResponseWriter, _ *http.Request) {
		contacted.Add(1)
		io.WriteString(w, "<html><title>Router</title>")
	})
	// All of these are addresses of the test's own network, where the mock answers.
	for _, address := range []string{"192.168.7.1/24", "169.254.7.1/16", "100.64.7.1/24", "11.22.77.1/24"} {
		if out, err := exec.Command("ip", "address", "replace", address, "dev", "cable").CombinedOutput(); err != nil {
			t.Fatal(string(out))
		}
	}
	if p, err := Fetch(t.Context(), site+"/inside"); err != nil || p.Title != "Router" || contacted.Swap(0) != 1 {
		t.Fatalf("the mock does not answer: %v", err)
	}
	for _, host := range []string{"127.0.0.1", "localhost", "0.0.0.0", "[::1]", "[::ffff:127.0.0.1]", "10.75.0.2", "192.168.7.1", "169.254.7.1", "100.64.7.1", "11.22.77.1"} {
		for _, link := range []string{"http://" + host + "/inside", site + "/to?http://" + host + "/inside"} {
			if _, err := Fetch(t.Context(), link); !errors.Is(err, ssrf.ErrProhibitedIP) {
				t.Errorf("%s: %v", link, err)
			}
		}
	}
	if _, err := Fetch(t.Context(), site+":8080/inside"); !errors.Is(err, ssrf.ErrProhibitedPort) {
		t.Errorf("another port: %v", err)
	}
	if p, err := Fetch(t.Context(), site+"/page"); err != nil || p.Picture != nil || contacted.Load() > 0 {
		t.Errorf("%d requests reached a local address; %v", contacted.Load(), err)
	}
}

func TestRedirectsSizeAndTimeAreBounded(t *testing.T) {
	mux := serve(t, "application/pdf", "<title>T</title>")
	var loops atomic.Int32
	mux.HandleFunc("/loop", func(w http.ResponseWriter, r *http.Request) {
		if loops.Add(1); r.Referer() != "" {
			t.Errorf("the site learns of %s", r.Referer())
		}
		http.Redirect(w, r, "/loop", http.StatusFound)
	})
	mux.HandleFunc("/endless", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/html")
		w.Header().Set("Content-Encoding", "gzip")
		packed := gzip.NewWriter(w)
		for _, err := io.WriteString(packed, "<title>Endless</title>"); err == nil; {
			_, err = packed.Write(bytes.Repeat([]byte("<p>"), 1<<14))
			err = errors.Join(err, packed.Flush())
		}
	})
	mux.HandleFunc("/silent", func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() })

	if _, err := Fetch(t.Context(), site+"/loop"); err == nil || loops.Load() != maxRedirects+1 {
		t.Errorf("%d requests in a loop; %v", loops.Load(), err)
	}
	if p, err := Fetch(t.Context(), site+"/endless"); err != nil || p.Title != "Endless" {
		t.Errorf("an endless page: %v", err)
	}
	if _, err := Fetch(t.Context(), site+"/silent"); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("a silent site: %v", err)
	}
	for _, link := range []string{site + "/page", site + "/gone", "file:///page", site + "/to?file:///page", site + "/endless?" + strings.Repeat("x", chat.MaxPreviewURL)} {
		if p, err := Fetch(t.Context(), link); err == nil {
			t.Errorf("%.60s has the preview %q", link, p.Title)
		}
	}
}
