// Package entrytext says how an entry reads: its kind, its line and its author. It has no state, and knows no room.
package entrytext

import (
	"encoding/base64"
	"strconv"
	"strings"
	"time"

	"tertulia/chat/picture"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/naming"
	"tertulia/ordering"
	"tertulia/storage"
)

// What rooms see of the devices of one person (docs/protocol.md#devices).

// How the client ids of lines about a person's own device begin.
const (
	ClientLinked = ClientJoined + "/device/" // it joined
	ClientDevice = "tertulia/device/"        // it became an administrator, or was removed
)

// Client ids of what a person does once in a room.
const (
	ClientJoined = "tertulia/joined"
	ClientCame   = "tertulia/came"  // joined by an attach link, at the device of somebody else
	ClientPhone  = "tertulia/phone" // joined on a page that the device serves
	ClientLeft   = "tertulia/left"
)

// ClientRenamed begins the client id of a change of name by a person with linked devices. Its number in the room follows.
const ClientRenamed = "tertulia/renamed/"

// ClientAsked begins the client id of a decision by which a request for a direct conversation follows the choice of
// mailbox that the other person has announced.
const ClientAsked = "tertulia/asked/"

// ClientMoved begins the client id of a decision that gives new addresses to a mailbox that the room has already.
const ClientMoved = "tertulia/moved/"

// parentBytes is the length of a text's beginning.
const parentBytes = 120

// Profile pictures. Each choice is an entry in every room of the person, so members that come later get it
// with the history. Its version is part of the client id: the person signs it, and a room takes it only once.

// ClientPortrait begins the client id of a profile picture.
const ClientPortrait = ordering.ClientPortrait // + version

// AuthorOf returns what a line says of its author, if it says anything. The author is nobody's
// namesake yet, but if he is one, this is the line.
func AuthorOf(e *ordering.Entry, l *storage.Line) (storage.Author, bool) {
	if l == nil || !l.Readable || l.Sender == "" || e.Client == nil || !e.Kind.Encrypted() || e.Kind == ordering.LinePortrait {
		return storage.Author{}, false
	}
	a := storage.Author{Device: e.Origin.Device, Person: e.Client.Key, Name: l.Sender, Namesake: storage.Namesake{Line: e.Client.ID}}
	switch {
	case e.Kind == ordering.LineJoined && strings.HasPrefix(e.Client.ID, ClientLinked):
		a.Marks = storage.AuthorAtHome | storage.AuthorLinked
	case e.Kind == ordering.LineJoined && strings.HasPrefix(e.Client.ID, ClientJoined):
		a.Marks = storage.AuthorAtHome
	case e.Kind == ordering.LineJoined && strings.HasPrefix(e.Client.ID, ClientPhone):
		a.Marks = storage.AuthorPhone
	case e.Kind == ordering.LineLeft && e.Client.ID == ClientLeft:
		a.Marks = storage.AuthorLeft
	case e.Kind.Said() && l.Bot:
		a.Marks = storage.AuthorProgram
	case e.Kind.Said():
		a.Marks = storage.AuthorHuman
	}
	return a, true
}

// IsAboutOwnDevice reports whether a line with a client id is about another device of its author.
func IsAboutOwnDevice(clientID string) bool {
	return strings.HasPrefix(clientID, ClientLinked) || strings.HasPrefix(clientID, ClientDevice)
}

// WrittenAt returns what an author's wall clock showed. The author may say anything, and JSON has only times
// of four-digit years.
func WrittenAt(ms int64) time.Time {
	return time.UnixMilli(min(max(ms, 0), time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC).UnixMilli()))
}

// Beginning cuts a text to parentBytes, at a character.
func Beginning(s string) string {
	if len(s) <= parentBytes {
		return s
	}
	return strings.ToValidUTF8(s[:parentBytes], "") + "…"
}

// LineOf returns how a line of the history reads, with its payload or without.
func LineOf(e *ordering.Entry, p *ordering.Payload) *storage.Line {
	if !e.Kind.Encrypted() {
		return PlainLine(e)
	}
	l := &storage.Line{Changes: e.Kind.Changes() || e.Kind == ordering.LinePortrait}
	if e.Client == nil {
		return l // no person signed it
	}
	l.SenderKey, l.Readable = e.Client.Key, e.HasRelease() // then it says nothing, not even a name
	if p != nil {
		l.Sender, l.Text, l.ReplyTo, l.Readable = naming.Shown(p.Name, e.Origin.Tag()), p.Text, p.ReplyTo, true
		l.Bot, l.File = p.Bot, p.File
		if p.From != "" {
			l.Forwarded = naming.Shown(p.From, "?")
		}
	}
	switch {
	case e.Kind.IsMove(e.Client.ID):
		l.File, l.Move = nil, storage.OtherMove
		if m := card.Decode(l.Text); m.Frames() {
			l.Move = storage.FramingMove
		}
	case e.Kind == ordering.LinePortrait: // nothing to search, to fetch or to change
		l.Text, l.File, l.ReplyTo = "", nil, nil
	}
	return l
}

// InPair returns how a line reads in a private room. No page shows that one of the two has joined, or which devices
// have rights, or that the asker has followed the other's choice of mailbox, which would read as the asker's own.
// Neither deletes what the other wrote.
func InPair(p ordering.Pair, e *ordering.Entry, l *storage.Line) *storage.Line {
	if p == (ordering.Pair{}) {
		return l
	}
	switch d, _ := DecisionIn(e); {
	case e.Kind == ordering.LineJoined && (l.SenderKey == p.From || l.SenderKey == p.To), d.Deed == ordering.Appoint:
		l.Changes, l.ReplyTo = true, nil
	case (d.Deed == ordering.Mailbox || d.Deed == ordering.Settle) && d.On && e.Client != nil && strings.HasPrefix(e.Client.ID, ClientAsked):
		l.Changes, l.ReplyTo = true, nil
	case e.Kind == ordering.LineDecision && l.Changes:
		return &storage.Line{}
	}
	return l
}

// PortraitIn returns the choice that an entry has, nil if it has none within the limits.
func PortraitIn(e *ordering.Entry, p *ordering.Payload) *storage.Portrait {
	digits, ok := strings.CutPrefix(e.Client.ID, ClientPortrait)
	version, err := strconv.ParseInt(digits, 10, 63) // a bit less, so that there is a next one
	if !ok || err != nil {
		return nil
	}
	jpeg, err := base64.StdEncoding.DecodeString(p.Text)
	if err != nil || len(jpeg) > 0 && !picture.IsPortrait(jpeg) {
		return nil
	}
	return &storage.Portrait{Person: e.Client.Key, Version: version, Picture: jpeg}
}

// RoomOf returns the room of an entry.
func RoomOf(e *ordering.Entry) ordering.RoomID {
	if e.Kind == ordering.KindGenesis {
		return ordering.RoomID(e.Hash())
	}
	return e.Room
}

// DecisionIn returns what an entry of a plain kind decides, whether the creator or another
// administrator wrote it.
func DecisionIn(e *ordering.Entry) (d ordering.Decision, ok bool) {
	var err error
	//exhaustive:ignore
	switch e.Kind {
	case ordering.LineTitle:
		t, failed := ordering.DecodeTitle(e.Body)
		d, err = ordering.Decision{Deed: ordering.Rename, Name: t.Name}, failed
	case ordering.LineRemoved:
		r, failed := ordering.DecodeRemoved(e.Body)
		d, err = ordering.Decision{Deed: ordering.Expel, Device: r.Device, Name: r.Name}, failed
	case ordering.LineSwitch:
		s, failed := ordering.DecodeSwitch(e.Body)
		d, err = ordering.Decision{Deed: ordering.Reorder, Mode: s.Mode}, failed
	case ordering.LineDecision:
		d, err = ordering.DecodeDecision(e.Body)
	default:
		return d, false
	}
	return d, err == nil
}

// PlainLine returns how an entry of a plain kind reads: its text is the name of the person, of the
// order or of the room.
func PlainLine(e *ordering.Entry) *storage.Line {
	if d, ok := e.Dismissal(); ok {
		return &storage.Line{Readable: true, Sender: naming.Shown(d.By, e.Origin.Tag()), Text: naming.Shown(d.Name, "?")}
	}
	d, ok := DecisionIn(e)
	if !ok {
		return &storage.Line{} // of a later version, or a preview: the graph takes none such
	}
	l := &storage.Line{Readable: true}
	if d.By != "" {
		l.Sender = naming.Shown(d.By, e.Origin.Tag())
	}
	switch d.Deed {
	case ordering.Appoint, ordering.Withdraw, ordering.Expel:
		l.Text = naming.Shown(d.Name, ordering.Origin{Device: d.Device}.Tag())
	case ordering.Rename:
		l.Text = naming.OfRoom(d.Name, e.Room)
	case ordering.Reorder:
		l.Text = string(OrderOf(d.Mode))
	case ordering.Restrict:
		l.Text = string(Rules[d.Rule]) + ruleOff
		if d.On {
			l.Text = string(Rules[d.Rule]) + ruleOn
		}
	case ordering.Mailbox, ordering.Settle:
		l.Text = naming.Shown(d.Name, ordering.Origin{Device: d.Device}.Tag()) + ruleOff
		if d.On {
			l.Text = strings.TrimSuffix(l.Text, ruleOff) + ruleOn
		}
	case ordering.Delete:
		l.ReplyTo, l.Changes = &d.Message, true
	case ordering.EndInvite:
	}
	return l
}
