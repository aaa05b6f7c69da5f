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
	width        = 880
	margin       = 24
	barsLeft     = 230
	maxBarLength = width - barsLeft - 130 // maximum bar length, leaving room for the label
	barHeight    = 12
	rowHeight    = 34 // height of a program's two bars plus spacing
)

// bar is one measurement of one program in the chart.
type bar struct {
	class  string // CSS class in picture.css
	value  float64
	format string // format of the label, with one verb for value
}

// panel is the part of the chart that compares all programs in one respect.
type panel struct {
	heading     string
	explanation string
	bars        func(medians round) []bar // returns the bars of one program
}

var panels = []panel{
	{
		heading: "Latency with one author",
		explanation: "Upper bar: half of the messages take at most so long. " +
			"Lower bar: 99 of 100 do. Shorter is better.",
		bars: func(m round) []bar {
			return []bar{{"first", m.P50, "%.1f ms"}, {"second", m.P99, "%.1f ms"}}
		},
	},
	{
		heading:     "Messages a second",
		explanation: "Upper bar: 64 authors write at the same time. Lower bar: 256 do. Longer is better.",
		bars: func(m round) []bar {
			return []bar{{"first", m.Few, "%.0f"}, {"second", m.Many, "%.0f"}}
		},
	},
	{
		heading:     "Pause when the leader is killed",
		explanation: "Until the next message is kept. Shorter is better.",
		bars: func(m round) []bar {
			return []bar{{"first", m.Gap, "%.0f ms"}}
		},
	},
}

// panelRow holds the bars of one program in a panel.
type panelRow struct {
	name string
	bars []bar
}

// picture draws the medians as an SVG picture.
func (r results) picture(all []program) string {
	var c canvas
	y := 40
	c.text(margin, y, "title", "Three nodes on one computer, every message on the disk")
	c.text(margin, y+22, "muted small", r.Machine.String())
	y += 40
	for _, p := range panels {
		height := c.panel(y, p, r.panelRows(p, all))
		y += height + 16
	}
	size := fmt.Sprintf(`width="%d" height="%d"`, width, y+8)
	return `<svg xmlns="http://www.w3.org/2000/svg" ` + size + ` role="img">
<title>Tertulia, etcd and NATS JetStream on one computer</title>
<style>
` + style + `</style>
<rect class="page" ` + size + `/>
` + c.svg.String() + "</svg>\n"
}

// panelRows returns a row of the panel for each program that has results.
func (r results) panelRows(of panel, all []program) []panelRow {
	var rows []panelRow
	for _, p := range all {
		rounds := r.Rounds[p.key]
		if len(rounds) == 0 {
			continue
		}
		rows = append(rows, panelRow{
			name: strings.ReplaceAll(p.name, "`", ""),
			bars: of.bars(median(rounds)),
		})
	}
	return rows
}

// canvas collects the elements of an SVG picture.
type canvas struct{ svg strings.Builder }

func (c *canvas) text(x, y int, class, text string) {
	fmt.Fprintf(&c.svg, "<text class=%q x=\"%d\" y=\"%d\">%s</text>\n", class, x, y, html.EscapeString(text))
}

// panel draws a panel whose top edge is at y, and returns its height.
func (c *canvas) panel(y int, p panel, rows []panelRow) (height int) {
	height = 78 + len(rows)*rowHeight
	fmt.Fprintf(&c.svg, "<rect class=\"card\" x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" rx=\"12\"/>\n",
		margin, y, width-2*margin, height)
	c.text(margin+20, y+30, "head", p.heading)
	c.text(margin+20, y+50, "muted small", p.explanation)
	largest := 1e-9 // above zero, because bar divides by it
	for _, row := range rows {
		for _, b := range row.bars {
			largest = max(largest, b.value)
		}
	}
	for i, row := range rows {
		middle := y + 80 + i*rowHeight
		c.text(margin+20, middle+4, "small", row.name)
		top := middle - len(row.bars)*barHeight/2
		for _, b := range row.bars {
			c.bar(top, b, largest)
			top += barHeight
		}
	}
	return height
}

// bar draws a bar and its label. A bar with the value largest has the full length.
func (c *canvas) bar(top int, b bar, largest float64) {
	length := max(1, maxBarLength*b.value/largest)
	fmt.Fprintf(&c.svg, "<rect class=%q x=\"%d\" y=\"%d\" width=\"%.1f\" height=\"%d\"/>\n",
		b.class, barsLeft, top, length, barHeight-1)
	c.text(barsLeft+int(length)+8, top+barHeight/2+4, "number", fmt.Sprintf(b.format, b.value))
}
