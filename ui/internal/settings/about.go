package settings

import (
	"cmp"
	"fmt"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// ShowAbout opens the About dialog, which can copy diagnostics for a bug report.
func (d *Dialogs) ShowAbout() {
	icon := canvas.NewImageFromResource(kit.AppIcon())
	icon.FillMode = canvas.ImageFillContain
	icon.SetMinSize(fyne.NewSize(56, 56))
	words := kit.Paragraph(kit.Tr(phrase.AboutWords), theme.SizeNameText, theme.ColorNameForeground, false)
	said := kit.Small(kit.Tr(phrase.DiagnosticsAbout))
	facts := kit.NewBoard(func(k *kit.Sketch) {
		kit.DrawFacts(k, "", []markup.Fact{
			{Label: kit.Tr(phrase.Version), Value: markup.VisibleLine(d.versionLine())},
			{Label: kit.Tr(phrase.BuiltWith), Value: builtWith()},
			{Label: kit.Tr(phrase.InfoDevice), Value: markup.VisibleLine(d.Shown.View.NodeID)},
			{Label: kit.Tr(phrase.Directory), Value: markup.VisibleLine(d.Dir)},
		}, nil)
	})
	facts.Sketch(kit.SizeForm)
	body := kit.Column(6,
		container.NewBorder(nil, nil, kit.Padded(0, 0, 8, 6, container.NewCenter(icon)), nil, words),
		kit.Padded(0, 0, 8, 0, facts), kit.Small(kit.Tr(phrase.Updates)), said)
	title := kit.Tr(phrase.AboutProgram)
	var s *kit.Sheet
	s = kit.NewSheet(d.Win, title, kit.Tr(phrase.Close), kit.Tr(phrase.CopyDiagnostics), body, func() {
		s.Action.Disable()
		d.Diagnose(func(text string, err error) {
			s.Action.Enable()
			if err != nil {
				s.Fail(err)
				return
			}
			d.App.Clipboard().SetContent(text)
			kit.SetParagraph(said, kit.Tr(phrase.Copied)+". "+kit.Tr(phrase.DiagnosticsAbout))
		})
	})
	s.Show()
}

func (d *Dialogs) versionLine() string {
	version := cmp.Or(d.Version, "dev")
	if d.Commit != "" {
		version += ", " + d.Commit
	}
	return version
}

// builtWith returns the versions of Go, libp2p and Fyne.
func builtWith() string {
	parts := []string{strings.Replace(runtime.Version(), "go", "Go ", 1)}
	for _, m := range []struct{ name, path string }{
		{"libp2p", "github.com/libp2p/go-libp2p"}, {"Fyne", "fyne.io/fyne/v2"},
	} {
		if v := moduleVersion(m.path); v != "" {
			parts = append(parts, m.name+" "+v)
		}
	}
	return strings.Join(parts, ", ")
}

func moduleVersion(path string) string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return ""
	}
	i := slices.IndexFunc(info.Deps, func(m *debug.Module) bool { return m.Path == path })
	if i < 0 {
		return ""
	}
	return info.Deps[i].Version
}

// Diagnose builds the diagnostics text and passes it to use.
func (d *Dialogs) Diagnose(use func(string, error)) {
	present.Fetch(d.Calls, d.Node.Status, func(status chat.Status, err error) { use(d.diagnostics(&status), err) })
}

// diagnostics describes the state of the program in figures only. It has no messages, names or keys. It is in
// English, for developers.
func (d *Dialogs) diagnostics(s *chat.Status) string {
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	v := &d.Shown.View
	line("Tertulia %s", d.versionLine())
	line("%s, %s/%s", builtWith(), runtime.GOOS, runtime.GOARCH)
	line("up %s, %d goroutines", s.Uptime.Round(time.Second), runtime.NumGoroutine())
	line("%s", d.Describe())
	line("healthy %t, %d addresses", v.Healthy, len(s.Addrs))
	states := map[chat.PeerState]int{}
	relayed := 0
	for _, p := range s.Peers {
		states[p.State]++
		if p.Relayed {
			relayed++
		}
	}
	line("peers: %d joined, %d connected, %d suspected, %d left; %d relayed",
		states[chat.PeerJoined], states[chat.PeerConnected], states[chat.PeerSuspected], states[chat.PeerLeft], relayed)
	for _, r := range sortedByCount(s.Refused) {
		line("refused %d: %s", s.Refused[r], plain(r))
	}
	for i := range s.Rooms {
		r := &s.Rooms[i]
		line("room %d: %s %s, epoch %d, term %d, view of %d, %d voters, waits for %d", i+1,
			plain(string(r.Order)), plain(string(r.State)), r.Epoch, r.Term,
			len(r.View), len(r.Voters), len(r.WaitingFor))
		line("  final %d, tentative %d, parked %d, first difference %d, order hash %.8s",
			r.FinalIndex, r.Tentative, r.Parked, r.Diverged, plain(r.OrderHash))
	}
	return b.String()
}

func sortedByCount(counts map[string]uint64) []string {
	var reasons []string
	for r := range counts {
		reasons = append(reasons, r)
	}
	slices.SortFunc(reasons, func(a, b string) int {
		return cmp.Or(cmp.Compare(counts[b], counts[a]), cmp.Compare(a, b))
	})
	return reasons
}

// plain strips everything but ASCII letters, digits, spaces, hyphens and underscores.
func plain(s string) string {
	return strings.Map(func(r rune) rune {
		isSeparator := r == ' ' || r == '-' || r == '_'
		isDigit := r >= '0' && r <= '9'
		isLower := r >= 'a' && r <= 'z'
		isUpper := r >= 'A' && r <= 'Z'
		if isSeparator || isDigit || isLower || isUpper {
			return r
		}
		return -1
	}, s)
}
