package terminal

import (
	_ "embed"
	"fmt"
	"hash/fnv"
	"html/template"
	"io"
	"net/url"
	"regexp"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/chat/folder"
	"tertulia/chat/jsonline"
)

const (
	quotable   = 10_000          // newest messages that a Transcript can quote in answers to them
	quoteRunes = 80              // of a quoted text
	sameBreath = 5 * time.Minute // between two messages that stand under one name
)

// Transcript writes the history of a room for people to keep: as plain text, or as a page for a
// browser that needs no other file.
type Transcript struct {
	Folder string // beside the transcript, with the files that the node has; "" for none

	out   io.Writer
	page  bool
	day   string // of the last message
	last  chat.Message
	said  map[string]string // quotes by message id
	order []string          // its keys, the oldest first
}

//go:embed transcript.html
var pageText string

var pageParts = template.Must(template.New("page").Parse(pageText))

// NewTranscript writes the beginning of a transcript; a page if page is set.
func NewTranscript(out io.Writer, room string, page bool) (*Transcript, error) {
	t := &Transcript{out: out, page: page, said: make(map[string]string)}
	if page {
		return t, pageParts.ExecuteTemplate(out, "begin", room)
	}
	_, err := fmt.Fprintln(out, Escape(room))
	return t, err
}

// Add writes the next message.
func (t *Transcript) Add(m chat.Message) error {
	if m.Kind.Changes() || silent(&m) { // no line to read
		return nil
	}
	if day := m.Time.Local().Format(dayLayout); day != t.day {
		t.day, t.last = day, chat.Message{}
		if err := t.write("day", day, "\n"+day+"\n"); err != nil {
			return err
		}
	}
	line := t.line(&m)
	err := t.write("message", line, line.text())
	t.last = m
	t.remember(m)
	return err
}

// End writes the end of the transcript.
func (t *Transcript) End() error { return t.write("end", nil, "") }

// write writes a part of the page, or its text.
func (t *Transcript) write(part string, data any, text string) error {
	if t.page {
		return pageParts.ExecuteTemplate(t.out, part, data)
	}
	_, err := io.WriteString(t.out, text)
	return err
}

// transcribed is a message as a transcript shows it.
type transcribed struct {
	ID, Time, Sender string
	Bot              bool
	Hue              uint32 // 0 to 359, of the sender's name
	System           bool
	Follows          bool // it stands under the name of the message before
	Tentative        bool
	ReplyTo          string // id of the message that it answers
	Quote            string
	File, FileLink   string // where its file is, as a path and as an address
	Text             string
}

func (t *Transcript) line(m *chat.Message) transcribed {
	hash := fnv.New32a()
	hash.Write([]byte(m.SenderID))
	l := transcribed{
		ID: m.ID, Time: m.Time.Local().Format("15:04"), Sender: m.Author(), Bot: m.Bot, Hue: hash.Sum32() % 360, System: !m.Kind.Said(),
		Tentative: m.State != chat.Final, ReplyTo: m.ReplyTo, Quote: t.said[m.ReplyTo], Text: textOf(m),
	}
	if l.System {
		l.Text = jsonline.ChangeWords(m)
	} else if m.Unreadable {
		l.Text = "(this message cannot be read here)"
	}
	if t.Folder != "" && m.File != nil && m.File.State == chat.FileHere {
		l.File = t.Folder + "/" + folder.Name(m)
		l.FileLink = (&url.URL{Path: l.File}).String()
	}
	if m.ReplyTo != "" && l.Quote == "" {
		l.Quote = "an earlier message"
	}
	l.Follows = !l.System && t.last.Kind.Said() && t.last.SenderID == m.SenderID && t.last.Sender == m.Sender && t.last.Bot == m.Bot &&
		m.ReplyTo == "" && m.Time.Sub(t.last.Time).Abs() < sameBreath
	return l
}

func (t *Transcript) remember(m chat.Message) {
	if !m.Kind.Said() {
		return
	}
	text := []rune(textOf(&m))
	if len(text) > quoteRunes {
		text = append(text[:quoteRunes], '…')
	}
	t.said[m.ID] = m.Author() + ": " + string(text)
	if t.order = append(t.order, m.ID); len(t.order) > quotable {
		delete(t.said, t.order[0])
		t.order = t.order[1:]
	}
}

// text returns the message as lines of plain text. Only the first begins at the left margin.
func (l transcribed) text() string {
	const indent = "\n       "
	var b strings.Builder
	b.WriteString(l.Time + "  ")
	if l.System {
		b.WriteString("* " + Escape(l.Text))
	} else {
		b.WriteString(escapeName(l.Sender))
		if l.Bot {
			b.WriteString(botMark)
		}
		b.WriteString(": ")
		if l.Quote != "" {
			b.WriteString("> " + Escape(l.Quote) + indent)
		}
		for i, row := range strings.Split(l.Text, "\n") {
			if i > 0 {
				b.WriteString(indent)
			}
			b.WriteString(Escape(row))
		}
	}
	if l.File != "" {
		b.WriteString(indent + Escape(l.File))
	}
	if l.Tentative {
		b.WriteString("  (not final)")
	}
	return b.String() + "\n"
}

var links = regexp.MustCompile(`https?://[^\s<>"]*[^\s<>".,;:!?')\]]`)

// Parts returns the text in parts, each of which is a link or none.
func (l transcribed) Parts() (parts []struct {
	Text string
	Link bool
},
) {
	add := func(text string, link bool) {
		parts = append(parts, struct {
			Text string
			Link bool
		}{text, link})
	}
	rest := l.Text
	for _, at := range links.FindAllStringIndex(l.Text, -1) {
		begin := at[0] - (len(l.Text) - len(rest))
		add(rest[:begin], false)
		add(l.Text[at[0]:at[1]], true)
		rest = l.Text[at[1]:]
	}
	add(rest, false)
	return parts
}
