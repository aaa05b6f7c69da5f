package chatexport

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// months maps lowercase short and long month names to their numbers. The names are from CLDR, for English,
// Portuguese, Spanish, German, French, Italian, Dutch, Indonesian, Turkish and Russian.
var months = func() map[string]int {
	numbers := map[string]int{}
	for i, names := range []string{
		"jan january janeiro ene enero januar janv janvier gen gennaio januari oca ocak янв января",
		"feb february fev fevereiro febrero februar févr février febbraio februari şub şubat февр февраля",
		"mar march março marzo märz mars mrt maart maret mart мар марта",
		"apr april abr abril avr avril aprile nis nisan апр апреля",
		"may mai maio mayo mag maggio mei mayıs мая",
		"jun june junho junio juni juin giu giugno haz haziran июн июня",
		"jul july julho julio juli juil juillet lug luglio tem temmuz июл июля",
		"aug august ago agosto août augustus agu agustus ağu ağustos авг августа",
		"sep september set setembro sept septiembre septembre settembre eyl eylül сент сентября",
		"oct october out outubro octubre okt oktober octobre ott ottobre eki ekim окт октября",
		"nov november novembro noviembre novembre kas kasım нояб ноября",
		"dec december dez dezembro dic diciembre dezember déc décembre dicembre des desember ara aralık дек декабря",
	} {
		for name := range strings.FieldsSeq(names) {
			numbers[name] = i + 1
		}
	}
	return numbers
}()

// eras maps each Japanese era to the offset that converts its years to Gregorian years.
var eras = map[string]int{"H": 1988, "平成": 1988, "R": 2018, "令和": 2018}

var (
	dayThenMonth = regexp.MustCompile(`\b(\d{1,2})\.?[ /-](?:de )?(\pL+)\.?,?[ /-](?:de )?(\d{4}|\d\d)([^\d:]|$)`)
	monthThenDay = regexp.MustCompile(`(\pL+)\.? (\d{1,2}),? (\d{4})\b`)
	eraYear      = regexp.MustCompile(`(H|R|平成|令和) ?(\d{1,2}|元)`)
)

// withNumericDate rewrites the first date of text that has the name of a month, or a year of the Japanese calendar,
// as three Gregorian numbers. It returns text unchanged if there is no such date.
func withNumericDate(text string) (numeric string, monthName bool) {
	if !strings.ContainsAny(text, "0123456789") { // fast path for most lines
		return text, false
	}
	if m := dayThenMonth.FindStringSubmatch(text); m != nil {
		day, name, year, after := m[1], m[2], m[3], m[4]
		if date, ok := numericDate(year, name, day); ok {
			return strings.Replace(text, m[0], date+after, 1), true
		}
	}
	if m := monthThenDay.FindStringSubmatch(text); m != nil {
		name, day, year := m[1], m[2], m[3]
		if date, ok := numericDate(year, name, day); ok {
			return strings.Replace(text, m[0], date, 1), true
		}
	}
	if m := eraYear.FindStringSubmatch(text); m != nil {
		yearOfEra := parseDigits(strings.Replace(m[2], "元", "1", 1)) // 元 is the first year of an era
		year := eras[m[1]] + yearOfEra
		return strings.Replace(text, m[0], strconv.Itoa(year), 1), false
	}
	return text, false
}

// numericDate returns a date in the form year-month-day. ok is false if monthName is not the name of a month.
func numericDate(year, monthName, day string) (date string, ok bool) {
	month, ok := months[strings.ToLower(monthName)]
	if !ok {
		return "", false
	}
	if len(year) == 2 {
		year = "20" + year
	}
	return fmt.Sprintf("%s-%d-%s", year, month, day), true
}
