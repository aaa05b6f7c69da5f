package p2p

import (
	"errors"
	"testing"

	"tertulia/p2p/wire"
)

func TestFileProgressIsReportedBeforePieceIsComplete(t *testing.T) {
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

func TestFilePieceBuffersAreNotReusedAfterCallback(t *testing.T) {
	a, b := pair(t)
	put(a.scribe, &a.scribe.file, func(_ wire.FileRequest, send func(wire.Frame) error) error {
		return errors.Join(send(&wire.FilePiece{Data: []byte("the first")}), send(&wire.FilePiece{Index: 1, Data: []byte("second")}))
	})
	var kept [2][]byte
	err := b.File(t.Context(), a.Self(), wire.FileRequest{Count: 2}, func(i int, data []byte) error { kept[i] = data; return nil })
	if err != nil || string(kept[0]) != "the first" || string(kept[1]) != "second" {
		t.Errorf("kept %q, %v", kept, err)
	}
}
