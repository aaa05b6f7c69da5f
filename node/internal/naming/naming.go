// Package naming validates names that users enter and sanitizes names received from peers. It has no state.
package naming

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"tertulia/chat"
	"tertulia/internal/file/savefile"
	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// OfFile returns a file name that is valid on every system and does not disguise the file's type.
func OfFile(name string) string { return savefile.Name(name) }

// Clean normalizes a user-entered name to NFC and checks that it has 1 to 64 characters and no control
// characters. what is the subject of the error message, such as "The node id".
func Clean(what, name string) (string, error) {
	if utf8.ValidString(name) {
		name = strings.Map(withoutCheckMark, name)
	}
	name = strings.TrimSpace(norm.NFC.String(name))
	n := utf8.RuneCountInString(name)
	switch {
	case !utf8.ValidString(name), strings.ContainsFunc(name, invisible):
		return "", chat.Errorf(chat.CodeInvalid, "%s has characters that cannot be shown.", what).
			WithHint("Use only letters, digits, spaces and punctuation.")
	case n == 0:
		return "", chat.Errorf(chat.CodeInvalid, "%s is empty.", what).
			WithHint("Enter 1 to %d characters.", chat.MaxNameRunes)
	case n > chat.MaxNameRunes:
		return "", chat.Errorf(chat.CodeInvalid, "%s has %d characters.", what, n).
			WithHint("Enter at most %d characters.", chat.MaxNameRunes)
	}
	return name, nil
}

// withoutCheckMark drops check marks, which could imitate the badge of a verified person.
func withoutCheckMark(r rune) rune {
	if strings.ContainsRune("✓✔☑✅🗸🗹√", r) {
		return -1
	}
	return r
}

// Shown returns the cleaned form of a name received from a peer, or the fallback instead if the name is
// invalid.
func Shown(name, instead string) string {
	if clean, err := Clean("A name", name); err == nil {
		return clean
	}
	return instead
}

// OfRoom returns the cleaned room name, or a prefix of the room's id if the name is invalid.
func OfRoom(name string, id ordering.RoomID) string { return Shown(name, id.String()[:12]) }

func invisible(r rune) bool {
	isSeparator := r == '\u2028' || r == '\u2029' // of lines and of paragraphs
	return unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r) || isSeparator
}

// OfMembers returns each member's node id for display. A tag is appended to duplicate ids and replaces
// invalid ones.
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
			name = "~" + TagOf(m.Device, have) // the name could impersonate another member
		case count[name] > 1:
			name += "~" + TagOf(m.Device, have)
		}
		names[m.Device] = name
	}
	return names
}

// TagOf returns the tag of the first origin of d in have, or of d with a zero instance if there is none.
func TagOf(d ordering.DeviceKey, have ordering.Vector) string {
	for _, o := range have.Origins() {
		if o.Device == d {
			return o.Tag()
		}
	}
	return ordering.Origin{Device: d}.Tag()
}

// OfNode cleans and validates a user-chosen node id.
func OfNode(text string) (string, error) {
	name, err := Clean("The node id", text)
	if err == nil && strings.Contains(name, "~") {
		err = chat.Errorf(chat.CodeInvalid,
			"The node id %q must not contain ~, which is used to tell apart members with the same name.", name).
			WithHint("Choose a --node-id without ~.")
	}
	return name, err
}
