// Package transcript exports the history of a room as HTML, plain text or JSON. It does the layout, and the
// caller supplies the localized wording through [Words].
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
	quotable   = 10_000          // recent messages kept so that replies can quote them
	quoteRunes = 80              // maximum length of a quote
	keptBytes  = 1024            // longer texts are cut to a quote at once instead of on demand
	groupGap   = 5 * time.Minute // maximum gap between messages grouped under one name
)

// pictureTypes lists the image types that every browser displays and that cannot contain scripts.
var pictureTypes = []string{"image/jpeg", "image/png", "image/gif", "image/webp"}

// Words holds the localized strings and formatters of a transcript.
type Words struct {
	Language string // language tag, such as "pt-BR"
	Bot      string // label after a bot's name
	Earlier  string // placeholder for an unavailable quoted message
	NotFinal string // label on each tentative message
	Legend   string // HTML only: note above the first tentative message

	Day    func(time.Time) string
	Tell   func(*chat.Message) MessageText
	Escape func(string) string // sanitizes text to a single line
}

// MessageText is the localized text of a message.
type MessageText struct {
	Name   string // author's name
	Text   string
	Remark string // optional note shown below the message
}

// Writer writes a human-readable transcript of a room, as plain text or HTML.
type Writer struct {
	Folder    string // attachment folder next to the transcript, or ""
	Tentative int    // number of tentative messages written so far

	out    io.Writer
	page   bool // the format is HTML
	words  Words
	day    string                   // date heading of the previous message
	last   chat.Message             // the previous message; zero after a heading, which ends a group
	quotes map[string]func() string // lazily computed quotes, by message id
	order  []string                 // ids of the stored quotes, oldest first, for eviction

	article article
}

//go:embed page.html
var pageText string

var pageParts = template.Must(template.New("page").Parse(pageText))

// NewWriter writes the beginning of a transcript in the format Page or Text.
func NewWriter(out io.Writer, f Format, title string, words Words) (*Writer, error) {
	w := &Writer{
		out:    out,
		page:   f == Page,
		words:  words,
		quotes: make(map[string]func() string),
	}
	head := struct{ Title, Language string }{Title: title, Language: words.Language}
	return w, w.write("begin", head, words.Escape(title)+"\n")
}

// Add writes the next message.
func (w *Writer) Add(m chat.Message) error {
	if !isLine(&m) {
		return nil
	}
	local := zone.Local(m.Time)
	day := w.words.Day(local) + " (" + zoneOf(local) + ")"
	if day != w.day {
		w.day = day
		w.last = chat.Message{}
		if err := w.write("day", day, "\n"+day+"\n"); err != nil {
			return err
		}
	}
	if m.State != chat.Final {
		w.Tentative++
		if w.Tentative == 1 {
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

// isLine reports whether m is displayed as a separate message, unlike an edit or a hidden message.
func isLine(m *chat.Message) bool {
	if m.Kind.Changes() || m.Implied || m.Hidden {
		return false
	}
	return m.Kind != chat.KindPortrait || m.Change.New != ""
}

// zoneOf formats the time zone of t, such as "JST, UTC+09:00". Every date heading includes it, because
// daylight saving time can change it.
func zoneOf(t time.Time) string {
	name, offset := t.Zone()
	switch {
	case name == "UTC" && offset == 0:
		return name
	case name == "" || strings.ContainsAny(name, "+-"): // many zones have no abbreviation
		return "UTC" + t.Format("-07:00")
	}
	return name + ", UTC" + t.Format("-07:00")
}

// End writes the end of the transcript.
func (w *Writer) End() error { return w.write("end", nil, "") }

// write executes the named template for HTML output, or writes text for plain-text output.
func (w *Writer) write(part string, data any, text string) error {
	if w.page {
		return pageParts.ExecuteTemplate(w.out, part, data)
	}
	_, err := io.WriteString(w.out, text)
	return err
}

// line is a message as a transcript shows it.
type line struct {
	MessageText
	ID, Time       string
	Bot, NotFinal  string // labels; "" if they do not apply
	Hue            uint32 // colour of the sender's name, 0 to 359
	System         bool
	Follows        bool   // grouped under the previous message's name
	ReplyTo        string // id of the message being replied to
	Quote          string
	File, FileLink string // relative path and URL of the attachment
	FileName       string
	Picture        bool // show the attachment inline in HTML
}

func (w *Writer) line(m *chat.Message) line {
	hash := fnv.New32a()
	hash.Write([]byte(m.SenderID))
	l := line{
		MessageText: w.words.Tell(m),
		ID:          m.ID,
		Time:        zone.Local(m.Time).Format("15:04"),
		Hue:         hash.Sum32() % 360,
		System:      !m.Kind.Said(),
		ReplyTo:     m.ReplyTo,
	}
	if m.Bot {
		l.Bot = w.words.Bot
	}
	if m.State != chat.Final {
		l.NotFinal = w.words.NotFinal
	}
	if w.Folder != "" && m.File != nil && m.File.State == chat.FileHere {
		l.File = w.Folder + "/" + folder.Name(m)
		l.FileName = m.File.Name
		l.FileLink = (&url.URL{Path: l.File}).String()
		l.Picture = !m.Blocked && slices.Contains(pictureTypes, m.File.Type)
	}
	if quote, known := w.quotes[m.ReplyTo]; known {
		l.Quote = quote()
	} else if m.ReplyTo != "" {
		l.Quote = w.words.Earlier
	}
	l.Follows = !l.System && continuesGroup(&w.last, m)
	return l
}

// continuesGroup reports whether m can be shown under the sender's name of the previous message.
func continuesGroup(previous, m *chat.Message) bool {
	if !previous.Kind.Said() || m.ReplyTo != "" {
		return false
	}
	sameName := previous.Sender == m.Sender && previous.Bot == m.Bot
	sameSender := previous.SenderID == m.SenderID && sameName
	return sameSender && m.Time.Sub(previous.Time).Abs() < groupGap
}

// remember stores a message so that later replies can quote it. Most messages get no reply, so the quotes of
// short ones are computed lazily.
func (w *Writer) remember(l *line) {
	if l.System {
		return
	}
	name, text := l.Name, l.Text
	if len(text) <= keptBytes {
		w.quotes[l.ID] = func() string { return w.quote(name, text) }
	} else {
		quote := w.quote(name, text)
		w.quotes[l.ID] = func() string { return quote }
	}
	w.order = append(w.order, l.ID)
	if len(w.order) > quotable {
		delete(w.quotes, w.order[0])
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

// text renders the message as plain text. All lines but the first are indented.
func (l line) text(escape func(string) string) string {
	const indent = "\n       "
	var b strings.Builder
	b.WriteString(l.Time + "  ")
	if l.System {
		b.WriteString("* " + escape(l.Text))
	} else {
		// A colon marks the end of the name, so colons within the name are escaped.
		b.WriteString(strings.ReplaceAll(escape(l.Name), ":", `\x3a`))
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

// part is a uniformly styled piece of a message in HTML output.
type part struct {
	Text, Link string
	Class      string // CSS classes for the emphasis
	Code       bool
}

// classes lists the CSS class for each bit of markup.Emphasis.
var classes = []string{"bold", "italic", "struck", "spoiler"}

// Parts parses the markup of the text. System notices are not parsed, because names in them could look like
// markup.
func (l line) Parts() (parts []part) {
	if l.System {
		return []part{{Text: l.Text}}
	}
	for _, s := range markup.Flat(markup.Parse(l.Text)) {
		isCode := s.Manner == markup.MannerCode || s.Manner == markup.MannerBlock
		p := part{Text: s.Text, Code: isCode}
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
