package words

import (
	"cmp"
	"embed"
	"encoding/json"
	"errors"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"

	"tertulia/chat"
)

// errorFiles has a catalog of errors for each language.
//
//go:embed errors/*.json
var errorFiles embed.FS

// catalog maps the key of a [chat.Phrase] to the text shown in graphical front ends. The English catalog
// contains only the texts that differ from the terminal's. A text refers to its arguments by number:
//
//	{1}        the first argument, verbatim
//	{1:words}  English text that is itself a catalog key
//	{1:or}     names separated by " or "
//	{1:time}   a time in the layout [timeInErrors]
type catalog map[string]string

const timeInErrors = "2 January 2006 at 15:04"

// Catalog keys for the localized " or " separator and time layout.
const (
	keyOr   = " or "
	keyTime = timeInErrors
)

var (
	placeholder  = regexp.MustCompile(`\{([1-9])(?::(\w+))?\}`)
	namesCommand = regexp.MustCompile(`tertulia [a-z…-]| --[a-z]`)

	errorCatalogs = sync.OnceValue(func() map[Language]catalog {
		return map[Language]catalog{English: readCatalog(English), Portuguese: readCatalog(Portuguese)}
	})

	errUnexplained = chat.Errorf(chat.CodeInternal, "Something went wrong.").WithHint("Try again in a moment.")
)

func readCatalog(lang Language) (c catalog) {
	data, err := errorFiles.ReadFile("errors/" + string(lang) + ".json")
	if err == nil {
		err = json.Unmarshal(data, &c)
	}
	if err != nil {
		panic(err) // the file is embedded
	}
	return c
}

// Error returns the localized message and optional hint that a graphical front end shows for err. Hints that
// mention a command or flag are reworded or omitted, and unknown messages stay in English. User-supplied
// text, such as names, is not sanitized for display.
func Error(lang Language, err error) (message, hint string) {
	e, ok := errors.AsType[*chat.Error](err)
	if !ok {
		e = errUnexplained
	}
	c := errorCatalogs()[lang]
	message, _ = c.translate(e.Message, e.MessagePhrase)
	hint, known := c.translate(e.Hint, e.HintPhrase)
	if !known && namesCommand.MatchString(keyOf(e.Hint, e.HintPhrase)) {
		hint = ""
	}
	return message, hint
}

func keyOf(text string, p *chat.Phrase) string {
	if p == nil {
		return text
	}
	return p.Key
}

// translate returns the translation of english, which was formatted from p, if p is not nil. It returns
// english and false if there is no translation or an argument is missing.
func (c catalog) translate(english string, p *chat.Phrase) (text string, ok bool) {
	text, ok = c[keyOf(english, p)]
	text = placeholder.ReplaceAllStringFunc(text, func(found string) string {
		parts := placeholder.FindStringSubmatch(found)
		n, err := strconv.Atoi(parts[1])
		if err != nil || p == nil || n > len(p.Args) {
			ok = false
			return ""
		}
		return c.argument(p.Args[n-1], parts[2])
	})
	if !ok {
		return english, false
	}
	return text, true
}

func (c catalog) argument(arg, kind string) string {
	switch kind {
	case "words":
		var p *chat.Phrase
		if words, quote, ok := strings.Cut(arg, "“"); ok { // the argument may end in quoted user text
			p = &chat.Phrase{Key: words + "“%s”", Args: []string{strings.TrimSuffix(quote, "”")}}
		}
		arg, _ = c.translate(arg, p)
	case "or":
		return strings.ReplaceAll(arg, keyOr, cmp.Or(c[keyOr], keyOr))
	case "time":
		if t, err := time.Parse(timeInErrors, arg); err == nil {
			return t.Format(cmp.Or(c[keyTime], timeInErrors))
		}
	}
	return arg
}
