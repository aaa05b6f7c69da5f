package photo

import (
	"bytes"
	"encoding/binary"
)

// Exif data is a TIFF file without a picture: directories of fields, some of which point to further directories.

const (
	exifHead     = "Exif\x00\x00" // precedes the data in JPEG and sometimes in other formats
	maxExifBytes = 1 << 20        // data beyond this size is ignored
	fieldBytes   = 12             // tag, type, count, and value or offset
)

// exifField describes an Exif field that affects how the image is displayed.
type exifField struct {
	tag, kind uint16
	count     uint32
	directory []exifField // fields of the subdirectory that this field points to
}

// Types of fields.
const exifText, exifShort, exifLong, exifRatio, exifRaw = 2, 3, 4, 5, 7

var exifBytes = map[uint16]uint32{exifText: 1, exifShort: 2, exifLong: 4, exifRatio: 8, exifRaw: 1}

// displayFields lists the Exif fields that are kept because they affect display, sorted by tag.
var displayFields = []exifField{
	{0x0112, exifShort, 1, nil}, // Orientation
	{0x011a, exifRatio, 1, nil}, // XResolution
	{0x011b, exifRatio, 1, nil}, // YResolution
	{0x0128, exifShort, 1, nil}, // ResolutionUnit
	{0x013e, exifRatio, 2, nil}, // WhitePoint
	{0x013f, exifRatio, 6, nil}, // PrimaryChromaticities
	{0x0211, exifRatio, 3, nil}, // YCbCrCoefficients
	{0x0213, exifShort, 1, nil}, // YCbCrPositioning
	{0x0214, exifRatio, 6, nil}, // ReferenceBlackWhite
	{0x8769, exifLong, 1, []exifField{
		{0x9000, exifRaw, 4, nil},   // ExifVersion; the standard asks for this and the next five
		{0x9101, exifRaw, 4, nil},   // ComponentsConfiguration
		{0xa000, exifRaw, 4, nil},   // FlashpixVersion
		{0xa001, exifShort, 1, nil}, // ColorSpace
		{0xa002, exifShort, 1, nil}, // PixelXDimension
		{0xa003, exifShort, 1, nil}, // PixelYDimension
		{0xa005, exifLong, 1, []exifField{
			{0x0001, exifText, 4, nil}, // InteropIndex: R98 is sRGB, R03 is Adobe RGB
			{0x0002, exifRaw, 4, nil},  // InteropVersion
		}},
		{0xa500, exifRatio, 1, nil}, // Gamma
	}},
}

// byteOrder reads and writes numbers.
type byteOrder interface {
	binary.ByteOrder
	binary.AppendByteOrder
}

// exif returns a copy of the Exif data in part with only the display fields, or nil if there are none.
func (s *source) exif(part span) []byte {
	c := exifCopy{from: bytes.TrimPrefix(s.bytes(part.from, min(part.to-part.from, maxExifBytes)), []byte(exifHead))}
	switch {
	case len(c.from) < 8:
		return nil
	case string(c.from[:4]) == "II*\x00":
		c.order = binary.LittleEndian
	case string(c.from[:4]) == "MM\x00*":
		c.order = binary.BigEndian
	default:
		return nil
	}
	values := c.read(c.order.Uint32(c.from[4:]), displayFields)
	if len(values) == 0 {
		return nil
	}
	return c.write(c.order.AppendUint32(bytes.Clone(c.from[:4]), 8), values)
}

// exifCopy copies fields out of Exif data.
type exifCopy struct {
	from  []byte
	order byteOrder
}

// exifValue is a field with its value: either bytes or a subdirectory.
type exifValue struct {
	exifField
	bytes  []byte
	values []exifValue
}

// at returns the n bytes at offset, or nil if they are out of range.
func (c *exifCopy) at(offset, n uint32) []byte {
	if uint64(offset)+uint64(n) > uint64(len(c.from)) {
		return nil
	}
	return c.from[offset:][:n]
}

// field returns the field of a directory that has a tag, nil if there is none.
func (c *exifCopy) field(directory uint32, tag uint16) []byte {
	count := c.at(directory, 2)
	if count == nil {
		return nil
	}
	for i := range uint32(c.order.Uint16(count)) {
		if f := c.at(directory+2+i*fieldBytes, fieldBytes); f == nil || c.order.Uint16(f) == tag {
			return f
		}
	}
	return nil
}

// read returns the values of the wanted fields of a directory.
func (c *exifCopy) read(directory uint32, wanted []exifField) (values []exifValue) {
	for _, w := range wanted {
		f := c.field(directory, w.tag)
		if f == nil || c.order.Uint32(f[4:]) != w.count {
			continue
		}
		v, kind := exifValue{exifField: w}, c.order.Uint16(f[2:])
		if w.kind == exifShort && kind == exifLong { // some programs write LONG for SHORT, and viewers accept it
			v.kind = kind
		}
		switch size := exifBytes[v.kind] * v.count; {
		case w.directory != nil:
			v.values = c.read(c.order.Uint32(f[8:]), w.directory)
		case kind != v.kind:
		case size > 4:
			v.bytes = c.at(c.order.Uint32(f[8:]), size)
		default:
			v.bytes = f[8:][:size]
		}
		if v.bytes != nil || v.values != nil {
			values = append(values, v)
		}
	}
	return values
}

// write appends a directory to Exif data, and after it what its fields point to.
func (c *exifCopy) write(to []byte, values []exifValue) []byte {
	to = c.order.AppendUint16(to, uint16(len(values)))
	first := len(to)
	to = append(to, make([]byte, len(values)*fieldBytes+4)...) // the next-directory offset stays zero, so there is no thumbnail
	for i, v := range values {
		f := to[first+i*fieldBytes:]
		c.order.PutUint16(f, v.tag)
		c.order.PutUint16(f[2:], v.kind)
		c.order.PutUint32(f[4:], v.count)
		if v.values == nil && len(v.bytes) <= 4 {
			copy(f[8:], v.bytes)
			continue
		}
		c.order.PutUint32(f[8:], uint32(len(to)))
		to = append(to, v.bytes...)
		if v.values != nil {
			to = c.write(to, v.values)
		}
	}
	return to
}
