package jsonline

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
)

// verb describes a JSON field that acts as a card command. It either creates a card, with the title as its
// value, or makes a move, with the card's ID as its value.
type verb struct {
	opens chat.CardType // type of card created; "" for a move, named by its chat.Action
	needs string        // required companion fields, space-separated
	takes string        // optional companion fields, space-separated
}

const (
	anyLine = "client_id clientId username until" // fields of the plain API, allowed on any line
	anyCard = "closes_in language reply_to replyTo"
	anyVote = "voters quorum hide_counts hide_names tellers by_hands excluded"
)

// firstVerbs are the verbs that count even beside a message field. The list must not grow, because programs may send
// any other name as a field of their own.
var firstVerbs = strings.Fields("poll decision speakers questions minutes close vote hand lower next up time ask upvote unvote answer reopen remove sign")

// textFields names the field that holds chat.Move.Text for the later actions. It cannot be "text", which makes a line
// a message.
var textFields = map[chat.Action]string{
	chat.DoQuorum:  "rule",
	chat.DoPresent: "person",
	chat.DoProxy:   "holder",
	chat.DoAdd:     "title",
	chat.DoRevise:  "title",
	chat.DoVoid:    "reason",
	chat.DoPropose: "title",
	chat.DoNote:    "summary",
}

// verbs maps the name of each card type and action to its verb.
var verbs = func() map[string]verb {
	all := map[string]verb{
		"poll":     {chat.CardPoll, "options", "several hide_counts hide_names answer"},
		"decision": {chat.CardPoll, "", anyVote + " majority wording"},
		"motion":   {chat.CardMotion, "", anyVote + " majority wording draft"},
		"election": {chat.CardElection, "candidates", anyVote + " seats draft majority"},
		"roll":     {chat.CardRoll, "", "voters quorum"},
		"agenda":   {chat.CardAgenda, "", "items"},
		"minutes":  {opens: chat.CardMinutes, takes: "first last place chair secretary conversation"},
		"close":    {},
	}
	for name, t := range card.Types {
		opening := verb{opens: name}
		if t.Unnamed {
			opening.takes = "hide_names"
		}
		all[string(name)] = cmp.Or(all[string(name)], opening)
		for do, f := range t.Moves {
			text := strings.NewReplacer("text", cmp.Or(textFields[do], "text"))
			v := verb{needs: text.Replace(f.Needs), takes: text.Replace(f.Takes)}
			if do == chat.DoVote {
				v.takes += " abstain"
			} else if textFields[do] == "title" {
				v.takes += " wording"
			}
			if strings.Contains(f.Takes, "seats") {
				v.takes += " candidates"
			}
			all[string(do)] = v
		}
	}
	return all
}()

// object is a JSON object with undecoded values. Null fields have been removed.
type object map[string]json.RawMessage

// OfCard parses a JSON line that creates a card or makes a move on one. It returns nil, nil for any other
// line. The caller must fill in the username, the client ID and a new card's ReplyTo from [Said].
func OfCard(line []byte, now time.Time) (*chat.Draft, *chat.Error) {
	var o object
	_ = json.Unmarshal(line, &o) // a line that is not an object names no action
	maps.DeleteFunc(o, func(_ string, value json.RawMessage) bool { return string(value) == "null" })
	names := o.verbs()
	switch {
	case len(names) == 0:
		return nil, nil
	case len(names) > 1:
		return nil, chat.Errorf(chat.CodeInvalid, "%q cannot be combined with %q.", names[0], names[1]).
			WithHint("Put each action on a separate line.")
	}
	name := names[0]
	v := verbs[name]
	if err := o.check(name, v); err != nil {
		return nil, err
	}
	if v.opens == "" {
		return o.move(name)
	}
	return o.opening(name, v.opens, now)
}

func (o object) move(name string) (*chat.Draft, *chat.Error) {
	m := &chat.Move{Do: chat.Action(name)}
	var wording string
	d := &chat.Draft{Kind: chat.KindMove, Move: m}
	var candidates []string
	into := map[string]any{
		name:                             &d.ReplyTo,
		"choices":                        &m.Choices,
		"item":                           &m.Item,
		cmp.Or(textFields[m.Do], "text"): &m.Text,
		"seconds":                        &m.Seconds,
		"for":                            &m.For,
		"abstain":                        &m.Abstain,
		"voters":                         (*entries)(&m.Roll),
		"totals":                         &m.Totals,
		"cast":                           &m.Cast,
		"wording":                        &wording,
		"mover":                          &m.Mover,
		"seconder":                       &m.Seconder,
		"majority":                       &m.Majority,
		"seats":                          &m.Seats,
		"candidates":                     &candidates,
		"replace":                        &m.Replace,
	}
	if m.Do == chat.DoQuorum {
		into["rule"] = (*quorumRule)(&m.Text)
	}
	err := o.read(into)
	if err == nil && o["candidates"] != nil {
		m.Seats = cmp.Or(m.Seats, 1)
		wording, err = o.candidateLines(candidates)
	}
	if wording != "" {
		m.Text += "\n" + wording
	}
	setsAttendance := m.Do == chat.DoPresent || m.Do == chat.DoAbsent
	hasEmptyItem := o["item"] != nil && m.Item == ""
	if err == nil && setsAttendance && hasEmptyItem { // an empty item would mean everybody
		err = wrongValue("item", `"Ana"`)
	}
	if err == nil && o["person"] != nil && o["item"] == nil {
		err = chat.Errorf(chat.CodeInvalid, "%q needs the field %q.", "person", "item")
	}
	return d, err
}

// candidateLines returns the wording of an election's draft, which has one candidate on each line.
func (o object) candidateLines(names []string) (string, *chat.Error) {
	switch {
	case o["wording"] != nil:
		return "", chat.Errorf(chat.CodeInvalid, "%q cannot be combined with %q.", "wording", "candidates")
	case strings.Contains(strings.Join(names, ""), "\n"):
		return "", wrongValue("candidates", `["Ana","Bo"]`)
	}
	return strings.Join(names, "\n"), nil
}

// opening returns the draft that opens a card of the type of. The object's field called name holds the card's title.
func (o object) opening(name string, of chat.CardType, now time.Time) (*chat.Draft, *chat.Error) {
	s := &chat.CardSpec{Type: of}
	into := map[string]any{
		name:           &s.Title,
		"language":     &s.Language,
		"hide_names":   &s.HideNames,
		"options":      &s.Options,
		"several":      &s.Several,
		"hide_counts":  &s.HideCounts,
		"answer":       &s.Answer,
		"majority":     (*string)(&s.Majority),
		"voters":       &s.Voters,
		"quorum":       (*quorumRule)(&s.QuorumRule),
		"first":        &s.First,
		"last":         &s.Last,
		"candidates":   &s.Options,
		"items":        &s.Options,
		"seats":        &s.Seats,
		"wording":      &s.Text,
		"draft":        &s.Draft,
		"tellers":      &s.Tellers,
		"place":        &s.Place,
		"chair":        &s.ChairName,
		"secretary":    &s.Secretary,
		"conversation": &s.Conversation,
		"by_hands":     &s.ByHands,
		"excluded":     &s.Excluded,
	}
	if of == chat.CardRoll {
		into["voters"] = (*entries)(&s.Entries)
	}
	if name == "decision" && json.Unmarshal(o["quorum"], &s.Quorum) == nil { // a rule would make the decision a motion
		delete(into, "quorum")
	}
	err := o.read(into)
	if name == "decision" {
		s.Majority = cmp.Or(s.Majority, chat.MajoritySimple)
	}
	if err == nil {
		s.Until, err = o.end(now)
	}
	return &chat.Draft{Card: s}, err
}

// verbs returns the card commands in o. Programs may add their own fields, such as "time", to ordinary
// messages. So if o also has a message field such as "text", only non-empty strings count as commands, and
// "time" counts only together with "seconds". A verb that is not among firstVerbs counts only if o has neither a
// message field nor one of those.
func (o object) verbs() (names []string) {
	var later []string
	messageFields := strings.Fields("text edit delete react pin forward file voice get hide cancel")
	isMessage := slices.ContainsFunc(messageFields, func(name string) bool { return o[name] != nil })
	for _, name := range slices.Sorted(maps.Keys(o)) {
		_, known := verbs[name]
		switch {
		case !known:
		case isMessage && o.isCustomField(name):
		case name == "answer" && (o["poll"] != nil || o["decision"] != nil): // a setting of the new card
		case slices.Contains(firstVerbs, name):
			names = append(names, name)
		case !isMessage:
			later = append(later, name)
		}
	}
	if len(later) > 1 { // "quorum" is also a setting of new cards
		later = slices.DeleteFunc(later, func(name string) bool { return name == "quorum" })
	}
	if names == nil {
		return later
	}
	return names
}

// isCustomField reports whether a field of a message is a program's own data, although it has the name of a verb.
// The field must be present in o.
func (o object) isCustomField(name string) bool {
	value := o[name]
	if value[0] != '"' || string(value) == `""` {
		return true
	}
	return name == "time" && o["seconds"] == nil
}

// check rejects missing or unexpected fields. It is strict because a card cannot be edited after creation.
func (o object) check(name string, v verb) *chat.Error {
	own := strings.Fields(v.needs + " " + v.takes)
	common := strings.Fields(anyLine)
	if v.opens != "" {
		own = append(own, "until", "closes_in", "language")
		common = append(common, strings.Fields(anyCard)...)
	}
	for _, field := range slices.Sorted(maps.Keys(o)) {
		if field != name && !slices.Contains(common, field) && !slices.Contains(own, field) {
			return chat.Errorf(chat.CodeInvalid, "%q cannot be combined with %q.", field, name).
				WithHint("Allowed fields are: %s.", strings.Join(append(own, "client_id"), ", "))
		}
	}
	if v.opens == "" && o.hasEnd() {
		return chat.Errorf(chat.CodeInvalid, "%q cannot be combined with %q.", "until", name)
	}
	for field := range strings.FieldsSeq(v.needs) {
		if o[field] == nil && string(o["abstain"]) != "true" && o["draft"] == nil { // these replace choices and candidates
			return chat.Errorf(chat.CodeInvalid, "%q needs the field %q.", name, field)
		}
	}
	return nil
}

// read decodes each field of o into the destination of the same name in into.
func (o object) read(into map[string]any) *chat.Error {
	for _, name := range slices.Sorted(maps.Keys(into)) {
		if o[name] == nil || json.Unmarshal(o[name], into[name]) == nil {
			continue
		}
		like := `"…"`
		switch into[name].(type) {
		case *bool:
			like = "true"
		case *int, *chat.Weight:
			like = "60"
		case *[]int, *[]chat.Weight:
			like = "[2]"
		case *quorumRule:
			like = `"2/3"`
		case *entries:
			like = `["Ana",{"name":"Bo","weight":2.5}]`
		case *[]string:
			like = `["…","…"]`
		}
		return wrongValue(name, like)
	}
	return nil
}

func wrongValue(name, like string) *chat.Error {
	return chat.Errorf(chat.CodeInvalid, "The field %q has an invalid value.", name).
		WithHint("Write it like this: %s", `"`+name+`":`+like)
}

// maxOpen limits closes_in.
const maxOpen = 10 * 365 * 24 * time.Hour

// hasEnd reports whether "until" holds a closing time. Its other values, "sent" and "final", control how long
// the request waits.
func (o object) hasEnd() bool {
	until := string(o["until"])
	return until != "" && until != `"sent"` && until != `"final"`
}

// end returns the card's automatic closing time from "until" or "closes_in", or zero if neither is set.
func (o object) end(now time.Time) (end time.Time, problem *chat.Error) {
	if o.hasEnd() && json.Unmarshal(o["until"], &end) != nil {
		return end, wrongValue("until", `"2030-01-31T18:00:00Z"`)
	}
	if o["closes_in"] == nil {
		return end, nil
	}
	if !end.IsZero() {
		return end, chat.Errorf(chat.CodeInvalid, "%q cannot be combined with %q.", "closes_in", "until")
	}
	var text string
	if json.Unmarshal(o["closes_in"], &text) != nil {
		text = string(o["closes_in"]) + "s"
	}
	d, err := time.ParseDuration(text)
	if err != nil || d <= 0 || d > maxOpen {
		return end, wrongValue("closes_in", "300")
	}
	return now.Add(d), nil
}
