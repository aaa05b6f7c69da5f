package terminal

import (
	"strings"

	"tertulia/chat/search"
	"tertulia/internal/text/markup"
)

// ANSI sequences that toggle underlining without resetting other attributes.
const underlineOn, underlineOff = "\x1b[4m", "\x1b[24m"

// hitsIn returns an underline style for each match of query in text.
func hitsIn(text, query string) (styled []markup.Styled) {
	for _, h := range search.Hits(text, query) {
		styled = append(styled, markup.Styled{From: h.From, To: h.To, On: underlineOn, Off: underlineOff})
	}
	return styled
}

// style inserts the escape sequences for hits, which are byte ranges of text, into rows. rows must be the
// result of wrapping lead+text.
func style(rows []string, lead, text string, hits []markup.Styled) {
	shown := func(s string) int { return len(strings.Join(wrap(s, 0), "")) }
	at, done := shown(lead), 0
	for i, h := range hits { // convert to offsets in the concatenated rows
		from := at + shown(text[done:h.From])
		at, done = from+shown(text[h.From:h.To]), h.To
		hits[i].From, hits[i].To = from, at
	}
	begin := 0 // offset of the current row
	for i, row := range rows {
		var marked strings.Builder
		done := 0
		for len(hits) > 0 && hits[0].From < begin+len(row) {
			from, to := max(hits[0].From-begin, 0), min(hits[0].To-begin, len(row))
			marked.WriteString(row[done:from] + hits[0].On + row[from:to] + hits[0].Off)
			done = to
			if hits[0].To > begin+len(row) {
				break // the range continues in the next row
			}
			hits = hits[1:]
		}
		rows[i], begin = marked.String()+row[done:], begin+len(row)
	}
}
