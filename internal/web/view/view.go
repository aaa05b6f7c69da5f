// Package view converts session snapshots to incremental JSON updates for the web page. `make generate`
// derives the page's types from those here, so their comments name the fields as JSON does.
package view

import (
	"bytes"
	"encoding/json"
	"reflect"
	"slices"
	"strconv"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/memo"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/monogram"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/roster"
	"tertulia/internal/view/rowview"
)

const (
	maxNewcomers = 3 // join requests shown at a time
	// receiptsPerSecond is about the most read receipts that the phones of a room send together. The node signs and
	// stores each one, and every member verifies it.
	receiptsPerSecond = 300
)

// Update contains the parts of the view that changed since the previous update.
type Update struct {
	Head *Head `json:"head,omitempty"`
	// The conversation list. Sent only with `Door.mine`.
	Rooms *Rooms `json:"rooms,omitempty"`
	// The complete row list. A pair means: reuse `count` rows of the previous list, starting at index `from`.
	Rows json.RawMessage `json:"rows,omitzero" ts:"(Row | [from: number, count: number])[]"`
	// The cards docked above the conversation, newest first. An id refers to a card in the rows or the previous list.
	Docked *Docked `json:"docked,omitempty"`
	Aim    *Aim    `json:"aim,omitempty"`
	// The user's read marker once this view is rendered.
	Read string `json:"read,omitempty"`

	// The result of a "copy" call. A view with this field has no other.
	Copy *Copy `json:"copy,omitempty"`
	// The rooms whose copies may be outdated in a way that `rows` does not show. A room is listed once after each
	// "copy" call.
	Outdated []string `json:"outdated,omitempty"`
}

// AppendJSON appends the JSON form of u to b. Unlike [json.Marshal], it does not parse the rows again, which many
// pages share.
func (u Update) AppendJSON(b []byte) []byte {
	rows := u.Rows
	u.Rows = nil
	rest, _ := json.Marshal(&u) // an update always encodes
	if rows == nil {
		return append(b, rest...)
	}
	b = append(append(b, `{"rows":`...), rows...)
	if len(rest) > len("{}") {
		b = append(b, ',')
	}
	return append(b, rest[1:]...)
}

// Aim is the position to which the message list should scroll.
type Aim struct {
	Jump int `json:"jump"`
	// Where to scroll. "message" also highlights the row. "place" responds to `Enter.at` and keeps the scroll
	// position.
	Kind string `json:"kind" ts:"'end'|'unread'|'message'|'top'|'place'"`
	Key  string `json:"key,omitempty"`
}

var aims = map[present.ScrollKind]string{
	present.ScrollToMessage: "message",
	present.ScrollToUnread:  "unread",
	present.ScrollToTop:     "top",
	present.ScrollToPlace:   "place",
	present.ScrollToEnd:     "end",
}

// Head holds everything that is displayed about the open room except its rows.
type Head struct {
	// The open room; left out if there is none.
	Room        string `json:"room,omitempty"`
	Title       string `json:"title,omitempty"`
	Description string `json:"description,omitempty"`
	// Whose computer currently serves the page. It overrides `Door.host`.
	Host string `json:"host,omitempty"`
	// The first digits of the user's key, as printed in meeting minutes.
	Digits string `json:"digits,omitempty"`
	Face   Face   `json:"face" tsoptional:"true"`
	// The subtitle: a summary of the members, or who is typing.
	State  string `json:"state,omitempty"`
	Typing bool   `json:"typing,omitempty"`
	Banner string `json:"banner,omitempty"`
	// A message stays tentative until somebody returns, so its mark is worth explaining.
	LastingMark bool `json:"lastingMark,omitempty"`
	// The search in other networks might help, and the owner has not decided about it.
	AskInternet bool `json:"askInternet,omitempty"`
	// A notice that is shown instead of the composer.
	Closed string `json:"closed,omitempty"`
	// Describes the timer of disappearing messages, if there is one.
	Timer string `json:"timer,omitempty"`
	Older bool   `json:"older,omitempty"`
	Newer bool   `json:"newer,omitempty"`
	// The formatted unread count, for the scroll-down button and a guest's document title.
	Unread string `json:"unread,omitempty"`
	// With `Door.mine`: the formatted unread count of all rooms that are neither muted nor archived.
	AllUnread string `json:"allUnread,omitempty"`
	Mentioned bool   `json:"mentioned,omitempty"`
	// The key of the first unseen message that mentions or replies to the user.
	Mention string `json:"mention,omitempty"`
	// The user has jumped past unread messages.
	Skipped bool `json:"skipped,omitempty"`
	// Oldest first.
	Pins      []Item `json:"pins,omitempty"`
	MayPin    bool   `json:"mayPin,omitempty"`
	MayInvite bool   `json:"mayInvite,omitempty"`
	// The label of the menu item that makes the "leave" call.
	Leave string `json:"leave,omitempty"`
	// Replaces the default confirmation text for leaving the room.
	LeaveAbout string `json:"leaveAbout,omitempty"`
	// This direct conversation is a request that the user can accept or refuse.
	Request   bool   `json:"request,omitempty"`
	Newcomers []Item `json:"newcomers,omitempty"`
	// A new browser asks to continue as the phone user with this `Member.key`. Only an administrator's own page gets
	// it.
	Claim *Item `json:"claim,omitempty"`
	// The chair's panel is offered. `agenda` is then the id of the open agenda, if there is one.
	Chair  bool   `json:"chair,omitempty"`
	Agenda string `json:"agenda,omitempty"` // with Chair, the id of the open agenda
	// In a crowd, the page delays each "read" call by a random time up to this.
	ReadMS int `json:"readMs,omitempty"`
}

// Item is a selectable list entry.
type Item struct {
	Key  string `json:"key"`
	Text string `json:"text"`
}

// Rooms is the list of conversations.
type Rooms struct {
	List []Room `json:"list,omitempty"`
}

// Room is an entry in the list of conversations.
type Room struct {
	ID      string `json:"id"`
	Title   string `json:"title"`
	Face    Face   `json:"face"`
	Who     string `json:"who,omitempty"`
	Preview string `json:"preview,omitempty"`
	// When the message in `preview` can disappear, by the node's clock.
	Until int64  `json:"until,omitempty"`
	Clock string `json:"clock,omitempty"`
	// Replaces `clock` in a list that was stored on an earlier day.
	Date      string `json:"date,omitempty"`
	Unread    string `json:"unread,omitempty"`
	Mentioned bool   `json:"mentioned,omitempty"`
	Muted     bool   `json:"muted,omitempty"`
	Pinned    bool   `json:"pinned,omitempty"`
	Archived  bool   `json:"archived,omitempty"`
	// The person has marked it as unread.
	Marked bool `json:"marked,omitempty"`
	// The same for a room and the room that replaces it, which takes over the draft.
	Lineage string `json:"lineage,omitempty"`
}

// Face is the avatar of a person or a room.
type Face struct {
	// An index into the avatar palette, from 0 to 7.
	Color  int    `json:"color"`
	Letter string `json:"letter,omitempty"`
	// The id for downloading the profile picture as "portrait". It changes with the picture.
	Portrait string `json:"portrait,omitempty"`
}

// Screen tracks what one page currently displays. Update must be called from a single goroutine; the other
// methods are safe for concurrent use.
type Screen struct {
	Lang  locale.Language
	Now   func() time.Time
	Mine  bool   // the page belongs to the node's owner
	Local bool   // the page runs on the node's computer
	Guest string // the guest's person id, unless Mine is set
	// Shared is the cache of the guest's session, or nil. Pages that have the same rows get the same encoded update.
	Shared *memo.Cache

	shown *present.Snapshot
	head  *Head // as last sent, but without a guest's Digits, so that guests can share it
	rooms []Room
	admin bool // the reader is an admin of the open room

	copied sync.Map // ids of the rooms whose stored copies are up to date
}

// Update returns the changes that bring the page up to date with s, or nil if there are none.
func (sc *Screen) Update(s *present.Snapshot) *Update {
	var u Update
	was, room := sc.shown, s.OpenedRoomRef()
	head := sc.sharedHeadOf(s, room)
	if was == nil || head != sc.head && !reflect.DeepEqual(head, sc.head) {
		if was != nil && (head.Room != sc.head.Room || head.Closed != sc.head.Closed) {
			was = nil // resend all rows, because they include permissions
		}
		u.Head = new(*head)
		if !sc.Mine && head.Room != "" {
			u.Head.Digits = digitsOf(sc.Guest)
		}
	}
	sc.head = head
	if was != nil && (room.Admin != sc.admin || !samePortraits(was.View.Portraits, s.View.Portraits)) {
		was = nil
	}
	if rooms := sc.roomsOf(s); sc.Mine && (sc.shown == nil || !slices.Equal(rooms, sc.rooms)) {
		sc.rooms, u.Rooms = rooms, &Rooms{rooms}
	}
	if was == nil {
		was = &present.Snapshot{Shared: true}
	}
	u.Rows = sc.changedRows(was, s, room)
	if u.Rows == nil && was != sc.shown {
		u.Rows = json.RawMessage("[]")
	}
	if sc.shown == nil {
		u.Docked = dockedOf(s, nil)
	} else if had := sc.shown.Cards.Docked; !slices.Equal(had, s.Cards.Docked) {
		u.Docked = dockedOf(s, had)
	}
	if sc.shown == nil || sc.shown.Jumps != s.Jumps {
		u.Aim = &Aim{Jump: s.Jumps, Kind: aims[s.Aim.Kind], Key: keyOf(s, s.Aim.Key)}
	}
	u.Outdated = sc.outdated(s)
	sc.shown, sc.admin = s, room.Admin
	if u.Head == nil && u.Rooms == nil && u.Rows == nil && u.Docked == nil && u.Aim == nil && u.Outdated == nil {
		return nil
	}
	return &u
}

func samePortraits(a, b []chat.Portrait) bool {
	return memo.IDOf(a) == memo.IDOf(b) || slices.Equal(a, b)
}

// sharedHeadOf returns the result of headOf. Pages whose sessions have copied their state from the same session get the
// same pointer.
func (sc *Screen) sharedHeadOf(s *present.Snapshot, r *chat.Room) *Head {
	type key struct {
		room  *chat.Room // points into the view's rooms, so it identifies the whole view
		rows  memo.SliceID[rowview.Row]
		pins  memo.SliceID[chat.Message]
		older bool
	}
	shared := sc.Shared
	if !s.Shared || s.Skipped || s.Newer || len(s.Rows) == 0 {
		shared = nil
	}
	return memo.Get(shared, key{r, memo.IDOf(s.Rows), memo.IDOf(s.Pins), s.Older}, func() *Head {
		return new(sc.headOf(s, r))
	})
}

func (sc *Screen) headOf(s *present.Snapshot, r *chat.Room) Head {
	if r.ID == "" {
		return Head{AllUnread: sc.allUnread(s)}
	}
	h := Head{
		Room:        r.ID,
		Title:       markup.VisibleLine(r.Name),
		Description: markup.Visible(r.Description),
		Face:        roomFace(s, r),
		State:       roomtext.TypingText(sc.Lang, r.Typing),
		Older:       s.Older,
		Newer:       s.Newer,
		Skipped:     s.Skipped,
		Unread:      sc.unread(r),
		Mentioned:   r.Mentioned,
		MayPin:      roomtext.MayPin(r),
	}
	h.Typing = h.State != ""
	if !h.Typing {
		h.State = s.Phones.Subtitle(sc.Lang, r)
	}
	if len(r.Mentions) > 0 {
		h.Mention = r.Mentions[0]
	}
	if r.Timer > 0 {
		h.Timer = sc.Lang.Tr(phrase.Timer) + ": " + sc.Lang.Timer(r.Timer)
	}
	h.Banner, h.Closed = roomtext.RoomTexts(sc.Lang, &s.View, r)
	h.LastingMark = rowview.HasLastingMark(s.Rows, r, sc.Now())
	h.Pins = sc.pinsOf(s)
	var host chat.Member
	if i := slices.IndexFunc(s.Members, func(m chat.Member) bool { return m.Self }); i >= 0 {
		host = s.Members[i]
	}
	h.Host = markup.VisibleLine(host.Title)
	if !sc.Mine {
		h.ReadMS = r.PhonesHere / receiptsPerSecond * 2000 // the mean delay is half of this
		return h
	}
	for _, p := range host.People {
		if p.Owner {
			h.Digits = digitsOf(p.ID)
		}
	}
	h.AllUnread = sc.allUnread(s)
	h.AskInternet = roomtext.AsksInternet(&s.View, r)
	h.MayInvite = roomtext.MayInvite(r)
	h.Leave = roomtext.LeaveLabel(sc.Lang, r)
	h.Request = r.Waiting.Reason == chat.WaitRequest
	h.Chair = r.Admin && roomtext.MayWrite(r) && !r.Private()
	if h.Chair {
		h.Agenda = s.Agenda()
	}
	h.LeaveAbout = roomtext.LeaveText(sc.Lang, r, s.Members)
	if len(r.Claims) > 0 {
		h.Claim = &Item{r.Claims[0].PersonID, roster.ClaimText(sc.Lang, &r.Claims[0])}
	}
	for i := range min(len(r.Newcomers), maxNewcomers) {
		text := roomtext.NewcomerText(sc.Lang, &r.Newcomers[i])
		if all := len(r.Newcomers); all > 1 {
			place := sc.Lang.Tr(phrase.SomeOfAll, locale.Args{"Some": i + 1, "All": sc.Lang.Number(uint64(all))})
			text += " (" + place + ")"
		}
		h.Newcomers = append(h.Newcomers, Item{r.Newcomers[i].PeerID, text})
	}
	return h
}

func (sc *Screen) pinsOf(s *present.Snapshot) []Item {
	type key struct {
		pins memo.SliceID[chat.Message]
		lang locale.Language
	}
	return memo.Get(sc.Shared, key{memo.IDOf(s.Pins), sc.Lang}, func() (pins []Item) {
		for i := range s.Pins {
			pins = append(pins, Item{s.Pins[i].ID, rowview.QuoteOf(sc.Lang, s.Pins[i].ID, &s.Pins[i]).Text})
		}
		return pins
	})
}

// digitsOf formats a person id in groups of four digits, as in meeting minutes.
func digitsOf(id string) string {
	return string(bytes.Join(slices.Collect(slices.Chunk([]byte(id), 4)), []byte(" ")))
}

func (sc *Screen) roomsOf(s *present.Snapshot) (rooms []Room) {
	if !sc.Mine {
		return nil
	}
	all := slices.Concat(present.Arrange(s.View.Rooms, s.Room))
	for i := range all {
		r := &all[i]
		line := Room{
			ID:        r.ID,
			Title:     markup.VisibleLine(r.Name),
			Face:      roomFace(s, r),
			Unread:    sc.unread(r),
			Mentioned: r.Mentioned,
			Muted:     r.Settings.Notify == chat.NotifyNone,
			Pinned:    r.Settings.Pinned,
			Archived:  r.Settings.Archived,
			Marked:    r.Settings.MarkedUnread,
			Lineage:   lineageOf(r),
		}
		line.Who, line.Preview, _ = rowview.RoomPreview(sc.Lang, r)
		if r.Last != nil {
			line.Clock = sc.Lang.ShortTime(r.Last.Time, sc.Now())
			line.Date = sc.Lang.ShortTime(r.Last.Time, time.Time{})
			line.Until = expiryOf(r.Last, r.Last.Time) // not from now, which would change the list at every update
		}
		rooms = append(rooms, line)
	}
	return rooms
}

// lineageOf returns the value of [Room.Lineage]. It matches the rooms that [roomtext.SuccessorOf] connects.
func lineageOf(r *chat.Room) string {
	switch {
	case r.Private():
		return string(r.Kind) + "/" + r.With.ID
	case len(r.Continues) > 0:
		return r.Continues[len(r.Continues)-1]
	}
	return r.ID
}

func (sc *Screen) allUnread(s *present.Snapshot) string {
	if n := present.UnreadIn(s.View.Rooms); sc.Mine && n > 0 {
		return sc.Lang.Unread(n)
	}
	return ""
}

func (sc *Screen) unread(r *chat.Room) string {
	if r.Unread == 0 {
		return ""
	}
	return sc.Lang.Unread(r.Unread)
}

// roomFace returns a room's avatar. It uses the default colour, which does not depend on the open room.
func roomFace(s *present.Snapshot, r *chat.Room) Face {
	id := roomtext.RoomAvatarKey(r)
	return faceOf(s, id, r.Name, monogram.Color(id))
}

// FaceOf returns the avatar of a person in the open room.
func FaceOf(s *present.Snapshot, id, name string) Face {
	return faceOf(s, id, name, s.AvatarColors().Color(id))
}

func faceOf(s *present.Snapshot, id, name string, color int) Face {
	f := Face{Color: color, Letter: monogram.Letter(name)}
	if i := slices.IndexFunc(s.View.Portraits, func(p chat.Portrait) bool { return p.Person == id }); i >= 0 {
		f.Portrait = id + "." + strconv.FormatInt(s.View.Portraits[i].Version, 10)
	}
	return f
}
