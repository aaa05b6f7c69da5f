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
	style    style
	written  string // original text of the date
	date     [3]int
	clock    [3]int // hour, minute, second; hour is -1 for an unknown AM/PM word
	likely   Order  // order suggested by the format
	fullYear bool   // the year has four digits
	logged   bool   // seconds followed by a dash: typical of logs, not of phones
}

// style holds the format details shared by all timestamps from one phone. A line in another style was pasted
// into a message, or belongs to another export appended to the file.
type style struct {
	timeFirst    bool
	monthName    bool
	between, end string // date separator, and terminator of the timestamp
}

// Patterns for the parts of a timestamp. Words around the numbers are looked up in dayParts.
const (
	datePattern    = `((\p{Nd}{1,4})\p{Cf}*([./年-])[ \p{Cf}]*(\p{Nd}{1,2})\p{Cf}*[./月-][ \p{Cf}]*(\p{Nd}{1,4}))日?`
	clockPattern   = `(\p{Nd}{1,2})(?:[:.]| ?h ?)(\p{Nd}\p{Nd})(?:(?:[:.]| min )(\p{Nd}\p{Nd}))?`
	wordsPattern   = `((?:[^\p{Nd}\]:–-]|-\pL)*)`
	betweenPattern = `((?:[^\p{Nd}\]:–-]|-\pL)+)`
	endPattern     = `(\]\p{Zs}?|[–:-]\p{Zs})`

	maxStampBytes = 100
)

var (
	dateThenClock = regexp.MustCompile(`^[\p{Cf}\[]*` + datePattern + betweenPattern + clockPattern + wordsPattern + endPattern)
	clockThenDate = regexp.MustCompile(`^[\p{Cf}\[]*` + clockPattern + betweenPattern + datePattern + wordsPattern + endPattern)
)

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
		morning: "am 上午 早上 清晨 凌晨 午前 오전 ص πμ öö sa pg vorm morgens vormittags inthemorning damanhã damadrugada delamañana delamadrugada fm dop ap सुबह पूर्वाह्न " +
			"vm pd чam de rn ກ່ອນທ່ຽງ priekšp priešpiet претпл дп to ጥዋት sf",
		afternoon: "pm 下午 傍晚 午後 오후 م μμ ös ch ptg nachm nachmittags abends intheafternoon intheevening datarde delatarde em odp ip du शाम अपराह्न " +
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
	switch {
	case p == unknownPart || h > 23:
		return -1
	case p == wholeDay || h > 12:
		return h
	case p == afternoon, p == noon && h != 11, p == night && h%12 > 5:
		return h%12 + 12
	}
	return h % 12
}

// cutStamp returns the stamp that begins a line, and the rest of the line.
func cutStamp(line string) (s stamp, rest string, found bool) {
	s, rest, found = cutNumericStamp(line)
	if found {
		return s, rest, true
	}
	begin := line[:min(len(line), maxStampBytes)]
	if numeric, monthName := inNumbers(begin); numeric != begin {
		s, rest, found = cutNumericStamp(numeric + line[len(begin):])
		if found {
			s.style.monthName = monthName
			return s, rest, true
		}
	}
	return stamp{}, line, false
}

// cutNumericStamp is cutStamp for dates of three numbers.
func cutNumericStamp(line string) (s stamp, rest string, found bool) {
	begin := line[:min(len(line), maxStampBytes)]
	var date, clock []string
	var between, after string
	m := dateThenClock.FindStringSubmatch(begin)
	if m != nil {
		date, clock, between, after = m[1:6], m[7:10], letters(m[6]), letters(m[10])
	} else if m = clockThenDate.FindStringSubmatch(begin); m != nil {
		date, clock, between, after, s.style.timeFirst = m[5:10], m[1:4], letters(m[4]), letters(m[10]), true
	} else {
		return s, line, false
	}
	s.style.between, s.style.end = date[2], strings.Replace(strings.TrimSpace(m[11]), "–", "-", 1)
	s.written, s.date = date[0], [3]int{number(date[1]), number(date[3]), number(date[4])}
	s.fullYear = max(s.date[0], s.date[2]) > 99
	words, part := between+after, dayParts[strings.ToLower(between)]
	if second := dayParts[strings.ToLower(after)]; part == wholeDay || second == unknownPart {
		part = second
	}
	s.clock = [3]int{part.hour(number(clock[0])), number(clock[1]), number(clock[2])}
	s.logged = clock[2] != "" && words == "" && s.style.end == "-"
	switch {
	case (words == "AM" || words == "PM") && s.style.between == "/":
		s.likely = MonthFirst
	case slices.Contains([]string{"오전", "오후", "午前", "午後"}, words) || s.style.between == "年":
		s.likely = YearFirst
	default:
		s.likely = DayFirst
	}
	return s, line[len(m[0]):], true
}

// number parses decimal digits in any script.
func number(digits string) (n int) {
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
	const (
		firstYear   = 2009 // WhatsApp's launch
		buddhistEra = 543  // offset of the Thai calendar, in years
	)
	day, month, year := s.date[0], s.date[1], s.date[2]
	switch order {
	case MonthFirst:
		day, month = month, day
	case YearFirst:
		day, year = year, day
	case DayFirst:
	}
	switch {
	case year < (firstYear+buddhistEra)%100:
		year += 2000
	case year < 100:
		year += 2500 - buddhistEra
	case year >= firstYear+buddhistEra:
		year -= buddhistEra
	}
	t := time.Date(year, time.Month(month), day, s.clock[0], s.clock[1], s.clock[2], 0, time.UTC)
	if year < firstYear || year > 2200 || t.Day() != day || int(t.Month()) != month || s.clock[0] < 0 || s.clock[1] > 59 || s.clock[2] > 59 {
		return time.Time{}
	}
	return t
}

// local reinterprets the date and time of wall in the local time zone.
func local(wall time.Time) time.Time {
	return time.Date(wall.Year(), wall.Month(), wall.Day(), wall.Hour(), wall.Minute(), wall.Second(), 0, zone.Here())
}

// orderDetector detects the date order of an export from its timestamps.
type orderDetector struct {
	first, last stamp
	twoWays     *stamp // first date that is valid but different with day and month swapped
	onlyEnd     bool   // the dates vary, but only in their last number
	tallies     [3]tally
}

// tally measures how well the dates fit one order.
type tally struct {
	order    Order
	invalid  int // number of invalid dates
	backward int // number of times the date went backwards
	day      time.Time
	example  string // first invalid date
	line     int    // line number of example
}

// add records the next timestamp. It returns false if s is invalid in every order.
func (v *orderDetector) add(s *stamp, line int) (taken bool) {
	var walls [3]time.Time
	for i, order := range Orders() {
		walls[i], v.tallies[i].order = s.wall(order), order
	}
	if walls == [3]time.Time{} {
		return false
	}
	if v.first.written == "" {
		v.first, v.last = *s, *s
	}
	if s.date != v.last.date {
		v.onlyEnd = (v.onlyEnd || v.last.date == v.first.date) && [2]int(s.date[:2]) == [2]int(v.first.date[:2])
	}
	v.last = *s
	if v.twoWays == nil && !walls[0].IsZero() && !walls[1].IsZero() && !walls[0].Equal(walls[1]) {
		v.twoWays = new(*s)
	}
	for i, wall := range walls {
		t, day := &v.tallies[i], wall.Truncate(24*time.Hour)
		if wall.IsZero() {
			t.invalid++
			if t.invalid == 1 {
				t.example, t.line = s.written, line
			}
			continue
		}
		if day.Before(t.day) {
			t.backward++
		}
		t.day = day
	}
	return true
}

func (t tally) compare(other tally) int {
	return cmp.Or(cmp.Compare(t.invalid, other.invalid), cmp.Compare(t.backward, other.backward))
}

// result returns the order with the fewest invalid dates and, among those, the fewest backward steps.
//
// Almost any date with a two-digit year is also valid as YearFirst. That order is chosen only if it fits
// better, if the format suggests it, or if the alternative would put messages in the future or all on the
// same day of different years. It is offered as the second reading if it does not make the chat span longer,
// as in a one-day chat.
func (v *orderDetector) result(now time.Time) (Order, *DateAmbiguity) {
	best, second, yearFirst := v.tallies[0], v.tallies[1], v.tallies[2]
	if c := best.compare(second); c > 0 || c == 0 && v.first.likely == MonthFirst {
		best, second = second, best
	}
	ahead := func(t tally) bool { return t.day.After(now.Add(maxJump)) }
	length := func(t tally) time.Duration { return v.last.wall(t.order).Sub(v.first.wall(t.order)) }
	switch c := yearFirst.compare(best); {
	case c < 0, c == 0 && v.first.likely == YearFirst:
		return YearFirst, nil
	case c == 0 && (v.onlyEnd || ahead(best) && !ahead(yearFirst)):
		return YearFirst, newAmbiguity(&v.last, YearFirst, best.order)
	case best.compare(second) == 0 && v.twoWays != nil:
		return best.order, newAmbiguity(v.twoWays, best.order, second.order)
	case c == 0 && !ahead(yearFirst) && !yearFirst.day.Equal(best.day) && length(yearFirst) <= length(best):
		return best.order, newAmbiguity(&v.last, best.order, YearFirst)
	}
	return best.order, nil
}

func newAmbiguity(s *stamp, likely, other Order) *DateAmbiguity {
	return &DateAmbiguity{s.written, [2]Reading{{likely, local(s.wall(likely))}, {other, local(s.wall(other))}}}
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
			return chat.Errorf(chat.CodeInvalid, "Line %d has the date %s, which is none in the order %s.", t.line, t.example, string(order)).
				WithHint("Leave out --date-order.")
		}
	}
	return nil
}
