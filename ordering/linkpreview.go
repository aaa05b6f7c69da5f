package ordering

import (
	"bytes"
	"unicode/utf8"
)

// LinkPreview is the author's summary of a web page that a message links to. It is a section of a payload without a
// file, and is kept in [Payload.Later].
type LinkPreview struct {
	URL, Title, Description string
	Picture                 []byte // a JPEG, or empty
}

// Section returns the value of Payload.Later that carries l.
func (l *LinkPreview) Section() []byte {
	var section, e Encoder
	section.Str(l.URL)
	section.Str(l.Title)
	section.Str(l.Description)
	section.Bytes(l.Picture)
	e.Raw([]byte(sectionsMarker))
	e.U8(linkSection)
	e.Bytes(section.B)
	return e.B
}

// LinkPreviewIn returns the link preview in the value of Payload.Later, or nil if there is none or it is malformed.
func LinkPreviewIn(later []byte) *LinkPreview {
	rest, marked := bytes.CutPrefix(later, []byte(sectionsMarker))
	d := Decoder{B: rest}
	if !marked || d.U8() != linkSection {
		return nil
	}
	section := Decoder{B: d.Bytes(MaxText)}
	l := &LinkPreview{
		URL:         section.Str(MaxText),
		Title:       section.Str(MaxText),
		Description: section.Str(MaxText),
		Picture:     section.Bytes(MaxText),
	}
	validText := utf8.ValidString(l.URL) && utf8.ValidString(l.Title) && utf8.ValidString(l.Description)
	if section.Err == nil && validText {
		return l
	}
	return nil
}
