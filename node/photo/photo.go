// Package photo strips identifying metadata, such as location, time and camera, from images and videos.
//
// It keeps only the parts known to be needed: the encoded image and sound, the orientation, the colour space
// and the animation. Media data is copied, never decoded.
//
// Cleaning takes two passes, because a video's index may be at its end. [Examine] parses the file's structure
// and returns a [Plan], which then streams the cleaned file.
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

const maxEdits = 1 << 19 // per file

// Errors that stop the analysis of a file.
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

// Plan is the list of edits that clean a file.
type Plan struct {
	// Uncleaned is the reason why metadata may remain. It is "" if the file is fully cleaned or is not an
	// image or video. Otherwise, only the parts that were understood are removed.
	Uncleaned chat.Uncleaned

	file    source
	edits   []edit
	settled int // number of edits that stay valid if later parsing fails
}

// span is the byte range [from, to) of a file.
type span struct{ from, to int64 }

// edit replaces a span with other bytes.
type edit struct {
	span
	with []byte
	fill bool // pad with zeros to the span's length, preserving offsets
}

// Examine plans the cleaning of a file. It returns only read errors; a malformed file is reported in
// Plan.Uncleaned.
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

// conclude sorts the edits and checks them for overlap. If the analysis failed with err, it keeps only those
// known to be safe.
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
	e.to = min(e.to, p.file.size)
	if e.from < e.to && len(p.edits) < maxEdits {
		p.edits = append(p.edits, e)
	}
}

// replace plans to replace s with the given bytes. If there are none, s is removed.
func (p *Plan) replace(s span, with []byte) {
	if int64(len(with)) != s.to-s.from || !bytes.Equal(with, p.file.bytes(s.from, s.to-s.from)) {
		p.add(edit{span: s, with: with})
	}
}

// overwrite is like replace, but pads the new bytes with zeros to the length of s. Both skip edits that
// change nothing, so that a clean file need not be copied.
func (p *Plan) overwrite(s span, with []byte) {
	n := s.to - s.from
	if n <= 0 {
		return
	}
	if n <= windowBytes {
		old := bytes.TrimRight(p.file.bytes(s.from, n), "\x00")
		if bytes.Equal(old, bytes.TrimRight(with, "\x00")) {
			return
		}
	}
	p.add(edit{s, with, true})
}

// checkpoint marks the edits so far as safe. It is called when an expected part is found, which shows that
// parsing was correct up to there.
func (p *Plan) checkpoint() { p.settled = len(p.edits) }

// markUncleaned records that metadata may remain, without stopping the analysis.
func (p *Plan) markUncleaned(why chat.Uncleaned) { p.Uncleaned = cmp.Or(p.Uncleaned, why) }

// Changes reports whether the plan modifies the file.
func (p *Plan) Changes() bool { return len(p.edits) > 0 }

// Reader returns a reader of the cleaned file.
func (p *Plan) Reader() io.Reader {
	return &edited{file: p.file.file, size: p.file.size, edits: p.edits}
}

// edited is a reader that applies edits to a file.
type edited struct {
	file  io.ReaderAt
	size  int64
	at    int64  // current offset in file
	edits []edit // edits not yet applied
	with  []byte // unread bytes of the current edit
	zeros int64  // unread padding of the current edit
}

// atNextEdit reports whether the previous edit has been read in full and another starts at the current offset.
func (r *edited) atNextEdit() bool {
	drained := len(r.with) == 0 && r.zeros == 0
	return drained && len(r.edits) > 0 && r.edits[0].from == r.at
}

// Read implements io.Reader.
func (r *edited) Read(b []byte) (int, error) {
	for r.atNextEdit() {
		e := r.edits[0]
		r.edits = r.edits[1:]
		r.at = e.to
		r.with = e.with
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
	r.at += int64(n)
	if r.at == next {
		err = nil // ignore io.EOF, as an edit may still follow
	}
	return n, err
}

// Clean returns the content of r without identifying metadata. The format is detected from the first bytes.
//
// Deprecated: Clean holds the file in memory and does not report whether cleaning succeeded. Use Examine.
func Clean(r io.Reader, _ string) io.ReadCloser {
	file, err := io.ReadAll(r)
	if err != nil {
		return io.NopCloser(failing{err})
	}
	p, _ := Examine(bytes.NewReader(file), int64(len(file))) // reading from memory cannot fail
	return io.NopCloser(p.Reader())
}

// failing is a reader that always returns err.
type failing struct{ err error }

func (f failing) Read([]byte) (int, error) { return 0, f.err }
