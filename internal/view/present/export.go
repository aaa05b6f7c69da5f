package present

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

// Transcribed returns a message in the words of its row.
func Transcribed(lang locale.Language, m *chat.Message) transcript.Told {
	theirs := *m
	theirs.Mine = false // others read the file, so it calls nobody "you"
	r := RowOf(lang, &theirs)
	told := transcript.Told{Name: markup.VisibleLine(m.Author()), Text: r.Text}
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

// TranscriptWords returns the sentences of a transcript in a language.
func TranscriptWords(lang locale.Language) transcript.Words {
	return transcript.Words{
		Language: string(lang), Bot: lang.Tr(phrase.Bot), Earlier: lang.Tr(phrase.NotHere), NotFinal: lang.Tr(phrase.NotFinal), Legend: lang.Tr(phrase.NotFinalBelow),
		Day: func(t time.Time) string { return lang.Date(t, time.Time{}) }, Tell: func(m *chat.Message) transcript.Told { return Transcribed(lang, m) }, Escape: markup.VisibleLine,
	}
}

// PinsTranscript returns the pinned messages of a room, of which there is at least one, as a page or as text.
func PinsTranscript(lang locale.Language, pins []chat.Message, f transcript.Format) ([]byte, error) {
	var out bytes.Buffer
	w, err := transcript.NewWriter(&out, f, lang.Tr(phrase.PinsOf, locale.Args{"Name": markup.VisibleLine(pins[0].Room)}), TranscriptWords(lang))
	for _, m := range pins {
		m.Pinned, m.ReplyTo = false, "" // all are pinned, and the answered messages are not among them
		err = errors.Join(err, w.Add(m))
	}
	err = errors.Join(err, w.End())
	return out.Bytes(), err
}
