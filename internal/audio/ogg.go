package audio

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"math/bits"
	"slices"
)

// The layout of an Ogg page (RFC 3533, section 6).
const (
	pageMagic    = "OggS"
	atFlags      = 5
	atGranule    = 6
	atSerial     = 14
	atSequence   = 18
	atChecksum   = 22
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
	granule  int64 // negative if no packet ends on the page
	sequence uint32
	sizes    []byte // of the segments
	body     []byte
}

// cutPage parses the first page of file, and returns the bytes after it.
func cutPage(file []byte) (p page, rest []byte, err error) {
	if len(file) < pageHeader || !bytes.HasPrefix(file, []byte(pageMagic)) {
		return p, nil, ErrDamaged
	}
	bodyAt := pageHeader + int(file[pageHeader-1])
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
	return page{
		flags:    file[atFlags],
		granule:  int64(le.Uint64(file[atGranule:])),
		sequence: le.Uint32(file[atSequence:]),
		sizes:    file[pageHeader:bodyAt],
		body:     file[bodyAt:end],
	}, file[end:], nil
}

// readOgg calls each for every packet of a file with one stream, and returns the last granule position. Recorders that
// write while they record often leave out the flag of the last page, so a file may end after any page.
func readOgg(file []byte, each func(packet []byte) error) (granule int64, err error) {
	var packet []byte
	var p page
	for n := 0; len(file) > 0 && p.flags&lastPage == 0; n++ {
		next := p.sequence + 1
		p, file, err = cutPage(file)
		if err != nil {
			return 0, err
		}
		if n > 0 && p.sequence != next {
			return 0, ErrDamaged
		}
		granule = max(granule, p.granule)
		for _, size := range p.sizes {
			packet = append(packet, p.body[:size]...)
			p.body = p.body[size:]
			if size == segmentBytes {
				continue
			}
			if err := each(packet); err != nil {
				return 0, err
			}
			packet = nil
		}
	}
	if bytes.HasPrefix(file, []byte(pageMagic)) { // playing only the first of several chained streams would lose the others
		return 0, ErrFormat
	}
	return granule, nil
}

// Ogg returns the clip as an Ogg Opus file. A page holds a second of audio, so page headers add about 1%.
func (c *Clip) Ogg() []byte {
	var w oggWriter
	w.add(c.head)
	w.flush(firstPage, 0)
	w.add([]byte("OpusTags\x08\x00\x00\x00Tertulia\x00\x00\x00\x00"))
	w.flush(0, 0)
	pageStart, end := 0, c.skip+c.samples
	for i, p := range c.packets {
		start := c.startOf(i)
		if start >= end {
			break
		}
		if p.end-pageStart > Rate || len(w.sizes)+len(p.data)/segmentBytes >= maxSegments {
			w.flush(0, start)
			pageStart = start
		}
		w.add(p.data)
	}
	w.flush(lastPage, end)
	return w.file
}

type oggWriter struct {
	file        []byte
	pages       uint32
	sizes, body []byte // of the unfinished page
}

func (w *oggWriter) add(packet []byte) {
	w.sizes = append(w.sizes, bytes.Repeat([]byte{segmentBytes}, len(packet)/segmentBytes)...)
	w.sizes = append(w.sizes, byte(len(packet)%segmentBytes))
	w.body = append(w.body, packet...)
}

func (w *oggWriter) flush(flags byte, granule int) {
	le, page := binary.LittleEndian, make([]byte, pageHeader)
	copy(page, pageMagic)
	page[atFlags], page[pageHeader-1] = flags, byte(len(w.sizes))
	le.PutUint64(page[atGranule:], uint64(granule))
	le.PutUint32(page[atSerial:], 1)
	le.PutUint32(page[atSequence:], w.pages)
	page = slices.Concat(page, w.sizes, w.body)
	le.PutUint32(page[atChecksum:], checksum(page))
	w.file, w.pages, w.sizes, w.body = append(w.file, page...), w.pages+1, w.sizes[:0], w.body[:0]
}
