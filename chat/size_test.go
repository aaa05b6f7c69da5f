package chat

import "testing"

func TestSizeTextRoundsToThreeSignificantDigits(t *testing.T) {
	for bytes, want := range map[int64]string{0: "0 bytes", 177_000: "177 kB", 999_600: "1 MB", 1 << 30: "1.07 GB"} {
		if got := SizeText(bytes); got != want {
			t.Errorf("%d bytes are %q, want %q", bytes, got, want)
		}
	}
}
