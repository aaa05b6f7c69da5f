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

// maxDepth limits the nesting of blocks. Slack itself nests up to five levels.
const maxDepth = 12

// Message holds the content fields of a Slack message. Embed it in a struct to decode other fields too.
type Message struct {
	Text        Value `json:"text"`
	Mrkdwn      Value `json:"mrkdwn"`
	Blocks      Value `json:"blocks"`
	Attachments Value `json:"attachments"`
}

// Value holds any JSON value. It is lenient, because senders use numbers for strings, "" for lists, and
// unknown block types.
type Value struct{ v any }

// UnmarshalJSON keeps numbers as they are written.
func (v *Value) UnmarshalJSON(data []byte) error {
	d := json.NewDecoder(bytes.NewReader(data))
	d.UseNumber()
	return d.Decode(&v.v)
}

// String returns a string, number or boolean as text, and "" for any other value.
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

// each applies text to every element of a list. The list may also be a string that contains JSON.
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

// Words returns what Slack would display for m, in Tertulia's markup. If the blocks have text, m.Text is
// omitted, because Slack then uses it only for notifications.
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
		return quoted(text) // a shared message is shown as a quote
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
		return "" // blocks are already on separate lines
	case "context":
		return join(" ", b.field("elements").each(func(e Value) string { return n.block(withoutIcon(e), depth+1) })...)
	case "image", "video":
		return link(cmp.Or(part("title"), b.text("alt_text")), cmp.Or(b.text("image_url"), b.text("title_url"), b.text("video_url")))
	case "button":
		if b.text("url") == "" {
			return "" // buttons without a URL work only in Slack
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
	// Generic handling for section, actions and rich_text blocks, and for unknown types.
	return join("\n", part("title"), part("subtitle"), part("text"), part("body"), parts("fields"),
		parts("elements"), parts("child_blocks"), parts("actions"), n.block(withoutIcon(b.field("accessory")), depth+1))
}

// withoutIcon returns e, or the zero Value if e is an image. Images next to text are decorative.
func withoutIcon(e Value) Value {
	if e.text("type") == "image" {
		return Value{}
	}
	return e
}

func (n Names) list(b Value) string {
	const deepest = 4 // deepest list level that Tertulia's markup supports
	indent, _ := strconv.Atoi(b.text("indent"))
	number, _ := strconv.Atoi(b.text("offset"))
	return join("\n", b.field("elements").each(func(item Value) string {
		mark := "- "
		number++
		if b.text("style") == "ordered" {
			mark = strconv.Itoa(number) + ". "
		}
		return strings.Repeat("  ", max(0, min(indent, deepest))) + mark + n.inline(item)
	})...)
}

// inline renders the elements of a rich text section. Their text is not escaped, unlike mrkdwn.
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

// Marked wraps the trimmed text of each line in the delimiter mark. In Tertulia's markup, emphasis cannot
// span lines or begin or end with a space.
func Marked(mark, text string) string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		if words := strings.TrimSpace(line); words != "" {
			lines[i] = strings.Replace(line, words, mark+words+mark, 1)
		}
	}
	return strings.Join(lines, "\n")
}

// fromCodePoints converts hex code points such as "1f44d-1f3fb" to an emoji, or returns "".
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

// date formats Unix seconds in UTC, because readers may be in any time zone.
func date(seconds string) string {
	s, err := strconv.ParseInt(seconds, 10, 64)
	if err != nil {
		return seconds
	}
	return time.Unix(s, 0).UTC().Format("2006-01-02 15:04 MST")
}
