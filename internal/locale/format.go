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

// maxNamed is the number of names listed before the rest are summarized as a count.
const maxNamed = 3

// AwaitedNames formats the members that a room is waiting for, and returns how many of them must come online.
func (l Language) AwaitedNames(w *chat.Waiting) (names string, some int) {
	all := len(w.Members)
	switch {
	case w.Enough == 1 && all > 1: // any one of them is enough
		last := min(all, maxNamed) - 1
		before := markup.VisibleLine(strings.Join(w.Members[:last], l.Tr(phrase.ListSeparator)))
		return l.Tr(phrase.EitherName, Args{"Names": before, "Last": markup.VisibleLine(w.Members[last])}), 1
	case w.Enough > 1 && w.Enough < all:
		return l.Tr(phrase.SomeOfAll, Args{"Some": l.Number(uint64(w.Enough)), "All": l.Names(w.Members)}), w.Enough
	}
	return l.Names(w.Members), all
}

// Names formats a list such as "A, B and C". Long lists end in "and N more".
func (l Language) Names(names []string) string {
	if len(names) > maxNamed+1 { // "1 more" is no shorter than a name
		return l.firstNames(names, maxNamed)
	}
	return l.AllNames(names)
}

// AllNames is like Names, but omits nobody. Use it where the user decides about the people in the list.
func (l Language) AllNames(names []string) string { return l.firstNames(names, len(names)) }

func (l Language) firstNames(names []string, count int) string {
	named := names[:count]
	shown := make([]string, 0, len(named))
	for _, name := range named {
		shown = append(shown, markup.VisibleLine(name))
	}
	separator := l.Tr(phrase.ListSeparator)
	if more := len(names) - len(shown); more > 0 {
		return l.Tr(phrase.MoreNames, Args{"Names": strings.Join(shown, separator), "Count": l.Number(uint64(more))})
	}
	if len(shown) < 2 {
		return strings.Join(shown, "")
	}
	last := len(shown) - 1
	return l.Tr(phrase.LastName, Args{"Names": strings.Join(shown[:last], separator), "Last": shown[last]})
}

// Expiry formats the expiry time of an invite. A zero t means that it never expires.
func (l Language) Expiry(t, now time.Time) string {
	if t.IsZero() {
		return l.Tr(phrase.Always)
	}
	return l.Tr(phrase.Expires, Args{"When": l.Time(t, now)})
}

// Members returns "n members", localized.
func (l Language) Members(n int) string {
	return l.Plural(phrase.PluralMembers, n, Args{"Count": l.Number(uint64(n))})
}

// NewMessages returns "n new messages", localized.
func (l Language) NewMessages(n int) string {
	return l.Plural(phrase.PluralNew, n, Args{"Count": l.Unread(n)})
}

// Unread formats an unread count. Counting stops at chat.MaxUnread, so that value is shown with a "+".
func (l Language) Unread(n int) string {
	if n >= chat.MaxUnread {
		return l.Number(chat.MaxUnread-1) + "+"
	}
	return l.Number(uint64(n))
}

// Typing returns the typing indicator for n people.
func (l Language) Typing(n int) string {
	return l.Plural(phrase.PluralTyping, n, Args{"Count": l.Number(uint64(n))})
}

// BytesLeft returns a label for the number of bytes that still fit in a message.
func (l Language) BytesLeft(bytes int) string {
	return l.Plural(phrase.PluralLeft, bytes, Args{"Count": l.Number(uint64(bytes))})
}

// Merge says when the messages from the other side of a network partition arrived. The date is omitted if it equals day.
// The text names no period of absence, because that period differs from member to member.
func (l Language) Merge(m *chat.Merge, day string, now time.Time) string {
	arrived := zone.Local(m.To)
	when := Clock(arrived)
	if DayOf(arrived) != day {
		when = l.Day(arrived, now) + ", " + when
	}
	return l.Tr(phrase.Merged, Args{"When": when})
}

// Number formats n with thousands separators.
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

// DecimalMark returns the character that precedes the fraction of a number.
func (l Language) DecimalMark() string { return l.Tr(phrase.Decimal) }

// Weight formats a number of votes, which may have a fraction.
func (l Language) Weight(w chat.Weight) string {
	return strings.Replace(w.String(), ".", l.DecimalMark(), 1)
}

// Size formats a size in kilobytes, rounded up.
func (l Language) Size(bytes int) string { return l.Number(uint64((bytes+1023)/1024)) + " KB" }

// FileSize formats a file size with a suitable unit.
func (l Language) FileSize(bytes int64) string {
	return strings.Replace(chat.SizeText(bytes), ".", l.DecimalMark(), 1)
}

// Clock formats t as "15:04".
func Clock(t time.Time) string {
	hour, minute, _ := t.Clock()
	return string([]byte{'0' + byte(hour/10), '0' + byte(hour%10), ':', '0' + byte(minute/10), '0' + byte(minute%10)})
}

// Day returns "Today", "Yesterday" or the date of t, relative to now.
func (l Language) Day(t, now time.Time) string {
	switch DayOf(t) {
	case DayOf(now):
		return l.Tr(phrase.Today)
	case DayOf(zone.Local(now).AddDate(0, 0, -1)):
		return l.Tr(phrase.Yesterday)
	}
	return l.Date(t, now)
}

// Time formats the time of day of t, preceded by its date unless that is today.
func (l Language) Time(t, now time.Time) string {
	if DayOf(t) == DayOf(now) {
		return Clock(zone.Local(t))
	}
	return l.Date(zone.Local(t), now) + ", " + Clock(zone.Local(t))
}

// Date formats the date of t, omitting the year if it is the year of now.
func (l Language) Date(t, now time.Time) string {
	parts := Args{
		"Weekday": l.Tr(t.Weekday().String()),
		"Day":     t.Day(),
		"Month":   l.Tr(t.Month().String()),
		"Year":    t.Year(),
	}
	if t.Year() != zone.Local(now).Year() {
		return l.Tr(phrase.DayOfYear, parts)
	}
	return l.Tr(phrase.Day, parts)
}

// FullTime formats the full date and time of t, including seconds.
func (l Language) FullTime(t time.Time) string {
	return l.Date(zone.Local(t), time.Time{}) + ", " + zone.Local(t).Format("15:04:05")
}

// ShortTime formats t compactly: the time if it is today, the weekday within the last week, and otherwise the
// date.
func (l Language) ShortTime(t, now time.Time) string {
	switch {
	case t.IsZero():
		return ""
	case DayOf(t) == DayOf(now):
		return Clock(t)
	case t.After(now.AddDate(0, 0, -6)) && t.Before(now):
		weekday := []rune(l.Tr(t.Weekday().String()))
		return string(weekday[:min(len(weekday), 3)])
	}
	return t.Format(l.Tr(phrase.ShortDate))
}

// Absence returns "last seen …" for an absent person, or "not connected" if seen is zero.
func (l Language) Absence(seen, now time.Time) string {
	if seen.IsZero() {
		return l.Tr(phrase.Away)
	}
	return l.Tr(phrase.LastSeen, Args{"When": l.ShortTime(zone.Local(seen), now)})
}

// SameDay reports whether two times are of the same local calendar day.
func SameDay(a, b time.Time) bool {
	a, b = zone.Local(a), zone.Local(b)
	return a.YearDay() == b.YearDay() && a.Year() == b.Year()
}

// DayOf returns the local date of t as a sortable "2006-01-02" string.
func DayOf(t time.Time) string { return zone.Local(t).Format("2006-01-02") }

// Days returns "n days", localized.
func (l Language) Days(n int) string {
	return l.Plural(phrase.PluralDays, n, Args{"Count": l.Number(uint64(n))})
}
