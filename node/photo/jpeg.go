package photo

import (
	"bytes"
	"encoding/binary"
	"slices"
)

// A JPEG is a list of segments, each with a marker and a length. Compressed image data follows each
// start-of-scan segment.

// Markers of a JPEG.
const (
	markerFrame, markerLastFrame = 0xc0, 0xcf // this range also includes the next two markers
	markerHuffman, markerCoding  = 0xc4, 0xcc

	markerRestart, markerLastRestart = 0xd0, 0xd7
	markerEnd, markerScan            = 0xd9, 0xda
	markerLastTable                  = 0xdf // markers after markerScan up to this one are tables and sizes

	markerJFIF, markerExif, markerICC, markerAdobe, markerLastApp = 0xe0, 0xe1, 0xe2, 0xee, 0xef
	markerComment                                                 = 0xfe
)

// examineJPEG plans the cleaning of a JPEG. It keeps only the first image, because phones append further
// images and videos with full metadata.
func examineJPEG(p *Plan) error {
	var framed, scanned, turned bool // a frame, a scan and Exif data were seen
	for at, coded := int64(2), false; ; {
		start := p.file.nextMarker(at)
		if !coded {
			p.replace(span{at, start}, nil) // drop bytes between segments, which viewers skip
		}
		marker := p.file.byte(start + 1)
		if marker == markerEnd && scanned {
			p.replace(span{start + 2, p.file.size}, nil)
			return nil
		}
		whole := span{start, start + 2 + int64(binary.BigEndian.Uint16(p.file.bytes(start+2, 2)))}
		data := span{start + 4, whole.to}
		at, coded = whole.to, marker == markerScan
		switch {
		case data.from > data.to || data.to > p.file.size:
			return errDamaged
		case marker == markerScan && framed:
			scanned = true
			p.checkpoint()
		case marker >= markerFrame && marker <= markerLastFrame:
			framed = framed || marker != markerHuffman && marker != markerCoding
		case marker > markerScan && marker <= markerLastTable:
		case marker == markerExif && p.file.begins(data, exifHead) && !turned:
			turned = true
			p.replace(whole, segment(marker, []byte(exifHead), p.file.exif(data)))
		case marker == markerICC && p.file.begins(data, "ICC_PROFILE\x00"):
		case marker == markerJFIF && p.file.begins(data, "JFIF\x00") && data.to-data.from >= 12:
			p.replace(whole, segment(marker, p.file.bytes(data.from, 12), []byte{0, 0})) // keep the pixel aspect ratio, drop the thumbnail
		case marker == markerAdobe && p.file.begins(data, "Adobe") && data.to-data.from >= 12:
			p.replace(whole, segment(marker, nil, p.file.bytes(data.from, 12))) // keep the colour transform
		case marker >= markerJFIF && marker <= markerLastApp, marker == markerComment:
			p.replace(whole, nil)
		default:
			return errDamaged
		}
	}
}

// segment returns a segment with a head and data, nil if there is no data.
func segment(marker byte, head, data []byte) []byte {
	if data == nil {
		return nil
	}
	return slices.Concat(binary.BigEndian.AppendUint16([]byte{0xff, marker}, uint16(2+len(head)+len(data))), head, data)
}

// nextMarker returns the offset of the next marker, skipping stuffed bytes and restart markers, or the file
// size if there is none.
func (s *source) nextMarker(at int64) int64 {
	const step = 512 // bytes that are searched at once
	for at < s.size {
		i := bytes.IndexByte(s.bytes(at, step), 0xff)
		if i < 0 {
			at += step
			continue
		}
		at += int64(i) + 1
		next := s.byte(at)
		isRestart := markerRestart <= next && next <= markerLastRestart
		if next != 0 && next != 0xff && !isRestart {
			return at - 1
		}
	}
	return s.size
}
