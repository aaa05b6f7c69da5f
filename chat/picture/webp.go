package picture

import (
	"bytes"
	"encoding/binary"

	_ "golang.org/x/image/webp" // for image.Decode
)

const fileHead, chunkHead = 12, 8 // header sizes in bytes

// webpChunk returns the first chunk with the given name, including its header. It returns nil if there is
// none or file is not a WebP.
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
