package locale

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"tertulia/chat"
)

func TestExplainTranslatesEscapesAndHidesInternalErrors(t *testing.T) {
	backup := chat.Errorf(chat.CodeNotFound, "The backup %s cannot be read.", "a\u202e\nb").WithHint("`tertulia rooms` lists them all.")
	if message, hint := English.Explain(backup); message != `The backup a\u202e b cannot be read.` || hint != "" {
		t.Errorf("in English it is %q, %q", message, hint)
	}
	if message, _ := portuguese.Explain(backup); !strings.Contains(message, `a\u202e b`) || strings.Contains(message, "cannot") {
		t.Errorf("in Portuguese it is %q", message)
	}
	if message, hint := Language("").Explain(errors.New("ui: internal")); message != "Something went wrong." || hint == "" {
		t.Errorf("an error without a sentence is %q, %q", message, hint)
	}
}

func TestErrorMessagesAndHintsMatchExpectedTextInBothLanguages(t *testing.T) {
	e := func(format string, args ...any) *chat.Error { return chat.Errorf(chat.CodeInvalid, format, args...) }
	for name, c := range map[string]struct {
		err    error
		en, pt string // message|hint
	}{
		"no arguments": {e("The message is empty."), "The message is empty.|", "A mensagem está vazia.|"},
		"wrapped":      {fmt.Errorf("send: %w", e("The message is empty.")), "The message is empty.|", "A mensagem está vazia.|"},
		"English words": {
			e("%s has %d characters.", "The room's name", 70).WithHint("Enter at most %d characters.", 64),
			"The conversation’s name has 70 characters.|Enter at most 64 characters.", "O nome da conversa tem 70 caracteres.|Digite no máximo 64 caracteres.",
		},
		"people's texts and names": {
			e("Only an administrator of %s can %s.", "invite {{.2}}", "rename it").WithHint("Ask %s.", "Ana or Bia"),
			"Only an admin of invite {{.2}} can rename it.|Ask Ana or Bia.", "Só admins de invite {{.2}} podem mudar o nome.|Peça a Ana ou Bia.",
		},
		"words that quote": {
			e("Message %d (%s) was changed: %s.", 3, "Ana", "the text shown on this computer is “the “room””"),
			"Message 3 (Ana) was changed: the text shown on this computer is “the “room””.|", "A mensagem 3 (Ana) foi alterada: as pessoas aqui leram “the “room””.|",
		},
		"a time": {
			e("This %s expired on %s.", "invite", "3 March 2026 at 09:05"),
			"This invite expired on 3 March 2026 at 09:05.|", "Este convite expirou em 03/03/2026, às 09:05.|",
		},
		"a command is reworded": {
			e("%s could not be let in.", "Ana").WithHint(
				"Send that person a new invite, so that they can ask to join again. Create it with: tertulia invite ROOM"),
			"Ana could not be let in.|Send that person a new invite, so that they can ask to join again.", "Não foi possível deixar Ana entrar.|Crie um novo convite.",
		},
		"a command is left out": {
			e("%s is you.", "Ana").WithHint(
				"Specify the owner with --username %s.", "Ana"), "Ana is you.|", "Ana é você.|",
		},
		"an older node": {
			&chat.Error{Message: "Ana is you.", Hint: "Say so with --username Ana."}, "Ana is you.|", "Ana is you.|",
		},
		"a newer node": {e("%d polls are open.", 3).WithHint("Close one."), "3 polls are open.|Close one.", "3 polls are open.|Close one."},
		"an argument is missing": {
			&chat.Error{Message: "Ana is you.", MessagePhrase: &chat.Phrase{Key: "%s is you."}}, "Ana is you.|", "Ana is you.|",
		},
		"the key of a phrase": {e("members"), "members|", "members|"},
		"not for people":      {errors.New("sql: no rows"), "Something went wrong.|Try again in a moment.", "Algo deu errado.|Tente de novo daqui a pouco."},
	} {
		for lang, want := range map[Language]string{English: c.en, portuguese: c.pt} {
			if message, hint := lang.Explain(c.err); message+"|"+hint != want {
				t.Errorf("%s, in %s: got %q, want %q", name, lang, message+"|"+hint, want)
			}
		}
	}
}

var (
	verb         = regexp.MustCompile(`%[.\d]*[a-z]`)
	terminalWord = regexp.MustCompile(`\b(rooms?|administrators?)\b`)
)

// numbersIn returns the positions of the arguments that a translation names, sorted.
func numbersIn(text string) (numbers []string) {
	for _, p := range errorPlaceholder.FindAllStringSubmatch(text, -1) {
		numbers = append(numbers, p[2])
	}
	slices.Sort(numbers)
	return slices.Compact(numbers)
}

// checkWellFormed checks one translation of an error.
func checkWellFormed(t *testing.T, lang Language, text string) {
	t.Helper()
	if namesCommand.MatchString(text) || verb.MatchString(text) || terminalWord.MatchString(text) {
		t.Errorf("%s.json: %q has a command, a verb of fmt or a word of the terminal", lang, text)
	}
	placeholders := errorPlaceholder.FindAllStringSubmatch(text, -1)
	if len(placeholders) != strings.Count(text, "{{") {
		t.Errorf("%s.json: %q has a placeholder that names no position", lang, text)
	}
	for _, p := range placeholders {
		if !slices.Contains([]string{"", "words", "or", "time"}, p[3]) {
			t.Errorf("%s.json: %q has an unknown kind of argument", lang, text)
		}
	}
}

// checkKey checks the entries of all languages for one text of an error.
func checkKey(t *testing.T, all map[Language]*catalog, at, key string, isHint bool) {
	t.Helper()
	var want []string
	for i := range verb.FindAllString(key, -1) {
		want = append(want, strconv.Itoa(i+1))
	}
	english, reworded := all[English].texts[key]
	got := numbersIn(english)
	omitted := !reworded && isHint && namesCommand.MatchString(key)
	switch {
	case !reworded && !omitted && terminalWord.MatchString(key):
		t.Errorf("%s: en.json lacks %q; the window says conversation and admin", at, key)
	case reworded && isHint && len(got) < len(want) && slices.Equal(got, want[:len(got)]):
		want = got // the others were part of a command
	}
	for lang, c := range all {
		text, listed := c.texts[key]
		checkWellFormed(t, lang, text)
		switch {
		case listed && omitted:
			t.Errorf("%s: the hint %q is shown in %s, but not in English", at, key, lang)
		case listed && !slices.Equal(numbersIn(text), want):
			t.Errorf("%s: %q has the arguments %v, and %q has %v", at, key, want, text, numbersIn(text))
		case !listed && !omitted && lang != English:
			t.Errorf("%s: %s.json lacks %q", at, lang, key)
		}
	}
}

// checkErrors checks the entries for every error that can reach the window, and returns their keys.
func checkErrors(t *testing.T, all map[Language]*catalog) (keys []string) {
	t.Helper()
	src := readSource(t)
	for _, u := range src.usages {
		for _, key := range src.texts(u.text, u.scope) {
			keys = append(keys, key)
			checkKey(t, all, u.at, key, u.isHint)
			for i, arg := range u.args {
				for _, words := range src.texts(arg, u.scope) {
					if isTranslatedArgument(t, all, key, i+1, words) {
						keys = append(keys, words)
						checkKey(t, all, u.at, words, false)
					}
				}
			}
		}
	}
	return keys
}

// isTranslatedArgument reports whether the languages translate words, which is an argument of the error key. They
// must agree, and must translate an argument of several words.
func isTranslatedArgument(t *testing.T, all map[Language]*catalog, key string, position int, words string) bool {
	t.Helper()
	placeholder := fmt.Sprintf("{{.%d:words}}", position)
	var lacking []Language
	translated := false
	for lang, c := range all {
		if strings.Contains(c.texts[key], placeholder) {
			translated = true
		} else if lang != English {
			lacking = append(lacking, lang)
		}
	}
	if len(lacking) > 0 && (translated || strings.Contains(words, " ")) {
		t.Errorf("%q is English, so the translation of %q needs %s in %v", words, key, placeholder, lacking)
	}
	return translated
}
