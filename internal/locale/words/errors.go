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

// catalog maps the key of a [chat.Phrase] to what a window says. The English catalog has only
// the texts that differ from the terminal's. A text names the arguments by number:
//
//	{1}        the first argument as it is
//	{1:words}  English words, which are a key themselves
//	{1:or}     names with " or " between them
//	{1:time}   a time in the layout [timeInErrors]
type catalog map[string]string

const timeInErrors = "2 January 2006 at 15:04"

// Keys of what a language puts between names, and of its layout of a time.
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
		panic(err) // the file is part of the program
	}
	return c
}

// Error returns what a window says of err: what happened, and what to do or "". A hint that
// names a command or a flag is reworded or left out. A sentence that this version does not
// know stays English. Names and other texts of people are not changed, nor made safe to show.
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

// translate returns the catalog's text for an English one that was made from p, which may be
// nil. It returns the English text if the catalog has none, or if an argument is missing.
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
		if words, quote, ok := strings.Cut(arg, "“"); ok { // words may end in somebody's text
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
