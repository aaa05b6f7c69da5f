package linkpreview

import (
	"io"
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
			found.add(strings.ToLower(attributes.first("property", "name")), attributes["content"])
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
