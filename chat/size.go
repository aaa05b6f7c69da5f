package chat

import "fmt"

// SizeText says how large a file is, with three digits: "177 kB". The window and the terminal say it alike.
func SizeText(bytes int64) string {
	size, unit := float64(bytes), "bytes"
	for _, larger := range []string{"kB", "MB", "GB", "TB"} {
		if size < 999.5 { // more is rounded to four digits
			break
		}
		size, unit = size/1000, larger
	}
	return fmt.Sprintf("%.3g %s", size, unit)
}
