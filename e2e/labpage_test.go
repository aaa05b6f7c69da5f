//go:build e2e

package e2e

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// labPage is the page of a running `tertulia lab`, in Chromium at the size of a projector.
type labPage struct {
	*webPage
	server  *exec.Cmd
	address string // includes the secret
}

var (
	labPaths   = regexp.MustCompile(`^/($|lab\.|icon\.svg|algorithms\.html|api/)`)
	labDiagram = named("group", "Space-time diagram")
	labWhy     = named("region", "Why is this not final yet?")
	labFlights = named("region", "Packets in flight")
	labJump    = buttonFrom("This run breaks")
	labSound   = wording("No promise breaks")
	labSwitch  = named("switch", "")
)

func buttonFrom(beginning string) part { return part{{Role: "button", Begins: beginning}} }
func labLesson(number int) part        { return buttonFrom(fmt.Sprintf(`%d\. `, number)) }
func labCaption(text string) part      { return saying("status", text) }
func labCard(node string) part         { return named("region", node) }
func labFlight(text string) part       { return labFlights.with(saying("listitem", text)) }

// labMessage is a message in one of the lists on a node's card.
func labMessage(node, list, text string) part {
	return labCard(node).with(named("group", list)).with(saying("button", text))
}

// openLab starts the lab with a lesson or a scene file.
func openLab(t *testing.T, scene string) *labPage {
	t.Helper()
	l := newVillage(t).laptop(0)
	words := slices.Concat(l.within, []string{built(t, "E2E_HEADLESS"), "lab", scene, "--print"})
	p := &labPage{server: exec.Command(words[0], words[1:]...)}
	p.server.Env = cleanEnv()
	stdout, err := p.server.StdoutPipe()
	must(t, err)
	beside(t, p.server)
	address, err := bufio.NewReader(stdout).ReadString('\n')
	must(t, err)
	p.address = strings.TrimSpace(address)
	p.openTab(l.browser("chromium"), p.address, "en-US")
	p.sees(labDiagram)
	return p
}

// openTab continues the test in a new tab with empty storage.
func (p *labPage) openTab(b *browser, address, locale string) {
	b.t.Helper()
	p.webPage = b.opens(address, device{Desktop: true, Locale: locale})
	p.paths = labPaths
	p.do("resize", 1280, 720)
}

func sceneFile(t *testing.T, scene string) string {
	t.Helper()
	path := t.TempDir() + "/test.scene"
	must(t, os.WriteFile(path, []byte(scene), 0o600))
	return path
}

// clicks clicks each part, and waits for any request that the click has caused.
func (p *labPage) clicks(parts ...part) {
	p.t.Helper()
	for _, one := range parts {
		p.taps(one)
		p.do("holds", `!document.querySelector("[aria-busy=true]")`)
	}
}

// stepsTo steps forward until the page has a part.
func (p *labPage) stepsTo(wanted part) {
	p.t.Helper()
	for ask[int](p.webPage, "count", wanted) == 0 {
		if ask[int](p.webPage, "count", labCaption("The scene ends")) > 0 {
			p.t.Fatalf("no step shows %v", wanted)
		}
		p.do("press", "ArrowRight")
	}
}

// download clicks a button, and returns the path and the text of the saved file.
func (p *labPage) download(name string) (path, text string) {
	p.t.Helper()
	path = p.t.TempDir() + "/saved"
	p.do("download", buttonFrom(name), path)
	data, err := os.ReadFile(path)
	must(p.t, err)
	return path, string(data)
}
