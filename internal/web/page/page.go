// Package page embeds and serves the web page for phones. The TypeScript source is in src. `make generate`
// builds the bundle, and `npm run check` checks the source.
package page

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"fmt"
	"io/fs"
	"maps"
	"net/http"
	"path"
	"slices"
	"strconv"
	"strings"
	"sync"

	"tertulia/internal/locale"
)

//go:embed bundle static
var embedded embed.FS

// prefix is the URL path prefix of all versions of the page.
const prefix = "/p/"

// policy is the Content-Security-Policy. The page may load only its own files, and may contact other hosts
// only on the paths of the encrypted channel.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' blob:; media-src blob:; " +
	"connect-src 'self' http://*:*/tertulia/v1/ https://*:*/tertulia/v1/; manifest-src 'self'; worker-src 'self'; " +
	"base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types worker"

// matching lists the files that work only with those of the same version.
var matching = []string{"index.html", "page.js", "chunk.js", "later.js"}

// types maps file extensions to MIME types. It is hard-coded because package mime's results depend on the
// system.
var types = map[string]string{
	".html": "text/html; charset=utf-8",
	".js":   "text/javascript; charset=utf-8",
	".css":  "text/css; charset=utf-8",
	".txt":  "text/plain; charset=utf-8",
	".json": "application/manifest+json",
	".svg":  "image/svg+xml",
	".png":  "image/png",
}

type file struct {
	plain  []byte
	zipped func() []byte
}

func newFile(data []byte) file { return file{data, sync.OnceValue(func() []byte { return zip(data) })} }

// translated returns index.html with the labels of a single language, for each language.
var translated = sync.OnceValue(func() map[locale.Language]file {
	data, _ := embedded.ReadFile("static/index.html") // the file is embedded
	pages := map[locale.Language]file{}
	for _, lang := range locale.Languages() {
		pages[lang] = newFile(withWords(data, lang))
	}
	return pages
})

// indexFor returns index.html in the browser's language, which keeps the first load small. The service worker does not ask
// for text/html, so its offline copy has all languages and still fits after the person changes the language.
func indexFor(r *http.Request) file {
	if strings.Contains(r.Header.Get("Accept"), "text/html") {
		for tag := range strings.SplitSeq(strings.ToLower(r.Header.Get("Accept-Language")), ",") { // browsers sort by preference
			tag, _, _ = strings.Cut(strings.TrimSpace(tag), ";")
			if lang, ok := locale.Find(tag); ok {
				return translated()[lang]
			}
		}
		return translated()[locale.English]
	}
	return site()["index.html"]
}

// site returns the page's files by name. They are prepared on first use.
var site = sync.OnceValue(func() map[string]file {
	files := map[string]file{}
	names, _ := fs.Glob(embedded, "*/*") // the pattern is valid
	for _, name := range names {
		data, _ := embedded.ReadFile(name) // Glob has just found the file
		if path.Ext(name) == ".html" {
			data = withWords(data, locale.Languages()...)
		}
		files[path.Base(name)] = newFile(data)
	}
	return files
})

func zip(data []byte) []byte {
	var out bytes.Buffer
	w, _ := gzip.NewWriterLevel(&out, gzip.BestCompression) // the level is valid, and a buffer does not fail
	_, _ = w.Write(data)
	_ = w.Close()
	return out.Bytes()
}

var version = sync.OnceValue(func() string {
	hash := sha256.New()
	_, _ = fmt.Fprintln(hash, policy)
	for _, name := range slices.Sorted(maps.Keys(site())) {
		_, _ = fmt.Fprintf(hash, "%s %x\n", name, sha256.Sum256(site()[name].plain))
	}
	return hex.EncodeToString(hash.Sum(nil)[:6])
})

// Path returns the URL path of the page. It contains a content hash, so browsers can cache the page forever.
func Path() string { return prefix + version() + "/" }

// worker returns the service worker with the page's path in it. The worker cannot take that from its own URL, because a
// browser keeps asking for it at the path of the version that has registered it.
var worker = sync.OnceValue(func() file {
	return newFile(bytes.Replace(site()["worker.js"].plain, []byte("PAGE_PATH"), []byte(Path()), 1))
})

// Handler serves the page. It redirects the root and the pages of other versions to [Path]. The files that such a page
// loads later are answered with the current ones, so that its service worker is replaced.
func Handler() http.Handler { return http.HandlerFunc(serve) }

func serve(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h.Set("Content-Security-Policy", policy)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Cache-Control", "no-store")
	h.Set("Tertulia-Page", Path())

	dir, name := path.Split(r.URL.Path)
	isPage := name == "" && (dir == "/" || strings.HasPrefix(dir, prefix))
	if isPage {
		name = "index.html"
	}
	f, known := site()[name]
	switch {
	case r.Method != http.MethodGet && r.Method != http.MethodHead:
		h.Set("Allow", "GET, HEAD")
		http.Error(w, "method not allowed", http.StatusMethodNotAllowed)
	case known && dir == Path():
		h.Set("Cache-Control", "max-age=31536000, immutable")
		send(w, r, name, f)
	case isPage:
		http.Redirect(w, r, Path(), http.StatusFound) // the browser keeps the fragment
	case known && strings.HasPrefix(dir, prefix) && !slices.Contains(matching, name):
		send(w, r, name, f)
	default:
		http.NotFound(w, r)
	}
}

func send(w http.ResponseWriter, r *http.Request, name string, f file) {
	h := w.Header()
	h.Set("Content-Type", types[path.Ext(name)])
	h.Set("Vary", "Accept-Encoding")
	if name == "index.html" {
		h.Set("Vary", "Accept-Encoding, Accept, Accept-Language")
		f = indexFor(r)
	}
	if name == "worker.js" {
		h.Set("Service-Worker-Allowed", "/")
		f = worker()
	}
	data := f.plain
	if strings.Contains(r.Header.Get("Accept-Encoding"), "gzip") {
		h.Set("Content-Encoding", "gzip")
		data = f.zipped()
	}
	h.Set("Content-Length", strconv.Itoa(len(data)))
	_, _ = w.Write(data) // fails only if the browser has disconnected
}
