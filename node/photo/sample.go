package photo

// A track is a list of samples. Tables in the box moov, or in fragments after it, say where they are.

// untilNext, as the end of a span, means that the span extends to the next chunk of any track.
const untilNext = -1

// chunkPlaces returns a track's chunk offset box and the size of each offset in bytes.
func chunkPlaces(table []box) (places box, size int64) {
	places = find(table, "stco")
	if places.name != "" {
		return places, 4
	}
	return find(table, "co64"), 8
}

// dropChunks notes where the chunks of a dropped track begin.
func (c *container) dropChunks(table []box) {
	places, size := chunkPlaces(table)
	for f := c.file.fields(places.after(version + 4)); f.to-f.from >= size && !f.bad; {
		if len(c.others) == maxSpans {
			c.fail(errUnknown)
			return
		}
		c.others = append(c.others, f.next(size))
	}
}

// samples marks the media data referenced by a track's sample tables as needed. The samples of a chunk are
// contiguous.
func (c *container) samples(table []box, sound bool) {
	places, placeBytes := chunkPlaces(table)
	if find(table, "stz2").name != "" { // compact sample sizes, which are rare and unsupported
		c.opaque = true
		return
	}
	// Give each table its own read buffer, so that alternating between them does not reread the file.
	open := func(b box) *fields { return c.file.another().fields(b.after(version)) }
	chunks := open(places)
	runs := open(find(table, "stsc"))
	sizes := open(find(table, "stsz"))
	same := sizes.next(4) // common sample size, or 0 if it varies
	left := sizes.next(4) // number of samples
	runsLeft := runs.next(4)
	var perChunk, nextRun int64
	if runsLeft > 0 {
		nextRun = runs.next(4)
	}
	count := chunks.next(4)
	for chunk := int64(1); chunk <= count && c.err == nil; chunk++ {
		if chunk == nextRun {
			perChunk = runs.next(4)
			runs.skip(4)
			runsLeft--
			if runsLeft > 0 {
				nextRun = runs.next(4)
			}
		}
		from := chunks.next(placeBytes)
		n := min(perChunk, left)
		left -= n
		if sound && same == 1 { // QuickTime uses size 1 for all uncompressed audio
			c.need(span{from, untilNext})
		} else {
			c.need(span{from, from + sum(sizes, n, same, 0, 0)})
		}
		c.check(chunks)
	}
	for _, f := range []*fields{chunks, runs, sizes} {
		f.bad = f.bad || left > 0
		c.check(f)
		c.file.adopt(f.file)
	}
}

// sum returns the total size of n samples. If same is not 0, each has that size. Otherwise the sizes are read
// from table. before and after are the bytes to skip around each size.
func sum(table *fields, n, same, before, after int64) (size int64) {
	if same > 0 {
		table.skip(n * (before + after))
		table.bad = table.bad || n > maxNumber/same
		return min(n, maxNumber/same) * same
	}
	for ; n > 0 && !table.bad; n-- {
		table.skip(before)
		size += table.next(4)
		table.skip(after)
	}
	return size
}

// Flags for the optional fields of a track fragment header (tfhd) and a track run (trun).
const (
	hasBase, hasCoding, hasDuration, hasSize, baseIsFragment = 0x1, 0x2, 0x8, 0x10, 0x20000

	runHasOffset, runHasFlags                                      = 0x1, 0x4
	eachHasDuration, eachHasSize, eachHasFlags, eachHasComposition = 0x100, 0x200, 0x400, 0x800
)

var (
	fragmentBoxes      = names("mfhd traf")
	trackFragmentBoxes = names("tfhd tfdt trun sdtp sbgp sgpd subs")
)

// bytesIf returns size if flag is set in flags, or else 0. Reading a field of size 0 yields 0.
func bytesIf(flags, flag, size int64) int64 {
	if flags&flag == 0 {
		return 0
	}
	return size
}

// fragment examines the box moof, which adds samples to the tracks.
func (c *container) fragment(moof box) {
	list := c.boxes(moof.span)
	if c.opaque {
		return
	}
	c.keep(list, fragmentBoxes)
	at, known := moof.at, true // end of the previous track's data
	for _, traf := range list {
		if traf.name != "traf" {
			continue
		}
		parts := c.boxes(traf.span)
		head := c.file.fields(find(parts, "tfhd").span)
		flags := head.next(version)
		t, base := c.tracks[head.next(4)], head.next(bytesIf(flags, hasBase, 8))
		head.skip(bytesIf(flags, hasCoding, 4) + bytesIf(flags, hasDuration, 4))
		same := head.next(bytesIf(flags, hasSize, 4))
		c.check(head)
		switch {
		case t == nil:
			c.free(traf)
			known = false
			continue
		case flags&hasBase != 0:
		case flags&baseIsFragment != 0:
			base = moof.at
		case known:
			base = at
		default: // the offset is relative to a dropped track, so playback would break
			c.settled = 0
			c.fail(errUnknown)
		}
		if flags&hasSize == 0 {
			same = t.sampleBytes
		}
		c.keep(parts, trackFragmentBoxes)
		at, known = base, true
		for _, b := range parts {
			if b.name == "trun" {
				at = c.run(b, base, at, same)
			}
		}
	}
}

// run marks the media data of a trun box as needed and returns its end. The data starts at base plus the
// box's offset or, without an offset, at the position at.
func (c *container) run(trun box, base, at, same int64) int64 {
	f := c.file.fields(trun.span)
	flags := f.next(version)
	n := f.next(4)
	if flags&runHasOffset != 0 {
		at = base + int64(int32(f.next(4)))
	}
	f.skip(bytesIf(flags, runHasFlags, 4))
	if flags&eachHasSize != 0 {
		same = 0
	} else if same == 0 {
		return at
	}
	beforeSize := bytesIf(flags, eachHasDuration, 4)
	afterSize := bytesIf(flags, eachHasFlags, 4) + bytesIf(flags, eachHasComposition, 4)
	size := sum(f, n, same, beforeSize, afterSize)
	f.bad = f.bad || at < 0 || at > maxNumber
	c.check(f)
	c.need(span{at, at + size})
	return at + size
}
