package chatexport

import (
	"strings"
	"testing"
	"time"

	"tertulia/internal/text/markup"
)

var telegramChatSample = `{"messages": [` + strings.ReplaceAll(`
{"id": 0, "type": "unsupported"},
{"id": 1, "type": "service", NOW, "actor": "Ana", "action": "create_group", "title": "Garden", "members": ["Bob"], "text": ""},
{"id": 2, "type": "service", NOW, "actor": "Ana", "action": "invite_members", "members": ["Eva", null]},
{"id": 3, "type": "service", NOW, "actor": "Eva", "action": "remove_members", "members": ["Eva"]},
{"id": 4, "type": "service", NOW, "actor": "Ana", "action": "take_screenshot"},
{"id": 5, "type": "message", NOW, "from": "Ana", "from_id": "user1", "text": "Good morning", "text_entities": [{"type": "plain", "text": "Good morning"}]},
{"text": ["a ", {"type": "bold", "text": "big "}, {"type": "italic", "text": "red"}, " ", {"type": "code", "text": "x"}, " ",
  {"type": "text_link", "text": "shop", "href": "https://example.org/"}, " ", {"type": "mention", "text": "@ana"}, {"type": "pre", "text": "go", "language": ""}, "end"],
  "reply_to_message_id": 5, "from_id": 2, "from": "Bob", "date": "2023-11-14T22:14:20", "type": "message", "id": 6},
{"id": 7, "type": "message", NOW, "from": null, "from_id": "user3", "forwarded_from": "News", "reply_to_message_id": 5, "reply_to_peer_id": "channel9",
  "text_entities": [{"type": "blockquote", "text": "rain\ntoday"}]},
{"id": 8, "type": "message", NOW, "from": "Ana", "photo": "photos/photo_1.jpg", "text": "The roses"},
{"id": 9, "type": "message", NOW, "from": "Ana", "file": "files/plan (1).pdf", "file_name": "plan.pdf", "text": ""},
{"id": 10, "type": "message", NOW, "from": "Ana", "file": "(File not included. Change data exporting settings to download.)", "file_name": "s.webp", "sticker_emoji": "🌹"},
{"id": 11, "type": "message", NOW, "from": "Ana", "photo": "(File exceeds maximum size. Change data exporting settings to download.)", "text": ""},
{"id": 12, "type": "message", NOW, "from": "Ana", "poll": {"question": "When?", "answers": [{"text": "Monday", "voters": 2}, {"text": ["Friday"], "voters": 0}]}},
{"id": 13, "type": "message", NOW, "from": "Ana", "place_name": "Park", "location_information": {"latitude": -23.5, "longitude": 46.25}},
{"id": 14, "type": "message", NOW, "from": "Ana", "contact_information": {"first_name": "Eva", "last_name": "", "phone_number": "+1 555 0100"}, "location_information": null},
{"id": 15, "type": "message", NOW, "from": "Ana", "rich_message": {"blocks": [{"type": "paragraph", "text": {"type": "bold", "text": {"type": "plain", "text": "Rules"}}}]}}
`, "NOW", `"date": "1999-01-01T00:00:00", "date_unixtime": "1700000000"`) + `], "name": "Garden", "type": "private_group", "id": 4001}`

func TestTelegramImportKeepsSendersTimesRepliesAndAllContentTypes(t *testing.T) {
	files := tree{"result.json": telegramChatSample, "photos/photo_1.jpg": "roses", "files/plan (1).pdf": "plan"}
	for _, r := range []result{files.read(t, "result.json"), tree{"a.zip": files.inside("ChatExport").zipped()}.read(t, "a.zip")} {
		r.has(t, 0, "Garden",
			"0 * Telegram did not export this message.", "1 * Ana created the group “Garden”", "2 * Ana added Eva, Deleted Account", "3 * Eva left", "4 * Ana: take screenshot",
			"5 Ana: Good morning",
			"6 Bob: a **big** *red* `x` shop (https://example.org/) @ana\n```\ngo\n```\nend ↩5",
			"7 Deleted Account: Forwarded from News:\n> rain\n> today",
			"8 Ana: The roses [photo_1.jpg = roses]", "9 Ana: [plan.pdf = plan]", "10 Ana: 🌹 [s.webp is missing]", "11 Ana: [photo is missing]",
			"12 Ana: When?\n- Monday: 2\n- Friday: 0", "13 Ana: Park\nhttps://www.openstreetmap.org/?mlat=-23.5&mlon=46.25", "14 Ana: Eva +1 555 0100", "15 Ana: **Rules**")
		if now := time.Unix(1700000000, 0); !r.times[0].Equal(now) || !r.times[5].Equal(now) || !r.times[6].Equal(at(2023, 11, 14, 22, 14, 20)) || r.report.Missing != 2 {
			t.Error(r.times, r.report)
		}
	}
}

var telegramAccount = strings.ReplaceAll(`{"about": "…", "contacts": {"list": [{"first_name": "Eva", "date": "2020-01-01T00:00:00"}]},
"chats": {"about": "…", "list": [
  {"type": "saved_messages", "id": 1, HI},
  {"name": "Nobody", "type": "personal_chat", "id": 2, "messages": []},
  {HI, "name": null, "type": "personal_chat", "id": 4001},
  {"name": "Garden 2024", "type": "private_group", "id": 4001, HI}]},
"left_chats": {"list": [{"name": "Choir", "type": "private_supergroup", "id": 5, HI}]}}`,
	"HI", `"messages": [{"id": 1, "type": "message", "date_unixtime": "1700000000", "from": "Ana", "text": "hi"}]`)

func TestEachChatOfATelegramAccountIsAnArchive(t *testing.T) {
	r := tree{"result.json": telegramAccount}.read(t, "")
	keys := map[string]bool{}
	for i, name := range []string{"Saved Messages", "Deleted Account", "Garden 2024", "Choir"} {
		r.has(t, i, name, "1 Ana: hi")
		keys[r.chats[i].Key] = true
	}
	if alone := (tree{"result.json": telegramChatSample}).read(t, ""); len(keys) != len(r.chats) || alone.chats[0].Key != r.chats[2].Key {
		t.Error(r.chats, alone.chats)
	}
}

func TestTelegramsOwnEscapesOfControlCharactersAreRead(t *testing.T) {
	const times = 3000 // so that each escape meets the end of a buffer
	export := `{"name": "Garden", "messages": [{"date_unixtime": "1700000000", "from": "Ana", "text": "` + strings.Repeat(`a\x0C\\x0C\"é`, times) + `"}]}`
	tree{"result.json": export}.read(t, "").has(t, 0, "Garden", "Ana: "+strings.Repeat("a\f\\x0C\"é", times))
}

func TestEmphasisInsideAWordIsDroppedToKeepWordIntact(t *testing.T) {
	const export = `{"name": "Garden", "messages": [{"date_unixtime": "1700000000", "from": "Ana", "text": [{"type": "bold", "text": "Н"}, "", "овости un",
		{"type": "italic", "text": "tied"}, " ", {"type": "bold", "text": "whole"}, ", 很", {"type": "bold", "text": "重要"}]}]}`
	tree{"result.json": export}.read(t, "").has(t, 0, "Garden", "Ana: Новости untied **whole**, 很**重要**")
}

func TestTheButtonsOfATelegramBotBecomeText(t *testing.T) {
	const export = `{"name": "Shop", "messages": [{"date_unixtime": "1700000000", "from": "Shop", "text": "", "inline_bot_buttons": [
		[{"type": "callback", "text": "Yes", "dataBase64": "eQ", "data": ""}, {"type": "callback", "text": "No", "data": "n"}],
		[{"type": "url", "text": "Prices", "data": "https://example.org/prices"}]]}]}`
	tree{"result.json": export}.read(t, "").has(t, 0, "Shop", "Shop: Yes | No\nPrices (https://example.org/prices)")
}

func FuzzTelegram(f *testing.F) { fuzz(f, "result.json", telegramChatSample, telegramAccount) }

func TestATelegramSpoilerStaysCovered(t *testing.T) {
	for _, around := range [][2]string{{"it was the ", "!"}, {"the under", "s"}} {
		text := toMarkup([]any{around[0], map[string]any{"type": "spoiler", "text": "butler"}, around[1]})
		if preview := markup.Preview(text); !strings.Contains(text, "butler") || strings.Contains(preview, "butler") {
			t.Errorf("%q has the preview %q", text, preview)
		}
	}
}
