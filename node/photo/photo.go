// Package photo takes out of pictures and films what they tell of their author: the place, the time and the camera.
package photo

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"slices"

	"tertulia/chat/picture"
)

// Clean returns a file of a type without what it tells of its author. It leaves types that it does not know as they
// are, and the rest of a file that is broken. The caller closes it.
func Clean(r io.Reader, mediaType string) io.ReadCloser {
	in := bufio.NewReaderSize(r, 64<<10)
	head, _ := in.Peek(8) // shorter files are none of these
	var clean func(*bufio.Reader, *bufio.Writer) error
	switch {
	case mediaType == "image/jpeg" && bytes.HasPrefix(head, []byte{0xff, 0xd8}):
		clean = cleanJPEG
	case mediaType == "image/png" && bytes.HasPrefix(head, []byte("\x89PNG")):
		clean = cleanPNG
	case mediaType == "image/webp" && bytes.HasPrefix(head, []byte("RIFF")):
		clean = cleanWebP
	case bytes.HasSuffix(head, []byte("ftyp")):
		clean = cleanFilm
	default:
		return io.NopCloser(in)
	}
	out, to := io.Pipe()
	go func() {
		w := bufio.NewWriterSize(to, 64<<10)
		err := clean(in, w)
		if errors.Is(err, errBroken) { // what is left of it may be shown all the same
			_, err = io.Copy(w, in)
		}
		to.CloseWithError(errors.Join(err, w.Flush()))
	}()
	return out
}

var errBroken = errors.New("photo: broken")

// Markers of a JPEG.
const (
	markerAPP0, markerAPP1, markerAPP2, markerAPP14, markerAPP15 = 0xe0, 0xe1, 0xe2, 0xee, 0xef

	markerScan, markerEnd, markerComment = 0xda, 0xd9, 0xfe
)

// cleanJPEG keeps the picture, its colours and which side is up. What follows the end of the picture is dropped:
// telephones put others there, with all that they know.
func cleanJPEG(in *bufio.Reader, out *bufio.Writer) error {
	if _, err := io.CopyN(out, in, 2); err != nil {
		return err
	}
	for {
		marker, err := nextMarker(in)
		if err != nil {
			return err
		}
		if marker == markerEnd {
			_, err := out.Write([]byte{0xff, markerEnd})
			_, dropped := io.Copy(io.Discard, in)
			return errors.Join(err, dropped)
		}
		var length [2]byte
		if _, err := io.ReadFull(in, length[:]); err != nil {
			return errBroken
		}
		data := make([]byte, max(int(binary.BigEndian.Uint16(length[:]))-2, 0))
		if _, err := io.ReadFull(in, data); err != nil {
			return errBroken
		}
		if data = kept(marker, data); data == nil {
			continue
		}
		head := binary.BigEndian.AppendUint16([]byte{0xff, marker}, uint16(len(data)+2))
		if _, err := out.Write(append(head, data...)); err != nil || marker != markerScan {
			if err != nil {
				return err
			}
			continue
		}
		if err := copyScan(in, out); err != nil {
			return err
		}
	}
}

func nextMarker(in *bufio.Reader) (byte, error) {
	b, err := in.ReadByte()
	for before := byte(0); err == nil && (before != 0xff || b == 0xff || b == 0); { // programs skip what else is there
		before = b
		b, err = in.ReadByte()
	}
	if err != nil {
		return 0, errBroken
	}
	return b, nil
}

// kept returns what stays of a segment, nil if nothing does.
func kept(marker byte, data []byte) []byte {
	switch {
	case marker == markerAPP1 && bytes.HasPrefix(data, exifHead):
		return sideUp(data[len(exifHead):])
	case marker == markerAPP2 && bytes.HasPrefix(data, []byte("ICC_PROFILE\x00")), marker == markerAPP0, marker == markerAPP14:
		return data
	case marker >= markerAPP0 && marker <= markerAPP15, marker == markerComment:
		return nil
	}
	return data
}

var exifHead = []byte("Exif\x00\x00")

// sideUp returns metadata that only say which side of the picture is up, as other metadata do; nil if they do not.
func sideUp(tiff []byte) []byte {
	orientation := picture.Orientation(tiff)
	if orientation == 0 {
		return nil
	}
	only := slices.Concat(exifHead, []byte("MM\x00\x2a\x00\x00\x00\x08\x00\x01\x01\x12\x00\x03\x00\x00\x00\x01"))
	return append(binary.BigEndian.AppendUint16(only, orientation), 0, 0, 0, 0, 0, 0)
}

// copyScan copies the points of a picture, up to the next marker.
func copyScan(in *bufio.Reader, out *bufio.Writer) error {
	for {
		next, err := in.Peek(2)
		if err != nil {
			return errBroken
		}
		if next[0] == 0xff && next[1] != 0 && next[1] != 0xff && (next[1] < 0xd0 || next[1] > 0xd7) {
			return nil
		}
		b, err := in.ReadByte()
		if err == nil {
			err = out.WriteByte(b)
		}
		if err != nil {
			return err
		}
	}
}

// cleanWebP puts zeros in the place of metadata, so that no length changes.
func cleanWebP(in *bufio.Reader, out *bufio.Writer) error {
	if _, err := io.CopyN(out, in, 12); err != nil {
		return errBroken
	}
	for {
		head := make([]byte, 8)
		if _, err := io.ReadFull(in, head); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return errBroken
		}
		size := int64(binary.LittleEndian.Uint32(head[4:]))
		size += size % 2
		from := io.Reader(in)
		if name := string(head[:4]); name == "EXIF" || name == "XMP " {
			copy(head, "JUNK")
			if _, err := io.CopyN(io.Discard, in, size); err != nil {
				return errBroken
			}
			from = zeros{}
		}
		if _, err := out.Write(head); err != nil {
			return err
		}
		if _, err := io.CopyN(out, from, size); err != nil {
			return errBroken
		}
	}
}

type zeros struct{}

func (zeros) Read(b []byte) (int, error) {
	clear(b)
	return len(b), nil
}

// cleanPNG drops texts, times and metadata.
func cleanPNG(in *bufio.Reader, out *bufio.Writer) error {
	if _, err := io.CopyN(out, in, 8); err != nil {
		return err
	}
	for {
		head, err := in.Peek(8)
		if err != nil {
			return errBroken
		}
		to := io.Writer(out)
		name := string(head[4:])
		switch name {
		case "eXIf", "tEXt", "zTXt", "iTXt", "tIME":
			to = io.Discard
		}
		if _, err := io.CopyN(to, in, int64(binary.BigEndian.Uint32(head))+12); err != nil {
			return errBroken
		}
		if name == "IEND" {
			_, err := io.Copy(io.Discard, in)
			return err
		}
	}
}
