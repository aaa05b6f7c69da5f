package slack

import (
	"encoding/json"
	"strings"
	"testing"
	"unicode/utf8"
)

var names = Names{"U1": "Ana", "C1": "general"}

func TestMrkdwnBecomesOurMarkup(t *testing.T) {
	for in, want := range map[string]string{
		"?a=1&region=eu&copy=2 &quot; &#65;":         "",
		"&amp;lt; &lt;!here&gt; a &amp; b":           "&lt; <!here> a & b",
		"&gt; quoted":                                "> quoted",
		"*bold*, _italic_ and ~gone~ (*_both_*)":     "**bold**, *italic* and ~~gone~~ (***both***)",
		"**Firing** snake_case_name 2*3*4 a * b * c": "",
		"*not\nclosed* ~/a ~/b /tmp/*/x/*":           "",
		"`*a* :fire:` ```\n_b_\n```":                 "",
		"https://example.org/_a_/:fire:/ <green>":    "",
		"*<https://example.org/?a=1&amp;b|run 1>*":   "**run 1 https://example.org/?a=1&b**",
		"<http://example.org|example.org> <|alone>":  "http://example.org alone",
		"<mailto:a@example.org|a@example.org>":       "a@example.org",
		"<!here|here> <!channel> <!subteam^S1|@ops>": "@here @channel @ops",
		"<@U1> <@U2|bo> <@U3> <#C1> <#C2|dev>":       "@Ana @bo @U3 #general #dev",
		"<!date^1700000000^{date}|Nov 14> <!date^0>": "Nov 14 1970-01-01 00:00 UTC",
		":fire::+1::skin-tone-2: :ours: 00:ab:cd:ef": "🔥👍🏻 :ours: 00:ab:cd:ef",
	} {
		if want == "" {
			want = in
		}
		if got := names.Text(in); got != want {
			t.Errorf("%q gives %q, want %q", in, got, want)
		}
	}
}

var messages = []struct{ name, json, want string }{
	{"blocks, not their notification", `{"text":"New alert","blocks":[
		{"type":"header","text":{"type":"plain_text","text":"Disk :fire:"}},{"type":"divider"},
		{"type":"section","fields":[{"type":"mrkdwn","text":"*Host*\nn1"},{"type":"plain_text","text":"_9_ &lt; 10"}],"accessory":{"type":"image","image_url":"https://example.org/icon"}},
		{"type":"context","elements":[{"type":"image","image_url":"https://example.org/icon"},{"type":"mrkdwn","text":"by"},{"type":"mrkdwn","text":"<@U1>"}]},
		{"type":"image","alt_text":"graph","image_url":"https://example.org/g.png"},
		{"type":"markdown","text":"# Next\n**See** [this](https://example.org)"},
		{"type":"table","rows":[[{"type":"raw_text","text":"a"},{"type":"raw_text","text":"b"}]]}]}`,
		"**Disk 🔥**\n**Host**\nn1\n_9_ < 10\nby @Ana\ngraph https://example.org/g.png\n**Next**\n**See** this https://example.org\na | b"},
	{"blocks without words", `{"text":"*a*","mrkdwn":false,"blocks":[{"type":"divider"},{"type":"new"},null],"attachments":""}`, "*a*"},
	{"only a button", `{"text":"Build failed","blocks":[{"type":"divider"},{"type":"actions","elements":[{"type":"button","text":{"type":"plain_text","text":"Open"},"url":"https://e.org"}]}]}`,
		"Build failed\nOpen https://e.org"},
	{"only a picture", `{"attachments":[{"fallback":"Load is high","blocks":[{"type":"image","alt_text":"graph","image_url":"https://e.org/g.png"}]}]}`,
		"Load is high\ngraph https://e.org/g.png"},
	{"rich text", `{"blocks":[{"type":"rich_text","elements":[
		{"type":"rich_text_section","elements":[{"type":"text","text":"Hi &amp; ","style":{"bold":true}},{"type":"user","user_id":"U1"},{"type":"emoji","name":"x","unicode":"1f44d-1f3fb"},{"type":"text","text":" "},{"type":"link","url":"https://example.org"},{"type":"text","text":"\n"}]},
		{"type":"rich_text_list","style":"ordered","indent":1,"offset":2,"elements":[{"type":"rich_text_section","elements":[{"type":"broadcast","range":"here"}]}]},
		{"type":"rich_text_quote","elements":[{"type":"text","text":"a\nb"}]},
		{"type":"rich_text_preformatted","elements":[{"type":"text","text":"x := 1"}]}]}]}`,
		"**Hi &amp;** @Ana👍🏻 https://example.org\n  3. @here\n> a\n> b\n```\nx := 1\n```"},
	{"Grafana", `{"attachments":[{"title":"[FIRING:1] Load","title_link":"https://example.org/a","text":"**Firing**\nValue: B=22","fallback":"[FIRING:1] Load","footer":"Grafana v11","ts":1700000000,"fields":null}]}`,
		"[FIRING:1] Load https://example.org/a\n**Firing**\nValue: B=22\nGrafana v11"},
	{"Alertmanager", `{"attachments":[{"title":"","text":"","fallback":"[RESOLVED] Load","footer":"","mrkdwn_in":["text"],"actions":[{"type":"button","text":"Silence","url":"https://example.org/s","style":"danger"},{"type":"button","text":"Ack"}]}]}`,
		"[RESOLVED] Load\nSilence https://example.org/s"},
	{"GitLab", `{"text":"","attachments":[{"fallback":"x","pretext":"_CI_","author_name":"Ana (ana)","title":"Pipeline #7 has failed","fields":[{"title":"Branch","value":"<https://example.org/b|main>","short":true},{"title":"Job","value":12345678901234567890}]}]}`,
		"*CI*\nAna (ana)\nPipeline #7 has failed\nBranch: main https://example.org/b\nJob: 12345678901234567890"},
	{"Uptime Kuma", `{"text":"[web] [🔴 Down]","attachments":[{"color":"#e01e5a","blocks":[{"type":"section","fields":[{"type":"mrkdwn","text":"*Message*\ntimeout"}]},{"type":"actions","elements":[{"type":"button","text":{"type":"plain_text","text":"Visit"},"url":"https://example.org"}]}]}]}`,
		"[web] [🔴 Down]\n**Message**\ntimeout\nVisit https://example.org"},
	{"emphasis inside a word", `{"blocks":[{"type":"rich_text_section","elements":[{"text":"N","style":{"bold":true}},{"text":"ews "},{"text":"id","style":{"code":true}},{"text":"s"}]}]}`, "News `id`s"},
	{"shared messages", `{"text":"Look","attachments":[{"is_share":true,"author_name":"Bo","text":"a\nb"},{"is_msg_unfurl":true,"text":"c"},{"is_share":true}]}`, "Look\n> Bo\n> a\n> b\n> c"},
	{"a list in a string", `{"blocks":"[{\"type\":\"section\",\"text\":\"a\"}]"}`, "a"},
	{"too deep", `{"text":"a","blocks":` + strings.Repeat(`[{"elements":`, 50) + `["b"]` + strings.Repeat(`}]`, 50) + `}`, "a"},
}

func TestMessageJSONConvertsToTextThatSlackDisplays(t *testing.T) {
	for _, test := range messages {
		var m Message
		if err := json.Unmarshal([]byte(test.json), &m); err != nil {
			t.Fatal(test.name, err)
		}
		if got := names.Words(m); got != test.want {
			t.Errorf("%s gives\n%s\nwant\n%s", test.name, got, test.want)
		}
	}
}

func FuzzWords(f *testing.F) {
	for _, m := range messages {
		f.Add(m.json)
	}
	f.Fuzz(func(t *testing.T, s string) {
		var m Message
		if json.Unmarshal([]byte(s), &m) == nil && !utf8.ValidString(names.Words(m)) {
			t.Error("the words are not UTF-8")
		}
		if got := names.Text(s); !strings.ContainsAny(s, "*_~<&:") && got != s {
			t.Errorf("a text without marks became %q", got)
		}
	})
}
