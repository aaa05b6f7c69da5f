package minutes

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"strings"
)

// Markers that identify a minutes page and the start of its evidence.
const (
	markInRoot     = `<html data-tertulia-minutes="`
	markInHead     = `<meta name="tertulia-minutes"`
	evidenceBegins = `<pre id="evidence" hidden>`
)

const pageHead = `<!DOCTYPE html>
` + markInRoot + `%[1]d" lang="%[2]s">
<head>
<meta charset="utf-8">
` + markInHead + ` content="%[1]d">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>%[3]s: %[4]s</title>
<style>
@page { margin: 18mm }
body { max-width: 46em; margin: 2.5em auto; padding: 0 1em; font: 11pt/1.45 system-ui, sans-serif; color: #111; background: #fff; overflow-wrap: anywhere }
@media print { body { max-width: none; margin: 0; padding: 0; font-size: 10pt } }
h1, h2, h3 { line-height: 1.25; break-inside: avoid; break-after: avoid }
h1 { margin: 0 0 .6em; font-size: 1.9em }
h2 { margin: 1.7em 0 .6em; padding-bottom: .25em; border-bottom: 1.5px solid #111; font-size: 1.2em }
h3 { margin: 1.3em 0 .4em; font-size: 1.05em }
h1 b, h3 b { display: block; font-size: 9pt; letter-spacing: .08em; text-transform: uppercase; color: #555 }
p { margin: .3em 0 }
b, span, small { unicode-bidi: isolate }
time, small { font-size: .88em; color: #555 }
.fact, .person, .count, .message { display: grid; column-gap: 1em; align-items: baseline; overflow: clip }
.fact, .person, .count, .verdict, .message, .proof p, .signatures p { break-inside: avoid }
.fact { grid-template-columns: 11em auto 1fr }
.fact b { font-weight: 400; color: #555 }
.person { grid-template-columns: 1fr 12em 1fr }
.person span { font-family: ui-monospace, monospace; font-size: .92em }
.count { grid-template-columns: 1fr 3em 1fr; margin: 0; padding: .25em 0; border-bottom: 1px solid #ddd }
.count, .count + .text { break-before: avoid }
.count b { font-weight: 400 }
.count span { font-weight: 700; text-align: right }
.verdict { width: fit-content; margin: .5em 0; padding: .15em .7em; border: 1.5px solid #111; font-weight: 700; break-before: avoid }
.message { grid-template-columns: 6.5em 1fr; margin: .55em 0 }
.message span, .message small { grid-column: 2; justify-self: start }
.message span { white-space: pre-wrap }
@media (min-width: 38em) { .message { grid-template-columns: 6.5em 9em 1fr; margin: .35em 0 } .message span, .message small { grid-column: 3 } }
.keys p, .proof p { font-size: .88em }
.proof .fact span { font-family: ui-monospace, monospace }
%[5]s</style>
</head>
<body>`

// addedStyle is the part of the style sheet that version 2 adds.
const addedStyle = `.warning { margin: .7em 0 0; padding: .3em .7em; border-left: 4px solid #111; background: #eee; font-weight: 700; break-inside: avoid }
code { font-family: ui-monospace, monospace; font-size: .92em }
`

// meetingStyle is the part of the style sheet that version 3 adds.
const meetingStyle = `h2 { display: flex; justify-content: space-between; align-items: baseline; gap: 1em; margin-top: 1.5em; border-bottom-width: 1px }
h2 small { flex: none; font-size: .75em; font-weight: 400 }
h2:not(:has(+ div, + p)) { break-after: auto }
.fact, .group { display: grid; grid-template-columns: 11em auto 1fr; column-gap: 1em; align-items: baseline }
.heading .fact { margin: .15em 0 }
.heading small { white-space: nowrap }
.heading .fact span:last-child, .group span { grid-column: 2 / 4 }
.group b { font-weight: 400; color: #555 }
@media (min-width: 30em) { .attendance .group { grid-template-columns: 15em auto 1fr } }
.card:not(:has(> :nth-child(16))) { break-inside: avoid }
.wording { margin: .4em 0 .6em; padding-left: .9em; border-left: 2px solid #999; white-space: pre-wrap; orphans: 4; widows: 4 }
h3 + .text, .others h2 + .text, .decisions h2, .closing { break-after: avoid }
h3 + .text, .count + .text, .wording, .remark, .decisions .group { break-inside: avoid }
.agenda > p:has(+ div, + p + div) { break-inside: avoid; break-after: avoid }
.wording, .closing { break-before: avoid }
.closing { margin-top: 1.5em }
.decisions .group { grid-template-columns: 1fr 1fr 0 }
.decisions .group b { color: inherit }
.decisions .group span { font-weight: 700 }
.count { grid-template-columns: 30% minmax(min(7em, 20%), max-content) 1fr; padding: .15em 0 }
.count:has(span:empty) { grid-template-columns: 3fr 0 2fr }
.count + .text { margin-top: .5em; font-size: .88em; color: #444 }
.remark { font-weight: 700; break-before: avoid }
.account { margin: .4em 0; white-space: pre-wrap }
.signatures, .verification { break-inside: avoid }
.autograph { display: inline-flex; flex-direction: column-reverse; width: 44%; margin: 4em 4% 1em 0; padding-top: .3em; border-top: 1px solid #111; vertical-align: top }
.autograph b { font-weight: 400; color: #555 }
.verification { margin-top: 2.5em; border-top: 1px solid #999; font-size: 7.5pt; color: #555; break-before: avoid }
.verification h2 { margin: .6em 0 .2em; padding: 0; border: 0; font-size: 1em }
.verification .fact { grid-template-columns: 13em 1fr; margin: 0 }
@media print { .proof, .keys { display: none } }
.keys { columns: 2 22em; column-gap: 2em }
.keys h2 { column-span: all }
.keys h2, .proof h2 { font-size: 1em }
.keys .person { grid-template-columns: 1fr auto; margin: 0 }
.keys p, .proof p { font-size: .8em }
@media (max-width: 30em) { .fact, .group { grid-template-columns: 7em auto 1fr } .person { grid-template-columns: 1fr auto } }
`

// maxFooterTitle is the number of characters of the title that the footer of a printed page shows.
const maxFooterTitle = 80

// footerStyle returns the rule that prints the title, the date and the page number at the foot of each page. It escapes every
// character of the title, so that none can end the string or the style sheet.
func footerStyle(l layout) string {
	name := []rune(oneLine(l.Opening.Title))
	if len(name) > maxFooterTitle {
		name = append(name[:maxFooterTitle], '…')
	}
	var escapes strings.Builder
	for _, r := range name {
		fmt.Fprintf(&escapes, `\%x`, r)
	}
	const font = "font: 8pt system-ui, sans-serif; color: #555"
	opened, _ := l.Held()
	return fmt.Sprintf(`@page { @bottom-left { content: "%s"; %s } @bottom-right { content: "%s · " counter(page) " / " counter(pages); %[2]s } }`+"\n",
		escapes.String(), font, l.meetingWords.date(opened))
}

// line is a line of the HTML source, with the message or section to report if it fails verification.
type line struct {
	text    string
	message uint64
	part    string
}

// Page returns the minutes as one HTML page that has no script and carries the evidence.
func (m *Minutes) Page() []byte {
	var page bytes.Buffer
	for _, l := range m.pageLines() {
		page.WriteString(l.text + "\n")
	}
	return page.Bytes()
}

func (m *Minutes) pageLines() (lines []line) {
	for text := range strings.SplitSeq(htmlHead(layoutOf(m)), "\n") {
		lines = append(lines, line{text: text, part: "head"})
	}
	for _, p := range layoutOf(m).parts() {
		boxesCards := m.version() >= 3 && p.name != "conversation"
		lines = append(lines, p.htmlLines(boxesCards)...)
	}
	lines = append(lines, line{text: evidenceBegins, part: "evidence"})
	sum := sha256.New() // detects changes to evidence that do not affect the visible text
	for i := range m.evidence {
		text := m.evidence[i].encode()
		sum.Write([]byte(text))
		lines = append(lines, line{text, m.evidence[i].Index, "evidence"})
	}
	checksum := line{text: fmt.Sprintf("%x</pre>", sum.Sum(nil)), part: "checksum of the evidence"}
	return append(lines, checksum, line{text: pageEnds})
}

// htmlHead returns the page up to the start of its body.
func htmlHead(l layout) string {
	styleSheet := when(l.version() >= 2, addedStyle) + when(l.version() >= 3, meetingStyle+footerStyle(l))
	name := escaped(oneLine(l.Opening.Title))
	return fmt.Sprintf(pageHead, l.version(), l.words.language, l.words.minutes, name, styleSheet)
}

// htmlLines returns the part as an HTML section, or nil if it is empty. If boxesCards is set, the blocks of each card
// share an element, because browsers do not always obey break-before.
func (p *part) htmlLines(boxesCards bool) []line {
	if len(p.blocks) == 0 {
		return nil
	}
	lines := []line{{text: `<section class="` + p.name + `">`, part: p.name}}
	for i, b := range p.blocks {
		boxed := boxesCards && b.index != 0
		first := i == 0 || p.blocks[i-1].index != b.index
		last := i == len(p.blocks)-1 || p.blocks[i+1].index != b.index
		text := when(boxed && first, `<div class="card">`) + b.html() + when(boxed && last, "</div>")
		lines = append(lines, line{text, b.index, p.name})
	}
	return append(lines, line{text: "</section>", part: p.name})
}

func (b *block) html() string {
	element := func(tag, text string) string {
		return when(text != "", "<"+tag+` dir="auto">`+escaped(text)+"</"+tag+">")
	}
	tag, text := "p", element("span", b.shown())
	switch b.shape {
	case title:
		tag = "h1"
	case section:
		tag = "h2"
	case subject:
		tag = "h3"
	case count:
		text = "<span>" + escaped(b.text) + "</span>" // emitted even if empty, to keep the grid column
	case message:
		if b.formatted && b.text != "" {
			text = `<span dir="auto">` + formattedHTML(b.shown()) + "</span>"
		}
	case paragraph, roll, verdict, warning, fact, person, group, wording, remark, account, autograph:
	}
	label := when(b.label != "", "<b>"+escaped(oneLine(b.label))+"</b>")
	note := when(b.note != "", "<small>"+escaped(oneLine(b.note))+"</small>")
	return fmt.Sprintf(`<%s class="%s">%s%s%s%s</%[1]s>`, tag, b.shape, element("time", b.lead), label, text, note)
}

var escaped = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;", `"`, "&quot;", "\n", "<br>").Replace
