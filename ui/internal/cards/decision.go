package cards

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/action"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roster"
	"tertulia/ui/internal/kit"
)

func (d *Controller) askDecision() {
	room, lang := d.shown.Room, kit.Lang()
	var rollNote string
	present.Fetch(d.Calls, func(ctx context.Context) ([]chat.Member, error) {
		rollNote = cardview.RollNote(ctx, d.cards, room, lang)
		return d.node.Members(ctx, room)
	}, func(members []chat.Member, err error) {
		if err != nil {
			d.Refused(err)
		} else if d.shown.Room == room {
			d.showDecision(members, rollNote)
		}
	})
}

// showDecision opens the form for a decision. If the room has a roll, rollNote takes the place of the voters and the quorum.
func (d *Controller) showDecision(members []chat.Member, rollNote string) {
	f := d.newForm(chat.CardPoll, phrase.MeetNewDecision, kit.Tr(phrase.MeetProposal), "")
	people, silent := votersOf(members, d.shown.View.Username)
	quorum, wrong := kit.NewEntry(kit.Tr(phrase.MeetQuorumHint)), kit.NewRemark()
	quorum.OnChanged = func(string) { wrong.Set("", false) }
	quorum.OnSubmitted = func(string) { f.Action.OnTapped() }
	wrong.OnSize = f.fit
	labels := cardview.Majorities
	if rollNote != "" {
		labels = cardview.MotionMajorities
	}
	f.addMajority(d.Actions().MajorityField(labels, ""))
	if rollNote != "" {
		f.add(kit.Small(rollNote))
		_, start := f.voting(d.Calls.Now)
		f.fill = func() bool {
			start()
			return true
		}
		f.show()
		return
	}
	f.add(kit.Labelled(kit.Tr(phrase.MeetQuorum), kit.WheelPast(quorum)), wrong.Text)
	_, start := f.voting(d.Calls.Now)
	f.add(kit.Section(kit.Tr(phrase.MeetVoters), kit.Small(kit.Tr(phrase.MeetVotersWhy))))
	if len(silent) > 0 {
		f.add(kit.Small(kit.Tr(phrase.MeetSilent, locale.Args{"Names": kit.Lang().Names(silent)})))
	}
	list := f.addVoters(people) // last, because it may be long
	f.fill = func() bool {
		start()
		f.spec.Voters, f.spec.Quorum = list.keys(), 0
		if len(f.spec.Voters) == 0 { // the node would read an empty list as "everybody"
			f.Notice.Warn(kit.Tr(phrase.MeetNoVoters), "")
			return false
		}
		if text := strings.TrimSpace(quorum.Text); text != "" {
			n, err := strconv.Atoi(text)
			f.spec.Quorum = n
			if err != nil || n < 0 || n > len(f.spec.Voters) {
				wrong.Set(kit.Tr(phrase.MeetQuorumWrong, locale.Args{"Count": len(f.spec.Voters)}), true)
				focusInvalid(f.Sheet, quorum, wrong)
				return false
			}
		}
		return true
	}
	f.show()
}

// addMajority adds a dropdown for the field that chooses the majority.
func (f *form) addMajority(field action.Field) {
	choose := func(o action.Option) { f.spec.Majority = chat.Majority(o.Key) }
	initial := field.Options[slices.IndexFunc(field.Options, func(o action.Option) bool { return o.Chosen })]
	choose(initial)
	labelOf := func(o action.Option) string { return o.Label }
	f.add(kit.Labelled(field.Label, kit.Selection(field.Options, initial, labelOf, choose)))
}

// votersOf returns the people in a room, sorted by name and excluding bots. silent names the member devices
// whose owner has not posted yet, and so has no key to put on a voter list.
func votersOf(members []chat.Member, username string) (people []kit.PickItem, silent []string) {
	seen := map[string]bool{}
	isUser := func(p chat.Person) bool { return !p.Phone && p.Name == username }
	for _, m := range chat.ByPerson(roster.Staying(members)) {
		owned := slices.ContainsFunc(m.People, func(p chat.Person) bool { return !p.Phone })
		if m.Self && !slices.ContainsFunc(m.People, isUser) {
			people = append(people, kit.PickItem{Key: username, Title: markup.VisibleLine(username)})
		} else if !owned {
			silent = append(silent, markup.VisibleLine(m.Title))
		}
		for _, p := range m.People {
			if p.Bot || seen[p.ID] {
				continue
			}
			seen[p.ID] = true
			item := kit.PickItem{Key: p.ID, Title: markup.VisibleLine(p.Called())}
			if p.Phone {
				item.Text = kit.Tr(phrase.OnPhone)
			}
			people = append(people, item)
		}
	}
	slices.SortStableFunc(people, func(a, b kit.PickItem) int {
		return strings.Compare(strings.ToLower(a.Title), strings.ToLower(b.Title))
	})
	return people, silent
}
