package photo

import (
	"cmp"
	"slices"
	"strings"

	"tertulia/chat"
)

// Films (MP4, MOV) and the pictures of many telephones (HEIC, AVIF) are made of boxes, which name places in the file.
// So no byte moves: a box that is dropped becomes a free one that is full of zeros, unless it stands at the end.
// The boxes that hold coded data keep only the bytes that a needed track (movie.go) or item (item.go) names.

const (
	boxHead = 8 // bytes: its size and its name
	version = 4 // bytes with which the content of many boxes begins: a version and flags

	maxBoxes = 1 << 18 // in one box, or at the top
	maxSpans = 1 << 21 // of coded data in one file
)

// box is a part of a file that has a name.
type box struct {
	name string
	at   int64 // where its head begins
	span       // its content
}

// container is the examination of a file of boxes.
type container struct {
	*Plan
	err    error            // the first reason to give up
	stores []span           // the content of the boxes that hold coded data
	needed []span           // of that
	others []int64          // where the chunks of dropped tracks begin
	exifs  []span           // Exif data in them
	opaque bool             // it is not known which coded data is needed, so all of it stays
	tracks map[int64]*track // by id; nil for one that is dropped
}

func (c *container) fail(err error) { c.err = cmp.Or(c.err, err) }

// check gives up if some fields were not all there.
func (c *container) check(f *fields) {
	if f.bad {
		c.fail(errDamaged)
	}
}

// boxAt returns the box that begins a span. It may be longer than the span.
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

// free drops a box.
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

// need notes that coded data stays.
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

// handler returns what kind of data a box hdlr announces.
func (c *container) handler(hdlr box) string { return c.file.fields(hdlr.after(version + 4)).name() }

// forgetMaker empties the rest of a box hdlr, which names a maker or a program.
func (c *container) forgetMaker(hdlr box) { c.overwrite(hdlr.after(version+8), nil) }

// selfContained reports whether a box dinf names no other file. The name of one would be a path on a computer.
func (c *container) selfContained(dinf box) bool {
	references := c.boxes(find(c.boxes(dinf.span), "dref").after(version + 4))
	return !slices.ContainsFunc(references, func(b box) bool { return c.file.fields(b.span).next(version)&1 == 0 })
}

// topBoxes returns the boxes at the top of the file. The last one may be cut short. Some cameras append
// bytes that are no box.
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
	var end int64 // of the last box that stays
	var fragmented, filmed, pictured bool
	for i, b := range top {
		switch {
		case b.name == "ftyp" && i == 0, b.name == "sidx", b.name == "mfra": // the last two say where fragments are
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
		if end = b.to; c.err == nil {
			c.settle()
		}
	}
	if !filmed && !pictured {
		return errDamaged
	}
	if end > c.file.size || fragmented && top[len(top)-1].to != c.file.size { // more fragments may follow the damage
		c.doubt(chat.UncleanedDamaged)
		end, c.opaque = c.file.size, c.opaque || fragmented
	}
	if c.opaque {
		c.doubt(chat.UncleanedPart)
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

// wipeStores puts zeros in the place of all coded data that is not needed.
func (c *container) wipeStores() {
	if len(c.needed) == 0 { // it is no film or picture as we know them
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
				if s.to = store.to; next < len(c.others) {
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

// wipe puts zeros in the place of a span of coded data. Exif data within it keeps what says how the picture is shown.
// Calls come in the order of the file.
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
