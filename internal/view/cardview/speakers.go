package cardview

import (
	"cmp"
	"fmt"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

func init() {
	TypeSpecs[chat.CardSpeakers] = TypeSpec{
		draw: drawSpeakers,
		Noun: "list of speakers",
		How:  "/hand raises your hand, /lower lowers it; the chair can use /next, /up and /time",
		Icon: "M9 5a3 3 0 0 1 6 0v6a3 3 0 0 1-6 0z M5 11h2a5 5 0 0 0 10 0h2a7 7 0 0 1-6 6.9V22h-2v-4.1A7 7 0 0 1 5 11z",
		List: &List{
			Type:    chat.CardSpeakers,
			Menu:    1,
			Wall:    2,
			Title:   "Speakers",
			Name:    phrase.CardSpeakers,
			Topic:   phrase.SpeakTopic,
			About:   []string{phrase.SpeakAbout, phrase.SpeakOrder},
			Outline: "M9 4a4 4 0 1 0 0 8 4 4 0 0 0 0-8M2 20c1-6 13-6 14 0m1-15a4 4 0 0 1 0 6m2 5c2 1 3 2 3 4",
			Commands: []Command{
				{chat.DoHand, "/hand", "raise your hand"},
				{chat.DoLower, "/lower [NAME]", "lower your hand, or somebody else's"},
				{chat.DoNext, "/next [NAME]", "call the next speaker"},
				{chat.DoUp, "/up NAME", "move a speaker up"},
				{chat.DoTime, "/time TIME", "set the speaking time, such as 2m; 0 = no limit"},
			},
		},
	}
}

func drawSpeakers(v *View, c *chat.Card, r Reader, open bool) {
	v.Kind, v.Notes = r.tr(phrase.CardSpeakers), []string{r.tr(phrase.SpeakOrder)}
	own := Action{Label: r.tr(phrase.SpeakRaise), Do: chat.DoHand, Primary: !c.Chair}
	var (
		next            Action
		spoke           []chat.Person
		waiting         int
		speaks, ownTurn string
	)
	for i := range c.Items {
		s := &c.Items[i]
		item := Item{ID: s.ID, Text: nameOf(&s.By), Chosen: s.Own, Strong: s.Now}
		switch {
		case s.Done:
			spoke = append(spoke, s.By)
			continue
		case s.Now:
			item.Heading, speaks = r.tr(phrase.SpeakNow), r.tr(phrase.SpeakSpeaks, locale.Args{"Name": item.Text})
			next = Action{Label: r.tr(phrase.SpeakEndTurn), Do: chat.DoLower, Item: s.ID}
			if c.Seconds > 0 {
				item.EndsMS = s.Time.Add(time.Duration(c.Seconds) * time.Second).UnixMilli()
			}
			if s.Own {
				own = Action{Label: r.tr(phrase.SpeakDone), Do: chat.DoLower}
				speaks = r.tr(phrase.SpeakYourTurn)
				v.Due = true
				if open {
					v.Alert = speaks
				}
			}
			item.More = []Action{next}
		default:
			waiting++
			item.Text = fmt.Sprintf("%d. %s", waiting, item.Text)
			item.More = []Action{{Label: r.tr(phrase.SpeakCall), Do: chat.DoNext, Item: s.ID}, {
				Label: r.tr(phrase.SpeakLower),
				Do:    chat.DoLower,
				Item:  s.ID,
			}}
			if waiting == 1 {
				item.Heading = r.tr(phrase.SpeakWaiting)
				next = Action{
					Label:   r.tr(phrase.SpeakNext, locale.Args{"Name": nameOf(&s.By)}),
					Do:      chat.DoNext,
					Item:    s.ID,
					Primary: true,
				}
			} else {
				item.More = append([]Action{{Label: r.tr(phrase.SpeakUp), Do: chat.DoUp, Item: s.ID}}, item.More...)
			}
			if s.Own {
				own = Action{Label: r.tr(phrase.SpeakLower), Do: chat.DoLower}
				ownTurn = r.tr(phrase.SpeakYourPlace, locale.Args{"Count": r.number(waiting)})
			}
		}
		if !open || !c.Chair {
			item.More = nil
		}
		v.Items = append(v.Items, item)
	}
	var hands string
	if waiting > 0 && ownTurn == "" {
		hands = r.count(phrase.PluralHands, waiting)
	}
	// The reader's place in the queue comes first, because a narrow bar truncates the status.
	v.Status = cmp.Or(join(ownTurn, speaks, hands), r.tr(phrase.SpeakNobody))
	if c.Seconds > 0 {
		v.Kind = join(v.Kind, r.tr(phrase.SpeakEach, locale.Args{"Time": Clock(time.Duration(c.Seconds) * time.Second)}))
	}
	if len(spoke) > 0 {
		v.Notes = append([]string{r.tr(phrase.SpeakSpoke, locale.Args{"Names": r.names(spoke, len(spoke))})}, v.Notes...)
	}
	if open && c.Chair && next.Do != "" {
		v.Actions = append(v.Actions, next)
	}
	if open {
		v.Actions = append(v.Actions, own)
	}
	if open && c.Chair {
		v.More = append(v.More, Action{Label: r.tr(phrase.SpeakTime), Do: chat.DoTime, Needs: NeedsSeconds})
	}
}

// Clock formats a speaker's remaining time as minutes and seconds. Overtime is prefixed with "+".
func Clock(left time.Duration) string {
	sign := ""
	left = left.Round(time.Second)
	if left < 0 {
		sign, left = "+", -left
	}
	return fmt.Sprintf("%s%d:%02d", sign, left/time.Minute, left%time.Minute/time.Second)
}
