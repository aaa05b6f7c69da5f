package picture

import (
	"bytes"
	"encoding/binary"
	"image"
)

const markerExif, markerScan = 0xe1, 0xda // JPEG segment markers

// orientationOf returns the Orientation of a JPEG, a PNG or a WebP, and 0 for other files.
func orientationOf(file []byte) uint16 {
	if chunks, isPNG := bytes.CutPrefix(file, []byte("\x89PNG\r\n\x1a\n")); isPNG {
		return Orientation(pngChunk(chunks, "eXIf"))
	}
	if chunk := webpChunk(file, "EXIF"); chunk != nil {
		return Orientation(bytes.TrimPrefix(chunk[chunkHead:], []byte("Exif\x00\x00")))
	}
	rest, isJPEG := bytes.CutPrefix(file, []byte{0xff, 0xd8})
	if !isJPEG {
		return 0
	}
	for len(rest) >= 4 && rest[0] == 0xff && rest[1] != markerScan {
		end := min(max(2+int(binary.BigEndian.Uint16(rest[2:])), 4), len(rest))
		if tiff, ok := bytes.CutPrefix(rest[4:end], []byte("Exif\x00\x00")); ok && rest[1] == markerExif {
			return Orientation(tiff)
		}
		rest = rest[end:]
	}
	return 0
}

// pngChunk returns the data of the first chunk with the given name, or nil.
func pngChunk(chunks []byte, name string) []byte {
	const sum = 4 // size of the CRC that follows the data
	for len(chunks) >= chunkHead {
		end := chunkHead + int64(binary.BigEndian.Uint32(chunks))
		if end+sum > int64(len(chunks)) {
			break
		}
		if string(chunks[4:chunkHead]) == name {
			return chunks[chunkHead:end]
		}
		chunks = chunks[end+sum:]
	}
	return nil
}

// Orientation returns the orientation tag (1 to 8) in Exif data, or 0 if there is none.
func Orientation(tiff []byte) uint16 {
	const tag, fieldBytes = 0x0112, 12
	var order binary.ByteOrder = binary.BigEndian
	if bytes.HasPrefix(tiff, []byte("II")) {
		order = binary.LittleEndian
	}
	if len(tiff) < 8 {
		return 0
	}
	at := int64(order.Uint32(tiff[4:]))
	if at+2 > int64(len(tiff)) {
		return 0
	}
	fields := tiff[at+2:]
	for left := order.Uint16(tiff[at:]); left > 0 && len(fields) >= fieldBytes; left-- {
		if order.Uint16(fields) == tag {
			return order.Uint16(fields[8:])
		}
		fields = fields[fieldBytes:]
	}
	return 0
}

// transforms maps each Exif orientation to the transform that makes the image upright: flip horizontally (x), flip
// vertically (y), then transpose (swap).
var transforms = map[uint16]struct{ x, y, swap bool }{
	2: {x: true}, 3: {x: true, y: true}, 4: {y: true},
	5: {swap: true}, 6: {y: true, swap: true}, 7: {x: true, y: true, swap: true}, 8: {x: true, swap: true},
}

func upright(p *image.RGBA, orientation uint16) *image.RGBA {
	turn, needed := transforms[orientation]
	if !needed {
		return p
	}
	bounds := p.Rect
	w, h := bounds.Dx(), bounds.Dy()
	if turn.swap {
		bounds = image.Rect(0, 0, h, w)
	}
	to := image.NewRGBA(bounds)
	for y := range h {
		for x := range w {
			at := image.Pt(x, y)
			if turn.x {
				at.X = w - 1 - x
			}
			if turn.y {
				at.Y = h - 1 - y
			}
			if turn.swap {
				at.X, at.Y = at.Y, at.X
			}
			to.SetRGBA(at.X, at.Y, p.RGBAAt(x, y))
		}
	}
	return to
}
