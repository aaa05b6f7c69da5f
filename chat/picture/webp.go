package picture

import (
	"bytes"
	"encoding/binary"
	"slices"

	_ "golang.org/x/image/webp" // for image.Decode
)

const fileHead, chunkHead = 12, 8 // bytes

// plainWebP returns a WebP with nothing but its lossy frame, nil if it has none, and other files as they are.
// The head of a WebP may lie about the size of the frame, and the tables of a small lossless part can take gigabytes.
func plainWebP(file []byte) []byte {
	if !bytes.HasPrefix(file, []byte("RIFF")) {
		return file
	}
	frame := webpChunk(file, "VP8 ")
	if frame == nil {
		return nil
	}
	return slices.Concat(binary.LittleEndian.AppendUint32([]byte("RIFF"), uint32(len("WEBP")+len(frame))), []byte("WEBP"), frame)
}

// webpChunk returns the first chunk of a name with its head, nil if there is none or the file is no WebP.
func webpChunk(file []byte, name string) []byte {
	for at := int64(fileHead); bytes.HasPrefix(file, []byte("RIFF")) && at+chunkHead <= int64(len(file)); {
		size := binary.LittleEndian.Uint32(file[at+4:])
		end := at + chunkHead + int64(size) + int64(size%2)
		if string(file[at:at+4]) == name && end <= int64(len(file)) {
			return file[at:end]
		}
		at = end
	}
	return nil
}
