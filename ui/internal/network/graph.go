package network

import (
	"image/color"
	"math"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/text/markup"
	"tertulia/internal/view/netview"
	"tertulia/ui/internal/kit"
)

// maxGraph is how many members the graph shows; all are in the table.
const maxGraph = 16

// fewMembers is the most members for which the graph draws all edges and labels in full.
const fewMembers = 8

// graphScale holds the graph's dimensions. Members are drawn smaller as their number grows.
type graphScale struct {
	height float32   // height of the whole graph
	face   float32   // diameter of a member's circle
	box    fyne.Size // a member's bounding box, which must not overlap another
	lines  int       // lines of label text per member
	thick  float32   // stroke width of edges
}

func scaleOf(n int) graphScale {
	s := graphScale{height: 460, face: 26, box: fyne.NewSize(60, 42), lines: 1, thick: 1.5}
	switch {
	case n <= 2:
		s = graphScale{height: 180, face: 46, box: fyne.NewSize(112, 86), lines: 2, thick: 2}
	case n <= 6:
		s = graphScale{height: 330, face: 46, box: fyne.NewSize(112, 86), lines: 2, thick: 2}
	case n <= fewMembers:
		s = graphScale{height: 380, face: 36, box: fyne.NewSize(96, 72), lines: 2, thick: 2}
	}
	// Larger text makes the graph taller. Names that are too wide are truncated.
	words := kit.TextHeight(kit.TextSizeTiny)
	if s.lines > 1 {
		words += kit.TextHeight(kit.TextSizeSmall)
	}
	if more := s.face + words - s.box.Height; more > 0 {
		s.height *= (s.box.Height + more) / s.box.Height
		s.box.Height += more
	}
	return s
}

// vertex is the position of a member in the graph.
type vertex struct {
	face  fyne.Position // centre of the circle
	words fyne.Position // top centre of the label
	box   rect
}

type rect struct{ x, y, w, h float32 }

func (r rect) touches(o rect) bool {
	overlapsX := r.x < o.x+o.w && o.x < r.x+r.w
	overlapsY := r.y < o.y+o.h && o.y < r.y+r.h
	return overlapsX && overlapsY
}

// placeVertices places n members (1 to maxGraph) on an ellipse, starting at the top; two members are placed side by
// side. The ellipse fits width and the scale's height. Labels go outside the ellipse, clear of the edges.
func placeVertices(n int, width float32) []vertex {
	s := scaleOf(n)
	middle := fyne.NewPos(width/2, s.height/2)
	rx, ry := (min(width, 620)-s.box.Width)/2, (s.height-s.box.Height)/2
	first := -math.Pi / 2
	if n == 2 {
		first = math.Pi
		rx = min(rx, 150)
	}
	if n == 1 {
		rx, ry = 0, 0
	}
	out := make([]vertex, n)
	wordsHeight := s.box.Height - s.face
	for i := range out {
		sin, cos := math.Sincos(first + 2*math.Pi*float64(i)/float64(n))
		centre := middle.AddXY(rx*float32(cos), ry*float32(sin))
		b := rect{centre.X - s.box.Width/2, centre.Y - s.box.Height/2, s.box.Width, s.box.Height}
		out[i] = vertex{face: fyne.NewPos(centre.X, b.y+s.face/2), words: fyne.NewPos(centre.X, b.y+s.face), box: b}
		if n > 2 && sin < -1e-3 {
			out[i].face.Y, out[i].words.Y = b.y+wordsHeight+s.face/2, b.y
		}
	}
	return out
}

// fits reports whether the graph fits a card of the given width without members overlapping.
func fits(n *netview.State, width float32) bool {
	const pad = 28 // the card's total side padding
	at := placeVertices(len(drawn(n)), width-pad)
	for i := range at {
		for j := range i {
			if at[i].box.touches(at[j].box) {
				return false
			}
		}
	}
	return true
}

// edge is an edge of the graph: a connection between two members, given by index.
type edge struct {
	from, to int
	label    string // round-trip time; "" = not measured
	relayed  bool
	steady   bool // both members are online
	faint    bool // dimmed: connects two remote members in a large graph
}

// labelPlaces returns for each edge a label centre on the edge that overlaps no member or other label. The
// position is NaN if there is no label or no free spot.
func labelPlaces(ties []edge, at []vertex, sizes []fyne.Size) []fyne.Position {
	places := make([]fyne.Position, len(ties))
	taken := make([]rect, 0, len(at)+len(ties))
	for i := range at {
		taken = append(taken, at[i].box)
	}
	nowhere := fyne.NewPos(float32(math.NaN()), float32(math.NaN()))
	for i, t := range ties {
		places[i] = nowhere
		if t.label == "" {
			continue
		}
		for _, part := range []float32{0.5, 0.4, 0.6, 0.33, 0.67, 0.27, 0.73} {
			p := along(at[t.from].face, at[t.to].face, part)
			r := rect{p.X - sizes[i].Width/2, p.Y - sizes[i].Height/2, sizes[i].Width, sizes[i].Height}
			if !touchesAny(r, taken) {
				places[i] = p
				taken = append(taken, r)
				break
			}
		}
	}
	return places
}

func touchesAny(r rect, taken []rect) bool {
	return slices.ContainsFunc(taken, r.touches)
}

func along(a, b fyne.Position, part float32) fyne.Position {
	return fyne.NewPos(a.X+(b.X-a.X)*part, a.Y+(b.Y-a.Y)*part)
}

// dashes cuts the line from a to b in pieces, with gaps between them.
func dashes(a, b fyne.Position, piece, gap float32) [][2]fyne.Position {
	length := float32(math.Hypot(float64(b.X-a.X), float64(b.Y-a.Y)))
	var out [][2]fyne.Position
	for at := float32(0); at < length; at += piece + gap {
		out = append(out, [2]fyne.Position{along(a, b, at/length), along(a, b, min(at+piece, length)/length)})
	}
	return out
}

// drawn returns the members that the graph shows.
func drawn(n *netview.State) []netview.Member { return n.Members[:min(len(n.Members), maxGraph)] }

// edgesOf returns the links between members that the graph shows.
func edgesOf(n *netview.State) []edge {
	place := make(map[string]int)
	members := drawn(n)
	for i := range members {
		place[members[i].Name] = i
	}
	var ties []edge
	for _, l := range n.Links {
		from, ok := place[l.A]
		to, found := place[l.B]
		if !ok || !found || from == to {
			continue
		}
		t := edge{from: from, to: to, relayed: l.Relayed, steady: members[from].Online() && members[to].Online()}
		t.faint = len(members) > fewMembers && !members[from].Self && !members[to].Self
		if l.RTT > 0 && !t.faint {
			t.label = netview.RoundTrip(kit.Lang(), l.RTT)
		}
		ties = append(ties, t)
	}
	return ties
}

// drawGraph draws the connection graph at (x, s.Y) and advances s.Y.
func drawGraph(s *kit.Sketch, n *netview.State, x, width float32) {
	members, ties := drawn(n), edgesOf(n)
	if len(members) == 0 {
		return
	}
	at, scale := placeVertices(len(members), width), scaleOf(len(members))
	var g kit.Sketch
	sizes := make([]fyne.Size, len(ties))
	small := kit.Ink{Size: kit.TextSizeTiny, Color: kit.ColorMuted}
	slices.SortStableFunc(ties, func(a, b edge) int { // faint lines are drawn first
		switch {
		case a.faint == b.faint:
			return 0
		case a.faint:
			return -1
		}
		return 1
	})
	for i, t := range ties {
		drawEdge(&g, &t, at[t.from].face, at[t.to].face, scale.thick)
		m := small.Text(t.label).MinSize()
		sizes[i] = fyne.NewSize(m.Width+8, m.Height)
	}
	for i, p := range labelPlaces(ties, at, sizes) {
		if p.X != p.X { // NaN: the label has no position
			continue
		}
		ground := canvas.NewRectangle(theme.Color(kit.ColorBubble))
		ground.CornerRadius = 4
		g.Add(ground, p.X-sizes[i].Width/2, p.Y-sizes[i].Height/2, sizes[i].Width, sizes[i].Height)
		g.Label(ties[i].label, small, p.X-sizes[i].Width/2+4, p.Y-sizes[i].Height/2, sizes[i].Width)
	}
	for i := range members {
		drawMember(&g, &members[i], at[i], scale)
	}
	for _, o := range g.Objects {
		o.Move(o.Position().AddXY(x, s.Y))
	}
	s.Objects = append(s.Objects, g.Objects...)
	s.Y += scale.height
}

// drawEdge draws an edge, dashed if the connection is relayed.
func drawEdge(s *kit.Sketch, t *edge, a, b fyne.Position, thick float32) {
	c := theme.Color(kit.ColorOffline)
	switch {
	case t.faint:
		c = faded(theme.Color(kit.ColorMuted))
	case t.steady:
		c = theme.Color(kit.ColorOnline)
	}
	pieces := [][2]fyne.Position{{a, b}}
	if t.relayed && !t.faint {
		pieces = dashes(a, b, 7, 5)
	}
	for _, p := range pieces {
		line := canvas.NewLine(c)
		line.StrokeWidth = thick
		line.Position1, line.Position2 = p[0], p[1]
		s.Objects = append(s.Objects, line)
	}
}

func faded(c color.Color) color.Color {
	r, g, b, _ := c.RGBA()
	return color.NRGBA{R: uint8(r >> 8), G: uint8(g >> 8), B: uint8(b >> 8), A: 0x50}
}

// drawMember draws a member's avatar, presence dot and label, with a crown for the leader.
func drawMember(s *kit.Sketch, m *netview.Member, at vertex, scale graphScale) {
	half := scale.face / 2
	x, y := at.face.X-half, at.face.Y-half
	ground := theme.Color(kit.ColorBubble)
	face, letter := canvas.NewCircle(kit.AvatarColor(m.Face)), kit.OnAvatar
	face.StrokeColor, face.StrokeWidth = ground, 3
	switch {
	case m.Self:
		face.StrokeColor = theme.Color(theme.ColorNamePrimary)
	case !m.Online():
		face.FillColor = theme.Color(kit.ColorDay)
		face.StrokeColor, face.StrokeWidth = theme.Color(kit.ColorMuted), 1.5
	}
	s.Add(face, x, y, scale.face, scale.face)
	text := kit.SetText(kit.NewText(scale.face*0.38), kit.Initials(m.Title), letter)
	if !m.Online() {
		text.Color = theme.Color(kit.ColorDayText)
	}
	text.TextStyle.Bold = true
	z := text.MinSize()
	s.Add(text, at.face.X-z.Width/2, at.face.Y-z.Height/2, z.Width, z.Height)
	if inner := scale.face - 2*face.StrokeWidth; m.Online() {
		if p := kit.PortraitOf(m.Face, inner); p != nil {
			s.Add(p, at.face.X-inner/2, at.face.Y-inner/2, inner, inner)
		}
	}

	mark := max(scale.face*0.28, 9)
	state := kit.Dot(theme.Color(presenceColor(m)), m.Online())
	hole := canvas.NewCircle(ground)
	s.Add(hole, x+scale.face-mark-1, y+scale.face-mark-1, mark+4, mark+4)
	s.Add(state, x+scale.face-mark+1, y+scale.face-mark+1, mark, mark)
	if m.Leader {
		badge := max(scale.face*0.42, 15)
		hole := canvas.NewCircle(ground)
		s.Add(hole, x+scale.face-badge*0.7, y-badge*0.3, badge, badge)
		s.Add(crown(), x+scale.face-badge*0.7+2.5, y-badge*0.3+3, badge-5, badge-6.5)
	}

	name := kit.Ink{Size: kit.TextSizeSmall, Color: theme.ColorNameForeground, Bold: m.Self || m.Leader}
	if scale.lines == 1 {
		name.Size = kit.TextSizeTiny
	}
	s.Centred(markup.VisibleLine(m.Title), name, at.words.X, at.words.Y, scale.box.Width-2)
	if scale.lines > 1 {
		caption := kit.Ink{Size: kit.TextSizeTiny, Color: kit.ColorMuted}
		s.Centred(m.Caption(), caption, at.words.X, at.words.Y+name.Height(), scale.box.Width-2)
	}
}

func presenceColor(m *netview.Member) fyne.ThemeColorName {
	if m.Online() {
		return kit.ColorOnline
	}
	return kit.ColorOffline
}

// crown returns the shape of the leader's crown.
func crown() *canvas.ArbitraryPolygon {
	shape := canvas.NewArbitraryPolygon([]fyne.Position{
		{X: 0.08, Y: 1}, {X: 0, Y: 0.16}, {X: 0.27, Y: 0.5}, {X: 0.5, Y: 0},
		{X: 0.73, Y: 0.5}, {X: 1, Y: 0.16}, {X: 0.92, Y: 1},
	}, theme.Color(kit.ColorCrown))
	shape.NormalizedPoints = true
	return shape
}
