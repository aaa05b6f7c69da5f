package audio

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"math/bits"
	"slices"
)

// The layout of an Ogg page (RFC 3533, section 6). The names that begin with "at" are byte offsets.
const (
	pageMagic    = "OggS"
	atFlags      = 5
	atGranule    = 6
	atSerial     = 14
	atSequence   = 18
	atChecksum   = 22
	atSegments   = 26 // the number of segments
	pageHeader   = 27 // bytes before the table of segment sizes
	firstPage    = 2  // a flag
	lastPage     = 4  // a flag
	maxSegments  = 255
	segmentBytes = 255 // a shorter segment ends its packet
)

// checksum returns the CRC of a page, whose own checksum counts as zero. Ogg uses the IEEE polynomial with the
// opposite bit order, and without inversions.
func checksum(page []byte) uint32 {
	mirrored := make([]byte, len(page))
	for i, b := range page {
		mirrored[i] = bits.Reverse8(b)
	}
	clear(mirrored[atChecksum : atChecksum+4])
	return bits.Reverse32(^crc32.Update(^uint32(0), crc32.IEEETable, mirrored))
}

// page is one page of an Ogg file.
type page struct {
	flags    byte
	granule  int64 // samples up to the last packet that ends on the page; negative if none does
	sequence uint32
	sizes    []byte // of the segments
	body     []byte
}

// cutPage parses the first page of file, and returns the bytes after it.
func cutPage(file []byte) (p page, rest []byte, err error) {
	if len(file) < pageHeader || !bytes.HasPrefix(file, []byte(pageMagic)) {
		return p, nil, ErrDamaged
	}
	bodyAt := pageHeader + int(file[atSegments])
	if bodyAt > len(file) {
		return p, nil, ErrDamaged
	}
	end := bodyAt
	for _, size := range file[pageHeader:bodyAt] {
		end += int(size)
	}
	le := binary.LittleEndian
	if end > len(file) || checksum(file[:end]) != le.Uint32(file[atChecksum:]) {
		return p, nil, ErrDamaged
	}
	p = page{
		flags:    file[atFlags],
		granule:  int64(le.Uint64(file[atGranule:])),
		sequence: le.Uint32(file[atSequence:]),
		sizes:    file[pageHeader:bodyAt],
		body:     file[bodyAt:end],
	}
	return p, file[end:], nil
}

// readOgg calls each for every packet of a file with one stream, and returns the last granule position. Recorders
// that write while they record often leave out the flag of the last page, so a file may end after any page.
func readOgg(file []byte, each func(packet []byte) error) (granule int64, err error) {
	var packet []byte
	var p page
	for n := 0; len(file) > 0 && p.flags&lastPage == 0; n++ {
		expected := p.sequence + 1
		p, file, err = cutPage(file)
		if err != nil {
			return 0, err
		}
		if n > 0 && p.sequence != expected { // a page is missing
			return 0, ErrDamaged
		}
		granule = max(granule, p.granule)
		for _, size := range p.sizes {
			packet = append(packet, p.body[:size]...)
			p.body = p.body[size:]
			if size == segmentBytes { // the packet continues, possibly on the next page
				continue
			}
			if err := each(packet); err != nil {
				return 0, err
			}
			packet = nil
		}
	}
	// Refuse chained streams, because playing only the first would lose the others.
	if bytes.HasPrefix(file, []byte(pageMagic)) {
		return 0, ErrFormat
	}
	return granule, nil
}

// commentHeader is the second packet of a file: the length and name of the vendor, and a count of zero comments.
const commentHeader = "OpusTags" + "\x08\x00\x00\x00Tertulia" + "\x00\x00\x00\x00"

// Ogg returns the clip as an Ogg Opus file. A page holds a second of audio, so page headers add about 1%.
func (c *Clip) Ogg() []byte {
	var w oggWriter
	w.add(c.head)
	w.flush(firstPage, 0)
	w.add([]byte(commentHeader))
	w.flush(0, 0)
	pageStart := 0 // the first sample of the unfinished page
	end := c.skip + c.samples
	for i, p := range c.packets {
		start := c.startOf(i)
		if start >= end {
			break
		}
		exceedsSecond := p.end-pageStart > Rate
		segments := len(p.data)/segmentBytes + 1
		if exceedsSecond || len(w.sizes)+segments > maxSegments {
			w.flush(0, start)
			pageStart = start
		}
		w.add(p.data)
	}
	w.flush(lastPage, end)
	return w.file
}

// oggWriter builds an Ogg file with one stream in memory.
type oggWriter struct {
	file        []byte // the finished pages
	pages       uint32 // their number
	sizes, body []byte // of the unfinished page
}

// add appends a packet to the unfinished page. The caller must ensure that its segments fit.
func (w *oggWriter) add(packet []byte) {
	w.sizes = append(w.sizes, bytes.Repeat([]byte{segmentBytes}, len(packet)/segmentBytes)...)
	w.sizes = append(w.sizes, byte(len(packet)%segmentBytes))
	w.body = append(w.body, packet...)
}

// flush finishes the current page, and begins an empty one.
func (w *oggWriter) flush(flags byte, granule int) {
	le := binary.LittleEndian
	header := make([]byte, pageHeader)
	copy(header, pageMagic)
	header[atFlags] = flags
	le.PutUint64(header[atGranule:], uint64(granule))
	le.PutUint32(header[atSerial:], 1)
	le.PutUint32(header[atSequence:], w.pages)
	header[atSegments] = byte(len(w.sizes))

	page := slices.Concat(header, w.sizes, w.body)
	le.PutUint32(page[atChecksum:], checksum(page))
	w.file = append(w.file, page...)
	w.pages++
	w.sizes = w.sizes[:0]
	w.body = w.body[:0]
}
