package rowview

import (
	"bytes"
	"errors"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/convert/transcript"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
)

// Transcribed formats a message for a transcript, with the same wording as its row in the message list.
func Transcribed(lang locale.Language, m *chat.Message) transcript.MessageText {
	theirs := *m
	theirs.Mine = false // avoid "you", because other people read the transcript
	r := RowOf(lang, &theirs)
	told := transcript.MessageText{Name: markup.VisibleLine(m.Author()), Text: r.Text}
	if r.Note != "" {
		told.Text = "(" + r.Note + ")"
	}
	if told.Text != "" {
		return told
	}
	told.Text = markup.Visible(r.Body)
	remarks := []string{r.Forwarded}
	if m.File != nil && m.Text != "" {
		remarks = append(remarks, markup.VisibleLine(m.File.Name))
	}
	if m.File != nil {
		remarks = append(remarks, lang.FileSize(m.File.Size))
	}
	if m.Pinned {
		remarks = append(remarks, lang.Tr(phrase.Pinned))
	}
	if m.Edited {
		remarks = append(remarks, lang.Tr(phrase.Edited))
	}
	for _, reaction := range m.Reactions {
		remarks = append(remarks, markup.VisibleLine(reaction.Emoji+" "+strings.Join(chat.NamesOf(reaction.By), ", ")))
	}
	told.Remark = strings.TrimPrefix(strings.Join(remarks, " · "), " · ")
	return told
}

// TranscriptWords returns the localized strings and formatters for a transcript.
func TranscriptWords(lang locale.Language) transcript.Words {
	return transcript.Words{
		Language: string(lang),
		Bot:      lang.Tr(phrase.Bot),
		Earlier:  lang.Tr(phrase.NotHere),
		NotFinal: lang.Tr(phrase.NotFinal),
		Legend:   lang.Tr(phrase.NotFinalBelow),
		Day:      func(t time.Time) string { return lang.Date(t, time.Time{}) },
		Tell:     func(m *chat.Message) transcript.MessageText { return Transcribed(lang, m) },
		Escape:   markup.VisibleLine,
	}
}

// PinsTranscript renders a room's pinned messages in format f. pins must not be empty.
func PinsTranscript(lang locale.Language, pins []chat.Message, f transcript.Format) ([]byte, error) {
	var out bytes.Buffer
	title := lang.Tr(phrase.PinsOf, locale.Args{"Name": markup.VisibleLine(pins[0].Room)})
	w, err := transcript.NewWriter(&out, f, title, TranscriptWords(lang))
	for _, m := range pins {
		m.Pinned, m.ReplyTo = false, "" // all are pinned, and reply targets are not included
		err = errors.Join(err, w.Add(m))
	}
	err = errors.Join(err, w.End())
	return out.Bytes(), err
}
