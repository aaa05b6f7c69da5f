package main

import (
	_ "embed" // picture.css
	"fmt"
	"html"
	"strings"
)

//go:embed picture.css
var style string

// Layout of the chart, in pixels.
const (
	width    = 880
	margin   = 24
	barsLeft = 230
	barsMost = width - barsLeft - 130 // maximum bar length, leaving room for the label
	barHigh  = 12
	rowHigh  = 34 // height of a program's two bars plus spacing
)

// bar is one measurement of one program in the chart.
type bar struct {
	class string
	value float64
	unit  string
}

// picture draws the medians as an SVG picture.
func (r results) picture(all []program) string {
	var b strings.Builder
	y := 40
	write := func(x, y int, class, text string) {
		fmt.Fprintf(&b, "<text class=%q x=\"%d\" y=\"%d\">%s</text>\n", class, x, y, html.EscapeString(text))
	}
	write(margin, y, "title", "Three nodes on one computer, every message on the disk")
	write(margin, y+22, "muted small", r.Machine.String())
	y += 40
	for _, part := range []struct {
		head, explanation string
		bars              func(round) []bar
	}{
		{"Latency with one author", "Upper bar: half of the messages take at most so long. Lower bar: 99 of 100 do. Shorter is better.",
			func(m round) []bar { return []bar{{"first", m.P50, "%.1f ms"}, {"second", m.P99, "%.1f ms"}} }},
		{"Messages a second", "Upper bar: 64 authors write at the same time. Lower bar: 256 do. Longer is better.",
			func(m round) []bar { return []bar{{"first", m.Few, "%.0f"}, {"second", m.Many, "%.0f"}} }},
		{"Pause when the leader is killed", "Until the next message is kept. Shorter is better.",
			func(m round) []bar { return []bar{{"first", m.Gap, "%.0f ms"}} }},
	} {
		var names []string
		var rows [][]bar
		most := 0.0
		for _, p := range all {
			if rounds := r.Rounds[p.key]; len(rounds) > 0 {
				row := part.bars(median(rounds))
				names, rows = append(names, strings.ReplaceAll(p.name, "`", "")), append(rows, row)
				for _, one := range row {
					most = max(most, one.value)
				}
			}
		}
		height := 78 + len(rows)*rowHigh
		fmt.Fprintf(&b, "<rect class=\"card\" x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" rx=\"12\"/>\n", margin, y, width-2*margin, height)
		write(margin+20, y+30, "head", part.head)
		write(margin+20, y+50, "muted small", part.explanation)
		for i, row := range rows {
			middle := y + 80 + i*rowHigh
			write(margin+20, middle+4, "small", names[i])
			top := middle - len(row)*barHigh/2
			for _, one := range row {
				long := max(1, barsMost*one.value/max(most, 1e-9))
				fmt.Fprintf(&b, "<rect class=%q x=\"%d\" y=\"%d\" width=\"%.1f\" height=\"%d\"/>\n", one.class, barsLeft, top, long, barHigh-1)
				write(barsLeft+int(long)+8, top+barHigh/2+4, "number", fmt.Sprintf(one.unit, one.value))
				top += barHigh
			}
		}
		y += height + 16
	}
	size := fmt.Sprintf(`width="%d" height="%d"`, width, y+8)
	return `<svg xmlns="http://www.w3.org/2000/svg" ` + size + ` role="img">
<title>Tertulia, etcd and NATS JetStream on one computer</title>
<style>
` + style + `</style>
<rect class="page" ` + size + `/>
` + b.String() + "</svg>\n"
}
