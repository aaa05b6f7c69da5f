package textedit

import (
	"math/rand/v2"
	"slices"
	"testing"
	"unicode/utf8"

	"tertulia/internal/text/markup"
)

func TestCaretMovesByGraphemeCluster(t *testing.T) {
	for _, c := range []string{"👨‍👩‍👧", "🇧🇷", "👍🏽", "1️⃣", "e\u0301", "שָׁ", "ที่", "\u1112\u1161\u11ab"} {
		b := New(100)
		b.Reset(c + c)
		if b.Previous(b.Caret()) != len(c) || b.Next(0) != len(c) {
			t.Errorf("%s has %d bytes, but the steps end at %d and %d", c, len(c), b.Next(0), b.Previous(b.Caret()))
		}
	}
}

func TestWordNavigationStopsAtSpacesAndPunctuation(t *testing.T) {
	b := New(100)
	b.Reset("it's שָׁלוֹם,  🇧🇷🇧🇷 ok")
	var forth, back []string
	for at := 0; at < len(b.Text()); at = b.NextWord(at) {
		forth = append(forth, b.Text()[at:b.NextWord(at)])
	}
	for at := len(b.Text()); at > 0; at = b.PreviousWord(at) {
		back = append(back, b.Text()[b.PreviousWord(at):at])
	}
	if !slices.Equal(forth, []string{"it's", " שָׁלוֹם", ",", "  🇧🇷🇧🇷", " ok"}) || !slices.Equal(back, []string{"ok", "🇧🇷🇧🇷 ", ",  ", "שָׁלוֹם", "it's "}) {
		t.Errorf("the steps are %q and %q", forth, back)
	}
}

func TestUndoTakesBackAWordAtATime(t *testing.T) {
	b := New(100)
	for _, r := range "two words" {
		b.Replace(b.Caret(), b.Caret(), string(r), Typed)
	}
	if b.Undo(); b.Text() != "two " {
		t.Errorf("%q is left", b.Text())
	}
}

func TestSizeLimitTruncatesInsertionNotExistingText(t *testing.T) {
	b := New(14)
	b.Reset("end")
	if b.Replace(0, 0, "a🇧🇷🇧🇷", Other) || b.Text() != "a🇧🇷end" {
		t.Errorf("the text is %q", b.Text())
	}
	if b.Replace(0, 0, "🇧🇷", Other) || b.Text() != "a🇧🇷end" {
		t.Errorf("the full text became %q", b.Text())
	}
}

func TestRandomEditsKeepGraphemeBoundariesAndCanBeUndone(t *testing.T) {
	const limit = 120
	parts := []string{"a", "ש", " ", "\n", "\r", "\u0301", "\u200d", "👨", "👧", "🇧", "🇷", "🏽", "\ufe0f", "ี", "\xff", "👨‍👩‍👧", "two words"}
	for seed := range uint64(300) {
		random, b := rand.New(rand.NewPCG(seed, 0)), New(limit)
		b.Reset("first 🇧🇷")
		for range 100 {
			from, to := b.Selection()
			switch was := b.state; random.IntN(8) {
			case 0:
				b.Select(random.IntN(limit)-5, random.IntN(limit)-5)
			case 1:
				b.Select(b.PreviousWord(from), b.NextWord(to))
			case 2:
				b.Select(b.Word(from))
			case 3:
				b.Replace(b.Previous(from), to, "", Erased)
			case 4:
				b.Undo()
			case 5:
				if b.Replace(from, to, "x", Other) {
					b.Undo()
				}
				if b.state != was {
					t.Fatalf("seed %d: %+v is undone to %+v", seed, was, b.state)
				}
			default:
				b.Replace(from, to, parts[random.IntN(len(parts))], Typed)
			}
			borders := append(markup.Characters(b.text), len(b.text))
			if !slices.Contains(borders, b.caret) || !slices.Contains(borders, b.anchor) || len(b.text) > limit || !utf8.ValidString(b.text) {
				t.Fatalf("seed %d: %+v", seed, b.state)
			}
		}
		last, steps := b.state, 0
		for ; b.CanUndo(); steps++ {
			b.Undo()
		}
		first := b.text
		for range steps {
			b.Redo()
		}
		if first != "first 🇧🇷" || b.state != last {
			t.Fatalf("seed %d: undone to %q, and redone to %+v, want %+v", seed, first, b.state, last)
		}
	}
}
