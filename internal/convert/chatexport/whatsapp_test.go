package chatexport

import (
	"slices"
	"strings"
	"testing"
	"time"
)

func readChat(t *testing.T, text string) result {
	t.Helper()
	return tree{"_chat.txt": text}.read(t, "_chat.txt")
}

func at(year int, month time.Month, day, hour, minute, second int) time.Time {
	return time.Date(year, month, day, hour, minute, second, 0, time.Local)
}

func TestWhatsAppFromIOSHasNamesTimesAndTexts(t *testing.T) {
	r := readChat(t, "[14/11/2023, 22:13:20] Ana: Good morning\r\n[14/11/2023, 22:14:20] Bob: Hello\r\n")
	r.has(t, 0, "Ana, Bob", "Ana: Good morning", "Bob: Hello")
	if !slices.Equal(r.times, []time.Time{at(2023, 11, 14, 22, 13, 20), at(2023, 11, 14, 22, 14, 20)}) || r.doubt != nil {
		t.Error(r.times, r.doubt)
	}
}

func TestNonBreakingSpacesInMessageHeaderAreTreatedAsSpaces(t *testing.T) {
	readChat(t, strings.ReplaceAll("14/11/2023, 22:13 - Ana Silva: hi", " ", "\u00a0")).has(t, 0, "Ana Silva", "Ana Silva: hi")
}

// spellings has 14 November 2023 at 00:05, 12:05 and 22:05.
var spellings = [][3]string{
	{"14/11/2023, 00:05 - ", "14/11/2023, 12:05 - ", "14/11/2023, 22:05 - "},
	{"14/11/23 0:05 - ", "14/11/23 12:05 - ", "14/11/23 22:05 - "},
	{"11/14/23, 12:05\u202fAM - ", "11/14/23, 12:05\u202fPM - ", "11/14/23, 10:05\u202fPM - "},
	{"[11/14/23, 12:05:00 AM] ", "[11/14/23, 12:05:00 PM] ", "[11/14/23, 10:05:00PM] "},
	{"14/11/2023, 12:05 am - ", "14/11/2023, 12:05 pm - ", "14/11/2023, 10:05 pm - "},
	{"14/11/2023 12:05 a.\u00a0m. - ", "14/11/2023 12:05 p. m. - ", "14/11/2023 10:05\u202fp.\u00a0m. - "},
	{"2023-11-14, 12:05 a.m. - ", "2023-11-14, 12:05 p.m. - ", "2023-11-14, 10:05 p.m. - "},
	{"14.11.23, 00:05 - ", "14.11.23, 12:05 - ", "14.11.23, 22:05 - "},
	{"14.11.23, 12:05 nachts - ", "14.11.23, 12:05 mittags - ", "14.11.23, 10:05 nachts - "},
	{"[14-11-2023 00:05:00] ", "[14-11-2023 12:05:00] ", "[14-11-2023 22:05:00] "},
	{"14.11.2023 klo 0.05 – ", "14.11.2023 klo 12.05 – ", "14.11.2023 klo 22.05 – "},
	{"14. 11. 2023. 00:05 - ", "14. 11. 2023. 12:05 - ", "14. 11. 2023. 22:05 - "},
	{"[14.11.23 г., 0:05:00 ч.] ", "[14.11.23 г., 12:05:00 ч.] ", "[14.11.23 г., 22:05:00 ч.] "},
	{"14/11/2023 à 00:05 - ", "14/11/2023 à 12:05 - ", "14/11/2023 à 22:05 - "},
	{"2023-11-14 00 h 05 - ", "2023-11-14 12 h 05 - ", "2023-11-14 22 h 05 - "},
	{"14/11/2023 12:05 da madrugada - ", "14/11/2023 12:05 da tarde - ", "14/11/2023 10:05 da noite - "},
	{"14/11/23, 00:05:00: ", "14/11/23, 12:05:00: ", "14/11/23, 22:05:00: "},
	{"00:05, 14/11/2023 - ", "12:05, 14/11/2023 - ", "22:05, 14/11/2023 - "},
	{"[2023/11/14 上午12:05:00] ", "[2023/11/14 下午12:05:00] ", "[2023/11/14 下午10:05:00] "},
	{"2023/11/14 凌晨12:05 - ", "2023/11/14 中午12:05 - ", "2023/11/14 晚上10:05 - "},
	{"2023年11月14日 午前0:05 - ", "2023年11月14日 午後0:05 - ", "2023年11月14日 午後10:05 - "},
	{"23. 11. 14. 오전 12:05 - ", "23. 11. 14. 오후 12:05 - ", "23. 11. 14. 오후 10:05 - "},
	{"\u200f١٤\u200f/١١\u200f/٢٠٢٣، ١٢:٠٥ ص - ", "١٤\u200f/١١\u200f/٢٠٢٣، ١٢:٠٥ م - ", "١٤\u200f/١١\u200f/٢٠٢٣، ١٠:٠٥ م - "},
	{"१४/११/२३, ००:०५ - ", "१४/११/२३, १२:०५ - ", "१४/११/२३, २२:०५ - "},
	{"14/11/23, 12:05 meia-noite - ", "14/11/23, 12:05 meio-dia - ", "14/11/23, 10:05 da noite - "},
	{"14/11/23, रात 12:05 - ", "14/11/23, दोपहर 12:05 - ", "14/11/23, शाम 10:05 - "},
	{"2023-11-14 12:05 fm - ", "2023-11-14 12:05 em - ", "2023-11-14 10:05 em - "},
	{"14. 11. 2023 12:05 dop. - ", "14. 11. 2023 12:05 odp. - ", "14. 11. 2023 10:05 odp. - "},
	{"14.11.2023 klo 12.05.00 ap. - ", "14.11.2023 klo 12.05.00 ip. - ", "14.11.2023 klo 22.05.00 - "},
	{"[14/11/2566 BE, 00:05:00] ", "[14/11/2566 BE, 12:05:00] ", "[14/11/2566 BE, 10:05:00 PM] "},
	{"[2023-11-14 00 h 05 min 00 s] ", "[2023-11-14 12 h 05 min 00 s] ", "[2023-11-14 22 h 05 min 00 s] "},
	{"2023. 11. 14. de. 12:05 - ", "2023. 11. 14. du. 12:05 - ", "2023. 11. 14. du. 10:05 - "},
	{"14.11.23, 12:05 дп - ", "14.11.23, 12:05 пп - ", "14.11.23, 10:05 пп - "},
	{"00:05, 14 Nov 2023 - ", "12:05, 14 Nov 2023 - ", "22:05, 14 Nov 2023 - "},
	{"Nov 14, 2023, 12:05 AM - ", "Nov 14, 2023, 12:05 PM - ", "November 14, 2023, 10:05 PM - "},
	{"14 de nov. de 2023 00:05 - ", "14 de nov. de 2023 12:05 - ", "14 de novembro de 2023 22:05 - "},
	{"[14-Nov-23, 00:05:00] ", "[14-Nov-23, 12:05:00] ", "[14-Nov-23, 22:05:00] "},
	{"[11/14/R5, 0:05:00] ", "[11/14/R5, 12:05:00] ", "[11/14/R5, 22:05:00] "},
	{"[R5/11/14 0:05:00] ", "[令和5/11/14 12:05:00] ", "[R05/11/14 22:05:00] "},
	{"14/11/66 00:05 - ", "14/11/66 12:05 - ", "14/11/2566 22:05 - "},
	{"\u200e[14/11/2023, 00:05:00] ", "[14/11/2023, 12:05:00] ", "\u200e[14/11/2023, 22:05:00] "},
}

func TestEverySpellingOfDatesGivesTheSameConversation(t *testing.T) {
	var want string
	for _, s := range spellings {
		r := readChat(t, s[0]+"Ana: one\ntwo\n"+s[1]+"Bob: three\n"+s[2]+"Ana: four\n")
		r.has(t, 0, "Ana, Bob", "Ana: one\ntwo", "Bob: three", "Ana: four")
		if want == "" {
			want = r.String()
		}
		doubtsMonth := r.doubt != nil && r.doubt.Readings[1].Order != YearFirst // 14/11/23 may also be in 2014
		if !slices.Equal(r.times, []time.Time{at(2023, 11, 14, 0, 5, 0), at(2023, 11, 14, 12, 5, 0), at(2023, 11, 14, 22, 5, 0)}) || doubtsMonth || r.String() != want {
			t.Errorf("%q: %v, %v", s, r, r.doubt)
		}
	}
}

func TestUnparsableDateErrorNamesItsLine(t *testing.T) {
	const name = "WhatsApp Chat with Ana.txt"
	for _, date := range []string{"۱۴۰۲/۸/۲۳،\u200f ۱۵:۰۵", "14/11/23, 3:05 tea-time", "14 marrask. 2023, 15:05", "3:05PM, Nov 14"} {
		for _, path := range []string{name, ""} {
			_, err := tryRead(t, tree{name: date + " - Ana: hi\n"}.write(t, path), "")
			refuses(t, date, err, "The date in line 1 cannot be read", "24-hour time")
		}
		_, err := tryRead(t, tree{"export": date + " - Ana: hi\n"}.write(t, "export"), "")
		refuses(t, date+" in a file of another name", err, "The date in line 1 cannot be read")
	}
}

func TestAttachmentInFirstLineIsAttributedToItsSender(t *testing.T) {
	for _, text := range []string{
		"14.11.23, 15:05 - Uwe: \u200ea.png (Datei angehängt)\n14.11.23, 15:06 - Ina: hi",
		"[14.11.23, 15:05:00] Uwe: \u200e<Anhang: a.png>\n[14.11.23, 15:06:00] Ina: hi",
	} {
		tree{"_chat.txt": text, "a.png": "photo"}.read(t, "").has(t, 0, "Ina", "Uwe: [a.png = photo]", "Ina: hi")
	}
	readChat(t, "14.11.23, 15:05 - Uwe: \u200e<Medien ausgeschlossen>").has(t, 0, "Uwe", "Uwe: <Medien ausgeschlossen>")
}

func TestPastedLinesWithOutOfOrderDatesStayInTheirMessage(t *testing.T) {
	const agenda = "Ana: Agenda\n01/11/2023, 18:00 - Last meeting\n20/11/2023, 18:00 - General meeting\nin the hall\n21/11/2023, 19:00 - Dinner: pizza"
	for _, day := range []string{"14", "16"} {
		r := tree{"Board.txt": "14/11/2023, 09:02 - " + agenda + "\n" + day + "/11/2023, 09:03 - Bob: ok"}.read(t, "")
		if r.has(t, 0, "Board", agenda, "Bob: ok"); r.report.Pasted != 3 {
			t.Error(r.report)
		}
	}
	readChat(t, "14/11/2023, 09:00 - Ana: a\n17/11/2023, 09:00 - Bob joined\n17/11/2023, 08:00 - Bob: b\n25/11/2023, 09:00 - Ana: c\n18/11/2023, 09:00 - Bob: late\n30/11/2023, 09:00 - Bob left").
		has(t, 0, "Ana, Bob", "Ana: a", "* Bob joined", "Bob: b", "Ana: c", "Bob: late", "* Bob left")
}

func TestWhatsAppFormattingIsConvertedToMarkup(t *testing.T) {
	const same = " 2*3*4 snake_case_name https://example.org/_a_/~b~/c `*d*` &amp; :smile: <@U1>"
	readChat(t, "14/11/2023, 09:02 - Ana: *negrito* _itálico_ ~riscado~"+same).has(t, 0, "Ana", "Ana: **negrito** *itálico* ~~riscado~~"+same)
}

func TestBidiIsolatesAroundMentionsAreStripped(t *testing.T) {
	readChat(t, "14/11/2023, 09:02 - Bob: @\u2068Ana\u2069 and \u2068mine\u2069").has(t, 0, "Bob", "Bob: @Ana and \u2068mine\u2069")
}

func TestLineWithSenderIsMessageDespiteOutOfOrderOrInvalidDate(t *testing.T) {
	for _, date := range []string{"20/03/2022", "01/02/2022", "03/03/2099", "01/01/1970", "03/03/9022", "31/02/2022"} {
		r := tree{"Choir.txt": "03/03/2022, 10:00 - Ina: a\n" + date + ", 09:00 - Uwe: b\n" + date + ", 09:00 - Eva: only once\n04/03/2022, 10:00 - Ina: c\n25/03/2022, 10:00 - Uwe: d"}.read(t, "")
		r.has(t, 0, "Choir", "Ina: a", "Uwe: b", "Eva: only once", "Ina: c", "Uwe: d")
		if _, err := time.Parse("02/01/2006", date); err != nil || !strings.Contains(date, "/20") {
			if r.report.Undated != 2 || !r.times[1].Equal(r.times[0]) {
				t.Errorf("%s: %v, %v", date, r.report, r.times)
			}
		}
	}
	tree{"Work.txt": "[13/01/2024, 10:01:00] Ana: a\n[13/01/2024, 09:59:00] Eva: sent while offline"}.read(t, "").has(t, 0, "Work", "Ana: a", "Eva: sent while offline")
}

func TestSystemLineWithOutOfOrderDateIsNotTreatedAsPasted(t *testing.T) {
	for _, line := range []string{"10:07 - Zoe liittyi", "10:00 - Uwe liittyi", "10:00 - +358 40 5550100 liittyi", "10:00 - You were added"} {
		for _, date := range []string{"20/03/2022", "13/01/2022", "13/01/1970"} {
			tree{"Choir.txt": "03/03/2022, 10:00 - Ina: a\n" + date + ", " + line + "\n04/03/2022, 10:00 - Uwe: b"}.read(t, "").
				has(t, 0, "Choir", "Ina: a", "* "+line[len("10:00 - "):], "Uwe: b")
		}
	}
}

func TestDateFormatMayChangeWithinAFile(t *testing.T) {
	want := []time.Time{at(2022, 4, 29, 10, 0, 0), at(2022, 4, 30, 10, 0, 0), at(2022, 5, 2, 10, 0, 0), at(2022, 5, 13, 10, 0, 0), at(2022, 6, 1, 10, 0, 0)}
	for _, days := range [][]string{
		{"4/29/22", "30/4/22", "2/5/22", "13/5/22", "1/6/22"},
		{"4/29/22", "4/30/22", "2/5/2022", "13/5/2022", "1/6/2022"},
		{"4/29/22", "4/30/22", "02.05.22", "13.05.22", "01.06.22"},
		{"29/4/22", "30/4/22", "2022-05-02", "2022-05-13", "1/6/22"},
	} {
		r := readChat(t, onDays("", days...))
		if r.has(t, 0, "Ana, Bob", "Ana: hi", "Bob: hi", "Ana: hi", "Bob: hi", "Ana: hi"); !slices.Equal(r.times, want) {
			t.Errorf("%q: %v", days, r.times)
		}
	}
}

func TestNULBytesAreDroppedInsteadOfFailingImport(t *testing.T) {
	readChat(t, "14/11/2023, 09:02 - Ana: a\x00b\n\x0014/11/2023, 09:03 - Bob: c\n\x00\x00\x00").has(t, 0, "Ana, Bob", "Ana: ab", "Bob: c")
}

func TestIOSNoticeAttributedToAPersonBecomesSystemLine(t *testing.T) {
	for text, want := range map[string]string{
		"Your security code with Uwe changed.": "* ", "Kod zabezpieczeń dla Uwe został zmieniony.": "* ", "Uweさんが退出しました": "* ", "You blocked this contact": "* ",
		"Voice call, 3 min": "Uwe: ", "POLL:\nHas Uwe left?": "Uwe: ", "Location: https://example.org/?q=Uwe": "Uwe: ",
	} {
		readChat(t, "[14.11.23, 22:00:00] Ina: a\n[14.11.23, 22:01:00] Uwe: \u200e"+text+"\n[14.11.23, 22:02:00] Uwe: b").has(t, 0, "Ina, Uwe", "Ina: a", want+text, "Uwe: b")
	}
}

func TestOmittedFilesAreCountedInEveryLanguage(t *testing.T) {
	const android, ios = "14/11/2023, 22:00 - Ana: ", "[14/11/2023, 22:00:00] Ana: "
	for line, want := range map[string]int{
		android + "<Pominięto multimedia>": 1, android + "<Медіафайл пропущено>": 1, android + "<メディアなし>": 1, android + "\u200f<המדיה לא נכללה>": 1,
		"\u200e" + ios + "\u200ekuva jätetty pois": 1, ios + "\u200eBild weggelassen": 1, "\u200f" + ios + "\u200fהתמונה הושמטה": 1, ios + "image omitted": 1,
		android + "<grin>": 0, android + "<3>": 0, android + "<a href>": 0, android + "that was omitted": 0, ios + "\u200eThis message was deleted.": 0,
	} {
		if got := readChat(t, line).report.Missing; got != want {
			t.Errorf("%q: %d files are missing", line, got)
		}
	}
}

func onDays(suffix string, days ...string) (text string) {
	for i, day := range days {
		text += day + ", 10:00" + suffix + " - " + []string{"Ana", "Bob"}[i%2] + ": hi\n"
	}
	return text
}

func TestDayMonthOrderIsInferredFromWholeFile(t *testing.T) {
	for _, c := range []struct {
		name, text string
		first      string
		other      Order // of the doubt
	}{
		{"a late day over 12", onDays("", "3/4/23", "3/5/23", "3/13/23"), "2023-03-04", ""},
		{"a day over 12 outweighs the spelling", onDays(" AM", "3/4/23", "13/4/23"), "2023-04-03", ""},
		{"time runs forward", onDays("", "1/12/2023", "2/1/2023"), "2023-01-12", ""},
		{"time runs forward the other way", onDays(" AM", "12/1/2023", "1/2/2023"), "2023-01-12", ""},
		{"the order makes no difference", onDays("", "3/3/2023", "4/4/2023"), "2023-03-03", ""},
		{"a doubt", onDays("", "3/4/2023", "3/5/2023"), "2023-04-03", MonthFirst},
		{"a doubt in the spelling of the United States", onDays(" AM", "3/4/23", "3/5/23"), "2023-03-04", DayFirst},
		{"a short year first", onDays("", "23/11/30", "23/12/01"), "2023-11-30", ""},
		{"a short year first, or one day of each year", onDays("", "23/11/14", "23/11/15", "23/11/16"), "2023-11-14", DayFirst},
		{"one day that may begin with its year", onDays("", "23/11/14", "23/11/14"), "2014-11-23", YearFirst},
		{"a month, or more than a year", onDays("", "23-11-14", "23-12-15"), "2014-11-23", YearFirst},
		{"two days in a row, and not a year apart", onDays("", "14/11/23", "15/11/23"), "2023-11-14", ""},
		{"one day that is the same both ways", onDays("", "23/11/23"), "2023-11-23", ""},
	} {
		r := readChat(t, c.text)
		var other Order
		if r.doubt != nil {
			other = r.doubt.Readings[1].Order
		}
		if got := r.times[0].Format(time.DateOnly); got != c.first || other != c.other {
			t.Errorf("%s: the first day is %s, and the other order %q", c.name, got, other)
		}
	}
}

func TestTwoDigitYearIsNotInterpretedAsFutureDate(t *testing.T) {
	for day, want := range map[string]Order{"23/11/28": YearFirst, "28/11/23": DayFirst} {
		var v orderDetector
		s, _, _ := cutStamp(onDays("", day))
		v.add(&s, 1)
		if order, doubt := v.result(at(2026, 1, 1, 0, 0, 0)); order != want || (doubt != nil) != (want == YearFirst) {
			t.Errorf("%s is read as %s, with the doubt %v", day, order, doubt)
		}
	}
}

func TestOverridingDateOrderChangesArchiveKey(t *testing.T) {
	for _, days := range [][]string{{"3/4/2023", "3/5/2023"}, {"3/3/2023", "3/3/2023", "3/5/2023"}} {
		path := tree{"_chat.txt": onDays("", days...)}.write(t, "")
		guessed, _ := tryRead(t, path, "")
		same, _ := tryRead(t, path, DayFirst)
		other, err := tryRead(t, path, MonthFirst)
		if err != nil || guessed.String() != same.String() || other.chats[0].Key == guessed.chats[0].Key || !other.times[len(days)-1].Equal(at(2023, 3, 5, 10, 0, 0)) {
			t.Errorf("%v, then %v, %v", guessed, other, err)
		}
	}
	_, err := tryRead(t, tree{"_chat.txt": onDays("", "3/4/2023", "14/4/2023")}.write(t, ""), MonthFirst)
	refuses(t, "an order that the dates deny", err, "Line 2", "14/4/2023")
}

func TestChatKeyIsStableForLongerExportAndDiffersBetweenChats(t *testing.T) {
	const (
		notice = "14/11/2023, 22:12 - Messages and calls are end-to-end encrypted.\n"
		ana    = "14/11/2023, 22:13 - Ana: Happy new year\n"
		bob    = "14/11/2023, 22:14 - Bob: Thanks\n"
	)
	key := func(text string) string { return readChat(t, text).chats[0].Key }
	first := key(notice + "14/11/2023, 22:12 - Ana: <Media omitted>\n" + ana + bob)
	if later := key(notice + "14/11/2023, 22:12 - Ana: a.jpg (file attached)\n" + ana + bob + "15/11/2023, 08:00 - Eva: Hi\n"); later != first {
		t.Errorf("%q became %q", first, later)
	}
	if key(notice+ana+"14/11/2023, 22:14 - Eva: Thanks\n") == first || key(notice+ana) == key(notice+bob) {
		t.Error("two chats have one key")
	}
}

func TestMessageIDsAreEqualInExportsWithAndWithoutMedia(t *testing.T) {
	const lines = "14/11/2023, 22:13 - Ana: FILE\n14/11/2023, 22:14 - Bob: FILE\n14/11/2023, 22:13 - Ana: FILE\n14/11/2023, 22:14 - Ana: FILE\n"
	with, without := readChat(t, strings.ReplaceAll(lines, "FILE", "a.jpg (file attached)\nroses")), readChat(t, strings.ReplaceAll(lines, "FILE", "<Media omitted>"))
	if !slices.Equal(with.ids, without.ids) || len(slices.Compact(slices.Sorted(slices.Values(with.ids)))) != 4 {
		t.Error(with.ids, without.ids)
	}
}

const android = `Our garden
14/11/2023, 22:00 - Messages and calls are end-to-end encrypted. Tap to learn more.
14/11/2023, 22:01 - Ana changed the subject from "Garden" to "Garden: 2024"
14/11/2023, 22:02 - Ana: Plan: dig

14/11/2023
15/11/2023 10:00
[14/11/2023, 21:00:00] Eva: pasted from another chat
[21:00, 14/11/2023] Eva: and from the web
31/02/2023, 10:00 - no such day
Bob: not a sender
14/11/2023, 22:03 - Bob: IMG-20231114-WA0001.jpg (file attached)
The roses
14/11/2023, 22:04 - Bob: Plan (new).pdf (arquivo anexado)
Plan (new).pdf
14/11/2023, 22:05 - Bob: lista.txt (fișier atașat)
14/11/2023, 22:06 - Bob: PTT-20231114-WA0002.opus (Datei angehängt)
14/11/2023, 22:07 - Bob: see example.com (the shop)
14/11/2023, 22:08 - Bob: <Media omitted>
14/11/2023, 22:09 - Ana "Nana" Silva: at nine <This message was edited>
14/11/2023, 22:10 - +55 11 5550-0100: This message was deleted
14/11/2023, 22:11 - Bob:
`

func TestWhatsAppFromAndroidHasSystemLinesFilesAndLongMessages(t *testing.T) {
	files := tree{"WhatsApp Chat with Garden.txt": android, "IMG-20231114-WA0001.jpg": "roses", "Plan (new).pdf": "plan", "lista.txt": samples["_chat.txt"][:30]}
	for _, r := range []result{files.read(t, "WhatsApp Chat with Garden.txt"), files.read(t, ""), tree{"a.zip": files.zipped()}.read(t, "a.zip")} {
		r.has(t, 0, "Garden",
			"* Our garden",
			"* Messages and calls are end-to-end encrypted. Tap to learn more.",
			`* Ana changed the subject from "Garden" to "Garden: 2024"`,
			"Ana: Plan: dig\n\n14/11/2023\n15/11/2023 10:00\n[14/11/2023, 21:00:00] Eva: pasted from another chat\n[21:00, 14/11/2023] Eva: and from the web\n"+
				"31/02/2023, 10:00 - no such day\nBob: not a sender",
			"Bob: The roses [IMG-20231114-WA0001.jpg = roses]",
			"Bob: [Plan (new).pdf = plan]",
			"Bob: [lista.txt = "+files["lista.txt"]+"]",
			"Bob: [PTT-20231114-WA0002.opus is missing]",
			"Bob: see example.com (the shop)",
			"Bob: <Media omitted>",
			`Ana "Nana" Silva: at nine`,
			"+55 11 5550-0100: This message was deleted",
			"Bob:")
		if r.report.Files != 3 || r.report.Missing != 2 || r.report.Pasted != 3 {
			t.Error(r.report)
		}
	}
}

// In ios, ^ stands for the mark of direction.
var ios = strings.ReplaceAll(`[14.11.23, 22:00:00] Garden: ^Messages and calls are end-to-end encrypted.
[14.11.23, 22:00:01] Ana: ^Ana created this group
[14.11.23, 22:00:02] Garden: ^Ana added you
^[14.11.23, 22:01:00] Ana: ^<attached: 00000002-PHOTO-2023-11-14.jpg>
^[14.11.23, 22:02:00] Ana: Plan.pdf • ^3 pages ^<Anhang: 00000003-Plan.pdf>
^[14.11.23, 22:03:00] Ana: The roses ^<pièce jointe : 00000004-PHOTO.jpg>
^[14.11.23, 22:04:00] Ana: ^image omitted
[14.11.23, 22:05:00] Ana: ^This message was deleted.
[14.11.23, 22:06:00] ~`+"\u202f"+`Bob: at nine ^<This message was edited>
[14.11.23, 22:07:00] `+"\u202a+55\u00a011\u00a05550\u20110100\u202c"+`: write <b: a.b>
`, "^", "\u200e")

func TestWhatsAppFromIOSHasSystemLinesAndFiles(t *testing.T) {
	r := tree{"_chat.txt": ios, "00000002-PHOTO-2023-11-14.jpg": "photo", "00000003-Plan.pdf": "plan"}.read(t, "")
	r.has(t, 0, "Garden",
		"* Messages and calls are end-to-end encrypted.", "* Ana created this group", "* Ana added you",
		"Ana: [PHOTO-2023-11-14.jpg = photo]", "Ana: [Plan.pdf = plan]", "Ana: The roses [PHOTO.jpg is missing]",
		"Ana: image omitted", "Ana: This message was deleted.", "Bob: at nine", "+55 11 5550-0100: write <b: a.b>")
	if r.report.Missing != 2 {
		t.Error(r.report)
	}
	readChat(t, "[14.11.23, 22:00:00] Bob: \u200eMessages and calls are end-to-end encrypted.\n[14.11.23, 22:01:00] Bob: \u200eMissed voice call\n[14.11.23, 22:02:00] Bob: hi").
		has(t, 0, "Bob", "* Messages and calls are end-to-end encrypted.", "Bob: Missed voice call", "Bob: hi")
}

func TestAnArchiveOfWhatsAppHasTheNameOfItsChat(t *testing.T) {
	text := samples["_chat.txt"]
	for name, want := range map[string]string{
		"WhatsApp Chat with Tea with milk.txt": "Tea with milk", "Conversa do WhatsApp com Família (2).txt": "Família", "WhatsApp-Chat mit Eva.txt": "Eva",
		"Chat_de_WhatsApp_con_Eva.txt": "Eva", "Чат WhatsApp с Ева.txt": "Ева", "Eva ile WhatsApp Sohbeti.txt": "Eva", "与小明的 WhatsApp 聊天.txt": "小明",
		"WhatsApp Chat - Choir/_chat.txt": "Choir", "Choir.txt": "Choir", "_chat 2.txt": "Zoë, Bob",
	} {
		if got := (tree{name: text}).read(t, name).chats[0].Name; got != want {
			t.Errorf("%s is called %q", name, got)
		}
	}
	tree{"WhatsApp Chat - Choir.zip": tree{"_chat.txt": text}.zipped()}.read(t, "WhatsApp Chat - Choir.zip").has(t, 0, "Choir", "Zoë: Olá 🌱\nand more", "Bob: 你好")
}

func TestMultilineMessageOver1MBIsRefused(t *testing.T) {
	_, err := tryRead(t, tree{"_chat.txt": samples["_chat.txt"] + strings.Repeat(strings.Repeat("a", 999)+"\n", 2000)}.write(t, ""), "")
	refuses(t, "2 MB in short lines", err, "larger than 1 MB on line 3")
}

func FuzzWhatsApp(f *testing.F) {
	seeds := []string{android, ios}
	for _, s := range spellings {
		seeds = append(seeds, s[0]+"Ana: a\n"+s[2]+"Bob: b")
	}
	fuzz(f, "_chat.txt", seeds...)
}
