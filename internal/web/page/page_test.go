package page

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"io"
	"io/fs"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"tertulia/internal/locale"
	"tertulia/internal/view/cardview"
)

func get(path, encoding string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(http.MethodGet, path, nil)
	r.Header.Set("Accept-Encoding", encoding)
	w := httptest.NewRecorder()
	Handler().ServeHTTP(w, r)
	return w
}

// navigate requests the page as the address bar of a browser does.
func navigate(languages, encoding string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(http.MethodGet, Path(), nil)
	r.Header = http.Header{"Accept": {"text/html,*/*;q=0.8"}, "Accept-Language": {languages}, "Accept-Encoding": {encoding}}
	w := httptest.NewRecorder()
	Handler().ServeHTTP(w, r)
	return w
}

// source returns all that is in src.
func source(t *testing.T) string {
	t.Helper()
	var all []byte
	src := os.DirFS("src")
	err := fs.WalkDir(src, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		data, err := fs.ReadFile(src, name)
		all = append(all, data...)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return string(all)
}

func TestRootAndOldVersionsRedirectToCurrentPage(t *testing.T) {
	for _, path := range []string{"/", prefix + "000000000000/"} {
		w := get(path, "")
		if w.Code != http.StatusFound || w.Header().Get("Location") != Path() || w.Header().Get("Cache-Control") != "no-store" {
			t.Errorf("%s: status %d, %v", path, w.Code, w.Header())
		}
	}
	for _, path := range []string{"/page.js", prefix + "000000000000/page.js", Path() + "page.go", "/other/"} {
		if w := get(path, ""); w.Code != http.StatusNotFound || w.Header().Get("Cache-Control") != "no-store" {
			t.Errorf("%s: status %d, %v", path, w.Code, w.Header())
		}
	}
}

func TestOldVersionsServiceWorkerURLServesCurrentWorker(t *testing.T) {
	w := get(prefix+"000000000000/worker.js", "")
	h := w.Header()
	if !strings.Contains(w.Body.String(), Path()) || h.Get("Cache-Control") != "no-store" || h.Get("Service-Worker-Allowed") != "/" {
		t.Errorf("status %d, %v", w.Code, h)
	}
}

func TestStaticFilesHaveContentTypeCSPAndImmutableCaching(t *testing.T) {
	for name, f := range site() {
		w := get(Path()+name, "gzip, br")
		if name == "worker.js" {
			f = worker()
		}
		h := w.Header()
		if h.Get("Content-Type") == "" || !strings.Contains(h.Get("Cache-Control"), "immutable") ||
			!strings.HasPrefix(h.Get("Content-Security-Policy"), "default-src 'none'") || h.Get("X-Content-Type-Options") != "nosniff" {
			t.Errorf("%s has the headers %v", name, h)
		}
		unzipped, err := gzip.NewReader(w.Body)
		if err != nil {
			t.Fatal(err)
		}
		if data, err := io.ReadAll(unzipped); err != nil || !bytes.Equal(data, f.plain) || !bytes.Equal(get(Path()+name, "").Body.Bytes(), f.plain) {
			t.Errorf("%s arrives changed: %v", name, err)
		}
	}
}

func TestTheFirstLoadIsUnder85kB(t *testing.T) {
	size := 0
	for _, lang := range locale.Languages() {
		size = max(size, navigate(string(lang), "gzip").Body.Len())
	}
	for _, named := range regexp.MustCompile(`(?:src|rel="(?:icon|stylesheet|modulepreload)" href)="([^"]+)"`).FindAllStringSubmatch(get(Path(), "").Body.String(), -1) {
		w := get(Path()+named[1], "gzip")
		if w.Code != http.StatusOK {
			t.Errorf("%s: status %d", named[1], w.Code)
		}
		size += w.Body.Len()
	}
	t.Logf("%d bytes", size)
	if size < 20_000 || size >= 85_000 {
		t.Errorf("the first load has %d bytes", size)
	}
}

func TestScriptUsesExactlyTheDefinedLabels(t *testing.T) {
	labels := joined(words, doorWords)
	used := map[string]string{}
	for _, call := range regexp.MustCompile(`\bt\(\s*"(\w+)"`).FindAllStringSubmatch(source(t), -1) {
		used[call[1]] = ""
		if labels[call[1]] == "" {
			t.Errorf("words.go lacks %s", call[1])
		}
	}
	for _, name := range slices.Sorted(maps.Keys(labels)) {
		if _, ok := used[name]; !ok {
			t.Errorf("the script does not use %s", name)
		}
	}
}

func TestABrowserLoadsOnlyTheLabelsOfItsLanguage(t *testing.T) {
	for languages, portuguese := range map[string]bool{"": false, "tlh": false, "en-GB,pt;q=0.9": false, "pt-PT,en;q=0.9": true, "tlh, PT;q=0.8": true} {
		w := navigate(languages, "")
		page := w.Body.String()
		if strings.Contains(page, "Você é {Name}.") != portuguese || strings.Contains(page, "You are {Name}.") == portuguese {
			t.Errorf("%q gets the wrong labels", languages)
		}
		if vary := w.Header().Get("Vary"); !strings.Contains(vary, "Accept, Accept-Language") {
			t.Errorf("the page varies by %q", vary)
		}
	}
}

func TestCachedPageEmbedsLabelsInBothLanguagesWithPlaceholders(t *testing.T) {
	_, rest, _ := strings.Cut(get(Path(), "").Body.String(), `id="words">`)
	data, _, _ := strings.Cut(rest, "</script>")
	var all map[string]map[string]string
	if err := json.Unmarshal([]byte(data), &all); err != nil {
		t.Fatal(err)
	}
	if en, pt := all["en"]["PageYouAre"], all["pt-BR"]["PageYouAre"]; en != "You are {Name}." || pt != "Você é {Name}." {
		t.Errorf("got %q and %q", en, pt)
	}
}

func TestScriptUsesNoHTMLInjectionAPIs(t *testing.T) {
	if found := regexp.MustCompile(`(?i)(inner|outer|adjacent)HTML|document\.write|srcdoc`).FindString(source(t)); found != "" {
		t.Errorf("the source has %s", found)
	}
}

// Safari before 15.4 drops a whole rule if one of its selectors has :focus-visible.
func TestFocusVisibleSelectorsNeverShareCSSRuleWithOtherSelectors(t *testing.T) {
	for _, rule := range regexp.MustCompile(`[^{}]*:focus-visible[^{}]*`).FindAllString(get(Path()+"page.css", "").Body.String(), -1) {
		for selector := range strings.SplitSeq(rule, ",") {
			if !strings.Contains(selector, ":focus-visible") || strings.Contains(selector, ":not(:focus-visible") {
				t.Errorf("an older Safari loses %q with the rule %q", selector, rule)
			}
		}
	}
}

func TestThePageOffersTheWindowsClosingTimes(t *testing.T) {
	var seconds []string
	for _, d := range cardview.ClosingTimes[1:] {
		seconds = append(seconds, strconv.Itoa(int(d.Seconds())))
	}
	if want := "const closingSeconds = [" + strings.Join(seconds, ", ") + "];"; !strings.Contains(source(t), want) {
		t.Errorf("the script lacks: %s", want)
	}
}
