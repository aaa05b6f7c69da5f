package invite

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/base32"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"tertulia/chat"
	"tertulia/internal/locale/zone"
	"tertulia/ordering"
)

// Parameters of the encoding shared by all links.

const (
	maxText   = 255                                // bytes of a name or an address
	maxLink   = 8192                               // characters
	checksize = 4                                  // bytes
	alphabet  = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567" // of base32
)

var encoding = base32.StdEncoding.WithPadding(base32.NoPadding)

// write appends a checksum to e's bytes and returns them as a base32 link with the given scheme.
func write(scheme string, e ordering.Encoder) string {
	addChecksum(&e)
	return scheme + strings.ToLower(encoding.EncodeToString(e.B))
}

func addChecksum(e *ordering.Encoder) {
	sum := sha256.Sum256(e.B)
	e.Raw(sum[:checksize])
}

// addText appends s, truncated to maxText. The length prefix is a single byte to keep links short.
func addText(e *ordering.Encoder, s string) {
	for len(s) > maxText {
		_, n := utf8.DecodeLastRuneInString(s)
		s = s[:len(s)-n]
	}
	e.U8(uint8(len(s)))
	e.Raw([]byte(s))
}

func readText(d *ordering.Decoder) string { return string(d.Raw(int(d.U8()))) }

func readCount(d *ordering.Decoder, most int) int {
	n := int(d.U8())
	d.Check(n <= most)
	return min(n, most)
}

// addTime writes a time in milliseconds; 0 is the zero time.
func addTime(e *ordering.Encoder, t time.Time) {
	var ms int64
	if !t.IsZero() {
		ms = t.UnixMilli()
	}
	e.U64(uint64(ms))
}

func readTime(d *ordering.Decoder) time.Time {
	ms := int64(d.U64())
	d.Check(ms >= 0)
	if ms <= 0 {
		return time.Time{}
	}
	return time.UnixMilli(ms)
}

func addPeer(e *ordering.Encoder, p Peer) {
	e.Raw(p.Device[:])
	addrs := p.Addrs[:min(len(p.Addrs), MaxAddrs)]
	e.U8(uint8(len(addrs)))
	for _, a := range addrs {
		addText(e, a)
	}
}

func readPeer(d *ordering.Decoder) Peer {
	p := Peer{Device: d.Device()}
	for range readCount(d, MaxAddrs) {
		p.Addrs = append(p.Addrs, readText(d))
	}
	return p
}

// form is a kind of link.
type form[T any] struct {
	scheme  string
	version byte
	name    string                                        // name used in error messages
	article string                                        // indefinite article for name; defaults to "an"
	none    string                                        // hint if no link is found; a format for the scheme
	read    func(b []byte) (link T, rest []byte, ok bool) // decodes the bytes after the version
}

// find returns the first valid link of the kind f in s.
func find[T any](s string, f form[T]) (T, error) {
	return orWithoutInitials(s, f.first)
}

func (f form[T]) first(s string) (link T, err error) {
	err = chat.Errorf(chat.CodeInvalid, "This is not %s %s.", cmp.Or(f.article, "an"), f.name).
		WithHint(f.none, f.scheme)
	const most = 8 // occurrences of the scheme to try
	texts := after(f.scheme, s)
	for _, text := range texts[:min(len(texts), most)] {
		link, err = parse(text, f)
		if err == nil {
			return link, nil
		}
	}
	return link, err
}

// after returns the cleaned text that follows each occurrence of scheme in s, up to the next occurrence.
func after(scheme, s string) []string { return strings.Split(clean(s), scheme)[1:] }

// parse decodes the cleaned text after the scheme. The encoding is self-delimiting, so parse can skip
// punctuation, which line wrapping may have inserted.
func parse[T any](s string, f form[T]) (link T, err error) {
	var letters []byte
	for _, r := range strings.ToUpper(s) {
		if !isAlphanumeric(r) {
			continue
		}
		if !strings.ContainsRune(alphabet, r) || len(letters) == maxLink {
			break
		}
		letters = append(letters, byte(r))
	}
	if len(letters)*5%8 >= 5 { // the last letter contributes to no complete byte
		letters = letters[:len(letters)-1]
	}
	b, err := encoding.DecodeString(string(letters))
	mistyped := chat.Errorf(chat.CodeInvalid, "This %s is mistyped or incomplete.", f.name).
		WithHint("Copy the whole text that begins with %q and paste it again.", f.scheme)
	if err != nil || len(b) < checksize {
		return link, mistyped
	}
	if b[0] != f.version && hasChecksum(b) {
		return link, chat.Errorf(chat.CodeInvalid, "This %s was created by a newer version of Tertulia.", f.name).
			WithHint("Update Tertulia and try again.")
	}
	read, rest, ok := f.read(b[1:])
	if !ok || b[0] != f.version || !checks(b[:len(b)-len(rest)], rest) {
		return link, mistyped
	}
	section, found := readInternet(b, len(b)-len(rest)+checksize)
	if extended, ok := any(&read).(internetLink); ok && found {
		extended.setInternet(section)
	}
	return read, nil
}

func isAlphanumeric(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

// hasChecksum reports whether some prefix of b is followed by its checksum.
func hasChecksum(b []byte) bool {
	hash := sha256.New()
	for i := range len(b) - checksize {
		hash.Write(b[i : i+1])
		if bytes.HasPrefix(b[i+1:], hash.Sum(nil)[:checksize]) {
			return true
		}
	}
	return false
}

// checks reports whether rest begins with the checksum of b.
func checks(b, rest []byte) bool {
	sum := sha256.Sum256(b)
	return bytes.HasPrefix(rest, sum[:checksize])
}

// expired returns an error if the expiry time end is set and has passed.
func expired(name string, end, now time.Time) error {
	if end.IsZero() || now.Before(end) {
		return nil
	}
	date := zone.Local(end).Format("2 January 2006 at 15:04")
	return chat.Errorf(chat.CodeExpired, "This %s expired on %s.", name, date).
		WithHint("Ask an administrator for a new one.")
}
