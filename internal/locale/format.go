package locale

import (
	"strconv"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/markup"
)

// maxNamed is how many persons a sentence names; it counts the others.
const maxNamed = 3

// Enough names those whom a room waits for, and says how many of them have to return.
func (l Language) Enough(w *chat.Waiting) (names string, some int) {
	all := len(w.Members)
	switch {
	case w.Enough == 1 && all > 1: // any of them
		last := min(all, maxNamed) - 1
		before := markup.VisibleLine(strings.Join(w.Members[:last], ", "))
		return l.Tr(phrase.EitherName, Args{"Names": before, "Last": markup.VisibleLine(w.Members[last])}), 1
	case w.Enough > 1 && w.Enough < all:
		return l.Tr(phrase.SomeOfAll, Args{"Some": l.Number(uint64(w.Enough)), "All": l.Names(w.Members)}), w.Enough
	}
	return l.Names(w.Members), all
}

// Names joins names as a sentence does, and counts what is too many to name.
func (l Language) Names(names []string) string {
	named := names
	if len(names) > maxNamed+1 { // "1 more" is no shorter than a name
		named = names[:maxNamed]
	}
	shown := make([]string, 0, len(named))
	for _, name := range named {
		shown = append(shown, markup.VisibleLine(name))
	}
	if more := len(names) - len(shown); more > 0 {
		return l.Tr(phrase.MoreNames, Args{"Names": strings.Join(shown, ", "), "Count": l.Number(uint64(more))})
	}
	if len(shown) < 2 {
		return strings.Join(shown, "")
	}
	last := len(shown) - 1
	return l.Tr(phrase.LastName, Args{"Names": strings.Join(shown[:last], ", "), "Last": shown[last]})
}

// Expiry says until when an invite is valid.
func (l Language) Expiry(t, now time.Time) string {
	if t.IsZero() {
		return l.Tr(phrase.Always)
	}
	return l.Tr(phrase.Expires, Args{"When": l.Time(t, now)})
}

// Members counts the members of a room.
func (l Language) Members(n int) string {
	return l.Plural(phrase.PluralMembers, n, Args{"Count": l.Number(uint64(n))})
}

// NewMessages counts unread messages.
func (l Language) NewMessages(n int) string {
	return l.Plural(phrase.PluralNew, n, Args{"Count": l.Unread(n)})
}

// Unread writes a number of unread messages, which is not counted to its end.
func (l Language) Unread(n int) string {
	if n >= chat.MaxUnread {
		return l.Number(chat.MaxUnread-1) + "+"
	}
	return l.Number(uint64(n))
}

// Typing says how many people are writing.
func (l Language) Typing(n int) string {
	return l.Plural(phrase.PluralTyping, n, Args{"Count": l.Number(uint64(n))})
}

// BytesLeft says how much text still fits.
func (l Language) BytesLeft(bytes int) string {
	return l.Plural(phrase.PluralLeft, bytes, Args{"Count": l.Number(uint64(bytes))})
}

// Merge describes a separation that ended. A time has its date unless it is on the given day.
func (l Language) Merge(m *chat.Merge, day string, now time.Time) string {
	from, to := zone.Local(m.From), zone.Local(m.To)
	begin, end := Clock(from), Clock(to)
	if DayOf(from) != day {
		begin = l.Day(from, now) + ", " + begin
	}
	if DayOf(to) != DayOf(from) {
		end = l.Day(to, now) + ", " + end
	}
	if DayOf(to) != DayOf(from) || Clock(to) != Clock(from) {
		begin += "–" + end
	}
	return l.Plural(phrase.PluralMerge, m.Count, Args{"When": begin, "Count": l.Number(uint64(max(m.Count, 0)))})
}

// Number writes n with a mark between thousands.
func (l Language) Number(n uint64) string {
	s := strconv.FormatUint(n, 10)
	if len(s) <= 3 {
		return s
	}
	mark := l.Tr(phrase.Thousands)
	for i := len(s) - 3; i > 0; i -= 3 {
		s = s[:i] + mark + s[i:]
	}
	return s
}

// Size writes the size of a text, in whole kilobytes.
func (l Language) Size(bytes int) string { return l.Number(uint64((bytes+1023)/1024)) + " KB" }

// FileSize writes the size of a file.
func (l Language) FileSize(bytes int64) string {
	return strings.Replace(chat.SizeText(bytes), ".", l.Tr(phrase.Decimal), 1)
}

// Clock writes the hour and the minute of t.
func Clock(t time.Time) string {
	hour, minute, _ := t.Clock()
	return string([]byte{'0' + byte(hour/10), '0' + byte(hour%10), ':', '0' + byte(minute/10), '0' + byte(minute%10)})
}

// Day names the day of t as seen from now.
func (l Language) Day(t, now time.Time) string {
	switch DayOf(t) {
	case DayOf(now):
		return l.Tr(phrase.Today)
	case DayOf(zone.Local(now).AddDate(0, 0, -1)):
		return l.Tr(phrase.Yesterday)
	}
	return l.Date(t, now)
}

// Time is a moment to be kept or missed: the clock today, else with its day.
func (l Language) Time(t, now time.Time) string {
	if DayOf(t) == DayOf(now) {
		return Clock(zone.Local(t))
	}
	return l.Date(zone.Local(t), now) + ", " + Clock(zone.Local(t))
}

// Date names the day of t, with its year unless that is the year of now.
func (l Language) Date(t, now time.Time) string {
	parts := Args{"Weekday": l.Tr(t.Weekday().String()), "Day": t.Day(), "Month": l.Tr(t.Month().String()), "Year": t.Year()}
	if t.Year() != zone.Local(now).Year() {
		return l.Tr(phrase.DayOfYear, parts)
	}
	return l.Tr(phrase.Day, parts)
}

// FullTime is a moment in full, to the second.
func (l Language) FullTime(t time.Time) string {
	return l.Date(zone.Local(t), time.Time{}) + ", " + zone.Local(t).Format("15:04:05")
}

// Moment is short: the clock today, the weekday within a week, else the date.
func (l Language) Moment(t, now time.Time) string {
	switch {
	case t.IsZero():
		return ""
	case DayOf(t) == DayOf(now):
		return Clock(t)
	case t.After(now.AddDate(0, 0, -6)) && t.Before(now):
		return string([]rune(l.Tr(t.Weekday().String()))[:3])
	}
	return t.Format("02/01/06")
}

// Absence says when somebody who is offline was last seen, if that is known.
func (l Language) Absence(seen, now time.Time) string {
	if seen.IsZero() {
		return l.Tr(phrase.Away)
	}
	return l.Tr(phrase.LastSeen, Args{"When": l.Moment(zone.Local(seen), now)})
}

// SameDay reports whether two times are of the same local calendar day.
func SameDay(a, b time.Time) bool {
	a, b = zone.Local(a), zone.Local(b)
	return a.YearDay() == b.YearDay() && a.Year() == b.Year()
}

// DayOf is the local calendar day of t, as a key that sorts.
func DayOf(t time.Time) string { return zone.Local(t).Format("2006-01-02") }

// Days counts days.
func (l Language) Days(n int) string {
	return l.Plural(phrase.PluralDays, n, Args{"Count": l.Number(uint64(n))})
}
