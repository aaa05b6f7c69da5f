package photo

import "slices"

// A GIF is a list of images and extensions. The data of each is a list of blocks that begin with their length.

// GIF block introducers and extension labels.
const (
	gifExtension, gifImage, gifEnd      = 0x21, 0x2c, 0x3b
	gifText, gifControl, gifApplication = 0x01, 0xf9, 0xff // text is rendered in the image; control has the frame delay
)

// gifApplications identifies the application extensions to keep: two for looping an animation, and the colour
// profile.
var gifApplications = []string{"\x0bNETSCAPE2.0", "\x0bANIMEXTS1.0", "\x0bICCRGBG1012"}

func examineGIF(p *Plan) error {
	f := p.file.fields(span{10, p.file.size}) // after the signature and the size
	f.skip(paletteBytes(f.next(1)) + 2)
	nextIs := func(text string) bool { return p.file.begins(f.span, text) }
	pictured := false
	for {
		start := f.from
		switch kind := f.next(1); {
		case kind == gifEnd && pictured:
			p.replace(span{f.from, p.file.size}, nil)
			return nil
		case kind == gifImage:
			pictured = true
			p.checkpoint()
			f.skip(8) // the image's position and size
			f.skip(paletteBytes(f.next(1)) + 1)
			skipBlocks(f)
		case kind == gifExtension:
			label := f.next(1)
			keptApplication := label == gifApplication && slices.ContainsFunc(gifApplications, nextIs)
			needed := label == gifText || label == gifControl || keptApplication
			skipBlocks(f)
			if !needed {
				p.replace(span{start, f.from}, nil)
			}
		default: // also reached if the file is truncated
			return errDamaged
		}
	}
}

// paletteBytes returns the size of the colour table that a descriptor's flags declare.
func paletteBytes(flags int64) int64 {
	if flags&0x80 == 0 {
		return 0
	}
	return 3 << (flags&7 + 1)
}

func skipBlocks(f *fields) {
	for size := f.next(1); size > 0; size = f.next(1) {
		f.skip(size)
	}
}
