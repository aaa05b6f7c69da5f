package winform

import (
	"bytes"
	"errors"
	"image"
	"image/color"
	"image/png"
	"math/bits"
	"slices"

	"tertulia/chat/picture"
)

// Sizes and offsets in a bitmap header, in bytes.
const (
	infoBytes = 40 // size of BITMAPINFOHEADER, a prefix of all newer headers
	maskBytes = 12 // size of the RGB masks, which follow the BITMAPINFOHEADER fields
	alphaEnd  = 56 // headers of at least this size also have an alpha mask
)

// How the pixels of a bitmap are stored.
const (
	plainPixels  = 0 // BI_RGB
	maskedPixels = 3 // BI_BITFIELDS
)

var errBitmap = errors.New("clipboard: the bitmap is damaged, compressed or too large")

// bitmap is a parsed device-independent bitmap whose pixel data was checked to be complete.
type bitmap struct {
	width, height int
	topDown       bool
	depth, stride int       // bits per pixel, bytes per row
	masks         [4]uint32 // bit masks for red, green, blue and alpha
	palette       []byte    // four bytes per colour: blue, green, red, unused
	pixels        []byte
}

// Picture returns a device-independent bitmap (CF_DIB or CF_DIBV5) as a PNG.
func Picture(dib []byte) ([]byte, error) {
	b, ok := readBitmap(dib)
	if !ok {
		return nil, errBitmap
	}
	p := b.image()
	if b.masks[3] != 0 && invisible(p) { // many programs declare an alpha mask but leave alpha at zero
		b.masks[3] = 0
		p = b.image()
	}
	var file bytes.Buffer
	err := (&png.Encoder{CompressionLevel: png.BestSpeed}).Encode(&file, p)
	return file.Bytes(), err
}

func readBitmap(dib []byte) (b bitmap, ok bool) {
	if len(dib) < infoBytes {
		return b, false
	}
	headBytes, storage, colours := int64(le.Uint32(dib)), le.Uint32(dib[16:]), int64(le.Uint32(dib[32:]))
	b.width, b.height, b.depth = int(int32(le.Uint32(dib[4:]))), int(int32(le.Uint32(dib[8:]))), int(le.Uint16(dib[14:]))
	b.topDown = b.height < 0
	if b.topDown {
		b.height = -b.height
	}
	masked := storage == maskedPixels && (b.depth == 16 || b.depth == 32)
	if headBytes < infoBytes || !picture.IsSize(b.width, b.height) || !slices.Contains([]int{1, 4, 8, 16, 24, 32}, b.depth) || !masked && storage != plainPixels {
		return b, false
	}
	if masked {
		headBytes = max(headBytes, infoBytes+maskBytes)
	}
	if colours == 0 && b.depth <= 8 {
		colours = 1 << b.depth
	}
	b.stride = (b.width*b.depth + 31) / 32 * 4
	spare := int64(len(dib)) - headBytes - 4*colours - int64(b.stride)*int64(b.height)
	if spare < 0 {
		return b, false
	}
	b.masks = masksOf(dib[:headBytes], b.depth, masked)
	rest := dib[headBytes:]
	// When Windows converts a bitmap to CF_DIBV5, it repeats the masks after the header.
	if masked && spare >= maskBytes && bytes.HasPrefix(rest, dib[infoBytes:infoBytes+maskBytes]) {
		rest = rest[maskBytes:]
	}
	b.palette, b.pixels = rest[:4*colours], rest[4*colours:]
	return b, true
}

func masksOf(head []byte, depth int, masked bool) [4]uint32 {
	masks := [4]uint32{0xff0000, 0xff00, 0xff}
	switch {
	case masked:
		masks = [4]uint32{le.Uint32(head[infoBytes:]), le.Uint32(head[infoBytes+4:]), le.Uint32(head[infoBytes+8:])}
	case depth == 16:
		masks = [4]uint32{0x7c00, 0x3e0, 0x1f}
	}
	if len(head) >= alphaEnd && (masked || depth == 32) {
		masks[3] = le.Uint32(head[infoBytes+maskBytes:])
	}
	return masks
}

func (b *bitmap) image() *image.NRGBA {
	p := image.NewNRGBA(image.Rect(0, 0, b.width, b.height))
	for y := range b.height {
		row := b.height - 1 - y
		if b.topDown {
			row = y
		}
		for x := range b.width {
			p.SetNRGBA(x, y, b.colour(b.pixels[row*b.stride:], x))
		}
	}
	return p
}

func (b *bitmap) colour(row []byte, x int) color.NRGBA {
	c, at := color.NRGBA{A: 0xff}, x*b.depth/8
	if b.depth <= 8 {
		index := int(row[at]) >> (8 - b.depth - x*b.depth%8) & (1<<b.depth - 1)
		if entry := 4 * index; entry < len(b.palette) {
			c.B, c.G, c.R = b.palette[entry], b.palette[entry+1], b.palette[entry+2]
		}
		return c
	}
	var value [4]byte
	copy(value[:], row[at:at+b.depth/8])
	pixel := le.Uint32(value[:])
	c.R, c.G, c.B = channel(pixel, b.masks[0]), channel(pixel, b.masks[1]), channel(pixel, b.masks[2])
	if b.masks[3] != 0 {
		c.A = channel(pixel, b.masks[3])
	}
	return c
}

// channel extracts the bits of pixel selected by mask and scales them to the range 0 to 255.
func channel(pixel, mask uint32) uint8 {
	if mask == 0 {
		return 0
	}
	shift := bits.TrailingZeros32(mask)
	return uint8(uint64(pixel&mask>>shift) * 0xff / uint64(mask>>shift))
}

func invisible(p *image.NRGBA) bool {
	for at := 3; at < len(p.Pix); at += 4 {
		if p.Pix[at] != 0 {
			return false
		}
	}
	return true
}
