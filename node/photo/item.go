package photo

import (
	"slices"

	"tertulia/chat"
)

// The meta box of a HEIC or AVIF file describes items: images, their tiles, and metadata. Item properties
// control how an item is displayed.

var (
	itemBoxes = names("hdlr dinf pitm iloc iinf iref iprp idat grpl")
	// pictureItems lists the item types that are coded images or are derived from other images.
	pictureItems = names("hvc1 lhv1 hvt1 avc1 vvc1 av01 unci mski grid iden iovl tmap sato")
	properties   = names(
		"hvcC lhvC avcC vvcC av1C uncC cmpd mskC a1op a1lx lsel oinf tols", // for the decoder
		"colr pixi clli mdcv cclv amve reve ndwt",                          // colours
		"ispe irot imir clap pasp iscl rloc auxC",                          // size, orientation, transparency
	)
	propertyBoxes = names("ipco ipma")
)

const maxItems = 1 << 16

// fate is how an item is treated during cleaning.
type fate int

const (
	itemDropped fate = iota
	itemKept
	itemExif
)

// hasItems reports whether a meta box describes images. In a video, it holds text metadata instead.
func (c *container) hasItems(meta box) bool {
	hdlr, ok := c.boxAt(meta.after(version))
	return ok && hdlr.name == "hdlr" && c.handler(hdlr) == "pict"
}

// idBytes returns the size of an item id in b: 4 if the box's version is at least from, or else 2.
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

// shownItems returns the ids of the primary image, the auxiliary images, and the inputs of derived images.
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

// itemFates decides which items to keep and erases item names. Dropped items get the type "free", which
// viewers ignore.
func (c *container) itemFates(iinf box, shown map[int64]bool) map[int64]fate {
	fates := make(map[int64]fate)
	for _, infe := range c.boxes(iinf.after(version + c.idBytes(iinf, 1))) {
		if infe.name != "infe" || c.file.byte(infe.from) < 2 || len(fates) == maxItems { // versions before 2 have no item type
			c.fail(errUnknown)
		}
		f := c.file.fields(infe.after(version))
		id := f.next(c.idBytes(infe, 3))
		f.skip(2)
		kind := f.first(4)
		switch name := f.name(); {
		case pictureItems[name]:
			fates[id] = itemKept
		case shown[id]: // unknown format, such as JPEG, that may embed Exif data
			fates[id] = itemKept
			c.markUncleaned(chat.UncleanedPart)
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

// itemPlaces reads the iloc box and records the data ranges of kept items and Exif items.
func (c *container) itemPlaces(iloc, idat box, fates map[int64]fate) {
	const inIdat = 1 // construction method; 0 means a file offset
	f := c.file.fields(iloc.after(version))
	later := int64(min(c.file.byte(iloc.from), 1)) // 1 in versions after 0, which have two more fields
	idBytes := c.idBytes(iloc, 2)
	sizes := f.next(2) // four field widths, of four bits each
	offsetBytes := sizes >> 12
	lengthBytes := (sizes >> 8) & 15
	baseBytes := (sizes >> 4) & 15
	indexBytes := later * (sizes & 15)
	for count := f.next(idBytes); count > 0 && !f.bad && c.err == nil; count-- {
		item := fates[f.next(idBytes)]
		where := f.next(2*later) & 15
		f.skip(2)
		base := f.next(baseBytes)
		extents := f.next(2)
		if where == inIdat {
			base += idat.from
		}
		untilEndOfFile := lengthBytes == 0
		inOtherItem := where > inIdat
		if untilEndOfFile || (inOtherItem && item == itemKept) {
			c.fail(errUnknown)
		}
		for i := int64(0); i < extents && !f.bad && c.err == nil; i++ {
			f.skip(indexBytes)
			from := base + f.next(offsetBytes)
			s := span{from, from + f.next(lengthBytes)}
			startsExif := item == itemExif && i == 0
			switch {
			case item == itemKept && s.from == s.to:
				c.fail(errUnknown) // a zero length also means "to the end of the file"
			case item == itemKept:
				c.need(s)
			case startsExif && !inOtherItem && len(c.exifs) < maxItems:
				c.exifs = append(c.exifs, s)
			}
		}
	}
	c.check(f)
}

// exifItem returns the cleaned content of an Exif item, which starts with the offset of the Exif data. It
// returns nil if nothing fits.
func (c *container) exifItem(item span) []byte {
	const empty = "MM\x00*\x00\x00\x00\x08\x00\x00\x00\x00\x00\x00" // viewers reject an image with invalid Exif data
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

// itemProperties drops unknown properties, unless a kept item marks them as essential.
func (c *container) itemProperties(iprp box, fates map[int64]fate) {
	list := c.boxes(iprp.span)
	c.keep(list, propertyBoxes)
	essential := make(map[int64]bool) // by 1-based index in ipco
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
			c.markUncleaned(chat.UncleanedPart)
		default:
			c.free(b)
		}
	}
}
