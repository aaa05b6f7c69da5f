//go:build e2e

package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/internal/testing/testenv"
)

const pageFolder = "../internal/web/page"

// browser is a real one on a laptop that runs no node. Browsers trust localhost, and would hide
// there what a page on plain HTTP lacks. The page's test/driver.js drives it.
type browser struct {
	*process
	laptop *laptop
	engine string
}

var browserPrograms = map[string][]string{
	"chromium": {"chromium", "chromium-browser", "google-chrome"},
	"firefox":  {"firefox-esr", "firefox"},
	"webkit":   {"WebKitWebDriver"},
}

func findTool(t *testing.T, names ...string) string {
	t.Helper()
	for _, name := range names {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	testenv.Lacks(t, "%s is missing: .ci/packages check installs it", names[0])
	return ""
}

func (l *laptop) browser(engine string, flags ...string) *browser {
	t := l.t
	t.Helper()
	if _, err := os.Stat(pageFolder + "/node_modules"); err != nil {
		testenv.Lacks(t, "the drivers of the browsers are missing: make e2e installs them")
	}
	words := []string{findTool(t, "node", "nodejs"), pageFolder + "/test/driver.js", engine, findTool(t, browserPrograms[engine]...)}
	env := []string{"HOME=" + t.TempDir()}
	if engine == "webkit" {
		env = append(env, "DISPLAY="+newScreen(t, 1024, 768).display)
	}
	// Without a way out, what a browser asks of its maker fails at once. An IPv6 address that
	// becomes valid a second later would make Chromium end its requests.
	l.ip("route", "del", "default")
	l.ip("-6", "address", "flush", "dev", l.adapter())
	// The browser's processes all end with the first one of their namespace.
	apart := []string{"unshare", "--pid", "--mount-proc", "--kill-child"}
	words = slices.Concat(l.within, apart, words, flags)
	b := &browser{start(t, env, words[0], words[1:]...), l, engine}
	t.Cleanup(func() {
		b.stdin.Close() // the driver then removes the browser's profile
		select {
		case <-b.done:
		case <-time.After(patience):
		}
	})
	return b
}

// webPage is a page with a storage of its own. At the end of the test it must have had no error, no dialog
// and no violation of its policy, and have asked nothing but the nodes in hosts.
type webPage struct {
	*browser
	number int
	hosts  []string
	paths  *regexp.Regexp // the paths that the page may request
}

// device says how a page differs from one on an English phone with touch, at 360 × 640.
type device struct {
	Desktop bool   `json:"desktop,omitempty"`
	Locale  string `json:"locale,omitempty"`
	Scale   int    `json:"scale,omitempty"`
}

// opens shows an address on a new page.
func (b *browser) opens(address string, d device) *webPage {
	b.t.Helper()
	p := &webPage{browser: b, paths: pagePaths}
	p.number = ask[int](p, "new", d)
	p.mayAsk(address)
	b.t.Cleanup(p.behaved)
	p.do("open", address)
	return p
}

// joins has a new person come in by an address.
func (b *browser) joins(address, name string) *webPage {
	b.t.Helper()
	p := b.opens(address, device{})
	p.givesName(name)
	p.sees(composer)
	return p
}

func (p *webPage) mayAsk(address string) {
	p.t.Helper()
	u, err := url.Parse(address)
	must(p.t, err)
	p.hosts = append(p.hosts, u.Host)
}

var pagePaths = regexp.MustCompile(`^/($|p/\w+/($|page\.|icon\.|(wall|later)\.css|(worker|record|chunk|later)\.js|manifest(-ios)?\.json)|tertulia/v1/|installers/)`)

func (p *webPage) behaved() {
	if p.t.Failed() {
		shown, _ := p.try("describe")
		problems, _ := p.try("problems")
		p.t.Logf("page %d had the problems %s, and ends with\n%s", p.number, problems, lastLines(strings.ReplaceAll(shown, `\n`, "\n"), 40))
		return
	}
	for _, problem := range ask[[]string](p, "problems") {
		p.t.Errorf("page %d: %s", p.number, problem)
	}
	if p.engine != "chromium" {
		return
	}
	for _, request := range ask[[]string](p, "requests") {
		u, err := url.Parse(request)
		if err != nil || u.Scheme != "blob" && (!slices.Contains(p.hosts, u.Host) || !p.paths.MatchString(u.Path)) {
			p.t.Errorf("page %d asks for %s", p.number, request)
		}
	}
}

// try has the driver carry out a verb, and returns the result as JSON.
func (p *webPage) try(verb string, args ...any) (string, error) {
	p.t.Helper()
	must(p.t, json.NewEncoder(p.stdin).Encode(append([]any{p.number, verb}, args...)))
	answer := p.next(fmt.Sprint("answer to ", verb, args), event("answer"))
	if answer.Message != "" {
		return "", errors.New(answer.Message)
	}
	return answer.Text, nil
}

func ask[T any](p *webPage, verb string, args ...any) (result T) {
	p.t.Helper()
	text, err := p.try(verb, args...)
	if err != nil {
		p.t.Fatalf("page %d, %s %v: %v", p.number, verb, args, err)
	}
	must(p.t, json.Unmarshal([]byte(text), &result))
	return result
}

func (p *webPage) do(verb string, args ...any) {
	p.t.Helper()
	ask[any](p, verb, args...)
}

// part is something on a page, as a screen reader finds it. Each step lies within the one before.
type part []partStep

type partStep struct {
	Role   string `json:"role,omitempty"`
	Name   string `json:"name,omitempty"`   // all of the accessible name
	Begins string `json:"begins,omitempty"` // or its beginning, as a regular expression
	Text   string `json:"text,omitempty"`   // some of the text
}

func named(role, name string) part  { return part{{Role: role, Name: name}} }
func saying(role, text string) part { return part{{Role: role, Text: text}} }
func button(name string) part       { return named("button", name) }
func wording(text string) part      { return saying("", text) }
func row(text string) part          { return messageList.with(saying("listitem", text)) }

func (p part) with(inner part) part { return slices.Concat(p, inner) }

var (
	messageList = named("region", "Messages")
	composer    = named("textbox", "Write a message…")
	nameField   = named("textbox", "Your name")
	openDialog  = named("dialog", "")
)

// sees waits until the page has all parts.
func (p *webPage) sees(parts ...part) {
	p.t.Helper()
	for _, one := range parts {
		p.do("sees", one)
	}
}

// taps taps one part after the other.
func (p *webPage) taps(parts ...part) {
	p.t.Helper()
	for _, one := range parts {
		p.do("tap", one)
	}
}

func (p *webPage) givesName(name string) {
	p.t.Helper()
	p.do("fill", nameField, name)
	p.taps(button("Join"))
}

func (p *webPage) writes(text string) {
	p.t.Helper()
	p.do("fill", composer, text)
	p.taps(button("Send"))
}

// chooses picks a file from a source: "Camera", "Pictures" or "Files".
func (p *webPage) chooses(source, path string) {
	p.t.Helper()
	p.taps(button("Send a file"))
	p.do("choose", button(source), path)
}

func (p *webPage) sendsFile(source, path, caption string) {
	p.t.Helper()
	p.chooses(source, path)
	p.do("fill", named("textbox", "Caption"), caption)
	p.taps(openDialog.with(button("Send")))
}

// saves taps a part, and checks that the browser then saves the bytes of path. It returns the name of the download.
func (p *webPage) saves(by part, path string) (name string) {
	p.t.Helper()
	saved := p.t.TempDir() + "/saved"
	name = ask[string](p, "download", by, saved)
	sameBytes(p.t, path, saved)
	return name
}

// acts picks entries from the menu of a message.
func (p *webPage) acts(text string, entries ...string) {
	p.t.Helper()
	p.taps(row(text).with(wording(text)))
	for _, entry := range entries {
		p.taps(openDialog.with(button(entry)))
	}
}

// showsOnce checks that each text is in one row, which no longer waits.
func (p *webPage) showsOnce(texts ...string) {
	p.t.Helper()
	p.sees(row(texts[len(texts)-1]))
	p.do("lacks", named("img", "Waiting to be sent"))
	for _, text := range texts {
		if n := ask[int](p, "count", row(text)); n != 1 {
			p.t.Errorf("the page shows %q %d times", text, n)
		}
	}
}
