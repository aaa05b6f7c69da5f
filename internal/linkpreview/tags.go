package linkpreview

import (
	"cmp"
	"io"
	"mime"
	"regexp"
	"strings"

	"golang.org/x/net/html"
)

// tags maps the name or property of a page's meta elements to their content, and "title" to the page's title. Of several
// elements with one name, the first counts.
type tags map[string]string

func tagsOf(page io.Reader) tags {
	found := tags{}
	for z := html.NewTokenizer(page); ; {
		kind := z.Next()
		if kind == html.ErrorToken {
			return found
		}
		if kind != html.StartTagToken && kind != html.SelfClosingTagToken {
			continue
		}
		switch t := z.Token(); {
		case t.Data == "title" && z.Next() == html.TextToken:
			found.add("title", z.Token().Data)
		case t.Data == "meta":
			attributes := tags{}
			for _, a := range t.Attr {
				attributes.add(a.Key, a.Val)
			}
			found.add(strings.ToLower(attributes.first("property", "name", "http-equiv")), attributes["content"])
			found.add("charset", attributes["charset"])
		}
	}
}

func (t tags) add(name, value string) {
	if t[name] == "" {
		t[name] = strings.TrimSpace(value)
	}
}

// first returns the value of the first of the names that has one.
func (t tags) first(names ...string) string {
	for _, name := range names {
		if t[name] != "" {
			return t[name]
		}
	}
	return ""
}

// text is like first, but decodes entities once more, because many sites escape their texts twice.
func (t tags) text(names ...string) string {
	return entityPattern.ReplaceAllStringFunc(t.first(names...), html.UnescapeString)
}

// entityPattern requires the semicolon, so that a text such as "a&copy=1" stays as it is.
var entityPattern = regexp.MustCompile(`&#?\w+;`)

// charset returns the character set that the page declares, or "".
func (t tags) charset() string {
	_, parameters, _ := mime.ParseMediaType(t["content-type"]) // nil if it is malformed
	return cmp.Or(t["charset"], parameters["charset"])
}
