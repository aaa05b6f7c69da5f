package bench

import (
	_ "embed" // chart.css
	"fmt"
	"html"
	"math"
	"slices"
	"strings"
	"time"
)

//go:embed chart.css
var chartStyle string

// Chart layout, in pixels.
const (
	chartWidth  = 880
	chartMargin = 24
	plotLeft    = 200
	plotRight   = chartWidth - 60
	rowHeight   = 32
	stripHeight = 70
)

// binWidth is the time span of one histogram bar.
const binWidth = 50 * time.Millisecond

// picture is an SVG drawing that grows downwards.
type picture struct {
	strings.Builder
	y float64 // top of the area that is still empty
}

// Chart draws results as an SVG picture. about says what was measured, and where.
func Chart(results []Result, about string) string {
	var p picture
	p.y = 40
	p.text(chartMargin, p.y, "title", "A Tertulia room under load")
	p.y += 22
	p.text(chartMargin, p.y, "muted", about)
	p.y += 20
	loads := slices.DeleteFunc(slices.Clone(results), func(r Result) bool { return r.Death != nil })
	if len(loads) > 0 {
		p.latencies(loads)
	}
	deaths := slices.DeleteFunc(slices.Clone(results), func(r Result) bool { return r.Death == nil })
	if len(deaths) > 0 {
		p.deaths(deaths)
	}
	size := fmt.Sprintf(`width="%d" height="%.0f"`, chartWidth, p.y)
	return `<svg xmlns="http://www.w3.org/2000/svg" ` + size + ` role="img">
<title>A Tertulia room under load</title>
<style>
` + chartStyle + `</style>
<rect class="page" ` + size + `/>
` + p.String() + "</svg>\n"
}

func (p *picture) add(format string, args ...any) { fmt.Fprintf(p, format+"\n", args...) }

func (p *picture) text(x, y float64, class, text string) {
	p.add(`<text class="%s" x="%.1f" y="%.1f">%s</text>`, class, x, y, html.EscapeString(text))
}

// card draws the background and heading of a panel of the given height.
func (p *picture) card(height float64, head, explanation string) {
	p.add(`<rect class="card" x="%d" y="%.1f" width="%d" height="%.1f" rx="12"/>`,
		chartMargin, p.y, chartWidth-2*chartMargin, height)
	p.text(chartMargin+20, p.y+32, "head", head)
	p.text(chartMargin+20, p.y+52, "muted small", explanation)
}

// latencies draws a row for each result: how long its messages took.
func (p *picture) latencies(results []Result) {
	groups := 1
	for i, r := range results[1:] {
		if r.Order != results[i].Order {
			groups++
		}
	}
	plot := float64(len(results)+groups) * rowHeight
	p.card(plot+136, "How long a message takes", "Dot: median. Line: 99th percentile. Tick: slowest message.")
	top := p.y + 76
	legend := float64(chartMargin + 20)
	series := []struct{ class, words string }{
		{"sent", "on its node's disk"},
		{"shown", "at all other nodes"},
		{"final", "final at all nodes"},
	}
	for _, s := range series {
		p.add(`<g class="%s"><circle class="mark" cx="%.1f" cy="%.1f" r="3"/></g>`, s.class, legend+4, top)
		p.text(legend+14, top+4, "small", s.words)
		legend += 150
	}
	top += 16
	scale := scaleOf(results)
	for _, t := range scale.ticks() {
		x := scale.x(t)
		p.add(`<path class="grid" d="M%.1f %.1fV%.1f"/>`, x, top, top+plot)
		p.text(x, top+plot+18, "muted small middle", spaced(t))
	}
	y := top
	for i, r := range results {
		if i == 0 || r.Order != results[i-1].Order {
			p.text(chartMargin+20, y+rowHeight*0.75, "bold", "order: "+string(r.Order))
			y += rowHeight
		}
		p.text(chartMargin+20, y+rowHeight/2+4, "small", r.load())
		p.span("sent", scale, y+rowHeight/2-7, r.Sent)
		p.span("shown", scale, y+rowHeight/2, r.Shown)
		p.span("final", scale, y+rowHeight/2+7, r.Final)
		y += rowHeight
	}
	p.y += plot + 136 + 16
}

// load returns a label for the run's workload, such as "2 clients, no pause".
func (r Result) load() string {
	who := "1 client"
	if r.Clients > 1 {
		who = fmt.Sprintf("%d clients", r.Clients)
	}
	if r.Interval == 0 {
		return who + ", no pause"
	}
	return who + ", every " + spaced(r.Interval)
}

// spaced formats a duration under a minute with a space before the unit: 50 ms, 1.2 s.
func spaced(d time.Duration) string {
	if d == 0 {
		return "0"
	}
	unit := strings.TrimLeft(d.String(), "-0123456789.")
	return strings.TrimSuffix(d.String(), unit) + " " + unit
}

// span draws the median, the 99th percentile and the maximum of times.
func (p *picture) span(class string, s scale, y float64, times []time.Duration) {
	if len(times) == 0 {
		return
	}
	median := s.x(Percentile(times, 50))
	most := s.x(Percentile(times, 99))
	worst := s.x(Percentile(times, 100))
	p.add(`<g class="%s"><path class="mark" d="M%.1f %.1fH%.1fM%.1f %.1fv4"/>`+
		`<circle class="mark" cx="%.1f" cy="%.1f" r="2.5"/></g>`,
		class, median, y, most, worst, y-2, median, y)
}

// scale is a logarithmic axis.
type scale struct{ least, most time.Duration }

// scaleOf returns an axis that spans the lowest median to the highest latency in results.
func scaleOf(results []Result) scale {
	s := scale{least: time.Hour}
	for _, r := range results {
		for _, times := range [][]time.Duration{r.Sent, r.Shown, r.Final} {
			if len(times) > 0 {
				s.least = min(s.least, Percentile(times, 50))
				s.most = max(s.most, times[len(times)-1])
			}
		}
	}
	s.most = max(s.most, 2*s.least) // avoids an empty range if all values are equal
	return s
}

func (s scale) x(d time.Duration) float64 {
	offset := math.Log(float64(d) / float64(s.least))
	extent := math.Log(float64(s.most) / float64(s.least))
	return plotLeft + 20 + (plotRight-plotLeft-20)*offset/extent
}

// ticks returns round times on the axis: 1, 2 and 5 of each power of ten.
func (s scale) ticks() (ticks []time.Duration) {
	for power := time.Microsecond; power <= s.most; power *= 10 {
		for _, t := range []time.Duration{power, 2 * power, 5 * power} {
			if t >= s.least && t <= s.most {
				ticks = append(ticks, t)
			}
		}
	}
	return ticks
}

// deaths draws, for each run that killed the leader, a histogram of when messages became final on a surviving
// node.
func (p *picture) deaths(results []Result) {
	const begin = -time.Second
	end := time.Duration(0)
	for _, r := range results {
		end = max(end, (r.Death.Back + time.Second).Truncate(time.Second/2))
	}
	x := func(t time.Duration) float64 {
		return plotLeft + (plotRight-plotLeft)*float64(t-begin)/float64(end-begin)
	}
	height := 96 + float64(len(results))*(stripHeight+44)
	p.card(height, "When the leader dies", "How many messages became final in each 50 ms, at a client of another node.")
	y := p.y + 72
	for _, r := range results {
		y += 24
		bottom := y + stripHeight
		bins := make([]int, (end-begin)/binWidth)
		for _, t := range r.Death.Finals {
			if i := int((t - begin) / binWidth); t >= begin && i < len(bins) {
				bins[i]++
			}
		}
		most := max(1, slices.Max(bins))
		p.text(chartMargin+20, y+12, "bold", "order: "+string(r.Order))
		p.text(chartMargin+20, y+30, "small", r.load())
		p.text(chartMargin+20, y+48, "small", r.Death.Node+" "+r.killedRole())
		p.text(chartMargin+20, y+68, "gaptext", "gap: "+spaced(r.Death.Gap.Round(time.Millisecond)))
		p.text(plotLeft-8, y+9, "muted small right", fmt.Sprint(most))
		p.text(plotLeft-8, bottom, "muted small right", "0")
		gapLeft, gapRight := x(r.Death.From), x(r.Death.From+r.Death.Gap)
		p.add(`<rect class="gap" x="%.1f" y="%.1f" width="%.1f" height="%d"/>`,
			gapLeft, y, gapRight-gapLeft, stripHeight)
		for i, count := range bins {
			if count > 0 {
				h := stripHeight * float64(count) / float64(most)
				left := x(begin+time.Duration(i)*binWidth) + 0.5
				width := x(begin+binWidth) - x(begin) - 1
				p.add(`<rect class="bar final" x="%.1f" y="%.1f" width="%.1f" height="%.1f"/>`,
					left, bottom-h, width, h)
			}
		}
		p.add(`<path class="grid" d="M%d %.1fH%d"/>`, plotLeft, bottom, plotRight)
		p.event(x(0), y, r.Death.Node+" dies")
		p.event(x(r.Death.Back), y, r.Death.Node+" is back")
		y = bottom + 20
	}
	for t := begin; t <= end; t += time.Second {
		p.text(x(t), y, "muted small middle", spaced(t))
	}
	p.y += height + chartMargin
}

// event draws a labelled marker on a histogram.
func (p *picture) event(x, y float64, what string) {
	p.add(`<path class="event" d="M%.1f %.1fv%d"/>`, x, y-4, stripHeight+4)
	p.text(x, y-8, "small middle", what)
}
