// Package foldtest provides sample texts in many scripts for search tests.
package foldtest

import (
	"math/rand/v2"
	"strings"
)

// Case is a text, a query and the expected matches, separated by "|". Hits is empty if the query must not
// match.
type Case struct{ Text, Query, Hits string }

// Cases lists the search behaviour that users of each script expect.
var Cases = []Case{
	{"明天我们去图书馆看书", "图书馆", "图书馆"},
	{"明天我们去图书馆看书", "书", "书|书"},
	{"明天我们去图书馆看书", "看书，明天", "明天|看书"},
	{"明天我们去图书馆看书", "书图", ""},
	{"地图，书馆", "图书", ""},
	{"地图 书馆", "图书馆", ""},
	{"图书🤣书馆", "图书馆", ""},
	{"我用Python写代码", "用python写", "用Python写"},
	{"我用 Python 写代码", "用Python写", "用 Python 写"},
	{"我用Python写代码", "pyth", "Pyth"},
	{"我写Python用的", "用Python写", ""},
	{"\u2f24学", "大学", "\u2f24学"},
	{"明日は会議があります", "会議", "会議"},
	{"熱いコーヒーを", "ｺｰﾋｰ", "コーヒー"},
	{"ｶﾞｲﾄﾞです", "ガイド", "ｶﾞｲﾄﾞ"},
	{"か\u3099っこう", "がっ", "か\u3099っ"},
	{"がっこう", "かっこう", ""},
	{"パン", "バン", ""},
	{"중앙도서관에서 만나요", "도서관", "도서관"},
	{"\u1112\u1161\u11a8\u1100\u116d에", "학교", "\u1112\u1161\u11a8\u1100\u116d"},
	{"ㅋㅋㅠㅠ", "ㅠㅠ", "ㅠㅠ"},
	{"พรุ่งนี้ไปตลาดกันไหม", "ตลาด", "ตลาด"},
	{"พรุ่งนี้ไปตลาดกันไหม", "ก", "กั"},
	{"ไป\u200bตลาด", "ไปตลาด", "ไป\u200bตลาด"},
	{"กินข้าว", "ขาว", ""},
	{"กินข้าว", "กัน", ""},
	{"ມື້ອື່ນໄປຕະຫຼາດບໍ", "ຕະຫຼາດ", "ຕະຫຼາດ"},
	{"ខ្ញុំទៅផ្សារថ្ងៃនេះ", "ផ្សារ", "ផ្សារ"},
	{"မနက်ဖြန်ဈေးသွားမယ်", "ဈေး", "ဈေး"},
	{"ང་ལྷ་སར་འགྲོ", "ལྷ་ས", "ལྷ་ས"},
	{"मुझे किताब दो", "किताब", "किताब"},
	{"मुझे किताब दो", "ताब", ""},
	{"काम", "कम", ""},
	{"\u095bरूर", "जरूर", "\u095bरूर"},
	{"Łódź", "lodz", "Łódź"},
	{"Søren", "soren", "Søren"},
	{"Đà Nẵng, Ħamrun", "da nang hamrun", "Đà|Nẵng|Ħamrun"},
	{"Straße", "STRASSE", "Straße"},
	{"STRASSE 5", "straß", "STRASS"},
	{"Maße", "mas", "Maß"},
	{"İstanbul ılık", "istanbul ILIK", "İstanbul|ılık"},
	{"ﬁne Cæsar œuvre", "fine caesar oeu", "ﬁne|Cæsar|œu"},
	{"Ｔｏｋｙｏ２０", "tokyo20", "Ｔｏｋｙｏ２０"},
	{"cafe\u0301s", "café", "cafe\u0301"},
	{"Donau\u00addampf\u200dschiff", "donaudampfs", "Donau\u00addampf\u200ds"},
	{"smart", "art", ""},
	{"at 12:30", "12:3", "12:3"},
	{"30 at 12", "12:30", ""},
	{"Ёлка", "елка", "Ёлка"},
	{"за\u0301мок", "замок", "за\u0301мок"},
	{"мой", "мои", ""},
	{"мои\u0306", "МОЙ", "мои\u0306"},
	{"п\u02bcять", "п'ять", "п\u02bcять"},
	{"οδός", "ΟΔΟΣ", "οδός"},
	{"ᾠδή", "ωδη", "ᾠδή"},
	{"مَدْرَسَة", "مدرسة", "مَدْرَسَة"},
	{"مـــدرسة", "مدرسه", "مـــدرسة"},
	{"أحمد", "احمد", "أحمد"},
	{"می\u200cخواهم", "ميخواهم", "می\u200cخواهم"},
	{"שָׁלוֹם", "שלום", "שָׁלוֹם"},
	{"٢٠٢٤ ๒๕ ४२", "2024 25 42", "٢٠٢٤|๒๕|४२"},
	{"🤣kkk", "kkk", "kkk"},
	{"ok🫠bye ❤️you 1️⃣go ℹ️see", "bye you go see", "bye|you|go|see"},
	{"a\xffb", "b", "b"},
}

// Text returns a random text made of up to n fragments of the texts in Cases.
func Text(r *rand.Rand, n int) string {
	separators := []string{"", "", " ", "-"}
	var b strings.Builder
	for range 1 + r.IntN(n) {
		sample := Cases[r.IntN(len(Cases))].Text
		b.WriteString(Piece(r, sample))
		b.WriteString(separators[r.IntN(len(separators))])
	}
	return b.String()
}

// Piece returns a short random substring of text, which must not be empty.
func Piece(r *rand.Rand, text string) string {
	runes := []rune(text)
	runes = runes[r.IntN(len(runes)):]
	return string(runes[:min(len(runes), 1+r.IntN(6))])
}
