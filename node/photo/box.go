package photo

import (
	"cmp"
	"slices"
	"strings"

	"tertulia/chat"
)

// MP4 and MOV videos and HEIC and AVIF images consist of boxes that contain file offsets, so no byte may
// move. A dropped box is turned into a zero-filled "free" box, or cut off if it is at the end. In media data
// boxes, only the bytes referenced by a kept track (movie.go) or item (item.go) are preserved.

const (
	boxHead = 8 // bytes in a box header: size and type
	version = 4 // bytes of version and flags at the start of many boxes

	maxBoxes = 1 << 18 // per parent box, and at the top level
	maxSpans = 1 << 21 // ranges of media data per file
)

// box is a box of the ISO base media file format. name is its four-character type.
type box struct {
	name string
	at   int64 // offset of the header
	span       // the content, without the header
}

// container holds the state for analysing a box-structured file.
type container struct {
	*Plan
	err    error            // the first error
	stores []span           // contents of the media data boxes
	needed []span           // ranges within stores to keep
	others []int64          // chunk offsets of dropped tracks
	exifs  []span           // Exif data within stores
	opaque bool             // the needed ranges are unknown, so all media data is kept
	tracks map[int64]*track // by id; nil for one that is dropped
}

func (c *container) fail(err error) { c.err = cmp.Or(c.err, err) }

// check marks the file as damaged if a read from f failed.
func (c *container) check(f *fields) {
	if f.bad {
		c.fail(errDamaged)
	}
}

// boxAt returns the box at the start of within. The box may extend beyond that span.
func (c *container) boxAt(within span) (b box, ok bool) {
	f := c.file.fields(within)
	size, name := f.next(4), f.name()
	switch size {
	case 0:
		size = within.to - within.from
	case 1:
		size = f.next(8)
	}
	b = box{name, within.from, span{f.from, within.from + size}}
	return b, !f.bad && b.from <= b.to
}

// boxes returns the boxes of which a span consists.
func (c *container) boxes(within span) (list []box) {
	for within.to-within.from >= boxHead && c.err == nil { // QuickTime ends some lists with four zeros
		b, ok := c.boxAt(within)
		if !ok || b.to > within.to || len(list) == maxBoxes {
			c.fail(errDamaged)
			return nil
		}
		list, within.from = append(list, b), b.to
	}
	return list
}

// find returns the first box of a name, or an empty one.
func find(list []box, name string) box {
	if i := slices.IndexFunc(list, func(b box) bool { return b.name == name }); i >= 0 {
		return list[i]
	}
	return box{}
}

// after returns a span without its first n bytes.
func (s span) after(n int64) span { return span{min(s.from+n, s.to), s.to} }

// first returns the first n bytes of a span.
func (s span) first(n int64) span { return span{s.from, min(s.from+n, s.to)} }

// free turns b into a zero-filled "free" box.
func (c *container) free(b box) {
	c.replace(span{b.at + 4, b.at + boxHead}, []byte("free"))
	c.overwrite(b.span, nil)
}

// keep drops the boxes of a list whose names are not wanted.
func (c *container) keep(list []box, wanted map[string]bool) {
	for _, b := range list {
		if !wanted[b.name] {
			c.free(b)
		}
	}
}

// need marks a range of media data to be kept.
func (c *container) need(s span) {
	switch last := len(c.needed) - 1; {
	case s.from == s.to:
	case last >= 0 && c.needed[last].to == s.from && s.from < s.to:
		c.needed[last].to = s.to
	case last+1 == maxSpans:
		c.fail(errUnknown)
	default:
		c.needed = append(c.needed, s)
	}
}

// handler returns the handler type of an hdlr box, which identifies the kind of media.
func (c *container) handler(hdlr box) string { return c.file.fields(hdlr.after(version + 4)).name() }

// forgetMaker zeroes the end of an hdlr box, which names the manufacturer or software.
func (c *container) forgetMaker(hdlr box) { c.overwrite(hdlr.after(version+8), nil) }

// selfContained reports whether a dinf box references no external file. Such a reference would reveal a local
// path.
func (c *container) selfContained(dinf box) bool {
	references := c.boxes(find(c.boxes(dinf.span), "dref").after(version + 4))
	return !slices.ContainsFunc(references, func(b box) bool { return c.file.fields(b.span).next(version)&1 == 0 })
}

// topBoxes returns the top-level boxes, of which the last may be truncated. It ignores the trailing non-box
// data that some cameras append.
func (c *container) topBoxes() (list []box) {
	for at := int64(0); at < c.file.size; at = list[len(list)-1].to {
		b, ok := c.boxAt(span{at, c.file.size})
		if !ok || strings.ContainsFunc(b.name, func(r rune) bool { return r < ' ' || r > '~' }) {
			break
		}
		if len(list) == maxBoxes {
			c.fail(errUnknown)
			break
		}
		list = append(list, b)
	}
	return list
}

func examineBoxes(p *Plan) error {
	c := &container{Plan: p, tracks: make(map[int64]*track)}
	top := c.topBoxes()
	var dropped []box
	var end int64 // end offset of the last kept box
	var fragmented, filmed, pictured bool
	for i, b := range top {
		switch {
		case b.name == "ftyp" && i == 0, b.name == "sidx", b.name == "mfra": // sidx and mfra are fragment indexes
		case b.name == "mdat":
			c.stores = append(c.stores, b.span)
		case b.name == "moov" && !filmed:
			filmed = true
			fragmented = c.movie(b)
		case b.name == "moov":
			c.fail(errDamaged)
		case b.name == "moof":
			c.fragment(b)
		case b.name == "meta" && !pictured && c.hasItems(b):
			pictured = true
			c.items(b)
		default:
			dropped = append(dropped, b)
			continue
		}
		end = b.to
		if c.err == nil {
			c.checkpoint()
		}
	}
	if !filmed && !pictured {
		return errDamaged
	}
	if end > c.file.size || fragmented && top[len(top)-1].to != c.file.size { // more fragments may follow the damage
		c.markUncleaned(chat.UncleanedDamaged)
		end, c.opaque = c.file.size, c.opaque || fragmented
	}
	if c.opaque {
		c.markUncleaned(chat.UncleanedPart)
		return c.err
	}
	c.wipeStores()
	for _, b := range dropped {
		if b.to <= end {
			c.free(b)
		}
	}
	c.replace(span{end, c.file.size}, nil)
	return c.err
}

// wipeStores zeroes all media data that is not needed.
func (c *container) wipeStores() {
	if len(c.needed) == 0 { // no recognizable video or image
		c.fail(errDamaged)
	}
	byPlace := func(a, b span) int { return cmp.Compare(a.from, b.from) }
	slices.SortFunc(c.needed, byPlace)
	slices.SortFunc(c.stores, byPlace)
	slices.SortFunc(c.exifs, byPlace)
	slices.Sort(c.others)
	needed := c.needed
	for _, store := range c.stores {
		at := store.from
		for ; len(needed) > 0 && needed[0].from < store.to; needed = needed[1:] {
			s := needed[0]
			if s.to == untilNext {
				next, _ := slices.BinarySearch(c.others, s.from+1)
				s.to = store.to
				if next < len(c.others) {
					s.to = min(s.to, c.others[next])
				}
				if len(needed) > 1 {
					s.to = min(s.to, needed[1].from)
				}
			}
			if s.from < store.from || s.to > store.to {
				c.fail(errDamaged)
			}
			c.wipe(span{at, s.from})
			at = max(at, s.to)
		}
		c.wipe(span{at, store.to})
	}
	if len(needed) > 0 {
		c.fail(errDamaged)
	}
}

// wipe zeroes a range of media data, except that Exif data in it keeps its display fields. Calls must be in
// file order.
func (c *container) wipe(s span) {
	for ; len(c.exifs) > 0 && c.exifs[0].from < s.to; c.exifs = c.exifs[1:] {
		if exif := c.exifs[0]; exif.from >= s.from && exif.to <= s.to {
			c.overwrite(span{s.from, exif.from}, nil)
			c.overwrite(exif, c.exifItem(exif))
			s.from = exif.to
		}
	}
	c.overwrite(s, nil)
}
