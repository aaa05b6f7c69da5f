package picture

import (
	"bytes"
	"encoding/binary"
	"slices"

	_ "golang.org/x/image/webp" // for image.Decode
)

// plainWebP returns a WebP with nothing but its lossy frame, nil if it has none, and other files as they are.
// The head of a WebP may lie about the size of the frame, and the tables of a small lossless part can take gigabytes.
func plainWebP(file []byte) []byte {
	const fileHead, chunkHead = 12, 8 // bytes
	if !bytes.HasPrefix(file, []byte("RIFF")) {
		return file
	}
	for at := int64(fileHead); at+chunkHead <= int64(len(file)); {
		size := binary.LittleEndian.Uint32(file[at+4:])
		end := at + chunkHead + int64(size) + int64(size%2)
		if string(file[at:at+4]) == "VP8 " && end <= int64(len(file)) {
			return slices.Concat(binary.LittleEndian.AppendUint32([]byte("RIFF"), fileHead+size+size%2), []byte("WEBP"), file[at:end])
		}
		at = end
	}
	return nil
}
