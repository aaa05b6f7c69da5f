package messages

import (
	"cmp"
	"image"
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/files"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
	"tertulia/ui/internal/typeset"
)

// Pictures fill their bubble, and their space is reserved before they load. Loading shifts the layout only if
// the message lacks the picture's dimensions.

const (
	pictureRim   float32 = 3   // bubble border around pictures that are shown with text
	minCaption   float32 = 180 // minimum caption width below a narrow picture
	radiusTile   float32 = 6
	pillInset    float32 = 6 // from overlaid text to the picture's edge
	blurPixels           = 24
	maxOwnSizes          = 4096 // cached picture sizes taken from thumbnails
	minCardWidth float32 = 200
)

// Text on a picture is white on dark in every theme.
var pillGround, pillInk = color.NRGBA{A: 0x80}, color.White

// tile is one picture of a row, alone or in an album. Its box is relative to FileCorner.
type tile struct {
	rowview.Tile
	rowview.Box
}

// layPictures lays out a message's pictures. room is the maximum text width; the result is the width
// available to the caption.
func (s *Shape) layPictures(room float32) float32 {
	r := &s.row
	width := min(room+2*kit.PadBubbleSide, rowview.MaxPictureSide)
	alone := r.File.Alone && r.Reactions.Empty() && r.Replies == ""
	s.bare = alone && !s.hasHead()
	if !s.bare {
		s.rim = pictureRim
	}
	if r.Album.Empty() {
		box := rowview.PictureBox(r.File.Width, r.File.Height, width-2*s.rim)
		s.tiles, s.file = []tile{{rowview.Tile{ID: r.Key, File: r.File.File}, box}}, fyne.NewSize(box.Width, box.Height)
	} else {
		boxes, height := rowview.AlbumBoxes(r.Album, width-2*s.rim)
		for t := range r.Album.All() {
			s.tiles = append(s.tiles, tile{t, boxes[len(s.tiles)]})
		}
		s.file = fyne.NewSize(width-2*s.rim, height)
	}
	s.lift = s.rim - kit.PadBubbleTop
	if s.hasHead() {
		s.lift = 2
	}
	below := float32(5)
	s.overlaid = alone
	if s.overlaid {
		below = s.rim - kit.PadBubbleTop
	}
	s.fileHeight = s.lift + s.file.Height + below
	return min(room, max(s.picturesWidth(), minCaption))
}

// picturesWidth returns the text width that gives a bubble as wide as the pictures.
func (s *Shape) picturesWidth() float32 { return s.file.Width + 2*s.rim - 2*kit.PadBubbleSide }

// messageAt returns the ID of the message at a point in the row. In an album, each picture is its own
// message.
func (s *Shape) messageAt(at fyne.Position, m Metrics) string {
	if !s.onFile(at, m) {
		return s.row.Key
	}
	in := at.Subtract(s.FileCorner(m))
	for i := range s.tiles {
		if t := &s.tiles[i]; in.X < t.X+t.Width+rowview.TileGap && in.Y < t.Y+t.Height+rowview.TileGap {
			return t.ID
		}
	}
	return s.row.Key
}

// pictureView draws one picture of a row.
type pictureView struct {
	*canvas.Image
	file    pictures.FileRef
	blur    string
	blurred image.Image // blur, decoded
}

func (v *rowView) bindPictures(s *Shape, m Metrics) {
	corner := s.FileCorner(m)
	radius := kit.RadiusBubble - s.rim
	if len(s.tiles) > 1 {
		radius = radiusTile
	}
	for i := range s.tiles {
		if i == len(v.pictures) {
			v.pictures = append(v.pictures, &pictureView{Image: kit.NewImage(nil, 0)})
		}
		t, p := &s.tiles[i], v.pictures[i]
		at, size := corner.AddXY(t.X, t.Y), fyne.NewSize(t.Width, t.Height)
		p.file = pictures.FileRef{Room: s.row.File.Room, ID: t.ID}
		var shown image.Image
		broken := false
		if t.State == chat.FileHere {
			shown, broken = v.gallery.get(p.file, len(s.tiles) > 1 && max(t.Width, t.Height) <= pictures.MaxTileSide)
		}
		p.FillMode = canvas.ImageFillCover
		if shown != nil {
			v.Shown++
		} else if !broken {
			shown, p.FillMode = p.preview(t.Blur), canvas.ImageFillStretch
		}
		p.CornerRadius = radius
		if shown == nil {
			v.show(v.patch(kit.ColorDay, radius), at.X, at.Y, size.Width, size.Height)
		}
		p.set(shown)
		if shown != nil || pictures.MayAnimate(&t.File) {
			v.show(p.Image, at.X, at.Y, size.Width, size.Height)
		}
		if broken {
			err := cmp.Or(v.gallery.Pictures.Err(p.file), v.gallery.tiles.Err(p.file))
			v.bindAbsent(&t.File, rowview.BadPictureText(kit.Lang(), &t.File, err), at, size, shown == nil, m)
		} else if t.State != chat.FileHere {
			v.bindAbsent(&t.File, rowview.FileStatus(kit.Lang(), &t.File), at, size, shown == nil, m)
		}
		if len(s.tiles) > 1 && t.ID == v.state.lit {
			outline := &canvas.Rectangle{StrokeColor: theme.Color(theme.ColorNamePrimary), StrokeWidth: 3, CornerRadius: radius}
			v.show(outline, at.X, at.Y, size.Width, size.Height)
		}
	}
}

// bindAbsent draws the status of a picture that cannot be shown. If there is no preview and the frame is wide
// enough, it also draws the file name.
func (v *rowView) bindAbsent(f *chat.File, status string, at fyne.Position, size fyne.Size, empty bool, m Metrics) {
	const inset = 10
	if empty && size.Width >= minCardWidth {
		v.bindCard(f, status, at.AddXY(inset, 0), size.SubtractWidthHeight(2*inset, 0), m)
		return
	}
	v.bindDisc(f, at.AddXY((size.Width-files.SizeFileDisc)/2, (size.Height-files.SizeFileDisc)/2))
	if size.Height < files.SizeFileDisc+2*(m.tiny+pillInset+4) {
		return
	}
	status = typeset.FitLine(status, size.Width-4*pillInset, kit.TextSizeTiny, false)
	width := typeset.TextWidth(status, kit.TextSizeTiny, fyne.TextStyle{})
	v.bindPillOnPicture(at.X+2*pillInset, at.Y+pillInset+2, width, m)
	label := v.word(status, kit.TextSizeTiny, pillInk, fyne.TextStyle{})
	v.show(label, at.X+2*pillInset, at.Y+pillInset+2, width, m.tiny)
}

// bindPillOnPicture draws the background for overlaid text that starts at (x, y).
func (v *rowView) bindPillOnPicture(x, y, width float32, m Metrics) {
	pill := v.patch(kit.ColorShade, m.tiny/2+2)
	pill.FillColor = pillGround
	v.show(pill, x-pillInset, y-2, width+2*pillInset, m.tiny+4)
}

// preview decodes blur into a blurred placeholder image, or returns nil.
func (p *pictureView) preview(blur string) image.Image {
	if blur != p.blur {
		p.blur, p.blurred = blur, picture.Unblur(blur, blurPixels, blurPixels)
	}
	return p.blurred
}

// set displays an image. It skips the upload to the GPU if the image is unchanged.
func (p *pictureView) set(shown image.Image) {
	if p.Image.Image != shown {
		p.Image.Image = shown
		p.Refresh()
	}
}
