package use

import (
	"fmt"
	"io"
	"strings"

	"rsc.io/qr"
)

const quietZone = 4 // modules around a QR code, ISO/IEC 18004

// halfBlocks has the character for two modules above each other: bit 0 is the upper one, and a set bit is black.
var halfBlocks = [4]string{" ", "▀", "▄", "█"}

// writeQR draws text as a QR code. With colours it is black on white in every theme of a terminal.
// Without them the characters are the black modules, as on paper.
func writeQR(w io.Writer, text string, colours bool) error {
	code, err := qr.Encode(text, qr.L)
	if err != nil {
		return fmt.Errorf("make a QR code: %w", err)
	}
	begin, end := "", "\n"
	if colours {
		begin, end = "\x1b[38;5;16;48;5;231m", "\x1b[0m\n" // themes change only the first 16 colours
	}
	var b strings.Builder
	for y := -quietZone; y < code.Size+quietZone; y += 2 {
		b.WriteString(begin)
		for x := -quietZone; x < code.Size+quietZone; x++ {
			block := 0
			for half := range 2 {
				if code.Black(x, y+half) { // false outside the code
					block |= 1 << half
				}
			}
			b.WriteString(halfBlocks[block])
		}
		b.WriteString(end)
	}
	_, err = io.WriteString(w, b.String())
	return err
}
