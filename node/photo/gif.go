package photo

import "slices"

// A GIF is a list of images and extensions. The data of each is a list of blocks that begin with their length.

// What stands first in each part of a GIF, and second in an extension.
const (
	gifExtension, gifImage, gifEnd      = 0x21, 0x2c, 0x3b
	gifText, gifControl, gifApplication = 0x01, 0xf9, 0xff // text is drawn onto the picture; control has the pause after an image
)

// gifApplications has the first blocks of the applications that stay: two that repeat an animation, and a colour profile.
var gifApplications = []string{"\x0bNETSCAPE2.0", "\x0bANIMEXTS1.0", "\x0bICCRGBG1012"}

func examineGIF(p *Plan) error {
	f := p.file.fields(span{10, p.file.size}) // after the signature and the size
	f.skip(paletteBytes(f.next(1)) + 2)
	for pictured := false; ; {
		start := f.from
		switch kind := f.next(1); {
		case kind == gifEnd && pictured:
			p.replace(span{f.from, p.file.size}, nil)
			return nil
		case kind == gifImage:
			pictured = true
			p.settle()
			f.skip(8) // its place and size
			f.skip(paletteBytes(f.next(1)) + 1)
			skipBlocks(f)
		case kind == gifExtension:
			label := f.next(1)
			needed := label == gifText || label == gifControl ||
				label == gifApplication && slices.ContainsFunc(gifApplications, func(first string) bool { return p.file.begins(f.span, first) })
			if skipBlocks(f); !needed {
				p.replace(span{start, f.from}, nil)
			}
		default: // also after the end of the file
			return errDamaged
		}
	}
}

// paletteBytes returns the length of the palette that some flags announce.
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
