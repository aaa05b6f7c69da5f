package chat

import "fmt"

// SizeText formats a size with three significant digits, such as "177 kB". Both the window and the terminal
// use it.
func SizeText(bytes int64) string {
	size, unit := float64(bytes), "bytes"
	for _, larger := range []string{"kB", "MB", "GB", "TB"} {
		if size < 999.5 { // anything larger would round to 1000
			break
		}
		size, unit = size/1000, larger
	}
	return fmt.Sprintf("%.3g %s", size, unit)
}
