package present

import (
	"math"

	"tertulia/chat"
)

// Tile is a picture of an album.
type Tile struct {
	ID string // of its message
	chat.File
	reactions Reactions
}

// Box is the place of a picture. The picture fills it, and is cut where their shapes differ.
type Box struct{ X, Y, Width, Height float32 }

// Sizes of pictures in the list, in points.
const (
	MaxPictureSide = 380
	minPictureSide = 100
	TileGap        = 2

	unknownWidth, unknownHeight = 280, 190 // of a picture that does not tell its size
)

// PictureBox returns the box of a single picture of so many pixels, or of 0 if that is not known. It is no wider than
// room. It has the picture's shape, unless that is a thin strip.
func PictureBox(width, height int, room float32) Box {
	if width <= 0 || height <= 0 {
		width, height = unknownWidth, unknownHeight
	}
	w, h := float32(width), float32(height)
	room = min(room, MaxPictureSide)
	scale := min(max(1, minPictureSide/min(w, h)), room/w, MaxPictureSide/h)
	least := min(minPictureSide, room)
	return Box{Width: round(max(w*scale, least)), Height: round(max(h*scale, least*2/3))}
}

// AlbumBoxes returns the boxes of the tiles in an album of a width, and its height. The tiles stand in lines, in
// their order. Each line fills the width, and the lines are about equally high.
func AlbumBoxes(album List[Tile], width float32) (boxes []Box, height float32) {
	const narrowest, widest = 0.6, 1.8 // width to height
	var shapes []float32
	for t := range album.All() {
		shape := float32(1)
		if t.Width > 0 && t.Height > 0 {
			shape = min(max(float32(t.Width)/float32(t.Height), narrowest), widest)
		}
		shapes = append(shapes, shape)
	}
	for _, n := range breakLines(shapes) {
		line := shapes[len(boxes):][:n]
		high := (width - TileGap*float32(n-1)) / sum(line)
		x := float32(0)
		for _, shape := range line {
			boxes = append(boxes, Box{round(x), height, round(x+shape*high) - round(x), round(high)})
			x += shape*high + TileGap
		}
		height += round(high) + TileGap
	}
	return boxes, max(height-TileGap, 0)
}

// breakLines returns how many tiles each line has. It chooses the lines whose heights are nearest to the one that
// makes the album a little wider than high.
func breakLines(shapes []float32) []int {
	const longest, wanted = 5, 0.8 // tiles in a line; the album's height to its width
	ideal := math.Sqrt(wanted / float64(sum(shapes)))
	cost, first := make([]float64, len(shapes)+1), make([]int, len(shapes)) // of the best lines from each tile on
	for i := len(shapes) - 1; i >= 0; i-- {
		cost[i] = math.Inf(1)
		for n := 1; n <= longest && i+n <= len(shapes); n++ {
			off := math.Log(ideal * float64(sum(shapes[i:i+n])))
			if c := off*off + cost[i+n]; c < cost[i] {
				cost[i], first[i] = c, n
			}
		}
	}
	var lines []int
	for i := 0; i < len(shapes); i += first[i] {
		lines = append(lines, first[i])
	}
	return lines
}

func sum(numbers []float32) (all float32) {
	for _, n := range numbers {
		all += n
	}
	return all
}

func round(x float32) float32 { return float32(math.Round(float64(x))) }
