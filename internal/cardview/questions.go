package cardview

import (
	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/markup"
)

func drawQuestions(v *View, c *chat.Card, r Reader, open bool) {
	v.Kind, v.Status = r.tr(phrase.CardQuestions), r.tr(phrase.AskNone)
	unanswered := 0
	for i := range c.Items {
		q := &c.Items[i]
		item := Item{ID: q.ID, Mark: MarkUpvote, Chosen: q.Chosen, Text: markup.VisibleLine(q.Text), Detail: nameOf(&q.By), Count: r.number(q.Count), Faint: q.Done}
		vote, answer := Action{Label: r.tr(phrase.AskUpvote), Do: chat.DoUpvote, Item: q.ID}, Action{Label: r.tr(phrase.AskAnswer), Do: chat.DoAnswer, Item: q.ID}
		if q.Chosen {
			vote.Label, vote.Do = r.tr(phrase.AskUnvote), chat.DoUnvote
		}
		if !q.Done {
			unanswered++
		} else if answer.Label, answer.Do = r.tr(phrase.AskReopen), chat.DoReopen; i == unanswered {
			item.Heading = r.tr(phrase.AskAnswered)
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
		v.Status, v.More = r.count(phrase.PluralQuestions, unanswered), []Action{{Label: r.tr(phrase.PollCSV), Needs: NeedsCSV}}
	}
	if c.HideNames {
		v.Notes = []string{r.tr(phrase.AskNotSecret)}
	}
	if open {
		v.Actions = []Action{{Label: r.tr(phrase.AskAsk), Do: chat.DoAsk, Needs: NeedsText, Primary: true}}
	}
}
