package present

import (
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/markup"
	"tertulia/internal/transcript"
)

// Transcribed returns a message in the words of its row.
func Transcribed(lang locale.Language, m *chat.Message) transcript.Told {
	r := RowOf(lang, m)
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
