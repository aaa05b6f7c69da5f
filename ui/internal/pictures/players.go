package pictures

import (
	"context"
	"image"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
)

// maxPlaying is how many GIFs play at once. Each keeps its file and three frames in memory.
const maxPlaying = 8

// MayAnimate reports whether f is a locally stored GIF, which may be animated.
func MayAnimate(f *chat.File) bool {
	return rowview.IsPicture(f) && f.Type == "image/gif" && f.State == chat.FileHere
}

// Players plays the visible GIFs. Each has one timer, which is stopped when playback stops. Frames are
// decoded in the background, each only after the previous one was delivered. It must be used only on the
// toolkit's goroutine.
type Players struct {
	// OnFrame is called with each frame. The image is valid only until the next frame.
	OnFrame func(FileRef, *image.RGBA)
	// Watched reports whether the user can see the pictures. If not, all GIFs stop until the next Play.
	Watched func() bool

	Calls *present.Calls
	Node  PictureNode

	playing map[FileRef]*player
}

type player struct {
	cancel func()      // cancels reading the file
	timer  *time.Timer // nil before the file is read, and for a still picture
	frame  *image.RGBA
}

// Play plays the given GIFs and stops all others.
func (p *Players) Play(files ...FileRef) {
	if len(files) > 0 && !p.Watched() {
		files = nil
	}
	files = files[max(len(files)-maxPlaying, 0):]
	for f, one := range p.playing {
		if !slices.Contains(files, f) {
			delete(p.playing, f)
			one.cancel()
			if one.timer != nil {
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

// Frame returns a GIF's current frame, or nil if it is not playing.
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
	}, func(error) { // ignore the error: the thumbnail already shows it
		if moving != nil {
			p.advance(f, one, moving, 0)
		}
	})
}

// advance shows the next frame after wait, and schedules the one after it.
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
