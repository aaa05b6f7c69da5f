package chatexport

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"tertulia/chat"
	"tertulia/internal/locale/zone"
)

// Order is the order of day, month and year in a date.
type Order string

// The orders.
const (
	DayFirst   Order = "dmy"
	MonthFirst Order = "mdy"
	YearFirst  Order = "ymd"
)

// Orders returns all date orders, most common first.
func Orders() []Order { return []Order{DayFirst, MonthFirst, YearFirst} }

// DateAmbiguity is a sample date from an export whose dates are all valid in two different orders.
type DateAmbiguity struct {
	Written  string     // the date as it appears in the export
	Readings [2]Reading // the first is the default
}

// Reading is the interpretation of a date in one order.
type Reading struct {
	Order Order
	Day   time.Time
}

// stamp is the timestamp at the start of a WhatsApp message. Its format depends on the phone's locale.
type stamp struct {
	style style

	written  string // original text of the date
	date     [3]int // the numbers of the date, in the order in which they are written
	likely   Order  // order suggested by the format
	fullYear bool   // the year has four digits

	hour   int // on the 24-hour clock; -1 if it is out of range or has an unknown AM/PM word
	minute int
	second int

	likeLog bool // the time has seconds followed by a dash, which is typical of log files and not of phones
}

// style holds the format details shared by all timestamps from one phone. A line in another style was pasted
// into a message, or belongs to another export appended to the file.
type style struct {
	timeFirst  bool   // the time precedes the date
	monthName  bool   // the month is written as a word
	separator  string // between the first two numbers of the date
	terminator string // after the timestamp: "-", "]" or ":"
}

// Patterns for the parts of a timestamp. Words around the numbers are looked up in dayParts.
//
// datePattern has five groups: the whole date, the first number, the separator, and the other two numbers.
// clockPattern has three: hour, minute and optional second. The other patterns have one group each.
const (
	datePattern    = `((\p{Nd}{1,4})\p{Cf}*([./年-])[ \p{Cf}]*(\p{Nd}{1,2})\p{Cf}*[./月-][ \p{Cf}]*(\p{Nd}{1,4}))日?`
	clockPattern   = `(\p{Nd}{1,2})(?:[:.]| ?h ?)(\p{Nd}\p{Nd})(?:(?:[:.]| min )(\p{Nd}\p{Nd}))?`
	wordsPattern   = `((?:[^\p{Nd}\]:–-]|-\pL)*)`
	betweenPattern = `((?:[^\p{Nd}\]:–-]|-\pL)+)`
	endPattern     = `(\]\p{Zs}?|[–:-]\p{Zs})`

	maxStampBytes = 100
)

var (
	dateThenClock = stampRegexp(datePattern, clockPattern)
	clockThenDate = stampRegexp(clockPattern, datePattern)
)

func stampRegexp(first, second string) *regexp.Regexp {
	return regexp.MustCompile(`^[\p{Cf}\[]*` + first + betweenPattern + second + wordsPattern + endPattern)
}

// dayPart is the period of the day indicated by a word such as "AM" or "PM".
type dayPart int

const (
	unknownPart dayPart = iota
	wholeDay            // 24-hour clock
	morning
	afternoon
	noon  // 11 a.m. to 4 p.m.
	night // 6 p.m. to 5 a.m.
)

// dayParts maps the words found in timestamps to periods. Keys are lowercase, without punctuation or spaces.
var dayParts = func() map[string]dayPart {
	parts := map[string]dayPart{"": wholeDay}
	for part, words := range map[dayPart]string{
		wholeDay: "at à às alle um om uhr klo kl h hs s г р ч น be พศ",
		morning: "am 上午 早上 清晨 凌晨 午前 오전 ص πμ öö sa pg vorm morgens vormittags " +
			"inthemorning damanhã damadrugada delamañana delamadrugada fm dop ap सुबह पूर्वाह्न " +
			"vm pd чam de rn ກ່ອນທ່ຽງ priekšp priešpiet претпл дп to ጥዋት sf",
		afternoon: "pm 下午 傍晚 午後 오후 م μμ ös ch ptg nachm nachmittags abends " +
			"intheafternoon intheevening datarde delatarde em odp ip du शाम अपराह्न " +
			"nm md чpm in ຫຼັງທ່ຽງ pēcp popiet попл pop пп tk ከሰዓት ym",
		noon:  "中午 noon mittags meiodia delmediodía दोपहर",
		night: "晚上 午夜 半夜 midnight nachts atnight danoite meianoite delanoche रात",
	} {
		for word := range strings.FieldsSeq(words) {
			parts[word] = part
		}
	}
	return parts
}()

// letters removes everything but letters and combining marks from words.
func letters(words string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsLetter(r) && !unicode.IsMark(r) {
			return -1
		}
		return r
	}, words)
}

// hour converts h to the 24-hour clock, or returns -1 if that is not possible.
func (p dayPart) hour(h int) int {
	if p == unknownPart || h > 23 {
		return -1
	}
	if p == wholeDay || h > 12 {
		return h
	}
	if p.isPM(h) {
		return h%12 + 12
	}
	return h % 12
}

// isPM reports whether the hour h of the 12-hour clock is at or after noon when it is written with p.
func (p dayPart) isPM(h int) bool {
	if p == noon {
		return h != 11
	}
	if p == night {
		return h%12 > 5
	}
	return p == afternoon
}

// dayPartOf returns the period that the words of a timestamp indicate. between stands between the date and the
// time, and after follows both. The period is unknown if either word is.
func dayPartOf(between, after string) dayPart {
	first := dayParts[strings.ToLower(between)]
	second := dayParts[strings.ToLower(after)]
	if first == wholeDay || second == unknownPart {
		return second
	}
	return first
}

// cutStamp returns the stamp that begins a line, and the rest of the line.
func cutStamp(line string) (s stamp, rest string, found bool) {
	s, rest, found = cutNumericStamp(line)
	if found {
		return s, rest, true
	}
	head := line[:min(len(line), maxStampBytes)]
	numeric, monthName := withNumericDate(head)
	if numeric == head {
		return stamp{}, line, false
	}
	s, rest, found = cutNumericStamp(numeric + line[len(head):])
	if !found {
		return stamp{}, line, false
	}
	s.style.monthName = monthName
	return s, rest, true
}

// cutNumericStamp is cutStamp for dates of three numbers.
func cutNumericStamp(line string) (s stamp, rest string, found bool) {
	head := line[:min(len(line), maxStampBytes)]
	var date, clock []string // the groups of datePattern and of clockPattern
	var between string
	m := dateThenClock.FindStringSubmatch(head)
	if m != nil {
		date, between, clock = m[1:6], m[6], m[7:10]
	} else {
		m = clockThenDate.FindStringSubmatch(head)
		if m == nil {
			return s, line, false
		}
		clock, between, date = m[1:4], m[4], m[5:10]
		s.style.timeFirst = true
	}
	between = letters(between)
	after := letters(m[10])
	words := between + after

	s.style.separator = date[2]
	s.style.terminator = strings.Replace(strings.TrimSpace(m[11]), "–", "-", 1)

	s.written = date[0]
	s.date = [3]int{parseDigits(date[1]), parseDigits(date[3]), parseDigits(date[4])}
	s.likely = likelyOrder(s.style.separator, words)
	s.fullYear = max(s.date[0], s.date[2]) > 99

	s.hour = dayPartOf(between, after).hour(parseDigits(clock[0]))
	s.minute = parseDigits(clock[1])
	s.second = parseDigits(clock[2])

	hasSeconds := clock[2] != ""
	s.likeLog = hasSeconds && words == "" && s.style.terminator == "-"
	return s, line[len(m[0]):], true
}

// likelyOrder returns the date order of the countries that write this date separator and these words in a timestamp.
func likelyOrder(separator, words string) Order {
	isAmerican := (words == "AM" || words == "PM") && separator == "/"
	isEastAsian := slices.Contains([]string{"오전", "오후", "午前", "午後"}, words) || separator == "年"
	switch {
	case isAmerican:
		return MonthFirst
	case isEastAsian:
		return YearFirst
	}
	return DayFirst
}

// parseDigits parses decimal digits in any script. It relies on Unicode encoding digits in contiguous blocks from
// 0 to 9.
func parseDigits(digits string) (n int) {
	for _, r := range digits {
		zero := r
		for unicode.IsDigit(zero - 1) {
			zero--
		}
		n = n*10 + int(r-zero)%10
	}
	return n
}

// wall returns the phone's wall-clock time, represented in UTC. It returns the zero time if s is invalid in
// the given order.
func (s *stamp) wall(order Order) time.Time {
	day, month, year := s.date[0], s.date[1], s.date[2]
	switch order {
	case MonthFirst:
		day, month = month, day
	case YearFirst:
		day, year = year, day
	case DayFirst:
	}
	year = gregorianYear(year)
	t := time.Date(year, time.Month(month), day, s.hour, s.minute, s.second, 0, time.UTC)

	plausibleYear := year >= firstYear && year <= lastYear
	dateExists := t.Day() == day && int(t.Month()) == month // time.Date turns February 31 into a day of March
	validClock := s.hour >= 0 && s.minute <= 59 && s.second <= 59
	if !plausibleYear || !dateExists || !validClock {
		return time.Time{}
	}
	return t
}

// The range of plausible years in an export.
const (
	firstYear = 2009 // WhatsApp's launch
	lastYear  = 2200
)

// gregorianYear expands a year of two digits, and converts a year of the Thai calendar. A year counts as Thai if
// WhatsApp existed in that Thai year: from 2552, or from 52 with two digits.
func gregorianYear(year int) int {
	const (
		thaiOffset    = 543 // years by which the Thai calendar is ahead
		firstThaiYear = firstYear + thaiOffset
	)
	switch {
	case year < firstThaiYear%100:
		return 2000 + year
	case year < 100:
		return 2500 + year - thaiOffset
	case year >= firstThaiYear:
		return year - thaiOffset
	}
	return year
}

// local reinterprets the date and time of wall in the local time zone.
func local(wall time.Time) time.Time {
	return time.Date(wall.Year(), wall.Month(), wall.Day(), wall.Hour(), wall.Minute(), wall.Second(), 0, zone.Here())
}

// orderDetector detects the date order of an export from its timestamps.
type orderDetector struct {
	first, last    stamp
	swappable      *stamp   // first date that is valid but different with day and month swapped
	onlyLastVaries bool     // the dates vary, but only in their last number
	tallies        [3]tally // indexed like the result of Orders
}

// tally measures how well the dates fit one order.
type tally struct {
	order    Order
	invalid  int       // number of invalid dates
	backward int       // number of times the date went backwards
	day      time.Time // the most recent valid date, in file order
	example  string    // first invalid date
	line     int       // line number of example
}

// add records the next timestamp. It returns false if s is invalid in every order.
func (v *orderDetector) add(s *stamp, line int) (valid bool) {
	var walls [3]time.Time // indexed like v.tallies
	for i, order := range Orders() {
		walls[i] = s.wall(order)
		v.tallies[i].order = order
	}
	if walls == [3]time.Time{} {
		return false
	}
	if v.first.written == "" {
		v.first, v.last = *s, *s
	}
	if s.date != v.last.date {
		heldSoFar := v.onlyLastVaries || v.last.date == v.first.date
		samePrefix := [2]int(s.date[:2]) == [2]int(v.first.date[:2])
		v.onlyLastVaries = heldSoFar && samePrefix
	}
	v.last = *s

	dayFirst, monthFirst := walls[0], walls[1]
	bothValid := !dayFirst.IsZero() && !monthFirst.IsZero()
	if v.swappable == nil && bothValid && !dayFirst.Equal(monthFirst) {
		v.swappable = new(*s)
	}
	for i, wall := range walls {
		v.tallies[i].add(wall, s.written, line)
	}
	return true
}

// add counts one date. wall is its time in the order of t, or zero if it is invalid in that order.
func (t *tally) add(wall time.Time, written string, line int) {
	if wall.IsZero() {
		t.invalid++
		if t.invalid == 1 {
			t.example = written
			t.line = line
		}
		return
	}
	day := wall.Truncate(24 * time.Hour)
	if day.Before(t.day) {
		t.backward++
	}
	t.day = day
}

// compare returns a negative number if the dates fit t better than other, a positive one if they fit it worse, and
// 0 for a tie.
func (t *tally) compare(other tally) int {
	return cmp.Or(cmp.Compare(t.invalid, other.invalid), cmp.Compare(t.backward, other.backward))
}

// result returns the order with the fewest invalid dates and, among those, the fewest backward steps.
//
// Almost any date with a two-digit year is also valid as YearFirst. That order is chosen only if it fits
// better, if the format suggests it, or if the alternative would put messages in the future or all on the
// same day of different years. It is offered as the second reading if it does not make the chat span longer,
// as in a one-day chat.
func (v *orderDetector) result(now time.Time) (Order, *DateAmbiguity) {
	best, second := v.rankDayAndMonthFirst()
	yearFirst := v.tallies[2]
	endsInFuture := func(t tally) bool { return t.day.After(now.Add(maxJump)) }
	span := func(t tally) time.Duration { return v.last.wall(t.order).Sub(v.first.wall(t.order)) }

	yearFirstWins := yearFirst.compare(best) < 0
	yearFirstTies := yearFirst.compare(best) == 0
	avoidsFuture := endsInFuture(best) && !endsInFuture(yearFirst)
	isAlternative := !endsInFuture(yearFirst) && !yearFirst.day.Equal(best.day) && span(yearFirst) <= span(best)
	switch {
	case yearFirstWins, yearFirstTies && v.first.likely == YearFirst:
		return YearFirst, nil
	case yearFirstTies && (v.onlyLastVaries || avoidsFuture):
		return YearFirst, newAmbiguity(&v.last, YearFirst, best.order)
	case best.compare(second) == 0 && v.swappable != nil:
		return best.order, newAmbiguity(v.swappable, best.order, second.order)
	case yearFirstTies && isAlternative:
		return best.order, newAmbiguity(&v.last, best.order, YearFirst)
	}
	return best.order, nil
}

// rankDayAndMonthFirst returns the tallies of DayFirst and MonthFirst, with the better fit first. The format of the
// first timestamp breaks a tie.
func (v *orderDetector) rankDayAndMonthFirst() (best, second tally) {
	dayFirst, monthFirst := v.tallies[0], v.tallies[1]
	monthFirstWins := monthFirst.compare(dayFirst) < 0
	tied := monthFirst.compare(dayFirst) == 0
	if monthFirstWins || (tied && v.first.likely == MonthFirst) {
		return monthFirst, dayFirst
	}
	return dayFirst, monthFirst
}

func newAmbiguity(s *stamp, likely, other Order) *DateAmbiguity {
	return &DateAmbiguity{
		Written: s.written,
		Readings: [2]Reading{
			{Order: likely, Day: local(s.wall(likely))},
			{Order: other, Day: local(s.wall(other))},
		},
	}
}

// fewestInvalid returns the number of invalid dates in the best order. It is positive for a file that mixes
// orders.
func (v *orderDetector) fewestInvalid() int {
	return min(v.tallies[0].invalid, v.tallies[1].invalid, v.tallies[2].invalid)
}

// checkOrder returns an error if order makes more dates invalid than the best order does.
func (v *orderDetector) checkOrder(order Order) error {
	for _, t := range v.tallies {
		if t.order == order && t.invalid > v.fewestInvalid() {
			return chat.Errorf(chat.CodeInvalid, "Line %d has the date %s, which is not valid in the date order %s.",
				t.line, t.example, string(order)).WithHint("Omit --date-order.")
		}
	}
	return nil
}
