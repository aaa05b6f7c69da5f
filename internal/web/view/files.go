package view

import (
	"strings"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
)

// File is the attachment of a row.
type File struct {
	Name    string `json:"name"`
	Status  string `json:"status"`
	Picture bool   `json:"picture,omitempty"`
	// The node has the file. Otherwise a download waits for it to arrive, but a `blur` preview may be available.
	Here bool `json:"here,omitempty"`
	Blur bool `json:"blur,omitempty"`
	// The display size of a picture in px, if its dimensions are known.
	Width  float32 `json:"width,omitempty"`
	Height float32 `json:"height,omitempty"`

	// The length of a voice message, and the loudness of its parts as bytes in base64.
	Seconds  float64 `json:"seconds,omitempty"`
	Waveform []byte  `json:"waveform,omitempty"`
}

// Album is a group of pictures that were sent together and share one row.
type Album struct {
	Width  float32 `json:"width"`
	Height float32 `json:"height"`
	Tiles  []Tile  `json:"tiles"`
}

// Tile is a picture of an album.
type Tile struct {
	Key      string     `json:"key"`
	ClientID string     `json:"clientId,omitempty"`
	File     *File      `json:"file"`
	Box      [4]float32 `json:"box" ts:"[number, number, number, number]"`
}

func (sc *Screen) fileOf(f *chat.File) *File {
	file := &File{
		Name:    markup.VisibleLine(f.Name),
		Status:  sc.fileStatus(f),
		Picture: rowview.IsPicture(f),
		Here:    f.State == chat.FileHere,
	}
	if rowview.IsVoice(f) {
		file.Name = rowview.FileLabel(sc.Lang, f)
		file.Seconds = f.Duration.Seconds()
		file.Waveform = []byte(f.Waveform)
	}
	if file.Picture && f.Width > 0 {
		box := rowview.PictureBox(f.Width, f.Height, rowview.MaxPictureSide)
		file.Width, file.Height = box.Width, box.Height
		file.Blur = f.Blur != ""
	}
	return file
}

// fileStatus returns the text below a file's name. The state of f is that of the node's download, which is the page's own
// only on the node's computer. Any other page can download the file only once the node has it.
func (sc *Screen) fileStatus(f *chat.File) string {
	switch {
	case sc.Local:
	case f.State == chat.FileComing && f.Arriving:
		return sc.Lang.Tr(phrase.HostFileComing, locale.Args{
			"Size": sc.Lang.FileSize(f.Size),
			"Here": sc.Lang.FileSize(f.Here),
		})
	case f.State == chat.FileFailed:
		return sc.Lang.Tr(phrase.HostFileFailed, locale.Args{"Size": sc.Lang.FileSize(f.Size)})
	}
	return rowview.FileStatus(sc.Lang, f)
}

func (sc *Screen) albumOf(s *present.Snapshot, r *rowview.Row) *Album {
	boxes, height := rowview.AlbumBoxes(r.Album, rowview.MaxPictureSide)
	album := &Album{Width: rowview.MaxPictureSide, Height: height}
	for t := range r.Album.All() {
		b := boxes[len(album.Tiles)]
		tile := Tile{Key: t.ID, File: sc.fileOf(&t.File), Box: [4]float32{b.X, b.Y, b.Width, b.Height}}
		if m := s.Message(t.ID); m != nil && r.Mine {
			tile.ClientID = strings.TrimPrefix(m.ClientID, clientid.PagePrefix)
		}
		album.Tiles = append(album.Tiles, tile)
	}
	return album
}
