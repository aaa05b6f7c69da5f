// Package transcript writes the history of a room to a file. It lays the messages out; the terminal and
// the window bring the words, each in its language.
package transcript

import (
	_ "embed"
	"hash/fnv"
	"html/template"
	"io"
	"net/url"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/chat/folder"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/markup"
)

const (
	quotable   = 10_000          // newest messages that a Writer can quote in answers to them
	quoteRunes = 80              // of a quoted text
	keptBytes  = 1024            // of a text that is kept whole until it is quoted
	sameBreath = 5 * time.Minute // between two messages that stand under one name
)

// pictureTypes are those that every browser shows, and in which nothing runs.
var pictureTypes = []string{"image/jpeg", "image/png", "image/gif", "image/webp"}

// Words are the sentences of a transcript.
type Words struct {
	Language string // as in pt-BR
	Bot      string // after the name of a program
	Earlier  string // in place of a quoted message that is not known
	NotFinal string // at each message that is not final
	Legend   string // on a page, above the first of those

	Day    func(time.Time) string
	Tell   func(*chat.Message) Told
	Escape func(string) string // makes one harmless line of plain text
}

// Told is a message in words.
type Told struct {
	Name   string // of its author
	Text   string
	Remark string // about the message, below it; may be ""
}

// Writer writes the history of a room for people to keep: as plain text, or as a page for a browser.
type Writer struct {
	Folder    string // beside the transcript, with the files that the node has; "" for none
	Tentative int    // how many of the messages so far are not final

	out   io.Writer
	page  bool
	words Words
	day   string // of the last message
	last  chat.Message
	said  map[string]func() string // makes the quote of a message, by its id
	order []string                 // its keys, the oldest first

	article article
}

//go:embed page.html
var pageText string

var pageParts = template.Must(template.New("page").Parse(pageText))

// NewWriter writes the beginning of a transcript in the format Page or Text.
func NewWriter(out io.Writer, f Format, title string, words Words) (*Writer, error) {
	w := &Writer{out: out, page: f == Page, words: words, said: make(map[string]func() string)}
	return w, w.write("begin", struct{ Title, Language string }{title, words.Language}, words.Escape(title)+"\n")
}

// Add writes the next message.
func (w *Writer) Add(m chat.Message) error {
	if !isLine(&m) {
		return nil
	}
	if day := w.words.Day(zone.Local(m.Time)) + " (" + zoneOf(zone.Local(m.Time)) + ")"; day != w.day {
		w.day, w.last = day, chat.Message{}
		if err := w.write("day", day, "\n"+day+"\n"); err != nil {
			return err
		}
	}
	if m.State != chat.Final {
		if w.Tentative++; w.Tentative == 1 {
			w.last = chat.Message{}
			if err := w.write("legend", w.words.Legend, ""); err != nil {
				return err
			}
		}
	}
	l := w.line(&m)
	w.last = m
	w.remember(&l)
	if w.page {
		return w.article.write(w.out, &l)
	}
	_, err := io.WriteString(w.out, l.text(w.words.Escape))
	return err
}

// isLine reports whether people read a message in a line of its own.
func isLine(m *chat.Message) bool {
	return !m.Kind.Changes() && !m.Implied && !m.Hidden && m.Kind != chat.KindPortrait
}

// zoneOf names the time zone of t, as "JST, UTC+09:00". Each day's heading has it, since summer time changes it.
func zoneOf(t time.Time) string {
	name, offset := t.Zone()
	switch {
	case name == "UTC" && offset == 0:
		return name
	case name == "" || strings.ContainsAny(name, "+-"): // many zones have only a number
		return "UTC" + t.Format("-07:00")
	}
	return name + ", UTC" + t.Format("-07:00")
}

// End writes the end of the transcript.
func (w *Writer) End() error { return w.write("end", nil, "") }

// write writes a part of the page, or its text.
func (w *Writer) write(part string, data any, text string) error {
	if w.page {
		return pageParts.ExecuteTemplate(w.out, part, data)
	}
	_, err := io.WriteString(w.out, text)
	return err
}

// line is a message as a transcript shows it.
type line struct {
	Told
	ID, Time       string
	Bot, NotFinal  string // the marks; "" where they do not apply
	Hue            uint32 // 0 to 359, of the sender's name
	System         bool
	Follows        bool   // it stands under the name of the message before
	ReplyTo        string // id of the message that it answers
	Quote          string
	File, FileLink string // where its file is, as a path and as an address
	Picture        bool   // a page shows the file
}

func (w *Writer) line(m *chat.Message) line {
	hash := fnv.New32a()
	hash.Write([]byte(m.SenderID))
	l := line{
		Told: w.words.Tell(m), ID: m.ID, Time: zone.Local(m.Time).Format("15:04"), Hue: hash.Sum32() % 360, System: !m.Kind.Said(),
		ReplyTo: m.ReplyTo,
	}
	if m.Bot {
		l.Bot = w.words.Bot
	}
	if m.State != chat.Final {
		l.NotFinal = w.words.NotFinal
	}
	if w.Folder != "" && m.File != nil && m.File.State == chat.FileHere {
		l.File = w.Folder + "/" + folder.Name(m)
		l.FileLink = (&url.URL{Path: l.File}).String()
		l.Picture = !m.Blocked && slices.Contains(pictureTypes, m.File.Type)
	}
	if quote, known := w.said[m.ReplyTo]; known {
		l.Quote = quote()
	} else if m.ReplyTo != "" {
		l.Quote = w.words.Earlier
	}
	l.Follows = !l.System && w.last.Kind.Said() && w.last.SenderID == m.SenderID && w.last.Sender == m.Sender && w.last.Bot == m.Bot &&
		m.ReplyTo == "" && m.Time.Sub(w.last.Time).Abs() < sameBreath
	return l
}

// remember keeps a message for the answers to it. Most messages get none, so a quote is made when it is needed.
func (w *Writer) remember(l *line) {
	if l.System {
		return
	}
	name, text := l.Name, l.Text
	if len(text) <= keptBytes {
		w.said[l.ID] = func() string { return w.quote(name, text) }
	} else {
		quote := w.quote(name, text)
		w.said[l.ID] = func() string { return quote }
	}
	if w.order = append(w.order, l.ID); len(w.order) > quotable {
		delete(w.said, w.order[0])
		w.order = w.order[1:]
	}
}

// quote returns the beginning of a message on one line.
func (w *Writer) quote(name, text string) string {
	if w.page {
		text = markup.Preview(text)
	}
	runes := []rune(strings.Join(strings.Fields(text), " "))
	if len(runes) > quoteRunes {
		runes = append(runes[:quoteRunes], '…')
	}
	return name + ": " + string(runes)
}

// text returns the message as lines of plain text. Only the first begins at the left margin.
func (l line) text(escape func(string) string) string {
	const indent = "\n       "
	var b strings.Builder
	b.WriteString(l.Time + "  ")
	if l.System {
		b.WriteString("* " + escape(l.Text))
	} else {
		b.WriteString(strings.ReplaceAll(escape(l.Name), ":", `\x3a`)) // a colon ends the name
		if l.Bot != "" {
			b.WriteString(" [" + l.Bot + "]")
		}
		b.WriteString(": ")
		if l.Quote != "" {
			b.WriteString("> " + escape(l.Quote) + indent)
		}
		for i, row := range strings.Split(l.Text, "\n") {
			if i > 0 {
				b.WriteString(indent)
			}
			b.WriteString(escape(row))
		}
	}
	if l.Remark != "" {
		b.WriteString(indent + "(" + escape(l.Remark) + ")")
	}
	if l.File != "" {
		b.WriteString(indent + escape(l.File))
	}
	if l.NotFinal != "" {
		b.WriteString("  (" + l.NotFinal + ")")
	}
	return b.String() + "\n"
}

// part is a piece of a text on a page.
type part struct {
	Text, Link string
	Class      string // for its emphasis
	Code       bool
}

// classes are those of the page's style sheet, in the order of the bits of markup.Emphasis.
var classes = []string{"bold", "italic", "struck", "spoiler"}

// Parts returns the text without its marks. A line of the program has none, whatever the names in it are.
func (l line) Parts() (parts []part) {
	if l.System {
		return []part{{Text: l.Text}}
	}
	for _, s := range markup.Flat(markup.Parse(l.Text)) {
		p := part{Text: s.Text, Code: s.Manner == markup.MannerCode || s.Manner == markup.MannerBlock}
		if strings.HasPrefix(strings.ToLower(s.Link), "http") {
			p.Link = s.Link
		}
		for bit, class := range classes {
			if s.Emphasis&(1<<bit) != 0 {
				p.Class = strings.TrimSpace(p.Class + " " + class)
			}
		}
		parts = append(parts, p)
	}
	return parts
}
