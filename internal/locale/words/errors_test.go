package words

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"tertulia/chat"
)

func TestAnErrorReadsExactlyInBothLanguages(t *testing.T) {
	e := func(format string, args ...any) *chat.Error { return chat.Errorf(chat.CodeInvalid, format, args...) }
	for name, c := range map[string]struct {
		err    error
		en, pt string // message|hint
	}{
		"no arguments": {e("The message is empty."), "The message is empty.|", "A mensagem está vazia.|"},
		"wrapped":      {fmt.Errorf("send: %w", e("The message is empty.")), "The message is empty.|", "A mensagem está vazia.|"},
		"English words": {
			e("%s has %d characters.", "The room's name", 70).WithHint("Enter at most %d.", 64),
			"The conversation’s name has 70 characters.|Enter at most 64.", "O nome da conversa tem 70 caracteres.|Digite no máximo 64.",
		},
		"people's texts and names": {
			e("Only an administrator of %s can %s.", "invite {2}", "rename it").WithHint("Ask %s.", "Ana or Bia"),
			"Only an admin of invite {2} can rename it.|Ask Ana or Bia.", "Só admins de invite {2} podem mudar o nome.|Peça a Ana ou Bia.",
		},
		"words that quote": {
			e("Message %d (%s) was changed: %s.", 3, "Ana", "people here read “the “room””"),
			"Message 3 (Ana) was changed: people here read “the “room””.|", "A mensagem 3 (Ana) foi alterada: as pessoas aqui leram “the “room””.|",
		},
		"a time": {
			e("This %s expired on %s.", "invite", "3 March 2026 at 09:05"),
			"This invite expired on 3 March 2026 at 09:05.|", "Este convite expirou em 03/03/2026, às 09:05.|",
		},
		"a command is reworded": {
			e("%s could not be let in.", "Ana").WithHint("Make a new invite: tertulia invite"),
			"Ana could not be let in.|Make a new invite.", "Não foi possível deixar Ana entrar.|Crie um novo convite.",
		},
		"a command is left out": {
			e("%s is you.", "Ana").WithHint("Say so with --username %s.", "Ana"), "Ana is you.|", "Ana é você.|",
		},
		"an older node": {
			&chat.Error{Message: "Ana is you.", Hint: "Say so with --username Ana."}, "Ana is you.|", "Ana is you.|",
		},
		"a newer node": {e("%d polls are open.", 3).WithHint("Close one."), "3 polls are open.|Close one.", "3 polls are open.|Close one."},
		"an argument is missing": {
			&chat.Error{Message: "Ana is you.", MessagePhrase: &chat.Phrase{Key: "%s is you."}}, "Ana is you.|", "Ana is you.|",
		},
		"not for people": {errors.New("sql: no rows"), "Something went wrong.|Try again in a moment.", "Algo deu errado.|Tente de novo daqui a pouco."},
	} {
		for lang, want := range map[Language]string{English: c.en, Portuguese: c.pt} {
			if message, hint := Error(lang, c.err); message+"|"+hint != want {
				t.Errorf("%s, in %s: got %q, want %q", name, lang, message+"|"+hint, want)
			}
		}
	}
}

var (
	verb         = regexp.MustCompile(`%[.\d]*[a-z]`)
	terminalWord = regexp.MustCompile(`\b(rooms?|administrators?)\b`)
)

// numbersIn returns the numbers of the arguments that a translation names, sorted.
func numbersIn(text string) (numbers []string) {
	for _, p := range placeholder.FindAllStringSubmatch(text, -1) {
		numbers = append(numbers, p[1])
	}
	slices.Sort(numbers)
	return slices.Compact(numbers)
}

// checkKey holds the catalogs against one text of the source.
func checkKey(t *testing.T, at, key string, isHint bool) {
	t.Helper()
	en, pt := errorCatalogs()[English], errorCatalogs()[Portuguese]
	var want []string
	for i := range verb.FindAllString(key, -1) {
		want = append(want, strconv.Itoa(i+1))
	}
	english, reworded := en[key]
	got := numbersIn(english)
	switch {
	case !reworded && isHint && namesCommand.MatchString(key):
		if pt[key] != "" {
			t.Errorf("%s: the hint %q is shown in Portuguese alone", at, key)
		}
		return
	case !reworded && terminalWord.MatchString(key):
		t.Errorf("%s: errors/en.json lacks %q; the window says conversation and admin", at, key)
	case reworded && isHint && len(got) < len(want) && slices.Equal(got, want[:len(got)]):
		want = got // the others were part of a command
	case reworded && !slices.Equal(got, want):
		t.Errorf("%s: %q has the arguments %v, and %q has %v", at, key, want, english, got)
	}
	if pt[key] == "" {
		t.Errorf("%s: errors/pt-BR.json lacks %q", at, key)
	} else if got := numbersIn(pt[key]); !slices.Equal(got, want) {
		t.Errorf("%s: %q has the arguments %v, and %q has %v", at, key, want, pt[key], got)
	}
}

func TestEveryErrorIsTranslatedAndEveryTranslationIsUsed(t *testing.T) {
	src, pt := readSource(t), errorCatalogs()[Portuguese]
	used := map[string]bool{keyOr: true, keyTime: true}
	for _, u := range src.usages {
		for _, key := range src.texts(u.text, u.scope) {
			used[key] = true
			checkKey(t, u.at, key, u.isHint)
			for i, arg := range u.args {
				isWords := strings.Contains(pt[key], fmt.Sprintf("{%d:words}", i+1))
				for _, words := range src.texts(arg, u.scope) {
					if isWords {
						used[words] = true
						checkKey(t, u.at, words, false)
					} else if strings.Contains(words, " ") {
						t.Errorf("%s: %q is English, so the translation of %q needs {%d:words}", u.at, words, key, i+1)
					}
				}
			}
		}
	}
	for lang, c := range errorCatalogs() {
		for _, key := range slices.Sorted(maps.Keys(c)) {
			if !used[key] {
				t.Errorf("errors/%s.json has %q, which no error says", lang, key)
			}
		}
	}
}

func TestTranslationsOfErrorsAreWellFormed(t *testing.T) {
	for lang, c := range errorCatalogs() {
		for _, text := range c {
			if namesCommand.MatchString(text) || verb.MatchString(text) || terminalWord.MatchString(text) {
				t.Errorf("errors/%s.json: %q has a command, a verb of fmt or a word of the terminal", lang, text)
			}
			for _, p := range placeholder.FindAllStringSubmatch(text, -1) {
				if !slices.Contains([]string{"", "words", "or", "time"}, p[2]) {
					t.Errorf("errors/%s.json: %q has an unknown kind of argument", lang, text)
				}
			}
		}
	}
}
