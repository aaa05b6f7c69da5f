package transcript

import (
	"bytes"
	"cmp"
	"io"
	"strconv"
	"strings"
)

// escaper replaces the characters that html/template replaces in text and in quoted attributes.
var escaper = strings.NewReplacer(
	"\x00", "\ufffd",
	`"`, "&#34;",
	"&", "&amp;",
	"'", "&#39;",
	"+", "&#43;",
	"<", "&lt;",
	">", "&gt;",
)

// tags is trusted HTML. Only constants convert to it implicitly, so user text cannot be passed by accident.
type tags string

// article renders one message as HTML. A full template would dominate the export time, so templates are used
// only for elements that contain a URL. A test compares the output with that of testdata/article.html.
type article struct {
	buf bytes.Buffer
	err error // first template error
}

func (a *article) write(out io.Writer, l *line) error {
	a.buf.Reset()
	a.text(`<article id="`, l.ID, `" class="`)
	a.when(l.System, "system")
	a.when(l.Follows, "follows")
	a.when(l.NotFinal != "", " tentative")
	a.add(`">`)
	if !l.System {
		a.text(`<b dir="auto" style="--hue: `, strconv.Itoa(int(l.Hue)), `">`)
		a.text("", l.Name, "")
		a.optional(" <small>", l.Bot, "</small>")
		a.add("</b>")
	}
	if l.Quote != "" {
		a.template("quote", *l)
	}
	if l.Picture {
		a.template("picture", l.FileLink)
	}
	a.paragraph(l.Parts())
	a.optional(`<small dir="auto">`, l.Remark, "</small>")
	if l.File != "" {
		a.template("file", *l)
	}
	a.add("<time>")
	a.optional("<i>", l.NotFinal, "</i> · ")
	a.text("", l.Time, "</time></article>\n")
	_, err := a.buf.WriteTo(out)
	return cmp.Or(a.err, err)
}

func (a *article) paragraph(parts []part) {
	a.add(`<p dir="auto">`)
	for _, p := range parts {
		a.optional(`<span class="`, p.Class, `">`)
		switch {
		case p.Link != "":
			a.template("link", p)
		case p.Code:
			a.text("<code>", p.Text, "</code>")
		default:
			a.text("", p.Text, "")
		}
		a.when(p.Class != "", "</span>")
	}
	a.add("</p>")
}

func (a *article) add(t tags) { a.buf.WriteString(string(t)) }

// when adds t if applies is true.
func (a *article) when(applies bool, t tags) {
	if applies {
		a.add(t)
	}
}

// text escapes s, and adds it between two tags.
func (a *article) text(before tags, s string, after tags) {
	a.add(before)
	a.buf.WriteString(escaper.Replace(s))
	a.add(after)
}

// optional is like text, but adds nothing if s is empty.
func (a *article) optional(before tags, s string, after tags) {
	if s != "" {
		a.text(before, s, after)
	}
}

// template adds the output of a template in page.html, and records the first error.
func (a *article) template(name string, data any) {
	err := pageParts.ExecuteTemplate(&a.buf, name, data)
	a.err = cmp.Or(a.err, err)
}
