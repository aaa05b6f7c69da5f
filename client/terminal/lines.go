package terminal

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale/words"
)

// This file formats rooms, members and invites, as JSON (the …Line types) and as readable text (the …Words
// functions). Other commands use it too.

// MemberLine is a member as JSON.
type MemberLine struct {
	NodeID      string       `json:"node_id"`
	Name        string       `json:"name"` // display name
	PeerID      string       `json:"peer_id"`
	Fingerprint string       `json:"fingerprint"`
	Creator     bool         `json:"creator"`
	Admin       bool         `json:"administrator"`
	Self        bool         `json:"self"`
	State       string       `json:"state"`
	People      []PersonLine `json:"people"` // everyone who writes through this device
	LetInBy     string       `json:"let_in_by,omitempty"`
	LinkedTo    string       `json:"linked_to,omitempty"` // as in chat.Member
	Settles     bool         `json:"settles,omitempty"`
	Leaving     bool         `json:"leaving,omitempty"` // as in chat.Member
}

// PersonLine is a person as JSON.
type PersonLine struct {
	Name     string `json:"name"`
	ID       string `json:"sender_id"`
	Bot      bool   `json:"bot"`
	Owner    bool   `json:"owner"`              // owns the device
	Verified bool   `json:"verified"`           // verification codes were compared
	Namesake string `json:"namesake,omitempty"` // see chat.Namesake
	Tag      string `json:"sender_tag,omitempty"`
	Blocked  bool   `json:"blocked,omitempty"`
	Phone    bool   `json:"phone,omitempty"` // uses the web page that the device serves

	// With Phone, these say whether the page is connected to any member. Neither is set if that is not known.
	Online bool `json:"online,omitempty"`
	Away   bool `json:"away,omitempty"`
}

// MemberLines returns members as JSON values.
func MemberLines(ms []chat.Member) []MemberLine {
	lines := make([]MemberLine, len(ms))
	for i, m := range ms {
		lines[i] = MemberLine{
			NodeID:      m.Name,
			Name:        m.Title,
			PeerID:      m.PeerID,
			Fingerprint: m.Fingerprint,
			Creator:     m.Creator,
			Admin:       m.Admin > 0,
			Self:        m.Self,
			State:       string(m.State),
			People:      PersonLines(m.People),
			LetInBy:     m.LetInBy,
			LinkedTo:    m.LinkedTo,
			Settles:     m.Settles,
			Leaving:     m.Leaving,
		}
	}
	return lines
}

// MemberWords describes a member device: its owners, whether it is online, the node id that other commands
// accept, and its other users. Each phone user gets an extra line.
func MemberWords(m chat.Member) string {
	text := fmt.Sprintf("%-18s %-7s %s  %s", Escape(m.Title), StateWords(m.State), m.Fingerprint, Escape(m.Name))
	if names := verifiedAt(m); len(names) > 0 {
		text += ", verified: " + Escape(strings.Join(names, ", "))
	}
	if m.Self {
		text += ", this computer"
	}
	switch {
	case m.Creator:
		text += ", created the room"
	case m.Admin > 0:
		text += ", administrator"
	}
	for _, p := range m.People {
		if !p.Phone {
			text += namesakeWarning(p.Name, p.Namesake)
		}
	}
	if len(m.People) == 0 {
		claimed, _, _ := strings.Cut(m.Title, " (") // drop the parenthesised suffix
		text += namesakeWarning(claimed, m.Namesake())
	}
	if m.Settles {
		text += ", settles the order"
	}
	if m.LinkedTo != "" {
		text += ", a linked device"
	}
	if m.Leaving {
		text += ", no longer a member, but that computer has not confirmed it yet"
	}
	if m.LetInBy != "" {
		text += ", let in by " + Escape(m.LetInBy)
	}
	if guests := guestsOf(m, false); len(guests) > 0 {
		text += ", also used by " + Escape(strings.Join(guests, ", "))
	}
	for _, p := range m.People {
		if p.Phone {
			text += "\n  " + PersonWords(p) + ", on a phone" + presenceWords(p) + namesakeWarning(p.Name, p.Namesake)
		}
	}
	return text
}

// presenceWords says whether a person on a phone is here or away. It returns "" if the serving member does not
// report that.
func presenceWords(p chat.Person) string {
	switch {
	case p.Here, p.Elsewhere:
		return ", here"
	case p.Away:
		return ", away"
	}
	return ""
}

// NewcomerLine is somebody who asks to join, as JSON.
type NewcomerLine struct {
	Name      string `json:"name"`
	NodeID    string `json:"node_id"`
	PeerID    string `json:"peer_id"`
	InvitedBy string `json:"invited_by"`
	Namesake  string `json:"namesake,omitempty"` // see chat.Namesake
	RemovedBy string `json:"removed_by,omitempty"`
	// RefusedBy is set if the request was refused. The newcomer has stopped asking, but can still be
	// accepted.
	RefusedBy string `json:"refused_by,omitempty"`
	Phone     bool   `json:"phone,omitempty"` // see chat.Newcomer
}

// NewcomerLines returns newcomers as JSON values.
func NewcomerLines(ns []chat.Newcomer) []NewcomerLine {
	lines := make([]NewcomerLine, len(ns))
	for i, n := range ns {
		lines[i] = NewcomerLine{
			Name:      n.Name,
			NodeID:    n.NodeID,
			PeerID:    n.PeerID,
			InvitedBy: n.InvitedBy,
			Namesake:  string(n.Namesake),
			RemovedBy: n.RemovedBy,
			RefusedBy: n.RefusedBy,
			Phone:     n.Phone,
		}
	}
	return lines
}

// NewcomerWords describes somebody who asks to join.
func NewcomerWords(n chat.Newcomer) string {
	text := fmt.Sprintf("%-16s %s", quoted(n.Name), Escape(n.NodeID))
	if n.Phone {
		text = fmt.Sprintf("%-16s %s, on a phone, through the computer of %s",
			quoted(n.Name), Escape(n.PeerID), Escape(n.InvitedBy))
	} else if n.InvitedBy != "" {
		text += ", invited by " + Escape(n.InvitedBy)
	}
	if n.Namesake != "" {
		text += ", perhaps not the " + quoted(n.Name) + " whom you know"
	}
	if n.RemovedBy != "" {
		text += ", removed before by " + Escape(n.RemovedBy)
		if !n.Phone {
			text += " (if this is the backup of a lost computer, its finder would get in too)"
		}
	}
	if n.RefusedBy != "" {
		text += ", refused by " + Escape(n.RefusedBy)
	}
	return text
}

// namesakeWarning returns a warning if name is also that of the user or of a known person, and "" otherwise.
func namesakeWarning(name string, n chat.Namesake) string {
	switch n {
	case chat.NamesakeOwn:
		return ", wrote under your name: " + Escape(name)
	case chat.NamesakeKnown, chat.NamesakeVerified:
		return ", perhaps not the " + Escape(name) + " whom you know"
	}
	return ""
}

// verifiedAt returns the names of the verified people on device m.
func verifiedAt(m chat.Member) (names []string) {
	for _, p := range m.People {
		if p.Verified {
			names = append(names, p.Called())
		}
	}
	return names
}

// guestsOf returns the names of those who use device m without owning it, labelling bots and phone users.
func guestsOf(m chat.Member, withPhones bool) (names []string) {
	for _, p := range m.People {
		switch {
		case p.Phone && withPhones && p.Away:
			names = append(names, p.Called()+" (phone, away)")
		case p.Phone && withPhones:
			names = append(names, p.Called()+" (phone)")
		case p.Phone:
		case p.Bot:
			names = append(names, p.Called()+botMark)
		case !p.Owner:
			names = append(names, p.Called())
		}
	}
	return names
}

// StateWords returns the label for a peer's state, usually "here" or "away".
func StateWords(s chat.PeerState) string {
	switch s {
	case chat.PeerConnected:
		return "here"
	// PeerJoined counts as away too, because a killed node may have lost its record of earlier connections.
	case chat.PeerSuspected, chat.PeerLeft, chat.PeerJoined:
		return "away"
	case chat.PeerForked:
	}
	return string(s)
}

// RoomLine is a room as JSON.
type RoomLine struct {
	Room       string `json:"room"`
	RoomID     string `json:"room_id"`
	Ordering   string `json:"ordering"`
	State      string `json:"state"`
	Reason     string `json:"reason,omitempty"`
	Members    int    `json:"members"`
	Online     int    `json:"online"`
	Unread     int    `json:"unread"`
	Total      uint64 `json:"total"`
	FinalIndex uint64 `json:"final_index"`
	Waiting    string `json:"waiting,omitempty"`

	Rules []chat.Rule `json:"rules,omitempty"` // "ask", "class" or "phones"

	DisappearSeconds int `json:"disappear_seconds,omitempty"` // the timer of new messages

	Phones     int `json:"phones,omitempty"`      // phone users across all members
	PhonesHere int `json:"phones_here,omitempty"` // phone users connected to this node

	Kind      chat.RoomKind `json:"kind,omitempty"`      // "direct" or "notes"
	WithID    string        `json:"with_id,omitempty"`   // the sender_id of the other person
	Request   bool          `json:"request,omitempty"`   // it waits for `rooms accept` or `rooms refuse`
	Outsiders []string      `json:"outsiders,omitempty"` // see chat.Room

	Offers    []OfferLine `json:"offers,omitempty"`    // for `rooms follow`
	Continues []string    `json:"continues,omitempty"` // the ids of the earlier rooms, newest first
}

// OfferLine is an offer to continue a room, as JSON.
type OfferLine struct {
	RoomID    string    `json:"room_id"`
	By        string    `json:"by"`
	LeftOut   []string  `json:"left_out,omitempty"`
	Included  bool      `json:"included"`
	Relayed   bool      `json:"relayed,omitempty"`
	Removed   []string  `json:"removed,omitempty"`
	LostSince time.Time `json:"lost_since,omitzero"`
	Unlinks   []string  `json:"unlinks,omitempty"`
	Disputed  bool      `json:"disputed,omitempty"`
	FollowOn  string    `json:"follow_on,omitempty"`
}

// RoomLines returns rooms as JSON values.
func RoomLines(rs []chat.Room) []RoomLine {
	lines := make([]RoomLine, len(rs))
	for i, r := range rs {
		lines[i] = RoomLine{
			Room:             r.Name,
			RoomID:           r.ID,
			Ordering:         string(r.Order),
			State:            string(r.State),
			Members:          r.Members,
			Online:           r.Online,
			Unread:           r.Unread,
			Total:            r.Total,
			FinalIndex:       r.FinalIndex,
			Rules:            r.Rules,
			Kind:             r.Kind,
			WithID:           r.With.ID,
			Request:          r.Waiting.Reason == chat.WaitRequest,
			Outsiders:        r.Outsiders,
			Phones:           r.Phones,
			PhonesHere:       r.PhonesHere,
			DisappearSeconds: int(r.Timer.Seconds()),
			Continues:        r.Continues,
		}
		for _, o := range r.Offers {
			offer := OfferLine{
				RoomID:    o.Successor,
				By:        o.By,
				LeftOut:   o.LeftOut,
				Included:  o.Included,
				Relayed:   o.Relayed,
				Removed:   o.Removed,
				LostSince: o.LostSince,
				Unlinks:   o.Unlinks,
				Disputed:  o.Disputed,
				FollowOn:  o.FollowOn,
			}
			lines[i].Offers = append(lines[i].Offers, offer)
		}
		if r.State != chat.Archived {
			lines[i].Waiting = words.ForPrograms(words.RoomWaiting(&r))
		}
		if r.State != chat.Joined {
			lines[i].Reason = WaitingWords(r.ID, r.Waiting)
		}
	}
	return lines
}

// RoomWords describes a room.
func RoomWords(r chat.Room) string {
	if r.State == chat.Archived {
		return fmt.Sprintf("%-20s %s  archive, %s",
			Escape(r.Name), r.ID[:min(len(r.ID), 12)], count(r.Total, "message"))
	}
	about := fmt.Sprintf("%-7s  %d of %d online", r.Order, r.Online, r.Members)
	if r.Phones > 0 {
		about += ", " + count(uint64(r.Phones), "phone")
	}
	if r.State != chat.Joined || r.Waiting.Reason == chat.WaitRemoved { // the current members are unknown
		about = string(r.Order)
	}
	if r.State == chat.Joining || r.Order == "" {
		about = "order not known yet"
	}
	if r.Private() {
		about = privateWords(&r) + namesakeWarning(r.With.Name, r.With.Namesake)
	}
	text := fmt.Sprintf("%-20s %.12s  %s, %s", Escape(r.Name), r.ID, about, count(r.EarlierTotal+r.Total, "message"))
	if r.Unread > 0 {
		text += fmt.Sprintf(", %d unread", r.Unread)
	}
	if r.VisibleHere {
		text += ", visible to everybody on this network"
	}
	if r.State != chat.Joined {
		text += "  (" + string(r.State) + ")"
	}
	if waits := words.RoomWaiting(&r); waits != "" && !hasPhones(&r) {
		text += "  " + Escape(waits)
	}
	if len(r.Outsiders) > 0 {
		text += "  " + Escape(outsiderWords(r.Outsiders))
	}
	if len(r.Offers) > 0 {
		text += "  " + Escape(OfferWords(&r))
	}
	return text
}

// OfferWords describes the open offers to continue a room, and how to follow one. It returns "" if there are none.
func OfferWords(r *chat.Room) string {
	var offers []string
	for i := range r.Offers {
		offers = append(offers, words.Offer(&r.Offers[i]))
	}
	text := strings.Join(offers, "  ")
	if slices.ContainsFunc(r.Offers, func(o chat.Offer) bool { return o.Included }) {
		text += fmt.Sprintf(" To agree: tertulia rooms follow %.12s", r.ID)
	}
	return text
}

// InviteLine is an invite as JSON.
type InviteLine struct {
	ID        string `json:"id"`
	By        string `json:"by"`
	Expires   string `json:"expires,omitempty"` // absent: never
	Uses      int    `json:"uses"`              // 0: any number
	Used      int    `json:"used"`
	Invite    string `json:"invite,omitempty"` // absent: another node made it
	Revocable bool   `json:"revocable"`
}

// InviteLines returns invites as JSON values.
func InviteLines(all []chat.Invite) []InviteLine {
	lines := make([]InviteLine, len(all))
	for i, v := range all {
		lines[i] = InviteLine{
			ID:        v.ID,
			By:        v.By,
			Expires:   timeOrNone(v.Expires),
			Uses:      v.Uses,
			Used:      v.Used,
			Invite:    v.Link,
			Revocable: v.Revocable,
		}
	}
	return lines
}

// InviteWords describes an invite.
func InviteWords(i chat.Invite) string {
	used := fmt.Sprintf("used %d times", i.Used)
	switch {
	case i.Uses > 0:
		used = fmt.Sprintf("used %d of %d times", i.Used, i.Uses)
	case i.Used == 0:
		used = "not used yet"
	case i.Used == 1:
		used = "used once"
	}
	return fmt.Sprintf("%s  by %s, %s, %s", i.ID, Escape(i.By), used, endWords(i.Expires))
}
