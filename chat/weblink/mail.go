package weblink

import (
	"net/url"
	"regexp"
	"strings"
	"unicode/utf8"
)

const (
	mailScheme = "mailto:"
	// maxMailBytes is the longest e-mail address that SMTP can carry.
	maxMailBytes = 254
)

// mailAddress matches a plain ASCII address. It allows none of the characters with which a mailto URL adds recipients, a
// text or an attachment.
var mailAddress = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._+-]{0,63}@(?:[A-Za-z0-9][A-Za-z0-9-]*\.)+[A-Za-z]{2,}`)

// MailAt returns the length of the e-mail address that starts at byte i of text, and its mailto URL. It returns 0 and "" if no
// address starts there.
func MailAt(text string, i int) (length int, address string) {
	rest := text[i:min(len(text), i+maxMailBytes)]
	before, _ := utf8.DecodeLastRuneInString(text[:i])
	startsWord := isWordByte(text[i]) && mayPrecedeLink(before) && before != '+'
	if !startsWord || !strings.Contains(rest, "@") {
		return 0, ""
	}
	found := mailAddress.FindString(rest)
	after := text[i+len(found):]
	next, size := utf8.DecodeRuneInString(after)
	// A letter would belong to the domain. A colon before a path makes it a remote file, as in git@example.org:repo.
	continues := next != '.' && !mayPrecedeLink(next)
	isRemoteFile := next == ':' && len(after) > size && isWordByte(after[size])
	if found == "" || continues || isRemoteFile {
		return 0, ""
	}
	return len(found), mailScheme + found
}

// ToOpen is like [ForBrowser], but also accepts the URLs that [MailAt] returns.
func ToOpen(link string) (*url.URL, error) {
	address, isMail := strings.CutPrefix(link, mailScheme)
	if isMail && address != "" && mailAddress.FindString(address) == address {
		return &url.URL{Scheme: "mailto", Opaque: address}, nil
	}
	return ForBrowser(link)
}
