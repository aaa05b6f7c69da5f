package userinput

import (
	"math"
	"regexp"
	"strings"
	"unicode"

	"tertulia/chat"
)

const maxSize = 1e15 // bytes

var sizeUnits = expandAliases(map[string]float64{
	"b byte bytes":                       1,
	"k kb kilobyte kilobytes":            1e3,
	"m mb mega megas megabyte megabytes": 1e6,
	"g gb giga gigas gigabyte gigabytes": 1e9,
	"t tb tera teras terabyte terabytes": 1e12,
	"ki kib":                             1 << 10,
	"mi mib":                             1 << 20,
	"gi gib":                             1 << 30,
	"ti tib":                             1 << 40,
})

// roundThousands matches numbers such as 5.000 and 1.500, in which the dot is likely a thousands separator.
var roundThousands = regexp.MustCompile(`^[1-9]\d{0,2}\.\d00 ?$`)

// Size parses a byte size with a unit, such as "5G", "1,5 GB" or "500MiB". "none" means 0.
func Size(text string) (int64, error) {
	s := collapseSpaces(text)
	if strings.EqualFold(s, "none") {
		return 0, nil
	}
	digits := strings.TrimRightFunc(s, unicode.IsLetter)
	unit := s[len(digits):]
	n, grouped, ok := parseNumber(strings.TrimSpace(digits))
	bytes := n * sizeUnits[strings.ToLower(unit)]
	if roundThousands.MatchString(digits) && bytes*1000 <= maxSize {
		grouped = math.Round(n * 1000)
	}
	inRange := bytes >= 1 && bytes <= maxSize // false for NaN and for an unknown unit
	switch {
	case !ok || !inRange:
		return 0, chat.Errorf(chat.CodeInvalid,
			"%q is not a valid size.", text).WithHint("Enter a size such as 500kB, 50MB or 2GB, or none.")
	case grouped != 0:
		return 0, ambiguousNumber(text, n, grouped, unit)
	}
	return int64(bytes), nil
}
