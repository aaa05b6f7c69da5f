package cardview

import (
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/meeting/card"
	"tertulia/internal/text/markup"
)

// TextOf returns the text to display for a message. For a posted card result, it builds the text in lang from
// the local tally. It also translates the choices of a decision.
func TextOf(m *chat.Message, lang locale.Language) string {
	switch {
	case mayDifferFromPosted(m):
		return m.Result.Title + "\n" + lang.Tr(phrase.CardNotCounted)
	case m.Result != nil:
		text := card.Report(m.Result, string(lang))
		if note := senderNote(m, lang); note != "" {
			text += "\n" + note
		}
		return text
	case m.Card == chat.CardPoll, m.Card == chat.CardMotion:
		return card.TranslateChoices(m.Text, string(lang))
	}
	return m.Text
}

// mayDifferFromPosted reports whether m is a posted result for which this node has only a provisional count that the sender's
// text does not confirm. Those figures must not appear under the sender's name. A removed member may never get the final order.
func mayDifferFromPosted(m *chat.Message) bool {
	c := m.Result
	if c == nil || !c.Closed || !c.Type.IsVote() {
		return false
	}
	return c.State != chat.Final && m.Text != card.Result(c)
}

// senderNote explains the sender of an unofficial decision's result if that is not the decision's author, and returns ""
// otherwise. A node writes no messages for phone users, so it posts their results as its owner, who may be an administrator.
func senderNote(m *chat.Message, lang locale.Language) string {
	c := m.Result
	isDecision := c.Verdict != "" || c.Tally != nil
	if !c.Unofficial || !isDecision || c.Author.ID == m.SenderID {
		return ""
	}
	return lang.Tr(phrase.CardPostedBy, locale.Args{"Name": markup.VisibleLine(m.Author())})
}

// Summary returns the text of a message for a quote or a preview. For a card, that is only its title, and for the
// posted result of a vote, the title and the outcome.
func Summary(m *chat.Message, lang locale.Language) string {
	text := TextOf(m, lang)
	if m.Card == "" && m.Result == nil {
		return text
	}
	title, _, _ := strings.Cut(text, "\n")
	if v := resultOf(m, Reader{Lang: lang}); v != nil && v.Type.IsVote() {
		return join(title, strings.ReplaceAll(v.Verdict, "\n", " · "), v.Status)
	}
	return title
}

// ResultHeading returns the two lines that lead from a posted result to its card.
func ResultHeading(c *chat.Card, lang locale.Language) (kind, title string) {
	kind = lang.Tr(phrase.MeetResult)
	if list := TypeSpecs[c.Type].List; list != nil {
		kind = join(lang.Tr(list.Name), lang.Tr(phrase.CardClosed))
	}
	if c.Unofficial && (c.Verdict != "" || c.Tally != nil) {
		kind = join(kind, lang.Tr(phrase.CardUnofficialKind))
	}
	return kind, markup.VisibleLine(c.Title)
}

// resultOf returns the view of a message that posts the result of a closed vote or list, or nil for any other message.
// The view has the id of that message, and only the outcome, with the figures of a motion. The title is in the [ResultHeading].
func resultOf(m *chat.Message, r Reader) *View {
	c := m.Result
	switch {
	case c == nil || !c.Closed:
		return nil
	case c.Type == chat.CardSpeakers, c.Type == chat.CardQuestions:
		return &View{ID: m.ID, Type: c.Type, Status: listOutcome(c, r), Closed: true, Final: c.State == chat.Final}
	case !c.Type.IsVote():
		return nil
	case mayDifferFromPosted(m):
		return &View{ID: m.ID, Type: c.Type, Status: r.tr(phrase.CardNotCounted), Closed: true}
	}
	r.Plays = false
	whole := Of(c, r)
	v := &View{ID: m.ID, Type: c.Type, Verdict: whole.Verdict, Carried: whole.Carried, Closed: true, Final: whole.Final}
	if v.Verdict == "" { // a poll has the options with the most votes, and a quiz its right answers
		var best []string
		for _, item := range whole.Items {
			if item.Strong {
				best = append(best, item.Text+" ("+item.Share+")")
			}
		}
		v.Verdict, v.Carried = strings.Join(best, "\n"), true
	}
	if v.Verdict == "" || !v.Final {
		v.Status = whole.Status
	}
	if c.Majority != "" && (c.Verdict == chat.Carried || c.Verdict == chat.NotCarried) {
		var figures []string
		for _, item := range whole.Items {
			if item.Bar && item.Count != "" {
				figures = append(figures, item.Text+" "+item.Count)
			}
		}
		if len(figures) > 0 {
			v.Notes = []string{join(figures...)}
		}
		if len(figures) > 0 && c.Tally != nil && c.Roll.Weighted {
			v.Notes[0] = join(v.Notes[0], r.tr(phrase.BallotWeighted))
		}
	}
	if c.Unofficial && whole.Verdict != "" {
		v.Notes = append(v.Notes, r.tr(phrase.CardUnofficial, locale.Args{"Name": nameOf(&c.Author)}))
	}
	if note := senderNote(m, r.Lang); note != "" {
		v.Notes = append(v.Notes, note)
	}
	return v
}

// listOutcome sums up a closed list of speakers or questions in one line.
func listOutcome(c *chat.Card, r Reader) string {
	var done []chat.Person
	for i := range c.Items {
		if item := &c.Items[i]; item.Done || item.Now {
			done = append(done, item.By)
		}
	}
	switch {
	case c.Type == chat.CardSpeakers && len(done) == 0:
		return r.tr(phrase.ListNoSpeakers)
	case c.Type == chat.CardSpeakers:
		return r.tr(phrase.SpeakSpoke, locale.Args{"Names": r.names(done, len(done))})
	case len(c.Items) == 0:
		return r.tr(phrase.ListNoQuestions)
	}
	return r.tr(phrase.ListAnswered, locale.Args{"Some": r.number(len(done)), "All": r.number(len(c.Items))})
}
