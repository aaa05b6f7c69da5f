package view

import (
	"cmp"
	"slices"

	"tertulia/chat"
	"tertulia/chat/search"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/roster"
	"tertulia/internal/view/rowview"
)

// Size of a search hit's excerpt in bytes: the context before the match, and the total.
const (
	hitBefore = 40
	hitBytes  = 200
)

// Hit is a message that a search has found.
type Hit struct {
	Room string `json:"room"`
	Key  string `json:"key"`
	// The author; in a search of all rooms also the room.
	Title string `json:"title"`
	Face  Face   `json:"face"`
	Clock string `json:"clock"`
	Spans []Span `json:"spans,omitempty"`
}

// Member is a line in the list of members.
type Member struct {
	Key    string `json:"key"`
	Title  string `json:"title"`
	Face   Face   `json:"face"`
	Note   string `json:"note,omitempty"`
	Below  string `json:"below,omitempty"`
	Online bool   `json:"online,omitempty"`
	// For earlier versions of the page: whether to offer the call "remove", and the text of its confirmation.
	MayRemove   bool   `json:"mayRemove,omitempty"`
	RemoveAbout string `json:"removeAbout,omitempty"`
}

// Hit formats m as a result of the search q, with the matches highlighted.
func (sc *Screen) Hit(s *present.Snapshot, q *chat.SearchQuery, m *chat.Message) Hit {
	r := rowview.RowOf(sc.Lang, m)
	h := Hit{
		Room:  m.RoomID,
		Key:   m.ID,
		Title: roster.WithTag(r.Name, r.Tag),
		Face:  FaceOf(s, r.Who, r.Name),
		Clock: sc.Lang.ShortTime(m.Time, sc.Now()),
	}
	if room, ok := roomtext.FindRoom(s.View.Rooms, m.RoomID); ok && q.Room == "" {
		h.Title += " · " + markup.VisibleLine(room.Name)
	}
	text := rowview.PlainLine(sc.Lang, cmp.Or(r.Note, r.Body))
	if m.LinkPreview != nil {
		text += " " + markup.VisibleLine(m.LinkPreview.Words())
	}
	if hits := search.Hits(text, q.Text); len(hits) > 0 && hits[0].From > hitBefore {
		text = "…" + text[len(markup.Cut(text, hits[0].From-hitBefore)):]
	}
	text = markup.Cut(text, hitBytes)
	done := 0
	for _, hit := range search.Hits(text, q.Text) {
		if hit.From >= done {
			h.Spans = append(h.Spans, Span{Text: text[done:hit.From]}, Span{Text: text[hit.From:hit.To], Hit: true})
			done = hit.To
		}
	}
	h.Spans = append(h.Spans, Span{Text: text[done:]})
	return h
}

// Members returns the members and phone users whose names match the word prefixes in typed. me is the
// reader's id if the reader is a phone guest.
func (sc *Screen) Members(s *present.Snapshot, members []chat.Member, me, typed string) (list []Member) {
	beginnings := search.Words(typed)
	room, _ := s.OpenedRoom()
	cardsOf := roster.CardsForGuest
	if sc.Mine {
		cardsOf = roster.Cards
	}
	for _, c := range cardsOf(sc.Lang, members) {
		if !search.Begin(search.Words(c.Title), beginnings) {
			continue
		}
		line := Member{
			Key:       c.ID,
			Title:     c.Title,
			Face:      FaceOf(s, c.Who, c.Title),
			Note:      c.Note,
			Below:     c.Below,
			Online:    c.Online,
			MayRemove: sc.Mine && mayRemove(members, &c),
		}
		if about := (locale.Args{"Name": c.Title, "Room": markup.VisibleLine(room.Name)}); line.MayRemove && c.Phone {
			line.RemoveAbout = sc.Lang.Tr(phrase.PhoneRemoveSure, about)
		} else if line.MayRemove {
			line.RemoveAbout = sc.Lang.Tr(phrase.RemoveSure, about)
		}
		if c.ID == me {
			line.Note = sc.Lang.Tr(phrase.You)
		}
		list = append(list, line)
	}
	return list
}

// mayRemove reports whether the local node may remove the member or phone user c.
func mayRemove(members []chat.Member, c *roster.Card) bool {
	return slices.ContainsFunc(members, func(m chat.Member) bool {
		if c.Phone {
			isTarget := func(p chat.Person) bool { return p.ID == c.ID }
			return m.Self && (m.Admin > 0 || slices.ContainsFunc(m.People, isTarget))
		}
		return m.PeerID == c.ID && !m.Self && roster.MayDecide(members, &m)
	})
}

// Mentions returns up to limit names that complete the partial @-mention typed.
func Mentions(s *present.Snapshot, typed string, limit int) (names []string) {
	beginnings := search.Words(typed)
	for _, p := range s.People() {
		if len(names) >= limit || p.Name == s.View.Username || slices.Contains(names, p.Name) {
			continue
		}
		if search.Begin(search.Words(p.Name), beginnings) {
			names = append(names, p.Name)
		}
	}
	return names
}
