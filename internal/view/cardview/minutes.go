package cardview

import (
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
)

func init() {
	TypeSpecs[chat.CardMinutes] = TypeSpec{
		draw: drawMinutes,
		Noun: "record of minutes",
		How:  "/sign shows the minutes; a second /sign signs them",
		Icon: "M4 4h16v2H4z M4 9h16v2H4z M4 14h16v2H4z M4 19h9v2H4z",
	}
}

// signingTime is how long minutes stay docked above the conversation for readers who have not signed them.
const signingTime = 24 * time.Hour

func drawMinutes(v *View, c *chat.Card, r Reader, open bool) {
	v.Kind, v.Status = r.tr(phrase.CardMinutes), r.tr(phrase.MinutesNone)
	signers := make([]chat.Person, len(c.Items))
	for i := range c.Items {
		signers[i] = c.Items[i].By
	}
	if len(signers) > 0 {
		v.Status, v.Notes = r.count(phrase.PluralSignatures, len(signers)), []string{r.names(signers, len(signers))}
	}
	read := Action{Label: r.tr(phrase.MinutesRead), Needs: NeedsReading}
	if open && c.ReplacedBy == "" && !slices.ContainsFunc(c.Items, func(s chat.CardItem) bool { return s.Own }) {
		read.Label = r.tr(phrase.MinutesReadSign)
		read.Do = chat.DoSign
		read.Primary = true
		v.Due = true
		read.Submit = r.tr(phrase.MinutesSign)
	}
	v.Docked = v.Due && r.Now.Sub(c.Time) < signingTime
	v.Actions = []Action{read, {Label: r.tr(phrase.MinutesSave), Needs: NeedsPage}}
	if len(signers) > maxNames {
		v.More = []Action{{Label: r.tr(phrase.MinutesSigners), Needs: NeedsNames}}
	}
}

// OpenVoteWarning returns a warning that names the votes in earlier that are still open, or "" if there are
// none. earlier holds the cards that precede a minutes card.
func OpenVoteWarning(earlier []chat.Card, lang locale.Language) string {
	var titles []string
	for _, c := range earlier {
		if c.Type.IsVote() && !c.Closed {
			titles = append(titles, "“"+markup.VisibleLine(c.Title)+"”")
		}
	}
	switch len(titles) {
	case 0:
		return ""
	case 1:
		return lang.Tr(phrase.MinutesOpenVote, locale.Args{"Title": titles[0]})
	}
	return lang.Tr(phrase.MinutesOpenMany, locale.Args{"Titles": lang.Names(titles)})
}

// warnOfOpenVote adds the OpenVoteWarning to v if it shows minutes that wait for the reader's signature. It returns v.
func warnOfOpenVote(v *View, earlier []chat.Card, r Reader) *View {
	if v != nil && v.Type == chat.CardMinutes && v.Docked {
		v.Warning = OpenVoteWarning(earlier, r.Lang)
	}
	return v
}
