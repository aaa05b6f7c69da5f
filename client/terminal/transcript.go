package terminal

import (
	"io"
	"time"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/internal/convert/transcript"
)

// Transcript writes the history of a room for people to keep, in the words of the terminal: as plain
// text, or as a page for a browser.
type Transcript struct {
	Folder string // beside the transcript, with the files that the node has; "" for none

	w *transcript.Writer
}

// NewTranscript writes the beginning of a transcript; a page if page is set.
func NewTranscript(out io.Writer, room string, page bool) (*Transcript, error) {
	format := transcript.Text
	if page {
		format = transcript.Page
	}
	w, err := transcript.NewWriter(out, format, room, transcript.Words{
		Language: "en", Bot: "bot", Earlier: "an earlier message", NotFinal: "not final",
		Legend: "The messages from here on are not final: their order may still change.",
		Day:    func(t time.Time) string { return t.Format(dayLayout) }, Tell: transcribed, Escape: Escape,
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

func transcribed(m *chat.Message) transcript.Told {
	told := transcript.Told{Name: m.Author(), Text: textOf(m)}
	if !m.Kind.Said() {
		told.Text = jsonline.ChangeWords(m)
	} else if m.Unreadable {
		told.Text = "(this message cannot be read here)"
	}
	return told
}
