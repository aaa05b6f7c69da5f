package view

import (
	"strings"

	"tertulia/chat"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
)

// File is the attachment of a row.
type File struct {
	Name    string  `json:"name"`
	Status  string  `json:"status"`
	Picture bool    `json:"picture,omitempty"`
	Here    bool    `json:"here,omitempty"`
	Blur    bool    `json:"blur,omitempty"`
	Width   float32 `json:"width,omitempty"`
	Height  float32 `json:"height,omitempty"`

	Seconds  float64 `json:"seconds,omitempty"` // set for a voice message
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
	Box      [4]float32 `json:"box"`
}

func (sc *Screen) fileOf(f *chat.File) *File {
	file := &File{Name: markup.VisibleLine(f.Name), Status: present.FileStatus(sc.Lang, f), Picture: present.IsPicture(f), Here: f.State == chat.FileHere}
	if present.IsVoice(f) {
		file.Name, file.Seconds, file.Waveform = present.FileLabel(sc.Lang, f), f.Duration.Seconds(), []byte(f.Waveform)
	}
	if file.Picture && f.Width > 0 {
		box := present.PictureBox(f.Width, f.Height, present.MaxPictureSide)
		file.Width, file.Height, file.Blur = box.Width, box.Height, f.Blur != ""
	}
	return file
}

func (sc *Screen) albumOf(s *present.Snapshot, r *present.Row) *Album {
	boxes, height := present.AlbumBoxes(r.Album, present.MaxPictureSide)
	album := &Album{Width: present.MaxPictureSide, Height: height}
	for t := range r.Album.All() {
		b := boxes[len(album.Tiles)]
		tile := Tile{Key: t.ID, File: sc.fileOf(&t.File), Box: [4]float32{b.X, b.Y, b.Width, b.Height}}
		if m := s.Message(t.ID); m != nil && r.Mine {
			tile.ClientID = strings.TrimPrefix(m.ClientID, ClientIDPrefix)
		}
		album.Tiles = append(album.Tiles, tile)
	}
	return album
}
