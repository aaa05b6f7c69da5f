package cardview

import (
	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
)

func init() {
	TypeSpecs[chat.CardQuestions] = TypeSpec{
		draw:     drawQuestions,
		Noun:     "list of questions",
		How:      "/ask TEXT asks a question, /upvote NUMBER supports one; the chair can use /answered",
		Numbered: true,
		Icon:     "M6.5 8.5a5.5 5.5 0 1 1 8.6 4.5c-1.2 0.9-1.7 1.5-1.7 3h-2.8c0-2.7 1.2-4 2.8-5.2a2.7 2.7 0 1 0-4.1-2.3z M10.5 18h3v3h-3z",
		List: &List{
			Type:    chat.CardQuestions,
			Menu:    2,
			Wall:    1,
			Title:   "Questions",
			Name:    phrase.CardQuestions,
			Topic:   phrase.AskTopic,
			About:   []string{phrase.AskAbout},
			Unnamed: phrase.AskNotSecret,
			Outline: "M8 8a4 4 0 1 1 6 3.5c-1.5 1-2 1.5-2 3.5m0 4v.5",
			Commands: []Command{
				{chat.DoAsk, "/ask TEXT", "ask a question"},
				{chat.DoUpvote, "/upvote NUMBER", "support a question"},
				{chat.DoUnvote, "/unvote NUMBER", "withdraw your support for a question"},
				{chat.DoAnswer, "/answered NUMBER", "mark a question as answered"},
			},
		},
	}
}

func drawQuestions(v *View, c *chat.Card, r Reader, open bool) {
	v.Kind, v.Status = r.tr(phrase.CardQuestions), r.tr(phrase.AskNone)
	unanswered := 0
	for i := range c.Items {
		q := &c.Items[i]
		item := Item{
			ID:     q.ID,
			Mark:   MarkUpvote,
			Chosen: q.Chosen,
			Text:   markup.VisibleLine(q.Text),
			Detail: nameOf(&q.By),
			Count:  r.number(q.Count),
			Faint:  q.Done,
		}
		if q.By.Blocked {
			item.Text = r.tr(phrase.BlockedMessage)
		}
		vote := Action{Label: r.tr(phrase.AskUpvote), Do: chat.DoUpvote, Item: q.ID}
		answer := Action{Label: r.tr(phrase.AskAnswer), Do: chat.DoAnswer, Item: q.ID}
		if q.Chosen {
			vote.Label, vote.Do = r.tr(phrase.AskUnvote), chat.DoUnvote
		}
		if q.Done {
			answer.Label, answer.Do = r.tr(phrase.AskReopen), chat.DoReopen
			if i == unanswered { // the first answered question
				item.Heading = r.tr(phrase.AskAnswered)
			}
		} else {
			unanswered++
		}
		if open && !q.Done {
			item.Tap = &vote
		}
		if open && c.Chair {
			item.More = append(item.More, answer)
		}
		if open && (c.Chair || q.Own) {
			item.More = append(item.More, Action{Label: r.tr(phrase.Remove), Do: chat.DoRemove, Item: q.ID})
		}
		v.Items = append(v.Items, item)
	}
	if len(c.Items) > 0 {
		v.Status = r.count(phrase.PluralQuestions, unanswered)
		v.More = []Action{{Label: r.tr(phrase.PollCSV), Needs: NeedsCSV}}
	}
	if c.HideNames {
		v.Notes = []string{r.tr(phrase.AskNotSecret)}
	}
	if open {
		v.Actions = []Action{{Label: r.tr(phrase.AskAsk), Do: chat.DoAsk, Needs: NeedsText, Primary: !c.Chair}}
	}
}
