// Package photo takes out of pictures and films what they tell of their author: the place, the time and the camera.
//
// It keeps the parts that are known to be needed, and drops all others. Needed are the coded picture and sound, the
// orientation, the colour space and the animation. Coded data is copied, never decoded.
//
// Cleaning takes two passes, since a film may say at its end which of its bytes are needed. Examine reads the
// structure of a file and makes a Plan. The plan then streams the clean file.
package photo

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"slices"

	"tertulia/chat"
	"tertulia/chat/picture"
)

const maxEdits = 1 << 19 // of one file

// Why the examination of a file ends early.
var (
	errDamaged = errors.New("photo: the file is damaged")
	errUnknown = errors.New("photo: the file has a needed part that is not understood")
)

// examiners has the function that plans the cleaning of each media type.
var examiners = map[string]func(*Plan) error{
	"image/jpeg": examineJPEG, "image/png": examinePNG, "image/webp": examineWebP, "image/gif": examineGIF,
}

func examinerOf(head []byte) func(*Plan) error {
	if picture.HasBoxes(head) {
		return examineBoxes
	}
	return examiners[picture.MediaType(head)]
}

// Plan says how a file is cleaned.
type Plan struct {
	// Uncleaned says why the file may still tell of its author. It is "" for a clean file, and for one that is no
	// picture or film. An uncleaned file loses only parts that were understood.
	Uncleaned chat.Uncleaned

	file    source
	edits   []edit
	settled int // so many edits are right even if the rest of the file is not understood
}

// span is a part of a file, without the byte at to.
type span struct{ from, to int64 }

// edit puts other bytes in the place of a span.
type edit struct {
	span
	with []byte
	fill bool // zeros follow them, so that no byte of the file moves
}

// Examine plans the cleaning of a file. Its errors are those of reading the file.
func Examine(file io.ReaderAt, size int64) (*Plan, error) {
	p := &Plan{file: source{file: file, size: size}}
	head := p.file.bytes(0, min(size, picture.HeadBytes))
	examine := examinerOf(head)
	if picture.KeepsPlace(head) {
		p.Uncleaned = chat.UncleanedFormat
	} else if examine != nil {
		p.conclude(examine(p))
	}
	return p, p.file.err
}

// conclude puts the edits in order, after an examination that ended with err.
func (p *Plan) conclude(err error) {
	if len(p.edits) == maxEdits {
		err, p.settled = errUnknown, 0
	}
	if err != nil {
		p.edits, p.Uncleaned = p.edits[:p.settled], chat.UncleanedDamaged
	}
	if errors.Is(err, errUnknown) {
		p.Uncleaned = chat.UncleanedPart
	}
	slices.SortFunc(p.edits, func(a, b edit) int { return cmp.Compare(a.from, b.from) })
	for i := 1; i < len(p.edits); i++ {
		if p.edits[i].from < p.edits[i-1].to { // two parts of the file claim the same bytes
			p.edits, p.Uncleaned = nil, chat.UncleanedDamaged
		}
	}
}

func (p *Plan) add(e edit) {
	if e.to = min(e.to, p.file.size); e.from < e.to && len(p.edits) < maxEdits {
		p.edits = append(p.edits, e)
	}
}

// replace puts other bytes in the place of a span. With none, it drops the span.
func (p *Plan) replace(s span, with []byte) {
	if int64(len(with)) != s.to-s.from || !bytes.Equal(with, p.file.bytes(s.from, s.to-s.from)) {
		p.add(edit{span: s, with: with})
	}
}

// overwrite puts other bytes, and zeros after them, in the place of a span that is at least as long. Like replace,
// it avoids edits that change nothing, so that a clean file is not copied.
func (p *Plan) overwrite(s span, with []byte) {
	if n := s.to - s.from; n > windowBytes || n > 0 && !bytes.Equal(bytes.TrimRight(p.file.bytes(s.from, n), "\x00"), bytes.TrimRight(with, "\x00")) {
		p.add(edit{s, with, true})
	}
}

// settle notes that a needed part stands where it should. So the file was read right up to there.
func (p *Plan) settle() { p.settled = len(p.edits) }

// doubt notes that the file stays uncleaned, though its examination goes on.
func (p *Plan) doubt(why chat.Uncleaned) { p.Uncleaned = cmp.Or(p.Uncleaned, why) }

// Changes reports whether the plan has anything to do.
func (p *Plan) Changes() bool { return len(p.edits) > 0 }

// Reader returns the file as the plan makes it.
func (p *Plan) Reader() io.Reader {
	return &edited{file: p.file.file, size: p.file.size, edits: p.edits}
}

// edited reads a file with edits.
type edited struct {
	file  io.ReaderAt
	size  int64
	at    int64  // in file
	edits []edit // that are still to come
	with  []byte // the rest of the present edit
	zeros int64  // that follow it
}

// Read implements io.Reader.
func (r *edited) Read(b []byte) (int, error) {
	for len(r.with) == 0 && r.zeros == 0 && len(r.edits) > 0 && r.edits[0].from == r.at {
		e := r.edits[0]
		r.edits, r.at, r.with = r.edits[1:], e.to, e.with
		if e.fill {
			r.with = e.with[:min(int64(len(e.with)), e.to-e.from)]
			r.zeros = e.to - e.from - int64(len(r.with))
		}
	}
	next := r.size
	if len(r.edits) > 0 {
		next = r.edits[0].from
	}
	switch {
	case len(r.with) > 0:
		n := copy(b, r.with)
		r.with = r.with[n:]
		return n, nil
	case r.zeros > 0:
		b = b[:min(int64(len(b)), r.zeros)]
		clear(b)
		r.zeros -= int64(len(b))
		return len(b), nil
	case r.at == next:
		return 0, io.EOF
	}
	n, err := r.file.ReadAt(b[:min(int64(len(b)), next-r.at)], r.at)
	if r.at += int64(n); r.at == next {
		err = nil // the file may end there, and an edit follow
	}
	return n, err
}

// Clean returns a file without what it tells of its author. The type is taken from its first bytes.
//
// Deprecated: Clean holds the file in memory, and does not say whether it could be cleaned. Use Examine.
func Clean(r io.Reader, _ string) io.ReadCloser {
	file, err := io.ReadAll(r)
	if err != nil {
		return io.NopCloser(failing{err})
	}
	p, _ := Examine(bytes.NewReader(file), int64(len(file))) // memory can always be read
	return io.NopCloser(p.Reader())
}

// failing is a reader that has only an error.
type failing struct{ err error }

func (f failing) Read([]byte) (int, error) { return 0, f.err }
