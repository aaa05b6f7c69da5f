package archive

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

type stage struct {
	*sheetstest.Stage
	dialogs *Dialogs
}

func open(t *testing.T, lang locale.Language) (*fakenode.Node, *stage) {
	t.Helper()
	s := sheetstest.New(t, lang)
	return s.Node, &stage{s, &Dialogs{Host: s.Host, Node: s.Node}}
}

// exporting opens the export of a room in which the last two messages are not final.
func exporting(t *testing.T, lang locale.Language) (s *stage, home string) {
	t.Helper()
	n, s := open(t, lang)
	home = t.TempDir()
	t.Setenv("HOME", home)
	all := []chat.Message{
		{Kind: chat.KindJoined, Change: chat.Change{Who: "Bob"}},
		{Text: "<script>alert(1)</script> \u202e", Edited: true, Reactions: []chat.Reaction{{Emoji: "👍", By: []chat.Person{{Name: "<i>Ana"}}}}},
		{Text: "kept from view", Blocked: true},
		{File: &chat.File{Name: `a" onload="b.png`, Type: "image/png", Size: 2000, State: chat.FileHere}, State: chat.Tentative},
		{Text: "see you there", ReplyTo: "m/1", State: chat.Tentative},
	}
	for i := range all {
		m := &all[i]
		m.ID, m.Position, m.Sender, m.Time = fmt.Sprint("m/", i), fmt.Sprint(chat.BeforeTentative, i), "Bob", time.Date(2026, 5, 4, 9, i, 0, 0, time.Local)
		if m.Kind == "" {
			m.Kind = chat.KindText
		}
		if m.State == "" {
			m.State, m.Position = chat.Final, fmt.Sprint(chat.BeforeAll, i)
		}
	}
	n.Mu.Lock()
	n.Messages["b"] = all
	n.Mu.Unlock()
	s.dialogs.AskExport(*s.Room("b"))
	return s, home
}

// saved saves the export, and returns the file.
func (s *stage) saved(path string) string {
	s.T.Helper()
	s.Press(kit.Tr(phrase.Save))
	s.Until("it says where", func() bool { return s.Reads(kit.Tr(phrase.ExportMade)) && s.Reads(filepath.Base(path)) })
	b, err := os.ReadFile(path)
	if err != nil {
		s.T.Fatal(err)
	}
	return string(b)
}

func TestHTMLExportContainsVisibleMessagesEscaped(t *testing.T) {
	s, home := exporting(t, locale.English)
	name := sheetstest.OnTop[*kit.Entry](s)[0].Text
	page := s.saved(filepath.Join(home, filepath.Base(name)))
	for _, want := range []string{
		"<!doctype html>", "Monday, 4 May 2026", "Bob joined", `&lt;script&gt;alert(1)&lt;/script&gt; \u202e`, "edited · 👍 &lt;i&gt;Ana",
		phrase.NotFinalBelow, "see you there</p><time><i>may still move</i>", `_files/m-3_a_%20onload=_b.png" alt="">`,
	} {
		if !strings.Contains(page, want) {
			t.Errorf("the page has no %s", want)
		}
	}
	if strings.Contains(page, "<script") || strings.Contains(page, `onload="`) || strings.Contains(page, "kept from view") || strings.Count(page, "<i>") != 2 {
		t.Errorf("something got through:\n%s", page)
	}
	if files, _ := filepath.Glob(filepath.Join(home, "*_files", "*")); len(files) != 1 || !s.Reads("messages (2) have no final position yet.") {
		t.Errorf("the files are %q, and the window says %q", files, s.Words())
	}
}

func TestAnExportSpeaksTheLanguageOfTheWindow(t *testing.T) {
	s, home := exporting(t, locale.Portuguese)
	sheetstest.OnTop[*kit.Entry](s)[0].SetText("horta.txt")
	if text := s.saved(filepath.Join(home, "horta.txt")); !strings.Contains(text, "de maio de 2026") || !strings.HasSuffix(text, "see you there  (pode mudar de lugar)\n") {
		t.Error(text)
	}
}

func TestExportFormatMatchesFileExtension(t *testing.T) {
	begins := func(with string) func(string) bool { return func(s string) bool { return strings.HasPrefix(s, with) } }
	for _, c := range []struct {
		typed  string
		chosen int // after that; -1: no format
		name   string
		fits   func(string) bool
	}{
		{"a.TXT", -1, "a.TXT", begins("Garden\n")},
		{"a.jsonl", -1, "a.jsonl", begins(`{"index":1}`)},
		{"a.json", -1, "a.json", func(s string) bool { return json.Valid([]byte(s)) && strings.Contains(s, `"tentative"`) }},
		{"a.json", 0, "a.html", begins("<!doctype html>")},
		{"a.html", 1, "a.txt", begins("Garden\n")},
		{"a.pdf", -1, "a.pdf.html", begins("<!doctype html>")},
		{"a", 3, "a.jsonl", begins(`{"index":1}`)},
	} {
		t.Run(c.typed+" as "+c.name, func(t *testing.T) {
			s, home := exporting(t, locale.English)
			sheetstest.OnTop[*kit.Entry](s)[0].SetText(c.typed)
			if c.chosen >= 0 {
				sheetstest.OnTop[*kit.Dropdown](s)[0].SetSelectedIndex(c.chosen)
			}
			if text := s.saved(filepath.Join(home, c.name)); !c.fits(text) {
				t.Error(text)
			}
		})
	}
}
