package photo

import (
	"slices"

	"tertulia/chat"
)

// The moov box describes a video's tracks. Picture and sound tracks are kept. Tracks with time codes,
// chapters and sensor data, including GPS positions, are dropped.

// The child boxes to keep in each kind of parent box.
var (
	movieBoxes  = names("mvhd trak mvex")
	extendBoxes = names("mehd trex")
	trackBoxes  = names("tkhd edts tapt mdia")
	mediaBoxes  = names("mdhd hdlr elng minf")
	infoBoxes   = names("vmhd smhd nmhd sthd gmhd hdlr dinf stbl")
	tableBoxes  = names("stsd stts ctts cslg stsc stsz stz2 stco co64 stss stps stsh stdp sdtp padb sbgp sgpd csgp subs")
	codingBoxes = names(
		"avcC hvcC lhvC vvcC av1C vpcC esds d263 glbl dvcC dvvC dvwC hvcE btrt", // for the decoder
		"colr gama chrm mdcv clli cclv amve SmDm CoLL logs",                     // colours
		"pasp clap fiel ccst auxi almo st3d sv3d vexu hfov",                     // geometry, transparency, stereoscopy
	)
)

var (
	// pictureCodings lists the video codecs whose frames carry no Exif data, unlike Motion JPEG.
	pictureCodings = names("avc1 avc3 hvc1 hev1 vvc1 vvi1 dvh1 dvhe dva1 dvav av01 vp08 vp09 mp4v s263 h263 apch apcn apcs apco ap4h ap4x")
	// neededReferences lists the track reference types needed for playback, such as alpha, depth, layers and
	// fallbacks.
	neededReferences = names("auxl prem vdep vplx sbas scal fall folw forc")
	// sphereID is the UUID of the spherical video box, which has the projection but also names the software.
	sphereID = "\xff\xcc\x82\x63\xf8\x55\x4a\x93\x88\x14\x58\x7a\x02\x52\x1f\xdd"
)

// track holds the defaults of a kept track that are needed to parse fragments.
type track struct {
	sampleBytes int64 // default sample size
}

// movie examines the box moov, and reports whether fragments may follow it.
func (c *container) movie(moov box) (fragmented bool) {
	list := c.boxes(moov.span)
	if find(list, "cmov").name != "" { // compressed movie header
		c.fail(errUnknown)
	}
	c.keep(list, movieBoxes)
	c.forgetTimes(find(list, "mvhd"))
	chapters := make(map[int64]bool)
	list = slices.DeleteFunc(list, func(b box) bool { return b.name != "trak" && b.name != "mvex" })
	for _, b := range list {
		tref := find(c.boxes(b.span), "tref")
		chap := find(c.boxes(tref.span), "chap")
		f := c.file.fields(chap.span)
		for !f.bad && len(chapters) < maxBoxes {
			chapters[f.next(4)] = true
		}
	}
	for _, b := range list {
		if b.name == "trak" {
			c.track(b, chapters)
		}
	}
	mvex := find(list, "mvex")
	c.keep(c.boxes(mvex.span), extendBoxes)
	for _, trex := range c.boxes(mvex.span) {
		if trex.name != "trex" {
			continue
		}
		f := c.file.fields(trex.after(version))
		if t := c.tracks[f.next(4)]; t == nil {
			c.free(trex)
		} else {
			f.skip(8)
			t.sampleBytes = f.next(4)
		}
	}
	return mvex.name != ""
}

// times returns the span of the creation and modification times in a header box.
func (c *container) times(header box) span {
	return header.after(version).first(8 << min(c.file.byte(header.from), 1))
}

func (c *container) forgetTimes(header box) { c.overwrite(c.times(header), nil) }

func (c *container) track(trak box, chapters map[int64]bool) {
	list := c.boxes(trak.span)
	tkhd := find(list, "tkhd")
	media := c.boxes(find(list, "mdia").span)
	info := c.boxes(find(media, "minf").span)
	table := c.boxes(find(info, "stbl").span)
	afterTimes := span{c.times(tkhd).to, tkhd.to}
	id := c.file.fields(afterTimes).next(4)
	kind := c.handler(find(media, "hdlr"))
	isText := slices.Contains([]string{"sbtl", "subt", "text", "clcp"}, kind)
	switch {
	case kind == "" || id == 0:
		c.fail(errDamaged)
	case kind == "vide" && !chapters[id], kind == "pict", kind == "auxv", kind == "soun":
	case isText && !chapters[id]:
		// Subtitles are kept, but drones and dashcams write positions into them.
		c.markUncleaned(chat.UncleanedPart)
	default:
		c.free(trak)
		c.dropChunks(table)
		return
	}
	c.tracks[id] = new(track)
	isNeeded := func(reference box) bool { return neededReferences[reference.name] }
	for _, b := range list {
		switch {
		case b.name == "uuid" && c.file.begins(b.span, sphereID):
			c.markUncleaned(chat.UncleanedPart)
		case b.name == "tref" && slices.ContainsFunc(c.boxes(b.span), isNeeded):
		case !trackBoxes[b.name]:
			c.free(b)
		}
	}
	c.keep(media, mediaBoxes)
	c.keep(info, infoBoxes)
	c.forgetTimes(tkhd)
	c.forgetTimes(find(media, "mdhd"))
	c.forgetMaker(find(media, "hdlr"))
	c.forgetMaker(find(info, "hdlr"))
	codings := c.boxes(find(table, "stsd").after(version + 4))
	encrypted := slices.ContainsFunc(codings, func(b box) bool { return b.name == "encv" || b.name == "enca" })
	if encrypted || find(table, "saio").name != "" || !c.selfContained(find(info, "dinf")) {
		c.opaque = true
		return
	}
	c.keep(table, tableBoxes)
	for _, b := range codings {
		c.coding(b, kind)
	}
	c.samples(table, kind == "soun")
}

// coding cleans a sample description, the box that identifies a track's codec.
func (c *container) coding(b box, kind string) {
	const vendorAt, compressorAt, compressorBytes, boxesAt = 12, 42, 32, 78
	switch {
	case kind == "soun":
		c.overwrite(b.after(vendorAt).first(4), nil)
	case pictureCodings[b.name]:
		c.overwrite(b.after(vendorAt).first(4), nil)
		c.overwrite(b.after(compressorAt).first(compressorBytes), nil)
		c.keep(c.boxes(b.after(boxesAt)), codingBoxes)
	default:
		c.markUncleaned(chat.UncleanedPart)
	}
}
