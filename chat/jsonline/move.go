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

// verb is a field that opens a card, and has its title, or makes a move, and has the id of its card.
type verb struct {
	opens chat.CardType // "" for a move, whose chat.Action is the name of the field
	needs string        // a field that must come with it
	takes string        // others that may
}

const (
	anyLine = "client_id clientId username until" // the plain form of the API reads these
	anyCard = "closes_in language reply_to replyTo"
)

// verbs has the name of each type and of each action.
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

// object is a line whose fields are not read yet. It has none that are null.
type object map[string]json.RawMessage

// OfCard reads a JSON object that opens a card or makes a move on one. It returns neither a draft nor an error for
// any other line. The draft lacks what [Said] has: the username, the client id, and the message that a card answers.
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

// verbs returns those that o has. Programs may send messages with fields of their own, such as the time. So beside
// what Said takes, only a string can be a verb, and time needs its seconds.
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

// check refuses fields that do not go with a verb: a card cannot be corrected once it is open.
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

// read stores fields by their names.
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

// hasEnd reports whether until is a time. Its values sent and final say how long a request waits.
func (o object) hasEnd() bool {
	until := string(o["until"])
	return until != "" && until != `"sent"` && until != `"final"`
}

// end returns when a card closes by itself.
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
