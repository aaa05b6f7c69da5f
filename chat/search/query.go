// Package search parses search queries and finds whether and where a message matches.
package search

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/text/userinput"
)

var (
	filter   = regexp.MustCompile(`(?:^|[\s\p{Z}])(from|has|since|until|on):("[^"]+"?|[^\s\p{Z}]+)`)
	nextWord = regexp.MustCompile(`[^\s\p{Z}]+`)
)

// Parse parses a search string into q. It may contain words and filters such as has:file or from:"Ana Maria".
func Parse(q *chat.SearchQuery, line string, now time.Time) error {
	var words strings.Builder
	for {
		at := filter.FindStringSubmatchIndex(line)
		if at == nil {
			q.Text = strings.TrimSpace(words.String() + line)
			return nil
		}
		name, end := line[at[2]:at[3]], at[1]
		if name != "from" && name != "has" {
			end = dayEnd(line, at[4], end, now)
		}
		if err := Filter(q, name, strings.Trim(line[at[4]:end], `"`), now); err != nil {
			return err
		}
		words.WriteString(line[:at[0]])
		line = line[end:]
	}
}

// dayEnd returns the end offset of a date filter's value, whose first word is line[from:to]. A date may span
// several words, as in on:14 de novembro de 2023.
func dayEnd(line string, from, to int, now time.Time) int {
	const moreWords = 4
	for _, word := range slices.Backward(nextWord.FindAllStringIndex(line[to:], moreWords)) {
		if _, err := userinput.Day(line[from:to+word[1]], now); err == nil {
			return to + word[1]
		}
	}
	return to
}

// Filter sets the filter "from", "has", "since", "until" or "on" in q. The last three take an inclusive date
// in now's time zone.
func Filter(q *chat.SearchQuery, name, value string, now time.Time) error {
	switch name {
	case "from":
		q.From = strings.TrimPrefix(value, "@")
		return nil
	case "has":
		q.Has = chat.Content(value)
		return q.Has.Check()
	}
	day, err := userinput.Day(value, now)
	if err != nil {
		return err
	}
	if name != "until" {
		q.Since = day
	}
	if name != "since" {
		q.Until = userinput.NextDay(day)
	}
	return nil
}
