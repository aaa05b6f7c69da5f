package p2p

import (
	"testing"

	"tertulia/p2p/wire"
)

func TestTheBytesOfAPieceAreToldBeforeItIsWhole(t *testing.T) {
	const size = 200_000
	a, b := pair(t)
	put(a.scribe, &a.scribe.file, func(_ wire.FileRequest, send func(wire.Frame) error) error {
		return send(&wire.FilePiece{Data: make([]byte, size)})
	})
	var reads, bytes int
	came := func(n int) { reads, bytes = reads+1, bytes+n }
	err := b.FileWithProgress(t.Context(), a.Self(), wire.FileRequest{Count: 1}, came, func(int, []byte) error { return nil })
	if err != nil || reads < 2 || bytes < size {
		t.Errorf("%d bytes were told in %d reads, %v", bytes, reads, err)
	}
}
