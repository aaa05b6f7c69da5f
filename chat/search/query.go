// Package search reads what people type to find messages, and tells whether and where a message matches.
package search

import (
	"regexp"
	"strings"
	"time"

	"tertulia/chat"
)

// Parse adds a typed line to q. The line has words, and filters such as has:file or from:"Ana Maria".
func Parse(q *chat.SearchQuery, line string, now time.Time) error {
	filter := regexp.MustCompile(`(?:^|\s)(from|has|since|until|on):("[^"]+"?|\S+)`)
	for _, found := range filter.FindAllStringSubmatch(line, -1) {
		if err := Filter(q, found[1], strings.Trim(found[2], `"`), now); err != nil {
			return err
		}
	}
	q.Text = strings.TrimSpace(filter.ReplaceAllString(line, ""))
	return nil
}

// Filter sets one of the filters from, has, since, until and on. The last three name a day in the
// time zone of now, and include it.
func Filter(q *chat.SearchQuery, name, value string, now time.Time) error {
	switch name {
	case "from":
		q.From = strings.TrimPrefix(value, "@")
		return nil
	case "has":
		q.Has = chat.Content(value)
		return q.Has.Check()
	}
	switch value {
	case "today":
		value = now.Format(time.DateOnly)
	case "yesterday":
		value = now.AddDate(0, 0, -1).Format(time.DateOnly)
	}
	day, err := time.ParseInLocation(time.DateOnly, value, now.Location())
	if err != nil {
		return chat.Errorf(chat.CodeInvalid, "%q is not a day.", value).WithHint("Write %s, today or yesterday.", now.Format(time.DateOnly))
	}
	if name != "until" {
		q.Since = day
	}
	if name != "since" {
		q.Until = day.AddDate(0, 0, 1)
	}
	return nil
}
