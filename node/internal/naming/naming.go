// Package naming checks the names that people enter, and makes those that others send safe to show. It has no state.
package naming

import (
	"cmp"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"tertulia/chat"
	"tertulia/chat/lookalike"
	"tertulia/internal/file/savefile"
	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// OfFile returns a name under which a file can be saved everywhere, and which reads as what it is.
func OfFile(name string) string { return savefile.Name(name) }

// Clean checks a name that somebody entered: NFC, 1 to 64 characters, no
// controls. What it is opens the error's sentence.
func Clean(what, name string) (string, error) {
	if utf8.ValidString(name) {
		name = strings.Map(withoutCheckMark, name)
	}
	name = strings.TrimSpace(norm.NFC.String(name))
	n := utf8.RuneCountInString(name)
	switch {
	case !utf8.ValidString(name), strings.ContainsFunc(name, invisible):
		return "", chat.Errorf(chat.CodeInvalid, "%s has characters that cannot be shown.", what).
			WithHint("Use letters, digits, spaces and signs.")
	case n == 0:
		return "", chat.Errorf(chat.CodeInvalid, "%s is empty.", what).WithHint("Enter 1 to %d characters.", chat.MaxNameRunes)
	case n > chat.MaxNameRunes:
		return "", chat.Errorf(chat.CodeInvalid, "%s has %d characters.", what, n).WithHint("Enter at most %d.", chat.MaxNameRunes)
	}
	return name, nil
}

// withoutCheckMark drops what looks like the mark of somebody who is verified.
func withoutCheckMark(r rune) rune {
	if strings.ContainsRune("✓✔☑✅🗸🗹√", r) {
		return -1
	}
	return r
}

// Shown returns a name as another node gave it, or instead where that cannot be shown.
func Shown(name, instead string) string {
	if clean, err := Clean("A name", name); err == nil {
		return clean
	}
	return instead
}

// OfRoom is a room's name as others gave it, or the beginning of its id.
func OfRoom(name string, id ordering.RoomID) string { return Shown(name, id.String()[:12]) }

func invisible(r rune) bool {
	return unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r) || r == '\u2028' || r == '\u2029'
}

// OfMembers gives each member the name to show: its node id, with a tag where two
// members have the same, or the tag alone.
func OfMembers(members []dag.Member, have ordering.Vector) map[ordering.DeviceKey]string {
	count := make(map[string]int)
	for _, m := range members {
		count[m.Name]++
	}
	names := make(map[ordering.DeviceKey]string, len(members))
	for _, m := range members {
		name, err := Clean("The node id", m.Name)
		switch {
		case err != nil || name != m.Name || strings.Contains(name, "~"):
			name = "~" + TagOf(m.Device, have) // a name that could pass for another
		case count[name] > 1:
			name += "~" + TagOf(m.Device, have)
		}
		names[m.Device] = name
	}
	return names
}

// TagOf returns the tag of a device's first origin that wrote here.
func TagOf(d ordering.DeviceKey, have ordering.Vector) string {
	for _, o := range have.Origins() {
		if o.Device == d {
			return o.Tag()
		}
	}
	return ordering.Origin{Device: d}.Tag()
}

// Outline is equal for names that look alike, also where they consist of signs alone.
func Outline(name string) string { return cmp.Or(lookalike.Outline(name), name) }

// OfNode returns the name that somebody chose for a node.
func OfNode(text string) (string, error) {
	name, err := Clean("The node id", text)
	if err == nil && strings.Contains(name, "~") {
		err = chat.Errorf(chat.CodeInvalid, "The node id %q has a ~, which marks members of one name.", name).WithHint("Take a --node-id without it.")
	}
	return name, err
}
