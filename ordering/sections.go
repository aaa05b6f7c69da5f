package ordering

// The fields that follow the picture in a payload are sections. Each section is a tag byte and a byte string, and the
// tags ascend.

// sectionsMarker precedes the first section, and is not repeated before the others. Older versions try to read the
// marker as a picture. It declares a blur that is too long, so they find no picture and keep all the bytes in
// [Payload.Later].
const sectionsMarker = "\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff"

// The tags of the sections. A new section takes the next free number.
const (
	voiceSection = 1 // a [Voice]; only with a file, and decoded into [File.Voice]
	linkSection  = 2 // a [LinkPreview]; only without a file, and kept encoded in [Payload.Later]
)
