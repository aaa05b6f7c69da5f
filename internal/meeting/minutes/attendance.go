package minutes

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
)

// attendance lays out who took part in a meeting.
type attendance struct{ layout }

// blocks lists the entries of the roll by whether they attended, and then the other people who took part.
func (a attendance) blocks() []block {
	x, r := a.meetingWords, a.Roll
	list := []block{{shape: section, text: x.attendance}}
	add := func(label string, names []string) {
		if len(names) > 0 {
			list = append(list, block{
				shape: group,
				label: fmt.Sprintf("%s (%d)", label, len(names)),
				text:  joined(names),
			})
		}
	}
	if r == nil || r.Attending == 0 {
		add(a.words.present, a.participants(nil))
		if r != nil {
			list = append(list, block{shape: paragraph, text: x.unrecorded})
		}
		return list
	}
	groups := a.groupEntries()
	add(a.words.present, groups.present)
	add(x.represented, groups.represented)
	labels, late := a.arrivals()
	for _, label := range labels {
		list = append(list, block{shape: group, label: label, text: joined(late[label])})
	}
	add(x.partly, groups.partlyPresent)
	add(a.revisedWords.partlyByProxy, groups.partlyRepresented)
	add(a.unlistedGroup())
	add(x.absent, groups.absent)
	named := r.Entries
	if a.version() >= 4 {
		named = slices.Concat(named, a.Unlisted())
	}
	add(x.guests, a.participants(named))
	text := fmt.Sprintf(x.attending, a.weight(r.Attending), a.weight(r.Total))
	if r.Quorum > 0 {
		text += " " + fmt.Sprintf(either(r.Attending >= r.Quorum, x.quorate, x.inquorate), a.quorum(r))
	}
	return append(list, block{shape: paragraph, text: sentences(text, a.changedAttendance())})
}

// entryGroups holds the annotated names of the roll's entries, by how they attended.
type entryGroups struct {
	present, represented             []string // at the end of the meeting
	partlyPresent, partlyRepresented []string // only at an earlier vote
	absent                           []string
}

func (a attendance) groupEntries() (g entryGroups) {
	x := a.meetingWords
	here := map[string]bool{}
	for _, e := range a.Roll.Entries {
		here[e.Name] = e.Present
	}
	attended, alias := a.entriesInVotes()
	endedProxies := a.proxiesInVotes()
	for _, e := range a.Roll.Entries {
		weight := when(e.Weight != chat.OneVote, fmt.Sprintf(x.votes, a.weight(e.Weight)))
		as := when(alias[e.Name] != "", fmt.Sprintf(x.as, alias[e.Name]))
		switch {
		case e.Proxy == "" && e.Present:
			g.present = append(g.present, annotated(e.Name, as, weight))
		case here[e.Proxy]:
			g.represented = append(g.represented, annotated(e.Name, weight, fmt.Sprintf(x.by, e.Proxy)))
		case attended[e.Name]:
			g.partlyPresent = append(g.partlyPresent, annotated(e.Name, as, weight))
		case endedProxies[e.Name] != "":
			g.partlyRepresented = append(g.partlyRepresented, endedProxies[e.Name])
		default:
			g.absent = append(g.absent, annotated(e.Name, weight))
		}
	}
	return g
}

// entriesInVotes returns the names of the entries that were present at the opening of an official vote, and for each entry
// the name under which its person wrote, unless that is a part of the entry's name, ignoring accents and case.
func (a attendance) entriesInVotes() (attended map[string]bool, alias map[string]string) {
	attended, alias = map[string]bool{}, map[string]string{}
	written := map[string]card.Voter{}
	for _, v := range a.Present {
		written[personOf(v).ID] = v
	}
	for _, c := range a.Cards {
		if c.Roll == nil || c.Unofficial {
			continue
		}
		for _, e := range c.Roll.Entries {
			attended[e.Name] = attended[e.Name] || e.Present
			v := written[e.Person.ID]
			isPartOfEntry := strings.Contains(unaccented(e.Name), unaccented(v.Name))
			if v.Name != "" && (a.names.isShared(v) || !isPartOfEntry) {
				alias[e.Name] = a.names.inChat(v)
			}
		}
	}
	return attended, alias
}

// arrivals groups the names of those who were absent at one official vote before they first attended. The rolls that the
// votes copied have no times, so a label says "during" only if the votes before and after the arrival share an item.
func (a attendance) arrivals() (labels []string, names map[string][]string) {
	names = map[string][]string{}
	missed, came := map[string]string{}, map[string]bool{} // missed has the item of the last vote that an entry missed
	compare := func(r *chat.Roll, item, clock string) {
		for _, e := range r.Entries {
			if before, late := missed[e.Name]; !e.Present {
				missed[e.Name] = item
			} else if late && !came[e.Name] {
				label := a.meetingWords.arrival(before, item, clock)
				names[label] = append(names[label], e.Name)
				if len(names[label]) == 1 {
					labels = append(labels, label)
				}
			}
			came[e.Name] = came[e.Name] || e.Present
		}
	}
	for _, c := range a.Cards {
		if c.Roll != nil && !c.Unofficial && c.Roll.Attending > 0 {
			i := a.itemOf(&c)
			compare(c.Roll, when(i >= 0, strconv.Itoa(i+1)), a.arrivalClock(&c))
		}
	}
	compare(a.Roll, "", "")
	return labels, names
}

// arrivalClock returns, from version 4 on, when the vote opened that a latecomer first attended. The number of its item
// is not enough, because the chair can take the items in any order.
func (a attendance) arrivalClock(vote *chat.Card) string {
	return when(a.version() >= 4, a.local(vote.Time.UnixMilli()).Format("15:04"))
}

// arrival returns the words for when a latecomer arrived. missedItem is the agenda item of the last vote that the person
// missed. attendedItem is that of the first vote that the person attended, and clock is the time when that vote opened.
func (x *meetingWords) arrival(missedItem, attendedItem, clock string) string {
	switch attendedItem {
	case "":
		return x.arrived
	case missedItem:
		return fmt.Sprintf(x.arrivedDuring, attendedItem)
	}
	return annotated(fmt.Sprintf(x.arrivedBy, attendedItem), clock)
}

// participants returns the names of those who took part and are not among the entries. The entries have no keys, so a
// person is recognized by name, or by their key in an official vote.
func (a attendance) participants(entries []chat.RollEntry) (names []string) {
	onRoll, keys := map[string]bool{}, map[string]bool{}
	for _, e := range entries {
		onRoll[folded(e.Name)] = true
	}
	for _, c := range a.Cards {
		if c.Roll != nil && !c.Unofficial {
			for _, e := range c.Roll.Entries {
				keys[e.Person.ID] = keys[e.Person.ID] || onRoll[folded(e.Name)]
			}
		}
	}
	for _, v := range a.Present {
		if !keys[personOf(v).ID] && (!onRoll[folded(v.Name)] || a.names.isShared(v)) {
			names = append(names, a.names.display(v))
		}
	}
	return names
}

// proxiesInVotes describes, from version 4 on, each entry that was represented at the first official vote that it attended.
func (a attendance) proxiesInVotes() map[string]string {
	if a.version() < 4 {
		return nil
	}
	x := a.meetingWords
	described := map[string]string{}
	for _, e := range a.attendeesOfVotes() {
		if e.Proxy != "" {
			weight := when(e.Weight != chat.OneVote, fmt.Sprintf(x.votes, a.weight(e.Weight)))
			described[e.Name] = annotated(e.Name, weight, fmt.Sprintf(x.by, e.Proxy))
		}
	}
	return described
}

// changedAttendance says, from version 4 on, that the figures of the attendance are not those of every vote, if that is so.
func (a attendance) changedAttendance() string {
	differs := func(c chat.Card) bool {
		if c.Roll == nil || c.Unofficial {
			return false
		}
		return c.Roll.Attending != a.Roll.Attending || c.Roll.Total != a.Roll.Total
	}
	if a.version() < 4 || !slices.ContainsFunc(a.Cards, differs) {
		return ""
	}
	return a.revisedWords.lastFigures
}

// unlistedGroup names the result of Unlisted, from version 4 on.
func (a attendance) unlistedGroup() (label string, names []string) {
	if a.version() < 4 {
		return "", nil
	}
	for _, e := range a.Unlisted() {
		names = append(names, e.Name)
	}
	return a.revisedWords.takenOffRoll, names
}
