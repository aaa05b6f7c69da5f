package ordering

import (
	"bytes"
	"testing"
)

const voiceTail = sectionsMarker + "\x01\x00\x00\x00\x06\x00\x00\x05\xdc\x00\xff"

func TestVoiceMessageDecodesAsPlainFileForOlderVersions(t *testing.T) {
	file := File{Name: "a.ogg", Voice: Voice{1500, "\x00\xff"}}
	b := Payload{Name: "Ana", File: &file, Later: []byte("more")}.Encode()
	if earlier := (Payload{Name: "Ana", File: &File{Name: "a.ogg"}, Later: []byte(voiceTail + "more")}).Encode(); !bytes.Equal(b, earlier) {
		t.Errorf("the payload is %q instead of %q", b, earlier)
	}
	if d := (Decoder{B: []byte(voiceTail)}); d.picture() != (Picture{}) || string(d.B) != voiceTail {
		t.Error("the section is read as a picture")
	}
	if p, err := DecodePayload(b); err != nil || *p.File != file || string(p.Later) != "more" {
		t.Errorf("the payload is read as %+v: %v", p, err)
	}
	if stored, err := DecodeFile(file.Encode()); err != nil || *stored != file {
		t.Errorf("the file is read as %+v: %v", stored, err)
	}
}

func TestAMalformedVoiceSectionLeavesTheMessageReadable(t *testing.T) {
	tails := []string{sectionsMarker + "\x02\x00\x00\x00\x01a", sectionsMarker + "\x01\x00\x00\x00\x04\x00\x00\x00\x00", sectionsMarker + "\x01\x00\x00\x00\x01a"}
	for i := range len(voiceTail) {
		tails = append(tails, voiceTail[:i])
	}
	for _, tail := range tails {
		b := Payload{Name: "Ana", File: &File{}, Later: []byte(tail)}.Encode()
		if p, err := DecodePayload(b); err != nil || *p.File != (File{}) || !bytes.Equal(p.Encode(), b) {
			t.Errorf("%q is read as %+v: %v", tail, p, err)
		}
	}
}
