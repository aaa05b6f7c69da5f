package linkpreview

import (
	"cmp"
	"io"
	"mime"
	"regexp"
	"strings"

	"golang.org/x/net/html"
)

// tags maps the name or property of a page's meta elements to their content, and "title" to the page's title. Of
// several elements with one name, the first counts.
type tags map[string]string

// tagsOf collects the title and the meta elements of an HTML page.
func tagsOf(page io.Reader) tags {
	found := tags{}
	tokenizer := html.NewTokenizer(page)
	for {
		kind := tokenizer.Next()
		if kind == html.ErrorToken { // includes the end of the page
			return found
		}
		if kind != html.StartTagToken && kind != html.SelfClosingTagToken {
			continue
		}
		element := tokenizer.Token()
		switch element.Data {
		case "title":
			if tokenizer.Next() == html.TextToken {
				found.add("title", tokenizer.Token().Data)
			}
		case "meta":
			found.addMeta(element)
		}
	}
}

// addMeta adds the content of a meta element, and the character set if the element declares one.
func (t tags) addMeta(element html.Token) {
	attributes := tags{}
	for _, a := range element.Attr {
		attributes.add(a.Key, a.Val)
	}
	name := attributes.first("property", "name", "http-equiv")
	t.add(strings.ToLower(name), attributes["content"])
	t.add("charset", attributes["charset"])
}

// add sets the value for name, unless it already has one.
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
