package typeset

import (
	"sort"
	"strings"

	"fyne.io/fyne/v2"

	"tertulia/chat/search"
	"tertulia/internal/text/markup"
)

// Around shortens a long line to the part around the first match of query. It counts bytes and does not
// measure text.
func Around(line, query string) string {
	const reach = 400 // bytes on each side
	hit := firstHit(line, query)
	if end := markup.Cut(line, hit.To+reach); end != line {
		line = endAtWord(line, len(end), hit.To)
	}
	return beginWhere(line, hit.From, func(at int) bool { return hit.From-at <= reach })
}

// Excerpt cuts a line to width so that the first hit of a query is in it. It cuts between words where it can.
func Excerpt(line, query string, width, size float32) string {
	wide := func(s string) float32 { return TextWidth(s, size, fyne.TextStyle{}) }
	hit := firstHit(line, query)
	behind := len(line) - hit.To
	if wide(line) > width && wide(line[:hit.To]+" …") > width {
		whole := line
		line = beginWhere(whole, hit.From, func(at int) bool {
			return wide("…"+whole[at:]) <= width || wide("…"+whole[at:hit.To]) <= width*2/3
		})
	}
	if cut := CutLine(line, width, size, false); cut != line {
		return endAtWord(line, len(cut)-len("…"), len(line)-behind)
	}
	return line
}

func firstHit(line, query string) search.Hit {
	if hits := Hits(line, query); len(hits) > 0 {
		return hits[0]
	}
	return search.Hit{}
}

// beginWhere replaces the start of line with "…", up to the first offset that lateEnough accepts and on to
// the next word. It never removes text at or after the offset keep.
func beginWhere(line string, keep int, lateEnough func(at int) bool) string {
	starts := markup.Characters(line)
	last := sort.SearchInts(starts, keep+1) - 1
	if last <= 0 || lateEnough(0) {
		return line
	}
	at := starts[sort.Search(last, func(i int) bool { return lateEnough(starts[i]) })]
	if space := strings.IndexByte(line[at-1:keep], ' '); space >= 0 {
		at += space
	}
	return "…" + line[at:]
}

// endAtWord truncates line at end and appends "…". It backs up to a word boundary, unless that is before the
// offset keep.
func endAtWord(line string, end, keep int) string {
	if space := strings.LastIndexByte(line[:end+1], ' '); space > 0 && space >= keep {
		end = space
	}
	return line[:end] + "…"
}
