package photo

// A track is a list of samples. Tables in the box moov, or in fragments after it, say where they are.

// untilNext is the end of a span that lasts until the next chunk of any track begins.
const untilNext = -1

// chunkPlaces returns the box that says where the chunks of a track begin, and the size of its numbers.
func chunkPlaces(table []box) (places box, size int64) {
	if places = find(table, "stco"); places.name != "" {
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

// samples notes the coded data that the tables of a track name. Samples lie one after another in chunks.
func (c *container) samples(table []box, sound bool) {
	places, placeBytes := chunkPlaces(table)
	if find(table, "stz2").name != "" { // a short form of sizes that hardly any program writes
		c.opaque = true
		return
	}
	// Each table has a source of its own, so that reading them in turn reads each once.
	open := func(b box) *fields { return c.file.another().fields(b.after(version)) }
	chunks, runs, sizes := open(places), open(find(table, "stsc")), open(find(table, "stsz"))
	same, left := sizes.next(4), sizes.next(4) // the size of all samples, or 0; their number
	runsLeft := runs.next(4)
	var perChunk, nextRun int64
	if runsLeft > 0 {
		nextRun = runs.next(4)
	}
	for chunk, count := int64(1), chunks.next(4); chunk <= count && c.err == nil; chunk++ {
		if chunk == nextRun {
			perChunk = runs.next(4)
			runs.skip(4)
			if runsLeft--; runsLeft > 0 {
				nextRun = runs.next(4)
			}
		}
		from, n := chunks.next(placeBytes), min(perChunk, left)
		left -= n
		if sound && same == 1 { // QuickTime counts so for plain sound, whatever its size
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

// sum returns the size of n samples. Each has the same size if that is not 0. Else a table has their sizes,
// with other bytes before and after each.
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

// Flags that say which fields the head of a track's fragment has, and which a run of its samples has.
const (
	hasBase, hasCoding, hasDuration, hasSize, baseIsFragment = 0x1, 0x2, 0x8, 0x10, 0x20000

	runHasOffset, runHasFlags                                      = 0x1, 0x4
	eachHasDuration, eachHasSize, eachHasFlags, eachHasComposition = 0x100, 0x200, 0x400, 0x800
)

var (
	fragmentBoxes      = names("mfhd traf")
	trackFragmentBoxes = names("tfhd tfdt trun sdtp sbgp sgpd subs")
)

// bytesIf returns size if flags has a flag, else 0. A field of no bytes reads as 0.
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
	at, known := moof.at, true // where the data of the track before ends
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
		default: // players would look for its data in the wrong place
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

// run notes the coded data of a box trun, and returns where it ends. It begins at an offset from base, or else at at.
func (c *container) run(trun box, base, at, same int64) int64 {
	f := c.file.fields(trun.span)
	flags, n := f.next(version), f.next(4)
	if flags&runHasOffset != 0 {
		at = base + int64(int32(f.next(4)))
	}
	f.skip(bytesIf(flags, runHasFlags, 4))
	if flags&eachHasSize != 0 {
		same = 0
	} else if same == 0 {
		return at
	}
	size := sum(f, n, same, bytesIf(flags, eachHasDuration, 4), bytesIf(flags, eachHasFlags, 4)+bytesIf(flags, eachHasComposition, 4))
	f.bad = f.bad || at < 0 || at > maxNumber
	c.check(f)
	c.need(span{at, at + size})
	return at + size
}
