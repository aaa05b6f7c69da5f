// Package entrytext converts entries to their displayed form: the kind, the history line and the author. It
// is stateless and independent of any room.
package entrytext

import (
	"encoding/base64"
	"strconv"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/internal/clientid"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/naming"
	"tertulia/ordering"
	"tertulia/storage"
)

// excerptBytes is the maximum length of an excerpt returned by Beginning, without the ellipsis.
const excerptBytes = 120

// AuthorOf extracts the author from a line. It returns false if the line names none. Namesake.Line is set to
// this line, in case the author turns out to share a name with somebody else.
func AuthorOf(e *ordering.Entry, l *storage.Line) (storage.Author, bool) {
	hasSender := l != nil && l.Readable && l.Sender != ""
	if !hasSender {
		return storage.Author{}, false
	}
	if e.Client == nil || !e.Kind.Encrypted() || e.Kind == ordering.LinePortrait {
		return storage.Author{}, false
	}
	a := storage.Author{
		Device:   e.Origin.Device,
		Person:   e.Client.Key,
		Name:     l.Sender,
		Namesake: storage.Namesake{Line: e.Client.ID},
	}
	purpose, _ := clientid.Parse(e.Kind, e.Client.ID)
	switch {
	case purpose == clientid.Linked:
		a.Marks = storage.AuthorAtHome | storage.AuthorLinked | storage.AuthorHuman
	case purpose == clientid.Named:
		a.Marks = storage.AuthorAtHome | storage.AuthorHuman
	case purpose == clientid.Joined:
		a.Marks = storage.AuthorAtHome
	case purpose == clientid.Phone, purpose == clientid.Browser:
		a.Marks = storage.AuthorPhone
	case purpose == clientid.Left:
		a.Marks = storage.AuthorLeft
	case e.Kind.Said() && l.Bot:
		a.Marks = storage.AuthorProgram
	case e.Kind.Said(), e.Kind == ordering.LineRenamed:
		a.Marks = storage.AuthorHuman
	}
	return a, true
}

// WrittenAt converts an author's timestamp in Unix milliseconds to a time. The value is untrusted, so it is
// clamped to the four-digit years that JSON can encode.
func WrittenAt(ms int64) time.Time {
	return time.UnixMilli(min(max(ms, 0), time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC).UnixMilli()))
}

// Beginning truncates s to [excerptBytes] at a character boundary, adding an ellipsis if it was longer.
func Beginning(s string) string {
	if len(s) <= excerptBytes {
		return s
	}
	return strings.ToValidUTF8(s[:excerptBytes], "") + "…"
}

// LineOf returns the history line for an entry. p is the decrypted payload, or nil if that is unavailable.
func LineOf(e *ordering.Entry, p *ordering.Payload) *storage.Line {
	if !e.Kind.Encrypted() {
		return PlainLine(e)
	}
	l := &storage.Line{Changes: e.Kind.Changes() || e.Kind == ordering.LinePortrait}
	if e.Client == nil {
		return l // no person signed it
	}
	// An erased entry counts as readable, but has no text or sender name.
	l.SenderKey = e.Client.Key
	l.Readable = e.HasRelease()
	if p != nil {
		l.Sender = naming.Shown(p.Name, "")
		if l.Sender == "" {
			l.Sender = e.Origin.Tag()
		}
		l.Readable = true
		l.Text = p.Text
		l.ReplyTo = p.ReplyTo
		l.Bot = p.Bot
		l.File = p.File
		if p.From != "" {
			l.Forwarded = naming.Shown(p.From, "?")
		}
	}
	switch {
	case e.Kind.IsMove(e.Client.ID):
		l.File = nil
		l.Move = storage.OtherMove
		if m := card.Decode(l.Text); m.OpensOrCloses() {
			l.Move = storage.FramingMove
		}
	case e.Kind == ordering.LinePortrait: // a profile picture has no text, attachment or target message
		l.Text = ""
		l.File = nil
		l.ReplyTo = nil
	}
	return l
}

// InPair adjusts a line for a private room. It hides the two people's joins and the appointment of
// administrator devices. It also hides that the requester adopted the recipient's mailbox, which would look
// like the requester's own choice, and the same for the mailbox of a group's keeper. Deletions by an administrator have no effect, so neither person can delete
// the other's messages.
func InPair(p ordering.Pair, e *ordering.Entry, l *storage.Line) *storage.Line {
	if p == (ordering.Pair{}) {
		return l
	}
	asked := e.Client != nil && e.Client.Key == p.From && clientid.MailboxAsked.Marks(e.Kind, e.Client.ID)
	d, _ := DecisionIn(e)
	isJoinOfPair := e.Kind == ordering.LineJoined && (l.SenderKey == p.From || l.SenderKey == p.To)
	enablesMailbox := (d.Deed == ordering.Mailbox || d.Deed == ordering.Settle) && d.On
	enclosesCopy := d.Deed == ordering.SetTimer && clientid.Merged.Marks(e.Kind, e.Client.ID)
	followsKeeper := d.Deed == ordering.Mailbox && e.Client != nil && clientid.MailboxKeeper.Marks(e.Kind, e.Client.ID)
	switch {
	case isJoinOfPair, enclosesCopy, followsKeeper, d.Deed == ordering.Appoint, enablesMailbox && asked:
		// A change without a target is not shown.
		l.Changes = true
		l.ReplyTo = nil
	case e.Kind == ordering.LineDecision && l.Changes:
		return &storage.Line{}
	}
	return l
}

// PortraitIn returns the profile picture that an entry sets, or nil if it is malformed or exceeds the limits.
// The version is part of the client id, which the person signs and a room accepts only once.
func PortraitIn(e *ordering.Entry, p *ordering.Payload) *storage.Portrait {
	purpose, digits := clientid.Parse(e.Kind, e.Client.ID)
	version, err := strconv.ParseInt(digits, 10, 63) // 63 bits, so that version+1 cannot overflow
	if purpose != clientid.Portrait || err != nil {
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

// DecisionIn decodes the admin action in an unencrypted entry, whether the creator or another administrator
// wrote it.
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

// mergeSeparator separates the two names in the text of a merge's line. No name contains it.
const mergeSeparator = "\n"

// MergeLine returns the history line for the authorized merge m in e.
func MergeLine(e *ordering.Entry, m ordering.Merge) *storage.Line {
	retired := ""
	if m.Name != "" {
		retired = naming.Shown(m.Name, "?")
	}
	return &storage.Line{
		Readable: true,
		Sender:   naming.Shown(m.By, e.Origin.Tag()),
		Text:     retired + mergeSeparator + naming.Shown(m.IntoName, "?"),
	}
}

// PhoneDecisionLine returns the history line for an authorized sign-out or choice of who serves phones. It returns nil if
// e is neither.
func PhoneDecisionLine(e *ordering.Entry) *storage.Line {
	if s, ok := e.SignOut(); ok {
		return &storage.Line{
			Readable: true,
			Sender:   naming.Shown(s.By, e.Origin.Tag()),
			Text:     naming.Shown(s.Name, "?"),
		}
	}
	s, ok := e.PhoneSharing()
	if !ok {
		return nil
	}
	text := string(chat.RulePhones) + ruleOff
	if s.On {
		text = string(chat.RulePhones) + ruleOn
	}
	return &storage.Line{Readable: true, Sender: naming.Shown(s.By, e.Origin.Tag()), Text: text}
}

// PlainLine returns the history line for an unencrypted entry. Its text names the subject, such as a person,
// an ordering mode or the room.
func PlainLine(e *ordering.Entry) *storage.Line {
	if d, ok := e.Dismissal(); ok {
		return &storage.Line{
			Readable: true,
			Sender:   naming.Shown(d.By, e.Origin.Tag()),
			Text:     naming.Shown(d.Name, "?"),
		}
	}
	d, ok := DecisionIn(e)
	if !ok {
		// The entry is from a newer version, or is a preview. The graph accepts no malformed decision.
		return &storage.Line{}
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
	case ordering.SetTimer:
		l.Text = strconv.FormatUint(uint64(d.Seconds), 10)
	case ordering.EndInvite:
	}
	return l
}
