package rowview

import (
	"math"

	"tertulia/chat"
)

// Tile is a picture of an album.
type Tile struct {
	ID string // message ID
	chat.File
	reactions Reactions
}

// Box is the rectangle of a picture. The picture fills it, and is cropped if the aspect ratios differ.
type Box struct{ X, Y, Width, Height float32 }

// Sizes of pictures in the list, in points.
const (
	MaxPictureSide = 380
	minPictureSide = 100
	TileGap        = 2

	unknownWidth, unknownHeight = 280, 190 // default for a picture of unknown size
)

// PictureBox returns the box for a single picture of the given pixel size, which is 0 if unknown. room is the
// available width. The box keeps the aspect ratio, except for very thin pictures.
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

// AlbumBoxes lays out an album's tiles in order, in lines of similar height that fill width. It returns the
// boxes and the total height.
func AlbumBoxes(album List[Tile], width float32) (boxes []Box, height float32) {
	const narrowest, widest = 0.6, 1.8 // limits of a tile's aspect ratio (width/height)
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

// breakLines returns the number of tiles in each line, given their aspect ratios. It minimizes the deviation
// from the line height that would make the album slightly wider than tall.
func breakLines(shapes []float32) []int {
	const longest, wanted = 5, 0.8 // maximum tiles per line; target height/width of the album
	ideal := math.Sqrt(wanted / float64(sum(shapes)))
	// cost[i] and first[i] are the cost and first line length of the best layout of shapes[i:].
	cost, first := make([]float64, len(shapes)+1), make([]int, len(shapes))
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
