package pictures

import (
	"context"
	"image"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/internal/view/present"
)

// maxPlaying is how many GIFs move at once. Each holds its file and three frames.
const maxPlaying = 8

// MayMove reports whether a file is here, and may be a picture that moves.
func MayMove(f *chat.File) bool {
	return present.IsPicture(f) && f.Type == "image/gif" && f.State == chat.FileHere
}

// Players moves the GIFs that are in view. Each has one timer, and none is left when it stops. Frames are decoded in
// the background, and the next one only after the last was shown. The toolkit's goroutine owns it.
type Players struct {
	// OnFrame is called with each frame. That is valid until the next one comes.
	OnFrame func(FileRef, *image.RGBA)
	// Watched reports whether somebody can see the pictures. If not, all stop until the next Play.
	Watched func() bool

	Calls *present.Calls
	Node  PictureNode

	playing map[FileRef]*player
}

type player struct {
	cancel func()      // the reading
	timer  *time.Timer // nil before the file is read, and for a still picture
	frame  *image.RGBA
}

// Play moves these GIFs, and stops all others.
func (p *Players) Play(files ...FileRef) {
	if len(files) > 0 && !p.Watched() {
		files = nil
	}
	files = files[max(len(files)-maxPlaying, 0):]
	for f, one := range p.playing {
		if !slices.Contains(files, f) {
			delete(p.playing, f)
			if one.cancel(); one.timer != nil {
				one.timer.Stop()
			}
		}
	}
	for _, f := range files {
		if p.playing[f] == nil {
			p.start(f)
		}
	}
}

// Frame returns what a GIF shows now, or nil if it does not move.
func (p *Players) Frame(f FileRef) *image.RGBA {
	if one := p.playing[f]; one != nil {
		return one.frame
	}
	return nil
}

func (p *Players) start(f FileRef) {
	if p.playing == nil {
		p.playing = map[FileRef]*player{}
	}
	one := &player{}
	p.playing[f] = one
	var moving *picture.Film
	one.cancel = p.Calls.Try(func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, readWait)
		defer cancel()
		var file pictureBytes
		err := p.Node.ReadFile(ctx, f.Room, f.ID, &file)
		if err == nil {
			moving = picture.FilmOf(file)
		}
		return err
	}, func(error) { // the thumbnail tells of a file that cannot be read
		if moving != nil {
			p.advance(f, one, moving, 0)
		}
	})
}

// advance shows the next frame after a wait, and goes on.
func (p *Players) advance(f FileRef, one *player, moving *picture.Film, wait time.Duration) {
	one.timer = time.AfterFunc(wait, func() {
		began := time.Now()
		frame, lasts := moving.Next()
		p.Calls.Post(func() {
			switch {
			case p.playing[f] != one || frame == nil:
			case !p.Watched():
				p.Play()
			default:
				one.frame = frame
				p.advance(f, one, moving, max(lasts-time.Since(began), lasts/2))
				p.OnFrame(f, frame)
			}
		})
	})
}
