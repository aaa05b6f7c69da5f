package weblink

import (
	"fmt"
	"net/url"
	"strings"
	"unicode/utf8"
)

// ForBrowser returns link as a URL that is safe to pass to another program. It accepts only http and https.
// The result is ASCII without spaces or double quotes, because Windows maps some characters in a command line
// to similar ASCII punctuation, such as U+02BA to a double quote.
func ForBrowser(link string) (*url.URL, error) {
	var b strings.Builder
	for i, c := range []byte(link) {
		strayPercent := c == '%' && !beginsWithEscape(link[i:])
		if c >= utf8.RuneSelf || notInLink(rune(c)) || strayPercent {
			fmt.Fprintf(&b, "%%%02X", c)
		} else {
			b.WriteByte(c)
		}
	}
	u, err := url.Parse(b.String())
	if err != nil {
		return nil, err
	}
	isWeb := u.Scheme == "http" || u.Scheme == "https"
	validHost := u.Host != "" && !strings.ContainsFunc(u.Host, notInHost)
	if !isWeb || !validHost || u.User != nil {
		return nil, fmt.Errorf("weblink: %q is no address of a web page", link)
	}
	return u, nil
}

func beginsWithEscape(s string) bool {
	_, err := url.PathUnescape(s[:min(len(s), len("%20"))])
	return err == nil
}
