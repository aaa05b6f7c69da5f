package composer

import (
	"context"
	"maps"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/spelling"
)

// Limits of the spell check.
const (
	maxCachedWords = MaxComposerBytes // more than a message can contain, so that checking one always ends
	maxAddedWords  = 2000             // the oldest are dropped
)

// speller underlines misspelt words in an editor. Only background calls use the checker, and their results are
// cached, so typing never waits for a dictionary.
type speller struct {
	editor   *Editor
	checker  *spelling.Checker
	words    []spelling.Word // of the current text
	misspelt map[string]bool // cached results
	started  bool            // the user has typed, so the dictionaries may be loaded
	checking bool            // a background check is running
	menus    int             // counts requests for a menu, so that only the last opens
}

// SetChecker starts checking the spelling with c, or stops if c is nil.
func (e *Editor) SetChecker(c *spelling.Checker) {
	e.speller, e.Field.Corrections = nil, nil
	e.Field.SetMisspelt(nil)
	if c != nil {
		e.speller = &speller{editor: e, checker: c, misspelt: map[string]bool{}}
		e.Field.Corrections = e.speller.corrections
		e.speller.textChanged()
	}
}

// Checker returns the checker in use, or nil.
func (e *Editor) Checker() *spelling.Checker {
	if e.speller == nil {
		return nil
	}
	return e.speller.checker
}

// textChanged checks the editor's text. s may be nil.
func (s *speller) textChanged() {
	if s == nil || !s.started && !s.editor.Field.Edited() {
		return
	}
	text := s.editor.Field.Text
	var names []string
	if strings.Contains(text, "@") {
		for _, p := range s.editor.shown.People() {
			names = append(names, p.Name)
		}
	}
	s.started, s.words = true, spelling.Words(text, names)
	s.update()
}

// update underlines the words that are known to be misspelt, and starts checking those that are not cached.
func (s *speller) update() {
	if len(s.misspelt) > maxCachedWords {
		clear(s.misspelt)
	}
	var wrong []kit.Range
	unknown := map[string]bool{}
	for _, w := range s.words {
		if misspelt, cached := s.misspelt[w.Checked()]; !cached {
			unknown[w.Checked()] = false
		} else if misspelt && !slices.Contains(s.editor.AddedWords, strings.ToLower(w.Text)) {
			wrong = append(wrong, kit.Range{From: w.From, To: w.To})
		}
	}
	s.editor.Field.SetMisspelt(wrong)
	if len(unknown) == 0 || s.checking {
		return
	}
	s.checking = true
	s.editor.Calls.Do(func(context.Context) error {
		for word := range unknown {
			unknown[word] = s.checker.Misspelt(word)
		}
		return nil
	}, func(err error) {
		s.checking = false
		if err == nil && s.editor.speller == s { // after an error, the next change retries
			maps.Copy(s.misspelt, unknown)
			s.update()
		}
	})
}

// corrections passes the menu items for the word at an offset to show; none if the word is correct. It does not
// call show if the text changes while the suggestions are computed.
func (s *speller) corrections(at int, show func([]*fyne.MenuItem)) {
	s.menus++
	e := s.editor
	text := s.editor.Field.Text
	request := s.menus
	i := slices.IndexFunc(s.words, func(w spelling.Word) bool {
		return w.From <= at && at <= w.To && s.misspelt[w.Checked()]
	})
	if i < 0 {
		show(nil)
		return
	}
	word := s.words[i]
	lower := strings.ToLower(word.Text)
	others := slices.DeleteFunc(slices.Clone(e.AddedWords), func(w string) bool { return w == lower })
	if len(others) < len(e.AddedWords) {
		show([]*fyne.MenuItem{s.wordsItem(phrase.RemoveWord, others)})
		return
	}
	suggest := func(context.Context) ([]string, error) { return s.checker.Suggest(word.Text), nil }
	present.Fetch(e.Calls, suggest, func(better []string, _ error) {
		if e.Field.Text != text || s.menus != request || !e.InSight() {
			return
		}
		var items []*fyne.MenuItem
		for _, b := range better {
			items = append(items, fyne.NewMenuItem(b, func() { s.replace(text, word, b) }))
		}
		if len(items) > 0 {
			items = append(items, fyne.NewMenuItemSeparator())
		}
		show(append(items, s.wordsItem(phrase.AddWord, append(others[max(len(others)+1-maxAddedWords, 0):], lower))))
	})
}

// wordsItem returns a menu item that makes words the user's own dictionary.
func (s *speller) wordsItem(label string, words []string) *fyne.MenuItem {
	return fyne.NewMenuItem(kit.Tr(label), func() {
		s.editor.AddedWords = words
		s.update()
		s.editor.OnChange()
	})
}

// replace puts a correction in place of word. text is the content of the editor when the word was found; if the user has
// typed since, replace does nothing. A caret outside the word keeps its place.
func (s *speller) replace(text string, word spelling.Word, with string) {
	field := s.editor.Field
	if field.Text != text {
		return
	}
	_, caret := field.Selection()
	field.Replace(word.From, word.To, with)
	if caret >= word.From {
		caret = max(caret, word.To) + len(field.Text) - len(text)
	}
	field.Select(caret, caret)
}
