package view

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/chat/weblink"
	"tertulia/internal/async/memo"
	"tertulia/internal/clientid"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/rowview"
)

// foldBytes is the length to which a long message is truncated until the reader expands it.
const foldBytes = 3000

// Row is a line of the message list.
type Row struct {
	Key  string `json:"key"`
	Kind string `json:"kind" ts:"'message'|'system'|'day'|'unread'|'merge'|'namesake'"`
	// For a message, the source text for copying and editing. For other kinds, the text to display.
	Text string `json:"text,omitempty"`
	// For a day separator: the full date, which stays true on later days.
	Date string `json:"date,omitempty"`
	// In a Copy: a checksum of the other fields.
	Sum string `json:"sum,omitempty"`
	// When the message, or the one that it quotes, can disappear, by the node's clock. Such a row is never stored.
	Until int64 `json:"until,omitempty"`
	// For a disappearing message, the time before which no node erases it, by the author's clock.
	KeptUntil int64 `json:"keptUntil,omitempty"`
	// The formatted text of a message.
	Body []Passage `json:"body,omitempty"`
	// Set if the text is truncated: the label of the button that makes the "whole" call.
	More string `json:"more,omitempty"`
	// A notice that is shown instead of the body. If `blocked` is set, a tap reveals the body.
	Note    string `json:"note,omitempty"`
	Blocked bool   `json:"blocked,omitempty"`
	Deleted bool   `json:"deleted,omitempty"`
	Name    string `json:"name,omitempty"`
	Tag     string `json:"tag,omitempty"`
	Face    *Face  `json:"face,omitempty"`
	Clock   string `json:"clock,omitempty"`
	// When the newest edit that the node has was written, in Unix milliseconds.
	EditedAt int64 `json:"editedAt,omitempty"`
	// The tooltip: the full timestamp, and who has read the message.
	Tip  string `json:"tip,omitempty"`
	Mine bool   `json:"mine,omitempty"`
	// `Draft.clientId`, for the user's own messages.
	ClientID string `json:"clientId,omitempty"`
	// Identifies a message that somebody else sent from a page. If that page resent it, all copies have the same value.
	Stamp string `json:"stamp,omitempty"`
	// Whether the row is the first or last of consecutive messages by one author.
	First bool `json:"first,omitempty"`
	Last  bool `json:"last,omitempty"`
	// The message's position in the order is not final yet.
	Tail bool `json:"tail,omitempty"`
	// Delivery status of the user's own message. 1: stored by the node; 2: received by another member; 3: read.
	Stand     int    `json:"stand,omitempty"`
	Pinned    bool   `json:"pinned,omitempty"`
	Forwarded string `json:"forwarded,omitempty"`
	// The preview of a link in the text. If it has a picture, the message's key downloads that as "link".
	Link *LinkCard `json:"link,omitempty"`
	// A label with the number of replies.
	Replies string `json:"replies,omitempty"`
	Quote   *Quote `json:"quote,omitempty"`
	File    *File  `json:"file,omitempty"`
	// Replaces `file` for a group of pictures. Each tile's `box` is its left, top, width and height within the album.
	Album *Album `json:"album,omitempty"`
	// In place of `body`.
	Card *cardview.View `json:"card,omitempty"`
	// A one-line preview, set if the text has parts that must stay hidden.
	Summary string `json:"summary,omitempty"`
	// `on` is the key of the message on which to toggle the reaction.
	Reactions  []Reaction `json:"reactions,omitempty"`
	MayForward bool       `json:"mayForward,omitempty"`
	// `mayReply` also permits reacting, and pinning if `Head.mayPin` is set.
	MayReply  bool `json:"mayReply,omitempty"`
	MayEdit   bool `json:"mayEdit,omitempty"`
	MayDelete bool `json:"mayDelete,omitempty"`
}

// Quote is the excerpt of the original message that a reply shows.
type Quote struct {
	Key   string `json:"key"`
	Name  string `json:"name,omitempty"`
	Text  string `json:"text"`
	Color int    `json:"color" tsoptional:"true"`
}

// LinkCard is the JSON form of a [rowview.LinkCard]. The page downloads its picture separately.
type LinkCard struct {
	URL         string `json:"url"`
	Site        string `json:"site"`
	Title       string `json:"title"`
	Description string `json:"description,omitempty"`
	Picture     bool   `json:"picture,omitempty"`
}

// Reaction is the JSON form of a [rowview.Reaction].
type Reaction struct {
	Emoji string `json:"emoji"`
	Count string `json:"count"`
	Names string `json:"names"`
	Mine  bool   `json:"mine,omitempty"`
	On    string `json:"on"`
}

// Passage is a line of a message, or a block of code.
type Passage struct {
	Spans  []Span `json:"spans,omitempty"`
	Quoted bool   `json:"quoted,omitempty"`
	// The marker of a list item.
	Item  string `json:"item,omitempty"`
	Block bool   `json:"block,omitempty"`
}

// Span is a piece of text with uniform formatting.
type Span struct {
	Text    string `json:"text"`
	Bold    bool   `json:"bold,omitempty"`
	Italic  bool   `json:"italic,omitempty"`
	Struck  bool   `json:"struck,omitempty"`
	Code    bool   `json:"code,omitempty"`
	Spoiler bool   `json:"spoiler,omitempty"`
	// A URL that a browser may open. `named` means that the link text does not show the URL.
	Link  string `json:"link,omitempty"`
	Named bool   `json:"named,omitempty"`
	// An invite, for the call "join".
	Invite string `json:"invite,omitempty"`
	// Who is mentioned. 1: somebody else; 2: the user.
	Mention int `json:"mention,omitempty"`
	// The span matches the search query.
	Hit bool `json:"hit,omitempty"`
}

var kinds = map[rowview.RowKind]string{
	rowview.RowMessage: "message", rowview.RowSystem: "system", rowview.RowDay: "day",
	rowview.RowUnread: "unread", rowview.RowMerge: "merge", rowview.RowNamesake: "namesake",
}

// changedRows returns the value of Update.Rows for the step from was to s, or nil if the rows are the same.
func (sc *Screen) changedRows(was, s *present.Snapshot, room *chat.Room) json.RawMessage {
	type key struct { // shared rows belong to one language, and to one version of the messages and the members
		was, now        memo.SliceID[rowview.Row]
		portraits       memo.SliceID[chat.Portrait]
		admin, mayWrite bool
	}
	shared := sc.Shared
	if !was.Shared || !s.Shared {
		shared = nil
	}
	step := key{
		was:       memo.IDOf(was.Rows),
		now:       memo.IDOf(s.Rows),
		portraits: memo.IDOf(s.View.Portraits),
		admin:     room.Admin,
		mayWrite:  roomtext.MayWrite(room),
	}
	return memo.Get(shared, step, func() json.RawMessage {
		if slices.Equal(was.Rows, s.Rows) {
			return nil
		}
		encoded, _ := json.Marshal(sc.rowsOf(s, was.Rows)) // a row always encodes
		return encoded
	})
}

// rowsOf encodes the rows of s as a diff against was, the rows that the page already has.
func (sc *Screen) rowsOf(s *present.Snapshot, was []rowview.Row) []any {
	list := []any{}
	var kept *[2]int // last element of list, if it is a [start, count] range of was
	for i := range s.Rows {
		r := &s.Rows[i]
		if kept != nil && kept[0]+kept[1] < len(was) && was[kept[0]+kept[1]] == *r {
			kept[1]++
			continue
		}
		kept = nil
		for at := range was {
			if was[at].Key == r.Key && was[at] == *r {
				kept = &[2]int{at, 1}
				break
			}
		}
		if kept != nil {
			list = append(list, kept)
		} else {
			list = append(list, sc.rowOf(s, r, foldBytes))
		}
	}
	return list
}

// Whole returns the untruncated row of a message, or nil if the message is not in s.
func (sc *Screen) Whole(s *present.Snapshot, id string) *Row {
	if i := slices.IndexFunc(s.Rows, func(r rowview.Row) bool { return r.Key == id }); i >= 0 {
		return sc.rowOf(s, &s.Rows[i], chat.MaxTextBytes)
	}
	return nil
}

func (sc *Screen) rowOf(s *present.Snapshot, r *rowview.Row, limit int) *Row {
	row := &Row{Key: r.Key, Kind: kinds[r.Kind], Text: r.Text, Date: sc.dateOf(r), Card: r.Card}
	if r.Kind == rowview.RowNamesake { // the page cannot compare verification codes
		row.Text = sc.Lang.Tr(phrase.WebNamesake, locale.Args{"Name": r.Name})
	}
	m := s.Message(r.Key)
	if r.Kind != rowview.RowMessage || m == nil {
		return row
	}
	row.Note = r.Note
	row.Blocked = r.Blocked
	row.Deleted = m.Deleted()
	if m.Edited {
		row.EditedAt = m.EditedAt.UnixMilli()
	}
	row.Name, row.Tag = r.Name, r.Tag
	row.Clock = r.Footer
	row.Forwarded = r.Forwarded
	row.Mine = r.Mine
	row.First, row.Last = r.First, r.Last
	row.Tail = r.Tentative
	row.Stand = int(r.Delivery)
	row.Pinned = m.Pinned
	row.Until = rowExpiry(s, r, sc.Now())
	if m.WillDisappear() {
		row.KeptUntil = m.Time.Add(m.Timer).UnixMilli()
	}
	row.Tip, row.Replies = rowview.TipOf(sc.Lang, r), r.Replies
	who := FaceOf(s, r.Who, r.Name)
	row.Face = &who
	if r.Doubted {
		who.Portrait = ""
	}
	if r.Mine {
		row.ClientID = strings.TrimPrefix(m.ClientID, clientid.PagePrefix)
	} else {
		row.Stamp = stampOf(m)
	}
	if r.Card != nil && m.Result != nil {
		row.Text = r.Body
	} else if r.Card != nil {
		row.Text = r.Card.Title
	} else if !r.File.Alone && r.Body != "" {
		row.Text = markup.Cut(r.Body, limit)
		row.Body = sc.passagesOf(markup.Fold(markup.Visible(r.Body), limit), r.Named)
	}
	if strings.Contains(row.Text, "||") {
		row.Summary = rowview.OneLine(sc.Lang, r.Body)
	}
	if row.Body != nil && row.Text != r.Body {
		row.More = sc.Lang.Tr(phrase.ShowAll, locale.Args{"Size": sc.Lang.Size(len(r.Body))})
	}
	if q := r.Quote; q.ID != "" {
		row.Quote = &Quote{Key: q.ID, Name: q.Name, Text: q.Text, Color: s.AvatarColors().Color(q.Who)}
	}
	if to, err := weblink.ForBrowser(r.Link.URL); err == nil {
		row.Link = &LinkCard{to.String(), r.Link.Site, r.Link.Title, r.Link.Description, r.Link.Picture != ""}
	}
	if !r.Album.Empty() {
		row.Album = sc.albumOf(s, r)
	} else if f := &r.File.File; f.ID != "" {
		row.File = sc.fileOf(f)
	}
	for reaction := range r.Reactions.All() {
		shown := Reaction{reaction.Emoji, reaction.Count, reaction.Names, reaction.Mine, r.ReactionTo(reaction.Emoji)}
		row.Reactions = append(row.Reactions, shown)
	}
	row.MayForward = sc.Mine && rowview.HasContent(*m)
	if room, _ := s.OpenedRoom(); rowview.CanRead(m) && roomtext.MayWrite(&room) {
		row.MayReply = rowview.MayAnswer(m)
		row.MayEdit = rowview.MayEdit(m)
		row.MayDelete = rowview.Own(m) || room.Admin
	}
	return row
}

// stampOf returns the value of Row.Stamp. It is "" for a message that no page has sent, because only pages resend messages.
func stampOf(m *chat.Message) string {
	const stampBytes = 6
	if !strings.HasPrefix(m.ClientID, clientid.PagePrefix) {
		return ""
	}
	sum := sha256.Sum256([]byte(m.SenderID + m.ClientID))
	return base64.RawURLEncoding.EncodeToString(sum[:stampBytes])
}

func (sc *Screen) passagesOf(text string, named markup.Mentions) []Passage {
	parsed := markup.Parse(text)
	rowview.NameInvites(sc.Lang, text, parsed)
	named.Mark(parsed)
	passages := make([]Passage, len(parsed))
	for i, p := range parsed {
		passages[i] = Passage{Quoted: p.Quoted, Item: p.Item.Text, Block: p.Block}
		for _, s := range p.Spans {
			passages[i].Spans = append(passages[i].Spans, spanOf(s))
		}
	}
	return passages
}

func spanOf(s markup.Span) Span {
	span := Span{
		Text:    s.Text,
		Bold:    s.Emphasis&markup.Bold != 0,
		Italic:  s.Emphasis&markup.Italic != 0,
		Struck:  s.Emphasis&markup.Struck != 0,
		Spoiler: s.Emphasis&markup.Spoiler != 0,
		Named:   s.Named,
		Code:    s.Manner == markup.MannerCode,
		Mention: int(s.Mention),
	}
	if rowview.IsInvite(s.Link) {
		span.Invite = s.Link
	} else if s.Link != "" {
		if to, err := weblink.ToOpen(s.Link); err == nil {
			span.Link = to.String()
		}
	}
	return span
}

// InView returns the IDs of the messages in the rows with the given keys.
func InView(s *present.Snapshot, keys []string) (ids []string) {
	for i := range s.Rows {
		if r := &s.Rows[i]; slices.Contains(keys, r.Key) {
			ids = slices.AppendSeq(ids, r.IDs())
		}
	}
	return ids
}

// keyOf returns the key of the row that contains the message id, or id if there is no such row.
func keyOf(s *present.Snapshot, id string) string {
	for i := range s.Rows {
		if s.Rows[i].Has(id) {
			return s.Rows[i].Key
		}
	}
	return id
}
