package chatexport

import (
	"cmp"
	"encoding/json"
	"fmt"
	"path"
	"strconv"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/convert/importstream"
	"tertulia/internal/convert/slack"
	"tertulia/internal/locale/zone"
)

// maxChats limits the conversations of one export.
const maxChats = 20_000

var errTooManyChats = chat.Errorf(chat.CodeInvalid, "The export has more than %d conversations.", maxChats).
	WithHint("Export fewer conversations at a time.")

// deletedAccount is Telegram's display name for a deleted user.
const deletedAccount = "Deleted Account"

// telegram is the result.json of Telegram Desktop: one chat, or an account with lists of chats.
type telegram struct {
	source *source
	file   string
	chats  []telegramChat // one per "messages" array, in file order
}

type telegramChat struct {
	id, name, kind scalar
	begins         time.Time // time of the first message; zero if there is none
}

// openTelegram validates the export in file, and lists its chats.
func openTelegram(s *source, file string) (*telegram, error) {
	t := &telegram{source: s, file: file}
	var begins time.Time // time of the first message of the current chat
	checkMessages := func(j *jsonReader) error {
		begins = time.Time{}
		return j.array(func() error {
			var row telegramHead
			if err := j.decode(&row); err != nil {
				return err
			}
			at := row.time()
			lacksTime := at.IsZero() && row.Type != "unsupported"
			isFirstOfFile := len(t.chats) == 0 && begins.IsZero()
			switch {
			case lacksTime && isFirstOfFile:
				return errUnknown // other programs' exports also have a "messages" key
			case lacksTime:
				return j.notMessage()
			case begins.IsZero():
				begins = at
			}
			return nil
		})
	}
	addChat := func(c telegramChat) error {
		c.begins = begins
		t.chats = append(t.chats, c)
		if len(t.chats) > maxChats {
			return errTooManyChats
		}
		return nil
	}
	err := t.walk(telegramVisitor{readMessages: checkMessages, endChat: addChat})
	if err == nil && len(t.chats) == 0 {
		err = errUnknown
	}
	return t, err
}

// telegramVisitor has the callbacks for one pass over the chats of an export.
type telegramVisitor struct {
	readMessages func(*jsonReader) error  // must consume the "messages" array of a chat
	endChat      func(telegramChat) error // called after the whole object of that chat has been read
}

// walk reads the file, and calls v for each chat that has a "messages" array.
func (t *telegram) walk(v telegramVisitor) error {
	return t.source.readJSON(t.file, func(j *jsonReader) error { return v.readChat(j, true) })
}

// readChat reads the object of a chat. The top-level object may instead be an account, which has lists of chats.
func (v telegramVisitor) readChat(j *jsonReader, isTopLevel bool) error {
	var c telegramChat
	hasMessages := false
	err := j.object(func(key string) error {
		switch key {
		case "id":
			return j.decode(&c.id)
		case "name":
			return j.decode(&c.name)
		case "type":
			return j.decode(&c.kind)
		case "messages":
			if hasMessages { // a duplicate key
				return j.notMessage()
			}
			hasMessages = true
			return v.readMessages(j)
		case "chats", "left_chats":
			if isTopLevel && !hasMessages {
				return v.readChatList(j)
			}
		}
		return j.skip()
	})
	if err != nil || !hasMessages {
		return err
	}
	return v.endChat(c)
}

// readChatList reads an object whose key "list" has an array of chats.
func (v telegramVisitor) readChatList(j *jsonReader) error {
	return j.object(func(key string) error {
		if key != "list" {
			return j.skip()
		}
		return j.array(func() error { return v.readChat(j, false) })
	})
}

func (t *telegram) conversations(_ Order, visit func(importstream.Conversation, messages) error) error {
	remaining := t.chats
	readMessages := func(j *jsonReader) error {
		if len(remaining) == 0 { // the file has changed since the first pass
			return j.notMessage()
		}
		c := remaining[0]
		remaining = remaining[1:]
		if c.begins.IsZero() {
			return j.skip()
		}
		return visit(c.conversation(), func(emit func(importstream.Message) error) error {
			return t.emitMessages(j, &c, emit)
		})
	}
	return t.walk(telegramVisitor{
		readMessages: readMessages,
		endChat:      func(telegramChat) error { return nil },
	})
}

// emitMessages consumes the "messages" array of c. A message without a time gets that of the previous message.
func (t *telegram) emitMessages(j *jsonReader, c *telegramChat, emit func(importstream.Message) error) error {
	at := c.begins
	return j.array(func() error {
		var row telegramRow
		if err := j.decode(&row); err != nil {
			return err
		}
		at = cmp.Or(row.time(), at)
		return emit(t.message(&row, at, c))
	})
}

// displayName returns the name of the chat, or a default for its kind.
func (c *telegramChat) displayName() string {
	if c.name != "" {
		return string(c.name)
	}
	switch c.kind {
	case "saved_messages":
		return "Saved Messages"
	case "personal_chat", "bot_chat":
		return deletedAccount
	}
	return "Telegram"
}

func (c *telegramChat) conversation() importstream.Conversation {
	name := c.displayName()
	// Users, groups and channels have separate id spaces, so the key includes the kind. It omits the
	// visibility, which can change.
	key := strings.NewReplacer("private_", "", "public_", "").Replace(string(c.kind)) + " " + string(c.id)
	if c.id == "" {
		key += fmt.Sprint(name, c.begins.Unix())
	}
	return importstream.Conversation{Source: "telegram", Key: key, Name: name}
}

// telegramHead holds the fields common to all messages.
type telegramHead struct {
	ID   scalar `json:"id"`
	Type scalar `json:"type"`
	Date scalar `json:"date"` // exporter's local time; the only time in older exports
	Unix scalar `json:"date_unixtime"`
}

// time returns the time of the message, or the zero time if it has no valid one.
func (h *telegramHead) time() time.Time {
	if t := unixTime(h.Unix); !t.IsZero() {
		return t
	}
	if t, err := time.Parse(time.RFC3339, string(h.Date)); err == nil {
		return t
	}
	date := strings.Replace(string(h.Date), " ", "T", 1)
	t, _ := time.ParseInLocation("2006-01-02T15:04:05", date, zone.Here())
	return t
}

// unixTime parses Unix seconds with an optional fraction. It returns the zero time if they are invalid.
func unixTime(seconds scalar) time.Time {
	const year3000 = 32_503_680_000
	f, err := strconv.ParseFloat(string(seconds), 64)
	inRange := f > 0 && f < year3000 // false for NaN
	if err != nil || !inRange {
		return time.Time{}
	}
	return time.UnixMicro(int64(f*1e6 + 0.5))
}

// telegramRow is one element of a "messages" array.
type telegramRow struct {
	telegramHead
	From      scalar          `json:"from"`
	FromID    scalar          `json:"from_id"`
	ReplyTo   scalar          `json:"reply_to_message_id"`
	ReplyChat scalar          `json:"reply_to_peer_id"` // set if the reply refers to a message in another chat
	Forwarded json.RawMessage `json:"forwarded_from"`
	Text      any             `json:"text"`
	Entities  json.RawMessage `json:"text_entities"`
	Rich      any             `json:"rich_message"`
	Buttons   any             `json:"inline_bot_buttons"`

	Actor       scalar   `json:"actor"`
	Action      scalar   `json:"action"`
	Title       scalar   `json:"title"`
	Members     []scalar `json:"members"`
	Information scalar   `json:"information_text"`

	Photo     scalar `json:"photo"`
	File      scalar `json:"file"`
	FileName  scalar `json:"file_name"`
	MediaType scalar `json:"media_type"`
	Sticker   scalar `json:"sticker_emoji"`
	Card      scalar `json:"contact_vcard"`

	Place    scalar `json:"place_name"`
	Address  scalar `json:"address"`
	Game     scalar `json:"game_title"`
	GameText scalar `json:"game_description"`
	GameLink scalar `json:"game_link"`
	Location struct {
		Latitude, Longitude scalar
	} `json:"location_information"`
	Contact struct {
		First scalar `json:"first_name"`
		Last  scalar `json:"last_name"`
		Phone scalar `json:"phone_number"`
	} `json:"contact_information"`
	Invoice struct {
		Title, Description scalar
	} `json:"invoice_information"`
	Poll  telegramList `json:"poll"`
	Tasks telegramList `json:"todo_list"`
}

// telegramList is a poll or a list of tasks.
type telegramList struct {
	Question, Title any
	Answers         []struct {
		Text   any
		Voters scalar
	}
}

// message converts a row of the chat c to a message with the time at.
func (t *telegram) message(row *telegramRow, at time.Time, c *telegramChat) importstream.Message {
	m := importstream.Message{ID: string(row.ID), Time: at}
	if row.Type == "service" || row.Type == "unsupported" {
		m.System = true
		m.Text = join("\n", row.event(), row.text())
		return m
	}
	m.Sender = string(cmp.Or(row.From, deletedAccount))
	m.SenderID = string(row.FromID)
	isAnonymous := row.From == "" && row.FromID == ""
	if isAnonymous && strings.HasSuffix(string(c.kind), "channel") {
		m.Sender = string(c.name)
	}
	if row.ReplyChat == "" {
		m.ReplyTo = string(row.ReplyTo)
	}
	m.Text = row.content()
	m.File = t.attachment(row)
	if m.Text == "" && m.File == nil {
		m.Text = "(a message without text)"
	}
	return m
}

// attachment returns the photo, file or contact card of a row, or nil if it has none.
func (t *telegram) attachment(row *telegramRow) *importstream.File {
	file := string(cmp.Or(row.Photo, row.File, row.Card))
	if file == "" {
		return nil
	}
	if strings.HasPrefix(file, "(") { // "(File not included. …)"
		name := string(cmp.Or(row.FileName, row.MediaType, row.fileKind()))
		return t.source.attach(strings.ReplaceAll(name, "_message", " message"))
	}
	name := cmp.Or(string(row.FileName), path.Base(file))
	return t.source.attach(name, descendantPath(path.Dir(t.file), file))
}

func (r *telegramRow) fileKind() scalar {
	if r.Photo != "" {
		return "photo"
	}
	return "file"
}

// text returns the text that the sender wrote, in Tertulia's markup.
func (r *telegramRow) text() string {
	text := r.Text
	if text == nil && r.Entities != nil {
		json.Unmarshal(r.Entities, &text) //nolint:errcheck // it is part of a row that was decoded
	}
	return join("\n", toMarkup(text), richText(r.Rich))
}

// content renders the whole message as text, including any location, poll or buttons.
func (r *telegramRow) content() string {
	var forwarded, location string
	if r.Forwarded != nil {
		var from scalar
		from.UnmarshalJSON(r.Forwarded) //nolint:errcheck // it is part of a row that was decoded
		forwarded = "Forwarded from " + string(cmp.Or(from, deletedAccount)) + ":"
	}
	if l := r.Location; l.Latitude != "" {
		location = fmt.Sprintf("https://www.openstreetmap.org/?mlat=%s&mlon=%s", l.Latitude, l.Longitude)
	}
	return join("\n",
		forwarded,
		r.text(),
		string(r.Sticker),
		join(", ", r.Place, r.Address),
		location,
		join(" ", r.Contact.First, r.Contact.Last, r.Contact.Phone),
		join("\n", r.Game, r.GameText, r.GameLink),
		join("\n", r.Invoice.Title, r.Invoice.Description),
		r.Poll.text(),
		r.Tasks.text(),
		buttons(r.Buttons, "\n"),
	)
}

// buttons renders a bot's buttons, one line per row. Link buttons include their URL.
func buttons(v any, separator string) string {
	switch v := v.(type) {
	case []any:
		texts := make([]string, len(v))
		for i, item := range v {
			texts[i] = buttons(item, " | ")
		}
		return join(separator, texts...)
	case map[string]any:
		switch v["type"] {
		case "url", "auth", "web_view", "simple_web_view":
			address, _ := v["data"].(string)
			return entityToMarkup("text_link", cmp.Or(toMarkup(v["text"]), address), address)
		}
		return toMarkup(v["text"]) // the data of other buttons is only for the bot
	}
	return ""
}

func (l *telegramList) text() string {
	lines := []string{toMarkup(l.Question), toMarkup(l.Title)}
	for _, a := range l.Answers {
		lines = append(lines, "- "+join(": ", toMarkup(a.Text), string(a.Voters)))
	}
	return join("\n", lines...)
}

// telegramEvents maps common service actions to the text that follows the actor's name.
var telegramEvents = map[scalar]string{
	"create_group":          "created the group",
	"create_channel":        "created the channel",
	"edit_group_title":      "changed the name to",
	"edit_group_photo":      "changed the picture",
	"delete_group_photo":    "removed the picture",
	"invite_members":        "added",
	"remove_members":        "removed",
	"join_group_by_link":    "joined by a link",
	"join_group_by_request": "joined",
	"joined_telegram":       "joined Telegram",
	"migrate_to_supergroup": "made the group a supergroup",
	"migrate_from_group":    "continues the group",
	"pin_message":           "pinned a message",
	"clear_history":         "cleared the history",
	"phone_call":            "called",
	"group_call":            "began a call",
	"topic_created":         "created the topic",
}

// event returns the sentence of a service message.
func (r *telegramRow) event() string {
	if r.Type == "unsupported" {
		return "Telegram did not export this message."
	}
	if r.Action == "" {
		return string(cmp.Or(r.Information, "Telegram did not export this message."))
	}
	actor := string(cmp.Or(r.Actor, deletedAccount))
	for i, name := range r.Members {
		r.Members[i] = cmp.Or(name, deletedAccount)
	}
	members := join(", ", r.Members...)
	title := string(r.Title)
	if title != "" {
		title = "“" + title + "”"
	}
	words, known := telegramEvents[r.Action]
	switch {
	case !known:
		action := strings.ReplaceAll(string(r.Action), "_", " ")
		return join(": ", string(r.Actor), join(" ", action, cmp.Or(title, members)))
	case r.Action == "remove_members" && members == actor:
		return actor + " left"
	case r.Action == "invite_members" && members == actor:
		return actor + " joined"
	}
	return join(" ", actor, words, cmp.Or(title, members))
}

// toMarkup converts Telegram text to Tertulia's markup. text is a string, an entity, or a list of both. An entity is
// an object with a text and a type, such as "bold".
func toMarkup(text any) string {
	switch v := text.(type) {
	case string:
		return v
	case float64:
		return strconv.FormatFloat(v, 'f', -1, 64)
	case []any:
		return partsToMarkup(v)
	case map[string]any:
		kind, _ := v["type"].(string)
		address, _ := v["href"].(string)
		return entityToMarkup(kind, toMarkup(v["text"]), address)
	}
	return ""
}

// partsToMarkup converts a list of strings and entities, and adapts the markup of each entity to its neighbours.
func partsToMarkup(parts []any) string {
	plain := make([]string, len(parts))
	for i, part := range parts {
		plain[i] = plainText(part)
	}
	splitsWord := slack.SplitWords(plain)

	var b strings.Builder
	for i, part := range parts {
		s := toMarkup(part)
		fields, _ := part.(map[string]any)
		switch fields["type"] {
		case "bold", "italic", "strikethrough":
			// Delimiters inside a word would keep a search from finding it, so drop the emphasis.
			if splitsWord[i] && plain[i] != "" {
				s = plain[i]
			}
		case "spoiler":
			// Delimiters inside a word have no effect, so add spaces to keep the spoiler hidden.
			if splitsWord[i] {
				s = " " + s + " "
			}
		case "pre", "blockquote": // these need separate lines
			if b.Len() > 0 && !strings.HasSuffix(b.String(), "\n") {
				b.WriteByte('\n')
			}
			if i+1 < len(parts) && !beginsLine(parts[i+1]) {
				s += "\n"
			}
		}
		b.WriteString(s)
	}
	return b.String()
}

// plainText returns the plain text of a part. It returns "" for nested parts, and a line break for code blocks
// and quotes.
func plainText(part any) string {
	if entity, ok := part.(map[string]any); ok {
		if entity["type"] == "pre" || entity["type"] == "blockquote" {
			return "\n"
		}
		part = entity["text"]
	}
	s, _ := part.(string)
	return s
}

// beginsLine reports whether a part is empty or starts with a newline.
func beginsLine(part any) bool {
	if entity, ok := part.(map[string]any); ok {
		part = entity["text"]
	}
	s, ok := part.(string)
	return ok && (s == "" || s[0] == '\n')
}

// entityToMarkup returns the markup for an entity of the given kind. address is the target of a link.
func entityToMarkup(kind, text, address string) string {
	switch kind {
	case "bold":
		return slack.Marked("**", text)
	case "italic":
		return slack.Marked("*", text)
	case "strikethrough":
		return slack.Marked("~~", text)
	case "spoiler":
		return slack.Marked("||", text)
	case "code":
		return slack.Marked("`", text)
	case "pre":
		return "```\n" + strings.Trim(text, "\n") + "\n```"
	case "blockquote":
		return "> " + strings.ReplaceAll(strings.TrimRight(text, "\n"), "\n", "\n> ")
	case "text_link":
		label := strings.TrimRight(text, " \n")
		if address != "" && address != label {
			return label + " (" + address + ")" + text[len(label):]
		}
	}
	return text
}

// richText returns the text of a block-based message, one line per block.
func richText(block any) string {
	var lines []string
	switch v := block.(type) {
	case []any:
		for _, part := range v {
			lines = append(lines, richText(part))
		}
	case map[string]any:
		lines = []string{toMarkup(v["title"]), toMarkup(v["text"])}
		for _, key := range []string{"blocks", "block", "items", "rows", "cells", "caption"} {
			lines = append(lines, richText(v[key]))
		}
	}
	return join("\n", lines...)
}
