package ui

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"tertulia/chat"
)

// rowKind tells what a row of the message list shows.
type rowKind int

const (
	rowMessage  rowKind = iota
	rowSystem           // a line the room itself adds
	rowDay              // the day of the messages that follow
	rowUnread           // the line above the first unread message
	rowMerge            // says that what follows was added after a separation
	rowNamesake         // says that somebody has the name of another
)

// standing is how far an own message has come, as its row shows it.
type standing int

const (
	standingNone     standing = iota // it is another's
	standingHere                     // only this computer has it
	standingReceived                 // another member has it
	standingRead                     // somebody read it
)

// quote is what a message's row shows of the message it answers.
type quote struct {
	id   string // of the answered message, "" = none
	name string
	who  string
	text string

	edits bool // what is written takes the place of that message
}

// row is one line of the message list. Rows compare with ==: equal rows look
// the same.
type row struct {
	key      string // unique in a list and stable: the message's ID
	kind     rowKind
	text     string // of a row that is no spoken message
	body     string // of a spoken message, as it came: shown through visible alone
	note     string // the text is about the message (unreadable, too new), not of it
	name     string // the author, shown above the first of a run
	tag      string // after the name: that a program or, in a class, an admin wrote it, and a piece of the key where another goes by such a name
	verified bool   // the author's code was compared: there is a mark after the name
	who      string // what the avatar's colour derives from
	doubted  bool   // the name is that of another person: the avatar has no picture
	clock    string
	at       int64  // when it was written, in seconds of Unix
	day      string // of a day's row, as dayOf writes it
	mine     bool
	first    bool // first of a run by one author
	last     bool // last of it
	tail     bool // its place is not final yet: it is a little lighter
	alarm    bool // of a rowNamesake: the other was verified
	blocked  bool // note stands in place of body until it is unfolded
	stand    standing
	quote    quote
	named    mentioned

	file      rowFile
	reactions string // see reactionsOf
	forwarded string // says whose message it was
	// Who read an own message.
	readers string
}

// isMessage says that the row stands for a line of the room.
func (r *row) isMessage() bool { return r.kind == rowMessage || r.kind == rowSystem }

// runGap ends a run of one author's messages.
const runGap = 10 * time.Minute

// stretch is what rows are made of.
type stretch struct {
	lang     tongue
	messages []chat.Message // oldest first
	quotes   map[string]*chat.Message
	unread   string // ID of the message above which the unread line stands, "" = nowhere
	room     chat.Room
	now      time.Time
	names    nameBook
	me       string          // the name of the person who reads
	admins   map[string]bool // keys of those whose messages have a mark for that
}

// rows lays the messages out, with a row before the first of each day, before
// what a merge added, and before the first that is unread.
func (l stretch) rows() []row {
	rows := make([]row, 0, len(l.messages)+8)
	merges := l.merges()
	day := ""
	for i := range l.messages {
		m := &l.messages[i]
		if d := dayOf(m.Time); d != day {
			day = d
			rows = append(rows, row{key: "day/" + m.ID, kind: rowDay, text: textOfDay(m.Time.Local(), l.now), day: d})
		}
		for j := range merges[m.ID] {
			merge := &merges[m.ID][j]
			rows = append(rows, row{key: "merge/" + m.ID + "/" + strconv.Itoa(j), kind: rowMerge, text: textOfMerge(merge, day, l.now)})
		}
		if m.ID == l.unread {
			rows = append(rows, row{key: unreadKey, kind: rowUnread, text: tr(textNewLine)})
		}
		r := rowOf(m)
		if r.kind == rowMessage {
			if l.admins[m.SenderID] && !m.Bot {
				r.tag = strings.TrimSpace(tr(textAdmin) + " " + r.tag)
			}
			r.first = i == 0 || !l.sameRun(i-1, merges)
			r.last = i == len(l.messages)-1 || !l.sameRun(i, merges)
			r.quote = quoteOf(m.ReplyTo, l.quotes[m.ReplyTo])
			r.named = l.names.mentionedIn(m.Text, l.me)
			l.receipts(&r, m)
		}
		if rows = append(rows, r); m.Namesake != "" {
			rows = append(rows, namesakeRow(m))
		}
	}
	return rows
}

// namesakeRow warns below the first line of somebody who has the name of another.
func namesakeRow(m *chat.Message) row {
	return row{
		key: "namesake/" + m.ID, kind: rowNamesake, name: visibleLine(m.Sender), who: m.SenderID, alarm: m.Namesake == chat.NamesakeVerified,
		text: namesakeText(m.Namesake, m.Sender),
	}
}

// namesakeText says what is to be known of somebody's name, "" when that is nothing.
func namesakeText(n chat.Namesake, name string) string {
	switch about := (args{"Name": visibleLine(name)}); n {
	case chat.NamesakeVerified:
		return tr(textNamesakeVerified, about)
	case chat.NamesakeKnown:
		return tr(textNamesake, about)
	case chat.NamesakeOwn:
		return tr(textNamesakeOwn, about)
	}
	return ""
}

// unreadKey is the key of the row above the first unread message.
const unreadKey = "unread"

// merges are those of the room, by the message before which each is told.
func (l stretch) merges() map[string][]chat.Merge {
	out := make(map[string][]chat.Merge, len(l.room.Merges))
	for _, m := range l.room.Merges {
		out[m.Before] = append(out[m.Before], m)
	}
	return out
}

// receipts notes how far an own message has come, and who read it.
func (l stretch) receipts(r *row, m *chat.Message) {
	const named = 5 // readers; more are counted
	if !own(m) || l.room.State == chat.Archived || l.room.Kind == chat.Notes {
		return
	}
	r.stand = standingHere
	if m.Received > 1 {
		r.stand = standingReceived
	}
	if m.State != chat.Final {
		return
	}
	var names []string
	more := 0
	for i := range l.room.Readers {
		if reader := &l.room.Readers[i]; reader.UpTo >= m.Index && reader.ID != m.SenderID {
			if len(names) < named {
				names = append(names, visibleLine(reader.Called()))
			} else {
				more++
			}
		}
	}
	if len(names) == 0 {
		return
	}
	r.stand, r.readers = standingRead, strings.Join(names, ", ")
	if more > 0 {
		r.readers += ", +" + count(uint64(more))
	}
}

// sameRun says that message i+1 goes on where message i ended.
func (l stretch) sameRun(i int, merges map[string][]chat.Merge) bool {
	next := &l.messages[i+1]
	return l.messages[i].Namesake == "" && next.ID != l.unread && merges[next.ID] == nil && sameRun(&l.messages[i], next)
}

// quoteOf is what to show of m, the message id, which may be nil.
func quoteOf(id string, m *chat.Message) quote {
	if id == "" {
		return quote{}
	}
	if m == nil {
		return quote{id: id, text: tr(textNotHere)}
	}
	r := rowOf(m)
	text := r.note
	if text == "" {
		text = r.text + r.body
	}
	return quote{id: id, name: withTag(r.name, r.tag), who: r.who, text: oneLine(text)}
}

// rowOf is the row of a message.
func rowOf(m *chat.Message) row {
	r := row{
		tag:      tagOf(m),
		key:      m.ID,
		name:     visibleLine(m.Sender),
		who:      m.SenderID,
		clock:    textOfClock(m.Time.Local()),
		mine:     own(m),
		verified: m.Verified,
		doubted:  !m.Verified && (m.Tag != "" || m.Namesake != ""),
		at:       m.Time.Unix(),
		tail:     m.State != chat.Final,
	}
	if m.Unreadable {
		r.note = tr(textUnreadable)
		return r
	}
	switch m.Kind {
	case chat.KindText:
		r.body, r.reactions = m.Text, reactionsOf(m)
		if m.File != nil {
			r.file, r.body = rowFile{*m.File, m.RoomID, m.Text == ""}, cmp.Or(m.Text, m.File.Name)
		}
		switch {
		case m.Deleted() && m.DeletedBy.ID != m.SenderID:
			r.note = tr(textDeletedBy, args{"Name": visibleLine(m.DeletedBy.Called())})
		case m.Deleted():
			r.note = tr(textDeleted)
		case m.Forgotten():
			r.note = tr(textForgotten)
		case m.Edited:
			r.clock = tr(textEdited) + " " + r.clock
		}
		if m.Pinned {
			r.clock = tr(textPinned) + " · " + r.clock
		}
		if m.Forwarded != "" {
			r.forwarded = tr(textForwarded, args{"Name": visibleLine(m.Forwarded)})
		}
		if m.Blocked && r.note == "" {
			return foldBlocked(&r)
		}
	case chat.KindJoined, chat.KindLeft, chat.KindRenamed, chat.KindRemoved, chat.KindOrdering, chat.KindTitle, chat.KindPromoted, chat.KindDemoted, chat.KindRevoked, chat.KindRule, chat.KindPortrait:
		if r.kind, r.text = rowSystem, changeText(m); m.Change.Overruled {
			r.text = tr(textOverruled, args{"Line": r.text})
		}
	case chat.KindUnknown, chat.KindEdited, chat.KindDeleted, chat.KindReacted, chat.KindUnreacted, chat.KindPinned, chat.KindUnpinned: // pages have no changes
		r.note = tr(textUnknown)
	}
	return r
}

// tipOf tells more of a message than its row: the day and the second it was
// written, and who read it.
func tipOf(r *row) string {
	tip := textOfFullTime(time.Unix(r.at, 0))
	if r.readers != "" {
		tip += " · " + tr(textTipRead, args{"Names": r.readers})
	}
	return tip
}

// changeText says what a line that nobody spoke tells.
func changeText(m *chat.Message) string {
	c := &m.Change
	author := visibleLine(chat.Called(c.Who, m.Tag))
	who := args{"Name": visibleLine(c.Who), "By": visibleLine(chat.Called(cmp.Or(c.By, tr(textAnAdmin)), m.Tag))} // earlier versions do not say who it was
	if text, known := ownDeviceTexts[m.Kind]; known && c.OwnDevice {
		return tr(text, args{"Name": author})
	}
	switch m.Kind {
	case chat.KindJoined:
		if c.At != "" {
			return tr(textWritesAt, args{"Name": author, "Owner": visibleLine(c.At)})
		}
		return tr(textJoinedRoom, args{"Name": author})
	case chat.KindLeft:
		return tr(textLeftRoom, args{"Name": author})
	case chat.KindPortrait: // only an earlier version stores it as a line
		return tr(textPortraitLine, args{"Name": author})
	case chat.KindRemoved:
		return tr(textRemovedLine, who)
	case chat.KindRenamed:
		return tr(textRenamedLine, args{"Old": visibleLine(c.Old), "New": author})
	case chat.KindOrdering:
		if chat.Order(c.New) == chat.Leader {
			return tr(textOrderLed, who)
		}
		return tr(textOrderShared, who)
	case chat.KindPromoted:
		return tr(textPromoted, who)
	case chat.KindDemoted:
		return tr(textDemoted, who)
	case chat.KindRevoked:
		return tr(textRevokedLine, who)
	case chat.KindRule:
		return tr(cmp.Or(ruleTexts[chat.Rule(c.New)].on, ruleTexts[chat.Rule(c.Old)].off, textUnknown), who)
	case chat.KindTitle:
		who["Name"] = visibleLine(c.New)
		return tr(textTitleSet, who)
	case chat.KindText, chat.KindUnknown, chat.KindEdited, chat.KindDeleted, chat.KindReacted, chat.KindUnreacted, chat.KindPinned, chat.KindUnpinned:
	}
	return ""
}

// ruleTexts say that an admin has turned a rule on or off.
var ruleTexts = map[chat.Rule]struct{ on, off string }{
	chat.RuleAsk:   {textAskOn, textAskOff},
	chat.RuleClass: {textClassOn, textClassOff},
}

// own reports whether a person here wrote m, and no program that runs here.
func own(m *chat.Message) bool { return m.Mine && !m.Bot }

func spoken(m *chat.Message) bool {
	return m.Unreadable || m.Kind.Said() || m.Kind == chat.KindUnknown
}

func sameRun(a, b *chat.Message) bool {
	gap := b.Time.Sub(a.Time)
	return spoken(a) && spoken(b) && a.SenderID == b.SenderID && a.Sender == b.Sender && a.Mine == b.Mine && a.Bot == b.Bot &&
		dayOf(a.Time) == dayOf(b.Time) && gap < runGap && gap > -runGap
}

// preview is the message as one line of the room list, after who wrote it.
func preview(m *chat.Message) (who, text string) {
	r := rowOf(m)
	if m.Text == "" && isPicture(m.File) {
		r.body = tr(textPhoto)
	}
	switch {
	case r.note != "":
		return "", r.note
	case r.kind == rowSystem:
		return "", r.text
	case own(m):
		return tr(textYou) + ": ", oneLine(r.body)
	}
	return visibleLine(m.Author()) + ": ", oneLine(r.body)
}

// oneLine is the beginning of a message without its marks, for a preview.
func oneLine(text string) string {
	const most = 160 // bytes
	var words []string
	for _, p := range passagesOf(visible(cut(text, most))) {
		if p.item.text != "" {
			words = append(words, p.item.text)
		}
		line := ""
		for _, s := range p.spans {
			if isInvite(s.link) {
				s.text = tr(textInvite)
			}
			line += s.text
		}
		words = append(words, line)
	}
	return strings.ReplaceAll(strings.Join(words, " "), "\n", " ")
}
