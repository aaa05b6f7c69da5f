package ui

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

// rareSheets opens each sheet that sheets leaves out.
func (s *stage) rareSheets(n *fakenode.Node) map[string]func() {
	w, d, room := s.win, s.win.dialogs, *s.room("a")
	then := func(open func(), label string) func() {
		return func() {
			open()
			s.Until(label, func() bool { return s.Button(kit.Tr(label)) != nil })
			s.Press(kit.Tr(label))
		}
	}
	person := func() { d.members.ShowPerson(room, n.People, &n.People[1], "") }
	return map[string]func(){
		"the link":       func() { d.invites.ShowLink(room) },
		"the network":    then(func() { d.invites.ShowInvite(room) }, phrase.ByNetwork),
		"phones":         func() { d.phones.ShowRoom(room) },
		"my phone":       d.phones.ShowMine,
		"a person":       person,
		"the code":       then(person, phrase.Compare),
		"a new admin":    then(person, phrase.Promote),
		"blocking":       then(person, phrase.Block),
		"removing":       then(person, phrase.RemoveMember),
		"coming back":    w.onboarding.OnReturn,
		"devices":        d.settings.ShowDevices,
		"linking":        d.settings.AskLinkCode,
		"elsewhere":      d.settings.AskRemoteNode,
		"storage":        d.settings.ShowSpace,
		"a backup":       d.settings.AskBackup,
		"restoring":      d.settings.AskRestore,
		"the passphrase": then(w.showSettings, phrase.Passphrase),
		"importing":      d.archive.AskImport,
		"exporting":      func() { d.archive.AskExport(room) },
		"deleting":       func() { d.messages.AskDelete(room, "Ana", w.shown.Messages[:1], func() {}) },
		"forwarding":     func() { d.messages.AskForward("a", "Ana", w.shown.Messages[:1], func() {}) },
		"quitting":       w.quit,
	}
}

func TestNoSheetIsCutAtTheLargestTextInTheSmallestWindow(t *testing.T) {
	t.Cleanup(func() { kit.SetTextSize("normal") })
	for _, language := range []Language{LanguageEnglish, LanguagePortuguese} {
		n := fakenode.New()
		fakenode.Populate(n)
		n.People, n.Details, n.Link = fakenode.ThreeMembers(), fakenode.SampleInfo(), fakenode.SomeInvite(time.Time{})
		n.People[1].Title, n.People[1].People = "Bob", []chat.Person{{Name: "Bob", ID: "id-Bob", Owner: true}}
		set, yes := DefaultSettings(), func() bool { return true }
		set.Language, set.TextSize, set.Look = language, TextLargest, LookLight
		never := func(context.Context, string, string) error { return nil }
		s := newStageWith(t, n, Config{
			Settings: set, HasTray: yes, Autostarts: yes, SetAutostart: func(bool) error { return nil }, Backup: never, Restore: never,
			HasPassphrase: func() bool { return false }, SetPassphrase: func(string, string) error { return nil },
			OpenLab: func(context.Context, string) (string, error) { return "", nil },
			Use:     func(context.Context, string) (Source, error) { return Source{}, nil },
		})
		s.win.win.Resize(fyne.NewSize(600, 360))
		s.Until("the talk", func() bool { return len(s.win.shown.Messages) > 0 })
		all := s.sheets()
		maps.Copy(all, s.rareSheets(n))
		for name, open := range all {
			open()
			s.Until(name, s.SheetOpen)
			for _, r := range sheetstest.OnTop[*kit.Row](s) {
				if r.Words.Icon == theme.MenuExpandIcon() {
					r.Button.OnTapped() // opens a fold
				}
			}
			for _, cut := range unreadableIn(s.Top(), fyne.Position{}, 0, 600) {
				t.Errorf("%s, %s: %s", language, name, cut)
			}
			if line, ok := s.win.win.Canvas().Focused().(*kit.Entry); ok {
				view, at := sheetstest.OnTop[*kit.Scroll](s)[0], s.win.app.Driver().AbsolutePositionForObject
				if at(line).Y+line.Size().Height > at(view).Y+view.Size().Height+1 {
					t.Errorf("%s, %s: the line with the cursor is out of sight", language, name)
				}
			}
			if high := sheetstest.OnTop[*widget.PopUp](s)[0].MinSize().Height; high > 360 {
				t.Errorf("%s, %s: the sheet is %v high", language, name, high)
			}
			if os.Getenv("TERTULIA_SHOTS") != "" {
				s.picture("fit-" + string(language) + "-" + name)
			}
			s.closeSheets()
		}
	}
}

// unreadableIn lists what cannot be read whole in o, whose parent is at origin and shows what is between left and right.
func unreadableIn(o fyne.CanvasObject, origin fyne.Position, left, right float32) (cut []string) {
	if !o.Visible() {
		return nil
	}
	at, width := origin.Add(o.Position()), o.Size().Width
	wide := func(text string, size float32, style fyne.TextStyle) float32 {
		return fyne.MeasureText(text, size, style).Width
	}
	switch o := o.(type) {
	case *kit.Entry, *widget.Entry, *widget.Label: // these scroll, or show a link
		return nil
	case *canvas.Text:
		over := o.Alignment == fyne.TextAlignLeading && (at.X < left-1 || at.X+o.MinSize().Width > right+1)
		if over || strings.HasSuffix(o.Text, "…") && !isPhrase(strings.TrimSpace(o.Text)) && !strings.HasPrefix(o.Text, "Bob:") { // a quote may be cut
			cut = append(cut, o.Text)
		}
	case *kit.Dropdown:
		for _, option := range o.Options {
			if wide(option, kit.TextSizeBody, fyne.TextStyle{})+theme.IconInlineSize()+3*theme.InnerPadding() > width {
				cut = append(cut, "the choice "+option)
			}
		}
		return cut
	case *kit.Button, *kit.Toggle:
		if o.MinSize().Width > width+1 || at.X < left-1 || at.X+width > right+1 {
			cut = append(cut, "the button "+drawtest.WordsIn(o))
		}
	case *widget.RichText:
		for _, segment := range o.Segments {
			text := segment.(*widget.TextSegment)
			for word := range strings.FieldsSeq(text.Text) {
				if o.Wrapping == fyne.TextWrapWord && !text.Style.TextStyle.Monospace && wide(word, theme.Size(text.Style.SizeName), text.Style.TextStyle)+2*theme.InnerPadding() > width {
					cut = append(cut, "the word "+word)
				}
			}
		}
		if o.MinSize().Height > o.Size().Height+1 {
			cut = append(cut, "the last line of "+o.String())
		}
	case *kit.Scroll, *widget.PopUp:
		left, right = max(left, at.X), min(right, at.X+width)
	}
	for _, part := range drawtest.Children(o) {
		cut = append(cut, unreadableIn(part, at, left, right)...)
	}
	return cut
}

func TestAnOpenSheetFollowsTheWindowsHeight(t *testing.T) {
	_, s := inRooms(t)
	s.win.win.Resize(fyne.NewSize(900, 800))
	s.win.showSettings()
	s.win.win.Resize(fyne.NewSize(900, 400))
	b := s.Button(kit.Tr(phrase.Close))
	if at := fyne.CurrentApp().Driver().AbsolutePositionForObject(b); at.Y <= 0 || at.Y+b.Size().Height > 400 {
		t.Errorf("Close stands at %v", at)
	}
}

// isPhrase reports whether a text ends as one of the translations does.
func isPhrase(text string) bool {
	names, _ := filepath.Glob("../internal/locale/translations/*.json")
	return slices.ContainsFunc(names, func(name string) bool {
		all, _ := os.ReadFile(name)
		return strings.Contains(string(all), text+`"`)
	})
}
