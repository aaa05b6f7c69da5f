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
	needs string        // required companion field
	takes string        // optional companion fields, space-separated
}

const (
	anyLine = "client_id clientId username until" // fields of the plain API, allowed on any line
	anyCard = "closes_in language reply_to replyTo"
)

// verbs maps the name of each card type and action to its verb.
var verbs = func() map[string]verb {
	all := map[string]verb{
		"poll":     {chat.CardPoll, "options", "several hide_counts hide_names answer"},
		"decision": {chat.CardPoll, "", "voters quorum majority hide_counts hide_names"},
		"minutes":  {opens: chat.CardMinutes, takes: "first last"},
		"close":    {},
	}
	for name, t := range card.Types {
		opening := verb{opens: name}
		if t.Unnamed {
			opening.takes = "hide_names"
		}
		all[string(name)] = cmp.Or(all[string(name)], opening)
		for do, f := range t.Moves {
			all[string(do)] = verb{needs: f.Needs, takes: f.Takes}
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
		return nil, chat.Errorf(chat.CodeInvalid, "%q does not go with %q.", names[0], names[1]).WithHint("Write a line for each.")
	}
	name, v := names[0], verbs[names[0]]
	if err := o.check(name, v); err != nil {
		return nil, err
	}
	if v.opens == "" {
		m := &chat.Move{Do: chat.Action(name)}
		d := &chat.Draft{Kind: chat.KindMove, Move: m}
		return d, o.read(map[string]any{name: &d.ReplyTo, "choices": &m.Choices, "item": &m.Item, "text": &m.Text, "seconds": &m.Seconds})
	}
	s := &chat.CardSpec{Type: v.opens}
	err := o.read(map[string]any{
		name: &s.Title, "language": &s.Language, "hide_names": &s.HideNames, "options": &s.Options, "several": &s.Several, "hide_counts": &s.HideCounts,
		"answer": &s.Answer, "majority": (*string)(&s.Majority), "voters": &s.Voters, "quorum": &s.Quorum, "first": &s.First, "last": &s.Last,
	})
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
// "time" counts only together with "seconds".
func (o object) verbs() (names []string) {
	says := slices.ContainsFunc(strings.Fields("text edit delete react pin forward file get hide cancel"), func(name string) bool { return o[name] != nil })
	for _, name := range slices.Sorted(maps.Keys(o)) {
		_, known := verbs[name]
		foreign := says && (o[name][0] != '"' || string(o[name]) == `""` || name == "time" && o["seconds"] == nil)
		if known && !foreign && (name != "answer" || o["poll"] == nil && o["decision"] == nil) {
			names = append(names, name)
		}
	}
	return names
}

// check rejects missing or unexpected fields. It is strict because a card cannot be edited after creation.
func (o object) check(name string, v verb) *chat.Error {
	own := strings.Fields(v.needs + " " + v.takes)
	if v.opens != "" {
		own = append(own, "until", "closes_in", "language")
	}
	for _, field := range slices.Sorted(maps.Keys(o)) {
		common := slices.Contains(strings.Fields(anyLine), field) || v.opens != "" && slices.Contains(strings.Fields(anyCard), field)
		if field != name && !common && !slices.Contains(own, field) {
			return chat.Errorf(chat.CodeInvalid, "%q does not go with %q.", field, name).WithHint("There are: %s.", strings.Join(append(own, "client_id"), ", "))
		}
	}
	if v.opens == "" && o.hasEnd() {
		return chat.Errorf(chat.CodeInvalid, "%q does not go with %q.", "until", name)
	}
	if v.needs != "" && o[v.needs] == nil {
		return chat.Errorf(chat.CodeInvalid, "%q needs the field %q.", name, v.needs)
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
		case *int:
			like = "60"
		case *[]int:
			like = "[2]"
		case *[]string:
			like = `["…","…"]`
		}
		return wrongValue(name, like)
	}
	return nil
}

func wrongValue(name, like string) *chat.Error {
	return chat.Errorf(chat.CodeInvalid, "The field %q has a wrong value.", name).WithHint("Write it like this: %s", `"`+name+`":`+like)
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
		return end, chat.Errorf(chat.CodeInvalid, "%q does not go with %q.", "closes_in", "until")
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
