package jsonline

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
)

func TestJSONLinesParseToCardAndMoveDrafts(t *testing.T) {
	now := time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)
	opens := func(s chat.CardSpec) *chat.Draft { return &chat.Draft{Card: &s} }
	moves := func(m chat.Move) *chat.Draft { return &chat.Draft{Kind: chat.KindMove, ReplyTo: "c", Move: &m} }
	for line, want := range map[string]*chat.Draft{
		`{"poll":"P","options":["a","b"],"answer":[2],"several":true,"hide_counts":true,"hide_names":true,"closes_in":60}`: opens(chat.CardSpec{
			Type: chat.CardPoll, Title: "P", Options: []string{"a", "b"}, Answer: []int{2}, Several: true, HideCounts: true, HideNames: true, Until: now.Add(time.Minute),
		}),
		`{"decision":"D","voters":["Ana"],"quorum":1}`:    opens(chat.CardSpec{Type: chat.CardPoll, Title: "D", Majority: chat.MajoritySimple, Voters: []string{"Ana"}, Quorum: 1}),
		`{"speakers":"S","until":"2030-01-01T01:00:00Z"}`: opens(chat.CardSpec{Type: chat.CardSpeakers, Title: "S", Until: now.Add(time.Hour)}),
		`{"questions":"Q","closes_in":"1h"}`:              opens(chat.CardSpec{Type: chat.CardQuestions, Title: "Q", Until: now.Add(time.Hour)}),
		`{"minutes":"M","first":"f","until":"final"}`:     opens(chat.CardSpec{Type: chat.CardMinutes, Title: "M", First: "f"}),
		`{"vote":"c","choices":[2],"client_id":"x"}`:      moves(chat.Move{Do: chat.DoVote, Choices: []int{2}}),
		`{"close":"c","vote":null}`:                       moves(chat.Move{Do: chat.DoClose}),
		`{"time":"c","seconds":90}`:                       moves(chat.Move{Do: chat.DoTime, Seconds: 90}),
		`{"ask":"c","text":"Why?"}`:                       moves(chat.Move{Do: chat.DoAsk, Text: "Why?"}),
		`{"answer":"c","item":"q"}`:                       moves(chat.Move{Do: chat.DoAnswer, Item: "q"}),
		`{"text":"hi","time":"2030-01-01","minutes":5}`:   nil,
	} {
		if got, err := OfCard([]byte(line), now); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s is %+v, %v", line, got, err)
		}
	}
}

func TestInvalidCardLineErrorNamesTheOffendingField(t *testing.T) {
	for line, want := range map[string]string{
		`{"vote":"c","close":"c"}`:                                      `"close" cannot be combined with "vote"`,
		`{"poll":"P","options":[],"text":"hi"}`:                         `"text" cannot be combined with "poll"`,
		`{"poll":"P","options":[],"hide_count":true}`:                   `"hide_count" cannot be combined`,
		`{"decision":"D","options":["a"]}`:                              `"options" cannot be combined`,
		`{"vote":"c"}`:                                                  `needs the field "choices"`,
		`{"vote":"c","choices":2}`:                                      `"choices" has an invalid value`,
		`{"vote":"c","choices":[1.5]}`:                                  `"choices" has an invalid value`,
		`{"close":true}`:                                                `"close" has an invalid value`,
		`{"speakers":"S","closes_in":-1}`:                               `"closes_in" has an invalid value`,
		`{"speakers":"S","until":"soon"}`:                               `"until" has an invalid value`,
		`{"hand":"c","until":"2030-01-01T01:00:00Z"}`:                   `"until" cannot be combined`,
		`{"speakers":"S","closes_in":1,"until":"2030-01-01T01:00:00Z"}`: `"closes_in" cannot be combined with "until"`,
	} {
		if _, err := OfCard([]byte(line), time.Time{}); err == nil || !strings.Contains(err.Message, want) {
			t.Errorf("%s: %v", line, err)
		}
	}
}

func TestCountsThatAreHiddenAreLeftOutUntilTheClose(t *testing.T) {
	c := chat.Card{CardSpec: chat.CardSpec{Type: chat.CardPoll, HideCounts: true}, Items: []chat.CardItem{{Count: 1}, {}}}
	for closed, want := range map[bool][]int{false: nil, true: {1, 0}} {
		if c.Closed = closed; !reflect.DeepEqual(CardOf(&c, "").Counts, want) {
			t.Errorf("closed %t: %v", closed, CardOf(&c, "").Counts)
		}
	}
}
