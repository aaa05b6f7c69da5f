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

// field returns a field of an object. It returns the zero Value if v is no object, or lacks the field.
func (v Value) field(name string) Value {
	object, _ := v.v.(map[string]any)
	return Value{object[name]}
}

// text returns a field of an object as text.
func (v Value) text(name string) string { return v.field(name).String() }

// isTrue reports whether a field of an object is true, or the string "true".
func (v Value) isTrue(name string) bool { return v.text(name) == "true" }

// items returns the elements of a list, or nil if v is none. The list may also be a string that contains JSON.
func (v Value) items() []any {
	if s, ok := v.v.(string); ok {
		if err := v.UnmarshalJSON([]byte(s)); err != nil { // changes only this copy of v
			return nil
		}
	}
	list, _ := v.v.([]any)
	return list
}

// renderEach returns the result of render for every element of a list.
func (v Value) renderEach(render func(Value) string) (texts []string) {
	for _, item := range v.items() {
		texts = append(texts, render(Value{item}))
	}
	return texts
}

// Words returns what Slack would display for m, in Tertulia's markup. If the blocks have text, m.Text is
// omitted, because Slack then uses it only for notifications.
func (n Names) Words(m Message) string {
	convert := n.Text
	if m.Mrkdwn.String() == "false" {
		convert = n.plain
	}
	body := n.blocksOr(convert(m.Text.String()), m.Blocks)
	attachments := join("\n", m.Attachments.renderEach(n.attachment)...)
	return join("\n", body, attachments)
}

// blocksOr returns the text of blocks. The summary comes first if they have only buttons and pictures.
func (n Names) blocksOr(summary string, blocks Value) string {
	hasProse := false
	texts := blocks.renderEach(func(b Value) string {
		text := n.block(b, 1)
		isButtonOrPicture := slices.Contains([]string{"actions", "button", "image", "video"}, b.text("type"))
		if !isButtonOrPicture && !isBlank(text) {
			hasProse = true
		}
		return text
	})
	text := join("\n", texts...)
	if hasProse {
		return text
	}
	return join("\n", summary, text)
}

// join joins the texts that are not blank. It modifies texts.
func join(separator string, texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, isBlank), separator)
}

func isBlank(text string) bool { return strings.TrimSpace(text) == "" }

// attachment returns the text of an attachment. In Slack's terms that is not a file, but a card below the message,
// such as a link preview or a shared message.
func (n Names) attachment(a Value) string {
	linked := func(labelField, addressField string) string {
		return link(n.plain(a.text(labelField)), a.text(addressField))
	}
	fields := a.field("fields").renderEach(func(f Value) string {
		return join(": ", n.plain(f.text("title")), n.Text(f.text("value")))
	})
	body := join("\n",
		linked("title", "title_link"),
		n.Text(a.text("text")),
		join("\n", fields...),
	)
	fallback := ""
	if body == "" && a.text("pretext") == "" {
		fallback = n.plain(a.text("fallback"))
	}
	text := join("\n",
		n.Text(a.text("pretext")),
		linked("author_name", "author_link"),
		body,
		n.blocksOr(fallback, a.field("blocks")),
		a.text("image_url"),
		n.blocks(a.field("actions"), "\n", 0),
		n.plain(a.text("footer")),
	)
	isSharedMessage := a.isTrue("is_share") || a.isTrue("is_msg_unfurl")
	if text != "" && isSharedMessage {
		return quoted(text)
	}
	return text
}

func quoted(text string) string { return "> " + strings.ReplaceAll(text, "\n", "\n> ") }

// blocks joins the texts of a list of blocks. depth is the nesting depth of the block that contains the list.
func (n Names) blocks(list Value, separator string, depth int) string {
	texts := list.renderEach(func(b Value) string { return n.block(b, depth+1) })
	return join(separator, texts...)
}

// block returns the text of a block, or of an element or a text object in one.
func (n Names) block(b Value, depth int) string {
	_, isObject := b.v.(map[string]any)
	if !isObject || depth > maxDepth {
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
		texts := b.field("elements").renderEach(func(e Value) string { return n.block(withoutIcon(e), depth+1) })
		return join(" ", texts...)
	case "image", "video":
		label := cmp.Or(part("title"), b.text("alt_text"))
		address := cmp.Or(b.text("image_url"), b.text("title_url"), b.text("video_url"))
		return link(label, address)
	case "button":
		if b.text("url") == "" {
			return "" // buttons without a URL work only in Slack
		}
		return link(part("text"), b.text("url"))
	case "table":
		rows := b.field("rows").renderEach(func(row Value) string { return n.blocks(row, " | ", depth) })
		return join("\n", rows...)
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
	accessory := n.block(withoutIcon(b.field("accessory")), depth+1)
	return join("\n",
		part("title"), part("subtitle"), part("text"), part("body"),
		parts("fields"), parts("elements"), parts("child_blocks"), parts("actions"),
		accessory,
	)
}

// withoutIcon returns e, or the zero Value if e is an image. Images next to text are decorative.
func withoutIcon(e Value) Value {
	if e.text("type") == "image" {
		return Value{}
	}
	return e
}

// list renders a rich text list, with one line per item.
func (n Names) list(b Value) string {
	const maxLevel = 4 // deepest list level that Tertulia's markup supports
	level, _ := strconv.Atoi(b.text("indent"))
	indent := strings.Repeat("  ", max(0, min(level, maxLevel)))
	number, _ := strconv.Atoi(b.text("offset")) // the number of the item before the first
	lines := b.field("elements").renderEach(func(item Value) string {
		number++
		marker := "- "
		if b.text("style") == "ordered" {
			marker = strconv.Itoa(number) + ". "
		}
		return indent + marker + n.inline(item)
	})
	return join("\n", lines...)
}

// inline renders the elements of a rich text section. Their text is not escaped, unlike mrkdwn.
func (n Names) inline(b Value) string {
	elements := b.field("elements").items()
	texts := make([]string, len(elements))
	for i, e := range elements {
		texts[i] = n.element(Value{e})
	}
	splitsWord := SplitWords(texts)
	for i, e := range elements {
		texts[i] = styled(texts[i], Value{e}.field("style"), splitsWord[i])
	}
	return strings.TrimRight(strings.Join(texts, ""), "\n")
}

// styled wraps text in the delimiters of a style object. Text that begins or ends inside a word gets no emphasis;
// see [SplitWords].
func styled(text string, style Value, splitsWord bool) string {
	if style.isTrue("code") {
		text = Marked("`", text)
	}
	if splitsWord {
		return text
	}
	if style.isTrue("italic") {
		text = Marked("*", text)
	}
	if style.isTrue("bold") {
		text = Marked("**", text)
	}
	if style.isTrue("strike") {
		text = Marked("~~", text)
	}
	return text
}

// element returns the text of one element of a rich text section, without its style.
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
