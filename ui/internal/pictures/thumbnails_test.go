package pictures

import (
	"context"
	"image"
	"image/png"
	"io"
	"testing"
)

type grayNode struct{}

func (grayNode) ReadFile(_ context.Context, _, _ string, w io.Writer) error {
	return png.Encode(w, image.NewGray(image.Rect(0, 0, 8, 8)))
}

func TestReadingAPictureSchedulesTheReleaseOfMemory(t *testing.T) {
	release().Stop()
	if _, err := ReadPicture(t.Context(), grayNode{}, "r", "m", tilePixels); err != nil {
		t.Fatal(err)
	}
	if !release().Stop() {
		t.Error("no release is due")
	}
}
