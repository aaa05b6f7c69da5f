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

// Offsets of the fields of BITMAPINFOHEADER, in bytes. The first field is the size of the header.
const (
	widthOffset       = 4
	heightOffset      = 8
	depthOffset       = 14
	compressionOffset = 16
	coloursOffset     = 32 // the number of colours in the palette
)

// The supported values of the compression field, which says how the pixels are stored.
const (
	plainPixels  = 0 // BI_RGB
	maskedPixels = 3 // BI_BITFIELDS
)

// Indexes into bitmap.masks.
const (
	redMask = iota
	greenMask
	blueMask
	alphaMask
)

var errBitmap = errors.New("clipboard: the bitmap is damaged, compressed or too large")

// bitmap is a parsed device-independent bitmap whose pixel data was checked to be complete.
type bitmap struct {
	width, height int
	topDown       bool      // the first row of pixels is the top one; usually it is the bottom one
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
	if b.masks[alphaMask] != 0 && isFullyTransparent(p) { // many programs declare an alpha mask but leave alpha at zero
		b.masks[alphaMask] = 0
		p = b.image()
	}
	var file bytes.Buffer
	encoder := png.Encoder{CompressionLevel: png.BestSpeed}
	err := encoder.Encode(&file, p)
	return file.Bytes(), err
}

// readBitmap parses a device-independent bitmap, which consists of a header, optional masks, a palette and the pixels.
// It returns false if the bitmap is truncated, compressed or too large.
func readBitmap(dib []byte) (b bitmap, ok bool) {
	if len(dib) < infoBytes {
		return b, false
	}
	headerBytes := int64(le.Uint32(dib))
	compression := le.Uint32(dib[compressionOffset:])
	colours := int64(le.Uint32(dib[coloursOffset:]))
	b.width = int(int32(le.Uint32(dib[widthOffset:])))
	b.height = int(int32(le.Uint32(dib[heightOffset:])))
	b.depth = int(le.Uint16(dib[depthOffset:]))
	b.topDown = b.height < 0
	if b.topDown {
		b.height = -b.height
	}
	if headerBytes < infoBytes || !picture.IsSize(b.width, b.height) || !isSupported(compression, b.depth) {
		return b, false
	}

	masked := compression == maskedPixels
	if masked {
		headerBytes = max(headerBytes, infoBytes+maskBytes)
	}
	if colours == 0 && b.depth <= 8 {
		colours = 1 << b.depth
	}
	b.stride = (b.width*b.depth + 31) / 32 * 4 // each row is padded to a multiple of 32 bits
	paletteBytes := 4 * colours
	pixelBytes := int64(b.stride) * int64(b.height)
	spareBytes := int64(len(dib)) - headerBytes - paletteBytes - pixelBytes
	if spareBytes < 0 {
		return b, false
	}

	b.masks = masksOf(dib[:headerBytes], b.depth, masked)
	rest := dib[headerBytes:]
	// When Windows converts a bitmap to CF_DIBV5, it repeats the masks after the header.
	mayRepeatMasks := masked && spareBytes >= maskBytes
	if mayRepeatMasks && bytes.HasPrefix(rest, dib[infoBytes:infoBytes+maskBytes]) {
		rest = rest[maskBytes:]
	}
	b.palette = rest[:paletteBytes]
	b.pixels = rest[paletteBytes:]
	return b, true
}

// isSupported reports whether this package can decode pixels with the given compression and bits per pixel.
func isSupported(compression uint32, depth int) bool {
	switch compression {
	case plainPixels:
		return slices.Contains([]int{1, 4, 8, 16, 24, 32}, depth)
	case maskedPixels:
		return depth == 16 || depth == 32
	}
	return false
}

// masksOf returns the bit masks for red, green, blue and alpha. If masked is set, the colour masks come from the
// header. Otherwise they are the defaults for the depth. The alpha mask is 0 if the bitmap has none.
func masksOf(header []byte, depth int, masked bool) [4]uint32 {
	masks := [4]uint32{0xff0000, 0xff00, 0xff}
	switch {
	case masked:
		masks[redMask] = le.Uint32(header[infoBytes:])
		masks[greenMask] = le.Uint32(header[infoBytes+4:])
		masks[blueMask] = le.Uint32(header[infoBytes+8:])
	case depth == 16:
		masks = [4]uint32{0x7c00, 0x3e0, 0x1f} // five bits for each colour
	}
	mayHaveAlpha := masked || depth == 32
	if mayHaveAlpha && len(header) >= alphaEnd {
		masks[alphaMask] = le.Uint32(header[infoBytes+maskBytes:])
	}
	return masks
}

// image decodes all pixels.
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

// colour decodes pixel x of a row.
func (b *bitmap) colour(row []byte, x int) color.NRGBA {
	if b.depth <= 8 {
		return b.paletteColour(row, x)
	}
	start := x * b.depth / 8
	var value [4]byte
	copy(value[:], row[start:start+b.depth/8])
	pixel := le.Uint32(value[:])
	c := color.NRGBA{
		R: channel(pixel, b.masks[redMask]),
		G: channel(pixel, b.masks[greenMask]),
		B: channel(pixel, b.masks[blueMask]),
		A: 0xff,
	}
	if b.masks[alphaMask] != 0 {
		c.A = channel(pixel, b.masks[alphaMask])
	}
	return c
}

// paletteColour decodes pixel x of a row whose pixels are indexes into the palette. An index outside the palette
// yields black.
func (b *bitmap) paletteColour(row []byte, x int) color.NRGBA {
	// A byte may hold several pixels. The leftmost pixel is in the highest bits.
	bitOffset := x * b.depth
	shift := 8 - b.depth - bitOffset%8
	mask := 1<<b.depth - 1
	index := (int(row[bitOffset/8]) >> shift) & mask
	entry := 4 * index
	if entry >= len(b.palette) {
		return color.NRGBA{A: 0xff}
	}
	return color.NRGBA{
		B: b.palette[entry],
		G: b.palette[entry+1],
		R: b.palette[entry+2],
		A: 0xff,
	}
}

// channel extracts the bits of pixel selected by mask and scales them to the range 0 to 255.
func channel(pixel, mask uint32) uint8 {
	if mask == 0 {
		return 0
	}
	shift := bits.TrailingZeros32(mask)
	value := uint64((pixel & mask) >> shift)
	maxValue := uint64(mask >> shift)
	return uint8(value * 0xff / maxValue)
}

// isFullyTransparent reports whether alpha, the fourth byte of a pixel, is zero in all of p.
func isFullyTransparent(p *image.NRGBA) bool {
	for at := 3; at < len(p.Pix); at += 4 {
		if p.Pix[at] != 0 {
			return false
		}
	}
	return true
}
