package messages

import (
	"regexp"

	"tertulia/internal/text/markup"
)

// MailboxScheme is the prefix of a mailbox link.
const MailboxScheme = "tertulia-mailbox:"

var mailboxLink = regexp.MustCompile(`\b` + MailboxScheme + `[0-9A-Za-z]{8,}`) // anything shorter is ordinary text

// linkMailboxes turns mailbox links in plain spans into clickable spans. Only the desktop window can open
// such links.
func linkMailboxes(passages []markup.Passage) {
	for i := range passages {
		var spans []markup.Span
		for _, s := range passages[i].Spans {
			for s.Manner == markup.MannerPlain {
				at := mailboxLink.FindStringIndex(s.Text)
				if at == nil {
					break
				}
				if at[0] > 0 {
					spans = append(spans, markup.Span{Text: s.Text[:at[0]], At: s.At, Emphasis: s.Emphasis})
				}
				link := s.Text[at[0]:at[1]]
				spans = append(spans, markup.Span{
					Text:     link,
					At:       s.At + at[0],
					Emphasis: s.Emphasis,
					Manner:   markup.MannerLink,
					Link:     link,
				})
				s.Text, s.At = s.Text[at[1]:], s.At+at[1]
			}
			if s.Text != "" || s.Manner != markup.MannerPlain {
				spans = append(spans, s)
			}
		}
		passages[i].Spans = spans
	}
}
