package locale

import (
	"errors"
	"regexp"
	"strconv"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/text/markup"
)

// The key of an error is its English format string, as in [chat.Phrase]. en.json has an entry only where graphical
// front ends use other words than the terminal. The placeholders are named after the positions of the arguments:
//
//	{{.1}}        the first argument, verbatim
//	{{.1:words}}  English text that is itself a key
//	{{.1:or}}     names separated by orInErrors
//	{{.1:time}}   a time in the layout timeInErrors

// The separator and the time layout in the arguments of errors. Each is also the key of its translation.
const (
	orInErrors   = " or "
	timeInErrors = "2 January 2006 at 15:04"
)

var (
	errorPlaceholder = regexp.MustCompile(`\{\{\.(([1-9])(?::(\w+))?)\}\}`) // the name, and in it the position and the kind
	namesCommand     = regexp.MustCompile(`tertulia [a-z…-]| --[a-z]`)

	errUnexplained = chat.Errorf(chat.CodeInternal, "Something went wrong.").WithHint("Try again in a moment.")
)

// Explain returns the localized message for err and a hint on what to do, which may be "". Both are safe to
// display. Hints that mention a command or flag are reworded or omitted, and unknown messages stay in English.
func (l Language) Explain(err error) (message, hint string) {
	e, ok := errors.AsType[*chat.Error](err)
	if !ok {
		e = errUnexplained
	}
	message, _ = l.errorText(e.Message, e.MessagePhrase)
	hint, known := l.errorText(e.Hint, e.HintPhrase)
	if !known && namesCommand.MatchString(keyOf(e.Hint, e.HintPhrase)) {
		hint = ""
	}
	return markup.VisibleLine(message), markup.VisibleLine(hint)
}

func keyOf(text string, p *chat.Phrase) string {
	if p == nil {
		return text
	}
	return p.Key
}

// errorText returns the translation of english, which was formatted from p, if p is not nil. It returns
// english and false if there is no translation or an argument is missing.
func (l Language) errorText(english string, p *chat.Phrase) (text string, ok bool) {
	text, ok = l.catalog().texts[keyOf(english, p)]
	placeholders := errorPlaceholder.FindAllStringSubmatch(text, -1)
	if !ok || len(placeholders) != strings.Count(text, "{{.") { // only a phrase has other placeholders
		return english, false
	}
	blanks := Args{}
	for _, found := range placeholders {
		name, kind := found[1], found[3]
		position, _ := strconv.Atoi(found[2]) // a digit
		if p == nil || position > len(p.Args) {
			return english, false
		}
		blanks[name] = l.errorArgument(p.Args[position-1], kind)
	}
	return fill(text, blanks), true
}

func (l Language) errorArgument(arg, kind string) string {
	switch kind {
	case "words":
		var p *chat.Phrase
		if words, quote, ok := strings.Cut(arg, "“"); ok { // the argument may end in quoted user text
			p = &chat.Phrase{Key: words + "“%s”", Args: []string{strings.TrimSuffix(quote, "”")}}
		}
		arg, _ = l.errorText(arg, p)
	case "or":
		return strings.ReplaceAll(arg, orInErrors, l.Tr(orInErrors))
	case "time":
		if t, err := time.Parse(timeInErrors, arg); err == nil {
			return t.Format(l.Tr(timeInErrors))
		}
	}
	return arg
}
