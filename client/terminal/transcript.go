package terminal

import (
	"io"
	"time"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/internal/convert/transcript"
)

// Transcript exports a room's history as plain text or HTML, with the same wording as the terminal.
type Transcript struct {
	Folder string // folder of attachments next to the transcript; "" for none

	w *transcript.Writer
}

// NewTranscript starts a transcript on out, as HTML if page is set.
func NewTranscript(out io.Writer, room string, page bool) (*Transcript, error) {
	format := transcript.Text
	if page {
		format = transcript.Page
	}
	w, err := transcript.NewWriter(out, format, room, transcript.Words{
		Language: "en",
		Bot:      "bot",
		Earlier:  "an earlier message",
		NotFinal: "not final",
		Legend:   "The messages from here on are not final: their order may still change.",
		Day:      func(t time.Time) string { return t.Format(dayLayout) },
		Tell:     transcribed,
		Escape:   Escape,
	})
	return &Transcript{w: w}, err
}

// Add writes the next message.
func (t *Transcript) Add(m chat.Message) error {
	t.w.Folder = t.Folder
	return t.w.Add(m)
}

// End writes the end of the transcript.
func (t *Transcript) End() error { return t.w.End() }

func transcribed(m *chat.Message) transcript.MessageText {
	told := transcript.MessageText{Name: m.Author(), Text: textOf(m)}
	if !m.Kind.Said() {
		told.Text = jsonline.ChangeWords(m)
	} else if m.Unreadable {
		told.Text = "(this message cannot be read here)"
	}
	return told
}
