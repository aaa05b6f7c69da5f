package messages

import (
	"image"
	"slices"

	"fyne.io/fyne/v2/canvas"

	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/pictures"
)

// gallery holds the thumbnail caches and GIF players of the list.
type gallery struct {
	Pictures *pictures.Cache[pictures.FileRef]
	tiles    *pictures.Cache[pictures.FileRef]
	Players  pictures.Players
	sizes    map[pictures.FileRef]image.Point // sizes of loaded thumbnails
}

// ReadPicturesFrom sets the node that pictures are loaded from. GIFs play only while watched returns true.
func (l *List) ReadPicturesFrom(calls *present.Calls, node pictures.PictureNode, watched func() bool) {
	l.gallery = gallery{
		Pictures: pictures.NewThumbnails(calls, node, l.ThumbnailRead),
		tiles:    pictures.NewTiles(calls, node, l.rebind),
		Players:  pictures.Players{OnFrame: l.showFrame, Watched: watched, Calls: calls, Node: node},
		sizes:    map[pictures.FileRef]image.Point{},
	}
}

// get returns a picture's thumbnail or current GIF frame. It returns nil if the picture is loading or broken.
func (g *gallery) get(f pictures.FileRef, small bool) (p image.Image, broken bool) {
	from := g.Pictures
	if small {
		from = g.tiles
	}
	p, broken = from.Get(f)
	if frame := g.Players.Frame(f); frame != nil {
		return frame, false
	}
	return p, broken
}

// spareThumbnails is how many off-screen thumbnails stay cached, for scrolling back.
const spareThumbnails = 12

// dropThumbnails evicts the thumbnails that were scrolled far out of view.
func (l *List) dropThumbnails() {
	if l.Pictures == nil {
		return
	}
	l.Pictures.Trim(spareThumbnails, func(f pictures.FileRef) bool {
		for _, v := range l.Views {
			if v.row.Has(f.ID) {
				return true
			}
		}
		return false
	})
}

// sized fills in the missing dimensions of a row's picture from its thumbnail, if that has loaded.
func (g *gallery) sized(r *rowview.Row) {
	if f := &r.File; f.Width == 0 && f.Room != "" {
		size := g.sizes[pictures.FileRef{Room: f.Room, ID: r.Key}]
		f.Width, f.Height = size.X, size.Y
	}
}

// ThumbnailRead redraws a picture's row after its thumbnail has loaded. If the row's height changes, it grows
// away from the middle of the view.
func (l *List) ThumbnailRead(f pictures.FileRef) {
	view := l.VisibleEdges()
	if p, _ := l.Pictures.Get(f); p != nil {
		for other := range l.sizes {
			if len(l.sizes) < maxOwnSizes {
				break
			}
			delete(l.sizes, other)
		}
		l.sizes[f] = p.Bounds().Size()
	}
	isPictureRow := func(e Edge) bool { return e.Key == f.ID }
	if i := slices.IndexFunc(view, isPictureRow); i >= 0 && view[i].Bottom < l.Size().Height/2 {
		l.Anchor = l.Find(f.ID)
		l.Offset = view[i].Bottom - l.Height(l.Anchor)
	}
	l.rebind(f)
}

// rebind redraws a picture's row if it is visible.
func (l *List) rebind(f pictures.FileRef) {
	for _, v := range l.Views {
		if v.row.Has(f.ID) {
			v.row = rowview.Row{}
			l.relayout()
			return
		}
	}
}

// Animate plays the visible GIFs and stops all others. Call it when the list becomes visible again.
func (l *List) Animate() {
	var moving []pictures.FileRef
	for i, y := l.Anchor, l.Offset; i < l.Anchor+len(l.Views); i++ {
		s := l.Shape(i)
		top := y + s.FileCorner(l.Metrics).Y
		for j := range s.tiles {
			if t := &s.tiles[j]; pictures.MayAnimate(&t.File) && top+t.Y < l.Size().Height && top+t.Y+t.Height > 0 {
				moving = append(moving, pictures.FileRef{Room: s.row.File.Room, ID: t.ID})
			}
		}
		y += s.Height
	}
	l.Players.Play(moving...)
}

// showFrame displays the next frame of a GIF without a new layout.
func (l *List) showFrame(f pictures.FileRef, frame *image.RGBA) {
	for _, v := range l.Views {
		for _, p := range v.pictures {
			if p.file == f {
				p.Image.Image, p.FillMode = frame, canvas.ImageFillCover
				p.Refresh()
			}
		}
	}
}
