package action

import (
	"strconv"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
)

// This file has the panel's lines about speakers and questions.

// nextSpeaker returns the button that calls the next speaker, ends the last turn, or opens a list of speakers.
func (m *meeting) nextSpeaker() Action {
	c := m.speakers
	if c == nil {
		spec := chat.CardSpec{Type: chat.CardSpeakers, Title: m.tr(phrase.SpeakTopic)}
		return Action{ID: "speakers", Label: m.tr(phrase.ChairOpenSpeakers), Icon: IconAdd, Run: m.opens(spec)}
	}
	a := m.callOrEnd(c)
	a.More = new(m.speakingTime(c))
	return a
}

func (m *meeting) callOrEnd(c *chat.Card) Action {
	a := Action{ID: "speakers", Label: m.tr(phrase.SpeakNobody)}
	for i := range c.Items {
		switch s := &c.Items[i]; {
		case s.Now:
			a = m.move("lower "+s.ID, phrase.SpeakEndTurn, IconTick, c, chat.Move{Do: chat.DoLower, Item: s.ID})
			a.Below = m.tr(phrase.SpeakSpeaks, named(s.By.Called()))
		case !s.Done:
			label := m.tr(phrase.SpeakNext, named(s.By.Called()))
			return Action{
				ID:    "call " + s.ID,
				Label: label,
				Below: a.Below,
				Icon:  IconForward,
				Run:   m.plays(c, chat.Move{Do: chat.DoNext, Item: s.ID}),
			}
		}
	}
	return a
}

// speakingTime offers the usual limits for each speaker on the list c.
func (m *meeting) speakingTime(c *chat.Card) Action {
	d := &Dialog{Title: m.tr(phrase.SpeakTime), OneOf: true}
	for _, seconds := range []int{0, 60, 120, 180, 300} {
		label := m.tr(phrase.SpeakEach, locale.Args{"Time": cardview.Clock(time.Duration(seconds) * time.Second)})
		if seconds == 0 {
			label = m.tr(phrase.ChairNoTimeLimit)
		}
		d.Items = append(d.Items, Action{
			ID:    strconv.Itoa(seconds),
			Label: label,
			On:    new(seconds == c.Seconds),
			Run:   m.plays(c, chat.Move{Do: chat.DoTime, Seconds: seconds}),
		})
	}
	return Action{ID: "time", Label: d.Title, Dialog: d}
}

// nextQuestion shows the unanswered question with the most votes, and marks it as answered.
func (m *meeting) nextQuestion() Action {
	c := m.newestOpen(chat.CardQuestions)
	if c == nil || len(c.Items) == 0 || c.Items[0].Done {
		return Action{}
	}
	question := &c.Items[0]
	a := m.move("answer "+question.ID, phrase.AskAnswer, IconTick, c, chat.Move{Do: chat.DoAnswer, Item: question.ID})
	a.Below = markup.VisibleLine(question.Text)
	return a
}
