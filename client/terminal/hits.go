package terminal

import (
	"strings"

	"tertulia/chat/search"
)

// These leave other attributes as they are.
const underlineOn, underlineOff = "\x1b[4m", "\x1b[24m"

// underlineHits marks what a query finds in text. Rows are what wrap has made of lead and text.
func underlineHits(rows []string, lead, text, query string) {
	shown := func(s string) int { return len(strings.Join(wrap(s, 0), "")) }
	var hits []search.Hit // in bytes of all rows
	at, done := shown(lead), 0
	for _, h := range search.Hits(text, query) {
		from := at + shown(text[done:h.From])
		at, done = from+shown(text[h.From:h.To]), h.To
		hits = append(hits, search.Hit{From: from, To: at})
	}
	begin := 0 // of the row
	for i, row := range rows {
		var marked strings.Builder
		done := 0
		for len(hits) > 0 && hits[0].From < begin+len(row) {
			from, to := max(hits[0].From-begin, 0), min(hits[0].To-begin, len(row))
			marked.WriteString(row[done:from] + underlineOn + row[from:to] + underlineOff)
			if done = to; hits[0].To > begin+len(row) {
				break // it goes on in the next row
			}
			hits = hits[1:]
		}
		rows[i], begin = marked.String()+row[done:], begin+len(row)
	}
}
