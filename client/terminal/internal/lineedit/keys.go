package lineedit

import (
	"bytes"
	"strings"
	"unicode/utf8"
)

// Press is a key that a person pressed.
type Press int

// The keys that the line editor knows. It ignores all others, so that their codes never
// get into a message.
const (
	PressText Press = iota // one or more characters, typed or pasted
	PressEnter
	PressNewLine // Alt and Enter: a new line within the message
	PressTab
	PressLeft
	PressRight
	PressWordLeft
	PressWordRight
	PressHome
	PressEnd
	PressUp
	PressDown
	PressBackspace
	PressDelete
	PressDeleteWord  // before the cursor
	PressDeleteStart // everything before the cursor
	PressDeleteEnd   // everything after the cursor
	PressRedraw
	PressInterrupt // Ctrl-C
	PressClose     // Ctrl-D
)

// Key is a decoded key press. text is set only for PressText.
type Key struct {
	Press Press
	text  string
}

// controls are the keys that arrive as one byte.
var controls = map[byte]Press{
	'A' - '@': PressHome,
	'B' - '@': PressLeft,
	'C' - '@': PressInterrupt,
	'D' - '@': PressClose,
	'E' - '@': PressEnd,
	'F' - '@': PressRight,
	'H' - '@': PressBackspace,
	'I' - '@': PressTab,
	'J' - '@': PressEnter,
	'K' - '@': PressDeleteEnd,
	'L' - '@': PressRedraw,
	'M' - '@': PressEnter,
	'N' - '@': PressDown,
	'P' - '@': PressUp,
	'U' - '@': PressDeleteStart,
	'W' - '@': PressDeleteWord,
	0x7f:      PressBackspace,
}

// sequences maps the bytes after ESC to keys, as sent by xterm, the Linux console and tmux.
var sequences = map[string]Press{
	"[A":    PressUp,
	"[B":    PressDown,
	"[C":    PressRight,
	"[D":    PressLeft,
	"[H":    PressHome,
	"[F":    PressEnd,
	"OA":    PressUp,
	"OB":    PressDown,
	"OC":    PressRight,
	"OD":    PressLeft,
	"OH":    PressHome,
	"OF":    PressEnd,
	"[1~":   PressHome,
	"[7~":   PressHome,
	"[4~":   PressEnd,
	"[8~":   PressEnd,
	"[3~":   PressDelete,
	"[1;5C": PressWordRight,
	"[1;5D": PressWordLeft,
	"[1;3C": PressWordRight,
	"[1;3D": PressWordLeft,
	"f":     PressWordRight,
	"b":     PressWordLeft,
	"\x7f":  PressDeleteWord,
	"\b":    PressDeleteWord,
	"\r":    PressNewLine,
	"\n":    PressNewLine,
}

// The markers around pasted text in bracketed paste mode.
var pasteBegin, pasteEnd = []byte("\x1b[200~"), []byte("\x1b[201~")

// Keyboard turns the bytes that a terminal sends into keys.
type Keyboard struct {
	rest    []byte // an incomplete key, or an incomplete end of a paste
	pasting bool
}

// Keys consumes typed and returns the complete key presses. An incomplete sequence is buffered for the next
// call.
func (k *Keyboard) Keys(typed []byte) []Key {
	k.rest = append(k.rest, typed...)
	var keys []Key
	for len(k.rest) > 0 {
		next, size := k.next()
		if size == 0 {
			break
		}
		k.rest = k.rest[size:]
		if next == nil {
			continue
		}
		if last := len(keys) - 1; last >= 0 && next.Press == PressText && keys[last].Press == PressText {
			keys[last].text += next.text
			continue
		}
		keys = append(keys, *next)
	}
	return keys
}

// next returns the first key of rest and how many bytes it has: 0 while it is incomplete.
// For a key that the editor does not know it returns nil.
func (k *Keyboard) next() (*Key, int) {
	if k.pasting {
		return k.pasted()
	}
	b := k.rest[0]
	switch {
	case b == 0x1b:
		return k.sequence()
	case b < 0x20 || b == 0x7f:
		if p, ok := controls[b]; ok {
			return &Key{Press: p}, 1
		}
		return nil, 1
	case !utf8.FullRune(k.rest):
		return nil, 0
	}
	r, size := utf8.DecodeRune(k.rest)
	if r == utf8.RuneError || r >= 0x80 && r < 0xa0 {
		return nil, size
	}
	return &Key{PressText, string(r)}, size
}

// sequence reads a key that begins with ESC. That is a letter with Alt, or [ or O, then
// parameters, and a last byte from @ to ~.
func (k *Keyboard) sequence() (*Key, int) {
	if len(k.rest) < 2 {
		return nil, 0
	}
	end := 2
	if k.rest[1] == '[' || k.rest[1] == 'O' {
		for end < len(k.rest) && (k.rest[end] < '@' || k.rest[end] > '~') {
			end++
		}
		if end == len(k.rest) {
			return nil, 0
		}
		end++
	}
	if bytes.Equal(k.rest[:end], pasteBegin) {
		k.pasting = true
		return nil, end
	}
	if p, ok := sequences[string(k.rest[1:end])]; ok {
		return &Key{Press: p}, end
	}
	if end == 2 {
		return nil, 1 // Escape alone, then another key
	}
	return nil, end
}

// pasted reads the part of a paste that has arrived. It keeps line breaks and tabs, and
// drops other controls.
func (k *Keyboard) pasted() (*Key, int) {
	end := bytes.Index(k.rest, pasteEnd)
	k.pasting = end < 0
	if k.pasting {
		end = len(k.rest) - unfinished(k.rest)
	}
	text := strings.ToValidUTF8(string(k.rest[:end]), "�")
	text = strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text)
	text = strings.Map(func(r rune) rune {
		isControl := r < 0x20 || r >= 0x7f && r < 0xa0
		if r == '\n' || r == '\t' || !isControl {
			return r
		}
		return -1
	}, text)
	if !k.pasting {
		end += len(pasteEnd)
	}
	if text == "" {
		return nil, end
	}
	return &Key{PressText, text}, end
}

// unfinished returns how many trailing bytes of b may be the start of the paste end marker, of a CRLF,
// or of a multi-byte character.
func unfinished(b []byte) int {
	for n := min(len(pasteEnd)-1, len(b)); n > 0; n-- {
		tail := b[len(b)-n:]
		startsCRLF := n == 1 && tail[0] == '\r'
		startsRune := utf8.RuneStart(tail[0]) && !utf8.FullRune(tail)
		if bytes.HasPrefix(pasteEnd, tail) || startsCRLF || startsRune {
			return n
		}
	}
	return 0
}
