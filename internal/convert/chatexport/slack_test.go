package chatexport

import (
	"testing"
	"time"
)

var workspace = tree{
	"users.json":    `[{"id": "U1", "name": "ana", "profile": {"real_name": "Ana", "display_name": "nana"}}, {"id": "U2", "name": "bob", "real_name": "Bob", "deleted": true}]`,
	"channels.json": `[{"id": "C1", "name": "general", "members": ["U1", "U2"]}, {"id": "C2", "name": "quiet"}]`,
	"dms.json":      `[{"id": "D1", "members": ["U1", "U2"]}]`,
	"general/2023-11-14.json": `[
		{"type": "message", "subtype": "channel_join", "user": "U2", "text": "<@U2> has joined the channel", "ts": "1700000000.000100"},
		{"type": "message", "subtype": "channel_topic", "user": "U1", "text": "set the channel topic: roses", "ts": "1700000001.000100"},
		{"type": "message", "user": "U1", "text": "<@U2> see <#C2> &amp; *this*: ?a=1&copy=2", "ts": "1700000002.000100", "thread_ts": "1700000002.000100"},
		{"type": "message", "user": "U3", "text": "in the thread", "ts": "1700000009.000100", "thread_ts": "1700000002.000100"},
		{"type": "message", "subtype": "bot_message", "username": "Weather", "bot_id": "B1", "text": "", "attachments": [{"text": "Rain"}], "ts": "1700000003.000100"},
		{"type": "message", "subtype": "message_changed", "ts": "1700000004.000100", "original": {"text": "before"}}]`,
	"general/2023-11-15.json": `[
		{"type": "message", "user": "U3", "user_profile": {"real_name": "Eva"}, "text": "a day later", "ts": "1700090000.000100", "thread_ts": "1700000002.000100"},
		{"type": "message", "user": "U1", "text": "two files", "ts": "1700090001.000100", "files": [{"id": "F1", "name": "a.png"},
			{"id": "F2", "name": "b.pdf", "permalink": "https://example.org/b.pdf", "url_private": "https://example.org/b.pdf?t=secret"}]}]`,
	"D1/2023-11-14.json":    `[{"type": "message", "user": "U2", "text": "psst", "ts": "1700000000.000100"}]`,
	"quiet/2023-11-14.json": `[]`,
	"__uploads/F1/a.png":    "picture",
}

var general = []string{
	"1700000000.000100 * Bob has joined the channel",
	"1700000001.000100 * Ana set the channel topic: roses",
	"1700000002.000100 Ana: @Bob see #quiet & **this**: ?a=1&copy=2",
	"1700000003.000100 Weather: Rain (bot)",
	"1700000009.000100 Eva: in the thread ↩1700000002.000100",
	"1700090000.000100 Eva: a day later ↩1700000002.000100",
	"1700090001.000100 Ana: two files [a.png = picture]",
	"1700090001.000100/2 Ana: https://example.org/b.pdf [b.pdf is missing]",
}

func TestEachSlackConversationBecomesItsOwnArchive(t *testing.T) {
	for _, r := range []result{workspace.read(t, ""), tree{"a.zip": workspace.zipped()}.read(t, "a.zip"), workspace.inside("Export").read(t, "")} {
		r.has(t, 0, "Ana, Bob", "1700000000.000100 Bob: psst")
		r.has(t, 1, "general", general...)
		if len(r.chats) != 2 || r.chats[0].Key != "D1" || r.chats[1].Key != "C1" || r.report.Missing != 1 {
			t.Error(r.chats, r.report)
		}
	}
}

func TestSlackChannelOrDayUsesMetadataFromParentFolder(t *testing.T) {
	channel, day := workspace.read(t, "general"), workspace.read(t, "general/2023-11-15.json")
	channel.has(t, 0, "general", general...)
	day.has(t, 0, "general", general[5:]...)
	if len(channel.chats) != 1 || channel.chats[0].Key != "C1" || day.chats[0].Key != "C1" {
		t.Error(channel.chats, day.chats)
	}
}

func TestSingleSlackDayFileYieldsSendersTimesAndTexts(t *testing.T) {
	const day = `[{"type": "message", "user": "U01", "text": "Good morning", "ts": "1700000000.000100", "user_profile": {"real_name": "Ana"}},
		{"type": "message", "user": "U02", "text": "Hello", "ts": 1700000060.0002}]`
	r := tree{"2023-11-14.json": day, "other.pdf": ""}.read(t, "2023-11-14.json")
	r.has(t, 0, "2023-11-14", "1700000000.000100 Ana: Good morning", "1700000060.0002 U02: Hello")
	if !r.times[0].Equal(time.Unix(1700000000, 100_000)) || !r.times[1].Equal(time.Unix(1700000060, 200_000)) {
		t.Error(r.times)
	}
}

func TestSlackBotNameIsResolvedFromAnywhereInExport(t *testing.T) {
	tree{
		"users.json": `[{"id": "U1", "name": "ana"}, {"id": "U2", "name": "timer", "profile": {"bot_id": "B2"}}]`,
		"ops/2024-01-05.json": `[
			{"subtype": "bot_message", "bot_id": "B1", "text": "up :simple_smile: :thinking_face: :flag-br: :man-shrugging:", "ts": "1"},
			{"subtype": "bot_message", "bot_id": "B2", "text": "ring", "ts": "2"},
			{"subtype": "bot_message", "bot_id": "B3", "text": "rain", "ts": "3"},
			{"subtype": "bot_message", "bot_id": "B3", "bot_profile": {"name": "Weather"}, "text": "sun", "ts": "4"},
			{"subtype": "bot_remove", "user": "U1", "text": "removed <https://x.example/services/B1|Q&amp;A>", "ts": "5"}]`,
	}.read(t, "").has(t, 0, "ops", "1 Q&A: up 🙂 🤔 🇧🇷 🤷\u200d♂\ufe0f (bot)", "2 timer: ring (bot)", "3 Weather: rain (bot)", "4 Weather: sun (bot)",
		"5 * ana removed Q&A https://x.example/services/B1")
}

func FuzzSlack(f *testing.F) {
	fuzz(f, "2023-11-14.json", workspace["general/2023-11-14.json"], workspace["general/2023-11-15.json"])
}
