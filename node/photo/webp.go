package photo

import (
	"encoding/binary"
	"slices"
)

// A WebP file is a RIFF container of chunks, each with a name, a length and data padded to an even length.
// Animation frames contain nested chunks.

const (
	chunkHead = 8  // bytes
	riffHead  = 12 // bytes before the first chunk
	frameHead = 16 // bytes before the first chunk of a frame

	flagExif, flagXMP = 0x08, 0x04 // VP8X flags for the presence of Exif and XMP data
)

// webp holds the state for analysing a WebP file.
type webp struct {
	*Plan
	flags    int64 // offset of the VP8X flags, or 0 if absent
	pictured bool  // a coded picture was seen
	exifKept bool  // an Exif chunk is kept
}

// examineWebP plans the cleaning of a WebP file. A damaged file is left unchanged, because partial edits
// would invalidate the chunk lengths.
func examineWebP(p *Plan) error {
	w := webp{Plan: p}
	end := chunkHead + int64(binary.LittleEndian.Uint32(p.file.bytes(4, 4)))
	if end > p.file.size {
		return errDamaged
	}
	if _, err := w.chunks(0, span{riffHead, end}); err != nil || !w.pictured {
		return errDamaged
	}
	p.replace(span{end, p.file.size}, nil)
	if w.flags > 0 {
		flags := p.file.byte(w.flags) &^ flagXMP
		if !w.exifKept {
			flags &^= flagExif
		}
		p.replace(span{w.flags, w.flags + 1}, []byte{flags})
	}
	return nil
}

// chunks cleans the children of the chunk at the offset parent, updates its length, and returns the number of
// bytes removed.
func (w *webp) chunks(parent int64, within span) (shrunk int64, err error) {
	for at := within.from; at < within.to; {
		name := string(w.file.bytes(at, 4))
		size := int64(binary.LittleEndian.Uint32(w.file.bytes(at+4, 4)))
		data := span{at + chunkHead, at + chunkHead + size}
		whole := span{at, min(data.to+size%2, within.to)}
		switch {
		case data.to > within.to || name[0] < ' ', name == "ANMF" && size%2 != 0:
			return 0, errDamaged
		case name == "VP8 ", name == "VP8L":
			w.pictured = true
		case name == "ALPH", name == "ICCP", name == "ANIM":
		case name == "VP8X" && at == riffHead && size > 0:
			w.flags = data.from
		case name == "ANMF" && parent == 0 && size >= frameHead:
			less, err := w.chunks(at, span{data.from + frameHead, data.to})
			shrunk += less
			if err != nil {
				return 0, err
			}
		default:
			var with []byte
			if name == "EXIF" && parent == 0 && !w.exifKept {
				with = webpChunk(name, w.file.exif(data))
				w.exifKept = with != nil
			}
			w.replace(whole, with)
			shrunk += whole.to - whole.from - int64(len(with))
		}
		at = whole.to
	}
	length := uint32(within.to - parent - chunkHead - shrunk)
	w.replace(span{parent + 4, parent + chunkHead}, binary.LittleEndian.AppendUint32(nil, length))
	return shrunk, nil
}

// webpChunk returns a chunk, nil if there is no data.
func webpChunk(name string, data []byte) []byte {
	if data == nil {
		return nil
	}
	header := binary.LittleEndian.AppendUint32([]byte(name), uint32(len(data)))
	padding := make([]byte, len(data)%2)
	return slices.Concat(header, data, padding)
}
