package photo

import (
	"slices"

	"tertulia/chat"
)

// The box meta of a HEIC or an AVIF describes items: pictures, their tiles, and what programs have written about them.
// Properties say how an item is shown.

var (
	itemBoxes = names("hdlr dinf pitm iloc iinf iref iprp idat grpl")
	// pictureItems lists the kinds of items that are coded pictures, or that put others together.
	pictureItems = names("hvc1 lhv1 hvt1 avc1 vvc1 av01 unci mski grid iden iovl tmap sato")
	properties   = names(
		"hvcC lhvC avcC vvcC av1C uncC cmpd mskC a1op a1lx lsel oinf tols", // for the decoder
		"colr pixi clli mdcv cclv amve reve ndwt",                          // colours
		"ispe irot imir clap pasp iscl rloc auxC",                          // size, orientation, transparency
	)
	propertyBoxes = names("ipco ipma")
)

const maxItems = 1 << 16

// fate says what becomes of an item.
type fate int

const (
	itemDropped fate = iota
	itemKept
	itemExif
)

// hasItems reports whether a box meta is that of a picture. In a film it has texts.
func (c *container) hasItems(meta box) bool {
	hdlr, ok := c.boxAt(meta.after(version))
	return ok && hdlr.name == "hdlr" && c.handler(hdlr) == "pict"
}

// idBytes returns how many bytes the id of an item has in a box. They are 4 from a version on.
func (c *container) idBytes(b box, from byte) int64 {
	if c.file.byte(b.from) >= from {
		return 4
	}
	return 2
}

func (c *container) items(meta box) {
	list := c.boxes(meta.after(version))
	if find(list, "ipro").name != "" || !c.selfContained(find(list, "dinf")) { // encrypted, or in other files
		c.fail(errUnknown)
	}
	c.keep(list, itemBoxes)
	c.forgetMaker(find(list, "hdlr"))
	idat := find(list, "idat")
	c.stores = append(c.stores, idat.span)
	fates := c.itemFates(find(list, "iinf"), c.shownItems(list))
	c.itemPlaces(find(list, "iloc"), idat, fates)
	c.itemProperties(find(list, "iprp"), fates)
}

// shownItems returns the main picture, and the items of which pictures are made.
func (c *container) shownItems(meta []box) map[int64]bool {
	pitm, iref := find(meta, "pitm"), find(meta, "iref")
	shown := map[int64]bool{c.file.fields(pitm.after(version)).next(c.idBytes(pitm, 1)): true}
	size := c.idBytes(iref, 1)
	for _, b := range c.boxes(iref.after(version)) {
		f := c.file.fields(b.span)
		from := f.next(size)
		shown[from] = shown[from] || b.name == "auxl"
		for n := f.next(2); n > 0 && b.name == "dimg" && len(shown) < maxItems; n-- {
			shown[f.next(size)] = true
		}
		c.check(f)
	}
	return shown
}

// itemFates decides which items stay. All lose their names. The others get a kind that no viewer reads.
func (c *container) itemFates(iinf box, shown map[int64]bool) map[int64]fate {
	fates := make(map[int64]fate)
	for _, infe := range c.boxes(iinf.after(version + c.idBytes(iinf, 1))) {
		if infe.name != "infe" || c.file.byte(infe.from) < 2 || len(fates) == maxItems { // early versions have no kinds
			c.fail(errUnknown)
		}
		f := c.file.fields(infe.after(version))
		id := f.next(c.idBytes(infe, 3))
		f.skip(2)
		kind := f.first(4)
		switch name := f.name(); {
		case pictureItems[name]:
			fates[id] = itemKept
		case shown[id]: // a JPEG, for one, may have Exif data of its own
			fates[id] = itemKept
			c.doubt(chat.UncleanedPart)
			continue
		case name == "Exif":
			fates[id] = itemExif
		default:
			c.replace(kind, []byte("free"))
		}
		c.check(f)
		c.overwrite(f.span, nil)
	}
	return fates
}

// itemPlaces notes where the data of the items is that stay.
func (c *container) itemPlaces(iloc, idat box, fates map[int64]fate) {
	const inIdat = 1 // where an item is; 0 is the file
	f := c.file.fields(iloc.after(version))
	later, idBytes := int64(min(c.file.byte(iloc.from), 1)), c.idBytes(iloc, 2) // later versions have two more fields
	sizes := f.next(2)
	offsetBytes, lengthBytes, baseBytes, indexBytes := sizes>>12, sizes>>8&15, sizes>>4&15, later*(sizes&15)
	for count := f.next(idBytes); count > 0 && !f.bad && c.err == nil; count-- {
		item, where := fates[f.next(idBytes)], f.next(2*later)&15
		f.skip(2)
		base, extents := f.next(baseBytes), f.next(2)
		if where == inIdat {
			base += idat.from
		}
		if lengthBytes == 0 || where > inIdat && item == itemKept { // to the end of the file, or within another item
			c.fail(errUnknown)
		}
		for i := int64(0); i < extents && !f.bad && c.err == nil; i++ {
			f.skip(indexBytes)
			from := base + f.next(offsetBytes)
			switch s := (span{from, from + f.next(lengthBytes)}); {
			case item == itemKept && s.from == s.to:
				c.fail(errUnknown) // to the end of the file, too
			case item == itemKept:
				c.need(s)
			case item == itemExif && i == 0 && where <= inIdat && len(c.exifs) < maxItems:
				c.exifs = append(c.exifs, s)
			}
		}
	}
	c.check(f)
}

// exifItem returns what stays of an item with Exif data. It begins with the number of bytes before that data.
func (c *container) exifItem(item span) []byte {
	const empty = "MM\x00*\x00\x00\x00\x08\x00\x00\x00\x00\x00\x00" // viewers refuse a picture whose Exif data is none
	f := c.file.fields(item)
	f.skip(f.next(4))
	for _, exif := range [][]byte{c.file.exif(f.span), []byte(empty)} {
		for _, head := range []string{"\x00\x00\x00\x06" + exifHead, "\x00\x00\x00\x00"} {
			if exif != nil && int64(len(head)+len(exif)) <= item.to-item.from {
				return slices.Concat([]byte(head), exif)
			}
		}
	}
	return nil
}

// itemProperties drops the properties that are not known, unless an item that stays cannot do without them.
func (c *container) itemProperties(iprp box, fates map[int64]fate) {
	list := c.boxes(iprp.span)
	c.keep(list, propertyBoxes)
	essential := make(map[int64]bool) // by the place in ipco, from 1 on
	for _, ipma := range list {
		if ipma.name != "ipma" {
			continue
		}
		f := c.file.fields(ipma.span)
		size, idBytes := 1+f.next(version)&1, c.idBytes(ipma, 1)
		flag := int64(1) << (8*size - 1)
		for count := f.next(4); count > 0 && !f.bad; count-- {
			kept := fates[f.next(idBytes)] == itemKept
			for range f.next(1) {
				if entry := f.next(size); kept && entry&flag != 0 {
					essential[entry&^flag] = true
				}
			}
		}
		c.check(f)
	}
	for i, b := range c.boxes(find(list, "ipco").span) {
		switch {
		case properties[b.name]:
		case essential[int64(i)+1]:
			c.doubt(chat.UncleanedPart)
		default:
			c.free(b)
		}
	}
}
