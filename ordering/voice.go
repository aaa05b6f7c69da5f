package ordering

import "bytes"

// MaxWaveform is the largest number of bytes in a waveform.
const MaxWaveform = 256

// Voice is author-supplied metadata that marks a file as a voice message, and lets it be drawn before it is downloaded.
type Voice struct {
	DurationMS uint32 // not zero
	Waveform   string // one byte of loudness for each equal part
}

func (e *Encoder) voice(v Voice) {
	if v.DurationMS == 0 {
		return
	}
	var section Encoder
	section.U32(v.DurationMS)
	section.Raw([]byte(v.Waveform))
	e.Raw([]byte(sectionsMarker))
	e.U8(voiceSection)
	e.Str(string(section.B))
}

// voice decodes an optional voice section. Like picture, it consumes nothing and does not fail if the section is absent
// or malformed.
func (d *Decoder) voice() Voice {
	if !bytes.HasPrefix(d.B, []byte(sectionsMarker)) {
		return Voice{}
	}
	ahead := *d
	if ahead.Raw(len(sectionsMarker)) == nil || ahead.U8() != voiceSection {
		return Voice{}
	}
	section := Decoder{B: ahead.Bytes(4 + MaxWaveform)}
	v := Voice{DurationMS: section.U32()}
	if v.DurationMS == 0 {
		return Voice{}
	}
	v.Waveform = string(section.B)
	*d = ahead
	return v
}
