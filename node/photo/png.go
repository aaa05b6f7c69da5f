package photo

import (
	"encoding/binary"
	"hash/crc32"
	"strings"
)

// A PNG is a list of chunks, each with a length, a name, data and a checksum.

// pngChunks lists the chunk types to keep.
var pngChunks = names(
	"IHDR PLTE IDAT IEND CgBI tRNS bKGD pHYs sTER",      // the picture
	"iCCP sRGB gAMA cHRM sBIT cICP mDCV mDCv cLLI cLLi", // its colours
	"acTL fcTL fdAT", // animation
)

// names returns the set of the words in some lists.
func names(lists ...string) map[string]bool {
	set := make(map[string]bool)
	for name := range strings.FieldsSeq(strings.Join(lists, " ")) {
		set[name] = true
	}
	return set
}

func examinePNG(p *Plan) error {
	var pictured, turned bool // picture data and Exif data were seen
	notLetter := func(r rune) bool {
		lower := r | 0x20
		return lower < 'a' || lower > 'z'
	}
	f := p.file.fields(span{8, p.file.size}) // after the signature
	for {
		start := f.from
		size := f.next(4)
		name := f.name()
		data := span{f.from, f.from + size}
		if pngChunks[name] {
			p.checkpoint()
		}
		f.skip(size + 4)
		whole := span{start, f.from}
		switch {
		case f.bad || strings.ContainsFunc(name, notLetter):
			return errDamaged
		case name == "IEND" && !pictured:
			return errDamaged
		case name == "IEND":
			p.replace(span{start, p.file.size}, pngChunk(name, nil))
			return nil
		case pngChunks[name]:
			pictured = pictured || name == "IDAT"
		case name[0] <= 'Z': // an upper-case first letter marks a critical chunk
			return errUnknown
		case name == "eXIf" && !turned && p.file.exif(data) != nil:
			turned = true
			p.replace(whole, pngChunk(name, p.file.exif(data)))
		default:
			p.replace(whole, nil)
		}
	}
}

func pngChunk(name string, data []byte) []byte {
	chunk := append(append(binary.BigEndian.AppendUint32(nil, uint32(len(data))), name...), data...)
	return binary.BigEndian.AppendUint32(chunk, crc32.ChecksumIEEE(chunk[4:]))
}
