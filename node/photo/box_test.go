package photo

import (
	"strings"
	"testing"

	"tertulia/chat"
)

// A function that makes a file of boxes makes it as it was taken, or clean.

func both(file func(clean bool) string) sample { return sample{file(false), file(true)} }

func boxOf(name string, content ...string) string {
	all := strings.Join(content, "")
	return be32(len(all)+boxHead) + name + all
}

// private returns bytes that are zeros in a clean file.
func private(clean bool, text string) string {
	if clean {
		return zeros(len(text))
	}
	return text
}

// dropped returns a box that is a free one in a clean file.
func dropped(clean bool, box string) string {
	if clean {
		return boxOf("free", zeros(len(box)-boxHead))
	}
	return box
}

// trailing returns bytes that a clean file ends without.
func trailing(clean bool, text string) string {
	if clean {
		return ""
	}
	return text
}

func hdlrOf(clean bool, kind string) string {
	return boxOf("hdlr", zeros(8), kind, private(clean, secret))
}

// trakOf returns a track that has a chunk of n samples at each place.
func trakOf(clean bool, id int, kind, coding, sizes string, n int, places ...int) string {
	chunks := be32(len(places))
	for _, at := range places {
		chunks += be32(at)
	}
	table := boxOf("stbl", boxOf("stsd", zeros(4), be32(1), coding), boxOf("stsc", zeros(4), be32(1), be32(1), be32(n), be32(1)),
		boxOf("stsz", zeros(4), sizes), boxOf("stco", zeros(4), chunks))
	return boxOf("trak", boxOf("tkhd", zeros(4), private(clean, "timetime"), be32(id), "turned"), boxOf("edts", "cuts"), dropped(clean, boxOf("udta", secret)),
		boxOf("mdia", boxOf("mdhd", "\x01\x00\x00\x00", private(clean, "the time of both"), "scale"), hdlrOf(clean, kind), boxOf("minf", table)))
}

func codingOf(clean bool, name string) string {
	return boxOf(name, zeros(12), private(clean, "make"), zeros(26), private(clean, secret), zeros(36-len(secret)),
		boxOf("avcC", "decoder"), boxOf("colr", "colours"), dropped(clean, boxOf("uuid", secret)), zeros(4))
}

// film has pictures, sound and positions, and says so after their data, as cameras do.
type film struct {
	plainSound bool   // its table gives no sizes
	third      string // the kind of the track with positions, if not meta
}

func (f film) file(clean bool) string {
	head := boxOf("ftyp", "isom") + dropped(clean, boxOf("uuid", secret))
	at, sizes := len(head)+boxHead, be32(2)+be32(2)
	if f.plainSound {
		sizes = be32(1) + be32(2)
	}
	positions, data := dropped(clean, trakOf(false, 3, "meta", boxOf("camm"), be32(len(secret))+be32(1), 1, at+9)), private(clean, secret)
	if f.third != "" {
		positions, data = trakOf(clean, 3, f.third, boxOf("tx3g"), be32(len(secret))+be32(1), 1, at+9), secret
	}
	return head + boxOf("mdat", "frame", "beep", data, "more", private(clean, secret)) +
		boxOf("moov", boxOf("mvhd", zeros(4), private(clean, "timetime"), "scale"),
			trakOf(clean, 1, "vide", codingOf(clean, "avc1"), be32(0)+be32(4)+be32(2)+be32(3)+be32(1)+be32(3), 2, at, at+9+len(secret)),
			trakOf(clean, 2, "soun", boxOf("sowt", zeros(28)), sizes, 2, at+5), positions,
			dropped(clean, boxOf("udta", secret)), dropped(clean, boxOf("meta", secret)), dropped(clean, boxOf("NEW!", secret))) +
		trailing(clean, boxOf("meta", zeros(4), hdlrOf(false, "mdta"))+secret)
}

func fragments(clean bool) string {
	trex := func(id, size int) string { return boxOf("trex", zeros(4), be32(id), zeros(8), be32(size), zeros(4)) }
	moof := func(at int) string {
		traf := func(id int, run ...string) string {
			return boxOf("traf", boxOf("tfhd", be32(baseIsFragment), be32(id)), boxOf("trun", run...))
		}
		return boxOf("moof", boxOf("mfhd", zeros(8)), dropped(clean, boxOf("uuid", secret)),
			traf(1, be32(runHasOffset|eachHasDuration|eachHasSize), be32(2), be32(at), be32(9), be32(2), be32(9), be32(3)),
			dropped(clean, traf(3, be32(runHasOffset), be32(1), be32(at+5))), traf(1, be32(runHasOffset), be32(2), be32(at+5+len(secret))))
	}
	fragment := moof(len(moof(0))+boxHead) + boxOf("mdat", "frame", private(clean, secret), "more")
	return boxOf("ftyp", "iso5") + boxOf("moov", trakOf(clean, 1, "vide", codingOf(clean, "av01"), zeros(8), 0), dropped(clean, trakOf(false, 3, "meta", boxOf("gpmd"), zeros(8), 0)),
		boxOf("mvex", trex(1, 2), dropped(clean, trex(3, len(secret))))) + fragment + dropped(clean, boxOf("emsg", secret)) + fragment
}

// heic has a grid of one tile, Exif data, XMP, an item of a maker, and a film.
func heic(clean bool) string {
	exif := be32(6) + exifHead + exifs().taken
	if clean {
		exif = be32(6) + exifHead + exifs().clean + zeros(len(exifs().taken)-len(exifs().clean))
	}
	infe := func(id int, kind string, needed bool) string {
		if clean && !needed {
			kind = "free"
		}
		return boxOf("infe", "\x02\x00\x00\x00", be16(id), zeros(2), kind, private(clean, secret))
	}
	head := func(at int) string {
		place := func(id, where, from, size int) string {
			return be16(id) + be16(where) + zeros(2) + be16(1) + be32(from) + be32(size)
		}
		return boxOf("ftyp", "heic") + boxOf("meta", zeros(4), hdlrOf(clean, "pict"), boxOf("pitm", zeros(4), be16(1)),
			boxOf("iinf", zeros(4), be16(5), infe(1, "grid", true), infe(2, "hvc1", true), infe(3, "Exif", true), infe(4, "mime", false), infe(5, "uri ", false)),
			boxOf("iref", zeros(4), boxOf("dimg", be16(1), be16(1), be16(2))), dropped(clean, boxOf("xml ", secret)),
			boxOf("iprp", boxOf("ipco", boxOf("irot", "\x01"), dropped(clean, boxOf("udes", secret)), boxOf("colr", "colours")), boxOf("ipma", zeros(4), be32(1), be16(1), "\x03\x81\x02\x03")),
			boxOf("idat", "grid", private(clean, secret)),
			boxOf("iloc", "\x01\x00\x00\x00\x44\x00", be16(5), place(1, 1, 0, 4), place(2, 0, at+len(exif), 4), place(3, 0, at, len(exif)),
				place(4, 0, at+len(exif)+4, len(secret)), place(5, 1, 4, len(secret))))
	}
	return head(len(head(0))+boxHead) + boxOf("mdat", exif, "tile", private(clean, secret+secret)) + trailing(clean, boxOf("mpvd", film{}.file(false)))
}

func TestUncheckableRequiredPartIsKeptAndReported(t *testing.T) {
	with := func(s sample, old, now string) sample {
		return sample{strings.Replace(s.taken, old, now, 1), strings.Replace(s.clean, old, now, 1)}
	}
	essential := with(both(heic), "\x03\x81\x02", "\x03\x81\x82")
	essential.clean = strings.Replace(essential.clean, "\x01"+dropped(true, boxOf("udes", secret)), "\x01"+boxOf("udes", secret), 1)
	for name, s := range map[string]sample{"subtitles": both(film{third: "sbtl"}.file), "an essential property": essential} {
		if got, uncleaned := clean(t, s.taken); got != s.clean || uncleaned != chat.UncleanedPart {
			t.Errorf("%s, %q:\n got %q\nwant %q", name, uncleaned, got, s.clean)
		}
	}
	for name, file := range map[string]string{
		"Motion JPEG": with(both(film{}.file), "avc1", "jpeg").taken, "encrypted": with(both(film{}.file), "avc1", "encv").taken,
		"a JPEG as a tile": with(both(heic), "hvc1", "jpeg").taken,
	} {
		if got, uncleaned := clean(t, file); uncleaned != chat.UncleanedPart || !strings.Contains(got, "frame") && !strings.Contains(got, "tile") {
			t.Errorf("%s, %q: %q", name, uncleaned, got)
		}
	}
}

func TestVideoWithCorruptSampleTablesKeepsItsMediaData(t *testing.T) {
	taken := film{}.file(false)
	data := find((&container{Plan: &Plan{file: source{file: strings.NewReader(taken), size: int64(len(taken))}}}).topBoxes(), "mdat")
	for name, wrong := range map[string]string{
		"a sample beyond the data": strings.Replace(taken, be32(1)+be32(3), be32(1)+be32(3000), 1),
		"a sample in no chunk":     strings.Replace(taken, be32(0)+be32(4), be32(0)+be32(5), 1),
	} {
		if got, uncleaned := clean(t, wrong); uncleaned != chat.UncleanedDamaged || got[data.from:data.to] != taken[data.from:data.to] {
			t.Errorf("%s, %q: %q", name, uncleaned, got)
		}
	}
}
