package slack

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"time"
)

// maxDepth limits how deep blocks lie in each other. Slack's own go five deep.
const maxDepth = 12

// Message has the fields of a Slack message that have words. It can be embedded in a struct
// with the others.
type Message struct {
	Text        Value `json:"text"`
	Mrkdwn      Value `json:"mrkdwn"`
	Blocks      Value `json:"blocks"`
	Attachments Value `json:"attachments"`
}

// Value is any JSON. Programs send numbers for texts, "" for lists, and blocks of kinds
// that are new; none of that is an error.
type Value struct{ v any }

// UnmarshalJSON keeps numbers as they are written.
func (v *Value) UnmarshalJSON(data []byte) error {
	d := json.NewDecoder(bytes.NewReader(data))
	d.UseNumber()
	return d.Decode(&v.v)
}

// String returns a text, a number or a truth value, and "" for anything else.
func (v Value) String() string {
	switch s := v.v.(type) {
	case string:
		return s
	case json.Number:
		return s.String()
	case bool:
		return strconv.FormatBool(s)
	}
	return ""
}

func (v Value) field(name string) Value {
	object, _ := v.v.(map[string]any)
	return Value{object[name]}
}

func (v Value) text(name string) string { return v.field(name).String() }

// each returns the text of each item of a list. The list may also be JSON in a string.
func (v Value) each(text func(Value) string) (texts []string) {
	if s, ok := v.v.(string); ok && v.UnmarshalJSON([]byte(s)) != nil {
		return nil
	}
	list, _ := v.v.([]any)
	for _, item := range list {
		texts = append(texts, text(Value{item}))
	}
	return texts
}

// Words returns what Slack would show of m, in our markup. Beside blocks that say something,
// the text is only for notifications.
func (n Names) Words(m Message) string {
	text := n.Text
	if m.Mrkdwn.String() == "false" {
		text = n.plain
	}
	return join("\n", n.blocksOr(text(m.Text.String()), m.Blocks), join("\n", m.Attachments.each(n.attachment)...))
}

// blocksOr returns the text of blocks. The summary comes first if they have only buttons and pictures.
func (n Names) blocksOr(summary string, blocks Value) string {
	texts := blocks.each(func(b Value) string {
		text := n.block(b, 1)
		if strings.TrimSpace(text) != "" && !slices.Contains([]string{"actions", "button", "image", "video"}, b.text("type")) {
			summary = ""
		}
		return text
	})
	return join("\n", summary, join("\n", texts...))
}

// join joins the texts that are not blank.
func join(between string, texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(s string) bool { return strings.TrimSpace(s) == "" }), between)
}

func (n Names) attachment(a Value) string {
	linked := func(label, address string) string { return link(n.plain(a.text(label)), a.text(address)) }
	field := func(f Value) string { return join(": ", n.plain(f.text("title")), n.Text(f.text("value"))) }
	body := join("\n", linked("title", "title_link"), n.Text(a.text("text")), join("\n", a.field("fields").each(field)...))
	fallback := ""
	if body == "" && a.text("pretext") == "" {
		fallback = n.plain(a.text("fallback"))
	}
	text := join("\n", n.Text(a.text("pretext")), linked("author_name", "author_link"), body, n.blocksOr(fallback, a.field("blocks")),
		a.text("image_url"), n.blocks(a.field("actions"), "\n", 0), n.plain(a.text("footer")))
	if text != "" && (a.text("is_share") == "true" || a.text("is_msg_unfurl") == "true") {
		return quoted(text) // another message
	}
	return text
}

func quoted(text string) string { return "> " + strings.ReplaceAll(text, "\n", "\n> ") }

func (n Names) blocks(list Value, between string, depth int) string {
	return join(between, list.each(func(b Value) string { return n.block(b, depth+1) })...)
}

// block returns the text of a block, or of an element or a text object in one.
func (n Names) block(b Value, depth int) string {
	if _, object := b.v.(map[string]any); !object || depth > maxDepth {
		return n.Text(b.String())
	}
	part := func(name string) string { return n.block(b.field(name), depth+1) }
	parts := func(name string) string { return n.blocks(b.field(name), "\n", depth) }
	switch b.text("type") {
	case "plain_text", "raw_text":
		return n.plain(b.text("text"))
	case "markdown":
		return markdown(b.text("text"))
	case "header":
		return Marked("**", part("text"))
	case "divider":
		return "" // lines are apart anyway
	case "context":
		return join(" ", b.field("elements").each(func(e Value) string { return n.block(withoutIcon(e), depth+1) })...)
	case "image", "video":
		return link(cmp.Or(part("title"), b.text("alt_text")), cmp.Or(b.text("image_url"), b.text("title_url"), b.text("video_url")))
	case "button":
		if b.text("url") == "" {
			return "" // only Slack can press it
		}
		return link(part("text"), b.text("url"))
	case "table":
		return join("\n", b.field("rows").each(func(row Value) string { return n.blocks(row, " | ", depth) })...)
	case "rich_text_section":
		return n.inline(b)
	case "rich_text_quote":
		return quoted(n.inline(b))
	case "rich_text_preformatted":
		return "```\n" + n.inline(b) + "\n```"
	case "rich_text_list":
		return n.list(b)
	}
	// A section, actions, rich text, and the kinds that Slack adds.
	return join("\n", part("title"), part("subtitle"), part("text"), part("body"), parts("fields"),
		parts("elements"), parts("child_blocks"), parts("actions"), n.block(withoutIcon(b.field("accessory")), depth+1))
}

// withoutIcon returns e unless it is an image: beside a text, that is an ornament.
func withoutIcon(e Value) Value {
	if e.text("type") == "image" {
		return Value{}
	}
	return e
}

func (n Names) list(b Value) string {
	const deepest = 4 // of our markup
	indent, _ := strconv.Atoi(b.text("indent"))
	number, _ := strconv.Atoi(b.text("offset"))
	return join("\n", b.field("elements").each(func(item Value) string {
		mark := "- "
		if number++; b.text("style") == "ordered" {
			mark = strconv.Itoa(number) + ". "
		}
		return strings.Repeat("  ", max(0, min(indent, deepest))) + mark + n.inline(item)
	})...)
}

// inline returns the elements of a passage of rich text. These have no escapes.
func (n Names) inline(b Value) string {
	texts := b.field("elements").each(n.element)
	splits, i := SplitWords(texts), -1
	return strings.TrimRight(strings.Join(b.field("elements").each(func(e Value) string {
		i++
		text := texts[i]
		for _, s := range [][2]string{{"code", "`"}, {"italic", "*"}, {"bold", "**"}, {"strike", "~~"}} {
			if e.field("style").text(s[0]) == "true" && (s[0] == "code" || !splits[i]) {
				text = Marked(s[1], text)
			}
		}
		return text
	}), ""), "\n")
}

func (n Names) element(e Value) string {
	switch kind := e.text("type"); kind {
	case "link":
		return link(e.text("text"), e.text("url"))
	case "user", "usergroup":
		return n.mention("@", e.text(kind+"_id"), "")
	case "channel":
		return n.mention("#", e.text("channel_id"), "")
	case "broadcast":
		return "@" + e.text("range")
	case "date":
		return cmp.Or(e.text("fallback"), date(e.text("timestamp")))
	case "emoji":
		return cmp.Or(fromCodePoints(e.text("unicode")), withEmoji(":"+e.text("name")+":"))
	}
	return cmp.Or(e.text("text"), e.text("value"), e.text("url"))
}

// Marked puts mark around the words of each line, because our marks neither span lines nor touch spaces.
func Marked(mark, text string) string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		if words := strings.TrimSpace(line); words != "" {
			lines[i] = strings.Replace(line, words, mark+words+mark, 1)
		}
	}
	return strings.Join(lines, "\n")
}

// fromCodePoints returns the emoji that is written as 1f44d-1f3fb, or "".
func fromCodePoints(points string) string {
	var emoji []rune
	for point := range strings.SplitSeq(points, "-") {
		r, err := strconv.ParseInt(point, 16, 22)
		if err != nil {
			return ""
		}
		emoji = append(emoji, rune(r))
	}
	return string(emoji)
}

// date returns a Unix time for readers in any time zone.
func date(seconds string) string {
	s, err := strconv.ParseInt(seconds, 10, 64)
	if err != nil {
		return seconds
	}
	return time.Unix(s, 0).UTC().Format("2006-01-02 15:04 MST")
}
