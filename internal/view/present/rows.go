package present

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
)

// RowKind tells what a row of the message list shows.
type RowKind int

// The kinds of row.
const (
	RowMessage  RowKind = iota
	RowSystem           // a line the room itself adds
	RowDay              // the day of the messages that follow
	RowUnread           // the line above the first unread message
	RowMerge            // says that what follows was added after a separation
	RowNamesake         // says that somebody has the name of another
)

// Standing is how far an own message has come, as its row shows it.
type Standing int

// The standings, from the first to the last.
const (
	StandingNone     Standing = iota // it is another's
	StandingHere                     // only this computer has it
	StandingReceived                 // another member has it
	StandingRead                     // somebody read it
)

// Quote is what a message's row shows of the message it answers.
type Quote struct {
	ID   string // of the answered message, "" = none
	Name string
	Who  string
	Text string

	Edits bool // the draft replaces the text of that message
}

// Row is one line of the message list. Rows compare with ==: equal rows look
// the same.
type Row struct {
	Key      string // unique in a list and stable: the message's ID
	Kind     RowKind
	Text     string // of a row that is no spoken message
	Body     string // of a spoken message, as it came: shown through markup.Visible alone
	Note     string // the text is about the message (unreadable, too new), not of it
	Name     string // the author, shown above the first of a run
	Tag      string // after the name: that a program or, in a class, an admin wrote it, and a piece of the key where another goes by such a name
	Verified bool   // the author's code was compared: there is a mark after the name
	Who      string // what the avatar's colour derives from
	Doubted  bool   // the name is that of another person: the avatar has no picture
	Clock    string
	at       time.Time // when it was written, to the second, in the reader's zone
	Day      string    // of a day's row, as DayOf writes it
	Mine     bool
	Private  bool // of a direct conversation or the notes, where the side tells the author
	First    bool // first of a run by one author
	Last     bool // last of it
	Tail     bool // its place is not final yet: it is a little lighter
	Alarm    bool // of a RowNamesake: the other was verified
	Blocked  bool // note stands in place of body until it is unfolded
	Stand    Standing
	mailed   bool // a mailbox has it
	Quote    Quote
	Named    markup.Mentions

	Card      *cardview.View // is shown in place of Body; the same pointer while it reads the same
	File      RowFile        // of the message Key
	Album     List[Tile]     // the pictures that are shown in place of File
	ids       string         // of the messages, if they are several: one on each line
	Reactions Reactions
	Forwarded string // says whose message it was
	// The readers of an own message.
	Readers string
}

// IsMessage says that the row stands for a line of the room.
func (r *Row) IsMessage() bool { return r.Kind == RowMessage || r.Kind == RowSystem }

// runGap ends a run of one author's messages.
const runGap = 10 * time.Minute

// Stretch is a range of messages, with all that Rows needs to lay them out.
type Stretch struct {
	lang     locale.Language
	Messages []chat.Message // oldest first
	quotes   map[string]*chat.Message
	Unread   string // ID of the message above which the unread line stands, "" = nowhere
	Room     chat.Room
	Now      time.Time
	names    NameBook
	cards    map[string]*cardview.View
	me       string          // the name of the person who reads
	admins   map[string]bool // keys of the people whose messages have the admin mark
}

// Rows lays the messages out, with a row before the first of each day, before
// what a merge added, and before the first that is unread.
func (l Stretch) Rows() []Row {
	rows := make([]Row, 0, len(l.Messages)+4)
	merges := l.merges()
	day := ""
	for i := 0; i < len(l.Messages); {
		m := &l.Messages[i]
		if i == 0 || !locale.SameDay(l.Messages[i-1].Time, m.Time) {
			day = locale.DayOf(m.Time)
			rows = append(rows, Row{Key: "day/" + m.ID, Kind: RowDay, Text: l.lang.Day(zone.Local(m.Time), l.Now), Day: day})
		}
		for j := range merges[m.ID] {
			merge := &merges[m.ID][j]
			rows = append(rows, Row{Key: "merge/" + m.ID + "/" + strconv.Itoa(j), Kind: RowMerge, Text: l.lang.Merge(merge, day, l.Now)})
		}
		if m.ID == l.Unread {
			rows = append(rows, Row{Key: UnreadKey, Kind: RowUnread, Text: l.lang.Tr(phrase.NewLine)})
		}
		from, end := len(rows), i+1
		if pictures, after := l.album(i, merges); pictures != nil {
			rows, end = append(rows, l.albumRow(pictures)), after
			for j := i; j < end; j++ {
				if l.Messages[j].Deleted() {
					rows = append(rows, l.row(&l.Messages[j]))
				}
			}
		} else if lines := l.joins(i, merges); lines != nil {
			rows, end = append(rows, l.joinsRow(lines)), i+len(lines)
		} else {
			rows = append(rows, l.row(m))
		}
		if rows[from].Kind == RowMessage {
			rows[from].First = i == 0 || !l.sameRun(i-1, merges)
			rows[len(rows)-1].Last = end == len(l.Messages) || !l.sameRun(end-1, merges)
		}
		if m.Namesake != "" {
			rows = append(rows, namesakeRow(l.lang, m, m.Kind == chat.KindJoined && m.Change.Phone || l.names[m.SenderID].Phone))
		}
		i = end
	}
	return rows
}

// row is the row of a message, with what the room adds to it.
func (l Stretch) row(m *chat.Message) Row {
	r := RowOf(l.lang, m)
	if r.Kind == RowMessage {
		if l.admins[m.SenderID] && !m.Bot {
			r.Tag = strings.TrimSpace(l.lang.Tr(phrase.Admin) + " " + r.Tag)
		}
		r.Private = l.Room.Private()
		r.Quote = QuoteOf(l.lang, m.ReplyTo, l.captioned(l.quotes[m.ReplyTo]))
		r.Named = l.names.mentionedIn(m.Text, l.me)
		if m.Card != "" || m.Result != nil {
			r.Card = l.cards[m.ID]
		}
		l.receipts(&r, m)
	}
	return r
}

// namesakeRow warns below the first line of somebody who has the name of another. A person on a phone has no code to compare.
func namesakeRow(lang locale.Language, m *chat.Message, onPhone bool) Row {
	r := Row{
		Key: "namesake/" + m.ID, Kind: RowNamesake, Name: markup.VisibleLine(m.Sender), Who: m.SenderID, Alarm: m.Namesake == chat.NamesakeVerified,
		Text: namesakeText(lang, m.Namesake, m.Sender),
	}
	if onPhone && m.Namesake != chat.NamesakeOwn {
		r.Text = lang.Tr(phrase.WebNamesake, locale.Args{"Name": r.Name})
	}
	return r
}

// namesakeText warns that somebody has the name of another person, or returns "".
func namesakeText(lang locale.Language, n chat.Namesake, name string) string {
	switch about := (locale.Args{"Name": markup.VisibleLine(name)}); n {
	case chat.NamesakeVerified:
		return lang.Tr(phrase.NamesakeVerified, about)
	case chat.NamesakeKnown:
		return lang.Tr(phrase.Namesake, about)
	case chat.NamesakeOwn:
		return lang.Tr(phrase.NamesakeOwn, about)
	}
	return ""
}

// UnreadKey is the key of the row above the first unread message.
const UnreadKey = "unread"

// merges returns the room's merges, by the message above which each is shown.
func (l Stretch) merges() map[string][]chat.Merge {
	out := make(map[string][]chat.Merge, len(l.Room.Merges))
	for _, m := range l.Room.Merges {
		out[m.Before] = append(out[m.Before], m)
	}
	return out
}

// receipts notes how far an own message has come, and who read it.
func (l Stretch) receipts(r *Row, m *chat.Message) {
	const named = 5 // readers; more are counted
	if !Own(m) || l.Room.State == chat.Archived || l.Room.Kind == chat.Notes {
		return
	}
	r.Stand, r.mailed = StandingHere, m.Mailed
	if delivered(m) {
		r.Stand = StandingReceived
	} else if l.deserted(m) {
		r.Stand = StandingNone
	}
	if m.State != chat.Final || m.File != nil && m.File.Unfetched {
		return
	}
	var names []string
	more := 0
	for i := range l.Room.Readers {
		if reader := &l.Room.Readers[i]; reader.UpTo >= m.Index && reader.ID != m.SenderID {
			if len(names) < named {
				names = append(names, markup.VisibleLine(reader.Called()))
			} else {
				more++
			}
		}
	}
	if len(names) == 0 {
		return
	}
	r.Stand, r.Readers = StandingRead, strings.Join(names, ", ")
	if more > 0 {
		r.Readers += ", +" + l.lang.Number(uint64(more))
	}
}

// deserted reports whether the last other member has gone since m was written. Then m waits for nobody, and the
// node no longer knows whether that member had it.
func (l Stretch) deserted(m *chat.Message) bool {
	if l.Room.Members != 1 || m.State != chat.Final {
		return false
	}
	for i := len(l.Messages) - 1; i >= 0 && l.Messages[i].ID != m.ID; i-- {
		if k := l.Messages[i].Kind; k == chat.KindRemoved || k == chat.KindLeft {
			return true
		}
	}
	return false
}

// sameRun says that message i+1 goes on where message i ended.
func (l Stretch) sameRun(i int, merges map[string][]chat.Merge) bool {
	next := &l.Messages[i+1]
	return l.Messages[i].Namesake == "" && next.ID != l.Unread && merges[next.ID] == nil && sameRun(&l.Messages[i], next)
}

// QuoteOf returns the quote of the message id. m is that message, or nil if it is not here.
func QuoteOf(lang locale.Language, id string, m *chat.Message) Quote {
	if id == "" {
		return Quote{}
	}
	if m == nil {
		return Quote{ID: id, Text: lang.Tr(phrase.NotHere)}
	}
	r := RowOf(lang, m)
	text := r.Note
	if text == "" && m.Text == "" && IsPicture(m.File) {
		text = pictureText(lang, m)
	} else if text == "" {
		text = r.Text + r.Body
	}
	return Quote{ID: id, Name: WithTag(r.Name, r.Tag), Who: r.Who, Text: OneLine(lang, text)}
}

// RowOf is the row of a message.
func RowOf(lang locale.Language, m *chat.Message) Row {
	written := zone.Local(m.Time)
	r := Row{
		Tag:      tagOf(lang, m),
		Key:      m.ID,
		Name:     markup.VisibleLine(m.Sender),
		Who:      m.SenderID,
		Clock:    locale.Clock(written),
		Mine:     Own(m),
		Verified: m.Verified,
		Doubted:  !m.Verified && (m.Tag != "" || m.Namesake != ""),
		at:       written.Truncate(time.Second),
		Tail:     m.State != chat.Final,
	}
	if m.Unreadable {
		r.Note = lang.Tr(phrase.Unreadable)
		return r
	}
	switch m.Kind {
	case chat.KindText:
		r.Body, r.Reactions = cardview.TextOf(m, lang), reactionsOf(lang, m)
		if m.File != nil {
			r.File, r.Body = RowFile{*m.File, m.RoomID, m.Text == ""}, cmp.Or(m.Text, m.File.Name)
		}
		switch {
		case m.Deleted() && m.DeletedBy.ID != m.SenderID:
			r.Note = lang.Tr(phrase.DeletedBy, locale.Args{"Name": markup.VisibleLine(m.DeletedBy.Called())})
		case m.Deleted():
			r.Note = lang.Tr(phrase.Deleted)
		case m.Forgotten():
			r.Note = lang.Tr(phrase.Forgotten)
		case m.Edited:
			r.Clock = lang.Tr(phrase.Edited) + " " + r.Clock
		}
		if m.Pinned {
			r.Clock = lang.Tr(phrase.Pinned) + " · " + r.Clock
		}
		if m.Forwarded != "" {
			r.Forwarded = lang.Tr(phrase.Forwarded, locale.Args{"Name": markup.VisibleLine(m.Forwarded)})
		}
		if m.Blocked && r.Note == "" {
			return foldBlocked(lang, &r)
		}
	case chat.KindJoined, chat.KindLeft, chat.KindRenamed, chat.KindRemoved, chat.KindOrdering, chat.KindTitle, chat.KindPromoted, chat.KindDemoted, chat.KindRevoked, chat.KindRule, chat.KindPortrait, chat.KindNotice,
		chat.KindMailboxAdded, chat.KindMailboxRemoved, chat.KindSettles, chat.KindUnsettled:
		if r.Kind, r.Text = RowSystem, changeText(lang, m); m.Change.Overruled {
			r.Text = lang.Tr(phrase.Overruled, locale.Args{"Line": r.Text})
		}
	case chat.KindUnknown, chat.KindEdited, chat.KindDeleted, chat.KindReacted, chat.KindUnreacted, chat.KindPinned, chat.KindUnpinned, chat.KindMove: // pages have no changes
		r.Note = lang.Tr(phrase.Unknown)
	}
	return r
}

// TipOf tells more of a message than its row: the day and the second it was
// written, and who read it.
func TipOf(lang locale.Language, r *Row) string {
	tip := lang.FullTime(r.at)
	if r.Readers != "" {
		tip += " · " + lang.Tr(phrase.TipRead, locale.Args{"Names": r.Readers})
	} else if r.mailed {
		tip += " · " + lang.Tr(phrase.MailboxHas)
	}
	return tip
}

// changeText returns the text of a system line.
func changeText(lang locale.Language, m *chat.Message) string {
	c := &m.Change
	author := markup.VisibleLine(chat.Called(c.Who, m.Tag))
	who := locale.Args{"Name": markup.VisibleLine(c.Who), "By": markup.VisibleLine(chat.Called(cmp.Or(c.By, lang.Tr(phrase.AnAdmin)), m.Tag))} // earlier versions do not say who it was
	if text, known := ownDeviceTexts[m.Kind]; known && c.OwnDevice {
		return lang.Tr(text, locale.Args{"Name": author})
	}
	if c.Moved {
		return lang.Tr(phrase.MailboxMovedLine, who)
	}
	if text, known := ownMailboxTexts[m.Kind]; known && Own(m) {
		return lang.Tr(text, who)
	}
	switch m.Kind {
	case chat.KindJoined:
		return lang.Tr(joinedText(m), locale.Args{"Name": author, "Owner": markup.VisibleLine(c.At)})
	case chat.KindLeft:
		return lang.Tr(phrase.LeftRoom, locale.Args{"Name": author})
	case chat.KindPortrait: // only an earlier version stores it as a line
		return lang.Tr(phrase.PortraitLine, locale.Args{"Name": author})
	case chat.KindRemoved:
		return lang.Tr(phrase.RemovedLine, who)
	case chat.KindRenamed:
		return lang.Tr(phrase.RenamedLine, locale.Args{"Old": markup.VisibleLine(c.Old), "New": author})
	case chat.KindOrdering:
		if chat.Order(c.New) == chat.Leader {
			return lang.Tr(phrase.OrderLed, who)
		}
		return lang.Tr(phrase.OrderShared, who)
	case chat.KindPromoted:
		return lang.Tr(phrase.Promoted, who)
	case chat.KindDemoted:
		return lang.Tr(phrase.Demoted, who)
	case chat.KindMailboxAdded:
		return lang.Tr(phrase.MailboxAddedLine, who)
	case chat.KindMailboxRemoved:
		return lang.Tr(phrase.MailboxRemovedLine, who)
	case chat.KindSettles:
		return lang.Tr(phrase.SettlesLine, who)
	case chat.KindUnsettled:
		return lang.Tr(phrase.UnsettledLine, who)
	case chat.KindNotice:
		return markup.VisibleLine(m.Text)
	case chat.KindRevoked:
		return lang.Tr(phrase.RevokedLine, who)
	case chat.KindRule:
		return lang.Tr(cmp.Or(ruleTexts[chat.Rule(c.New)].on, ruleTexts[chat.Rule(c.Old)].off, phrase.Unknown), who)
	case chat.KindTitle:
		who["Name"] = markup.VisibleLine(c.New)
		return lang.Tr(phrase.TitleSet, who)
	case chat.KindText, chat.KindUnknown, chat.KindEdited, chat.KindDeleted, chat.KindReacted, chat.KindUnreacted, chat.KindPinned, chat.KindUnpinned, chat.KindMove:
	}
	return ""
}

// ownMailboxTexts tell the person of their own decisions about mailboxes.
var ownMailboxTexts = map[chat.Kind]string{
	chat.KindMailboxAdded: phrase.YouAddedMailbox, chat.KindMailboxRemoved: phrase.YouRemovedMailbox,
	chat.KindSettles: phrase.YouLetSettle, chat.KindUnsettled: phrase.YouUnsettled,
}

// joinedText chooses the line that says how somebody came.
func joinedText(m *chat.Message) string {
	c := &m.Change
	const afterGenesis = 2 // everybody else is admitted first, and so has a later clock
	created := m.Index == 1 && m.Lamport == afterGenesis && !c.Phone && c.At == ""
	switch {
	case created && Own(m):
		return phrase.YouCreated
	case created:
		return phrase.CreatedRoom
	case Own(m) && (c.Phone || c.At == ""):
		return phrase.YouJoined
	case c.Phone && c.At != "":
		return phrase.JoinedPhoneAt
	case c.Phone:
		return phrase.JoinedPhone
	case c.At != "":
		return phrase.WritesAt
	}
	return phrase.JoinedRoom
}

// ruleTexts say that an admin has turned a rule on or off.
var ruleTexts = map[chat.Rule]struct{ on, off string }{
	chat.RuleAsk:   {phrase.AskOn, phrase.AskOff},
	chat.RuleClass: {phrase.ClassOn, phrase.ClassOff},
}

// Own reports whether a person here wrote m, and no program that runs here.
func Own(m *chat.Message) bool { return m.Mine && !m.Bot }

// Spoken reports whether somebody wrote m. Other lines tell of changes to the room.
func Spoken(m *chat.Message) bool {
	return m.Unreadable || m.Kind.Said() || m.Kind == chat.KindUnknown
}

func sameRun(a, b *chat.Message) bool {
	gap := b.Time.Sub(a.Time)
	return Spoken(a) && Spoken(b) && a.SenderID == b.SenderID && a.Sender == b.Sender && a.Mine == b.Mine && a.Bot == b.Bot &&
		gap < runGap && gap > -runGap && locale.SameDay(a.Time, b.Time)
}

// Preview is the message as one line of the room list, after who wrote it.
func Preview(lang locale.Language, m *chat.Message) (who, text string) {
	r := RowOf(lang, m)
	if m.Text == "" && IsPicture(m.File) {
		r.Body = pictureText(lang, m)
	}
	switch {
	case r.Note != "":
		return "", r.Note
	case r.Kind == RowSystem:
		return "", r.Text
	case Own(m):
		return lang.Tr(phrase.You) + ": ", OneLine(lang, r.Body)
	}
	return markup.VisibleLine(m.Author()) + ": ", OneLine(lang, r.Body)
}

// OneLine is the beginning of a message without its marks, for a preview.
func OneLine(lang locale.Language, text string) string {
	const most = 160 // bytes
	if cut := markup.Cut(text, most); !strings.ContainsAny(cut, "|[") {
		return PlainLine(lang, cut)
	}
	return markup.Cut(PlainLine(lang, text), most) // half a spoiler or half a named link would be shown as it was written
}

// PlainLine returns all the words of a text on one line, without their marks. Spoilers are left out.
func PlainLine(lang locale.Language, text string) string {
	var words []string
	for _, p := range markup.Cover(markup.Parse(markup.Visible(text))) {
		if p.Item.Text != "" {
			words = append(words, p.Item.Text)
		}
		line := ""
		for _, s := range p.Spans {
			if IsInvite(s.Link) {
				s.Text = lang.Tr(phrase.InviteLink)
			}
			line += s.Text
		}
		words = append(words, line)
	}
	return strings.ReplaceAll(strings.Join(words, " "), "\n", " ")
}

// foldBlocked returns the row of a blocked person's message. A click shows its text, and nothing else.
func foldBlocked(lang locale.Language, r *Row) Row {
	return Row{
		Key: r.Key, Name: r.Name, Tag: r.Tag, Who: r.Who, Clock: r.Clock, at: r.at, Tail: r.Tail,
		Body: r.Body, Note: lang.Tr(phrase.BlockedMessage), Blocked: true,
	}
}

// CanRead reports whether m was written by somebody, and is neither deleted nor encrypted.
func CanRead(m *chat.Message) bool { return m.Kind.Said() && !m.Unreadable && !m.Deleted() }

// MayEdit reports whether the reader may edit m.
func MayEdit(m *chat.Message) bool {
	return Own(m) && CanRead(m) && m.Forwarded == "" && m.Card == "" && m.Result == nil
}

// ownDeviceTexts are the lines that tell what a person did with another device of theirs.
var ownDeviceTexts = map[chat.Kind]string{chat.KindJoined: phrase.DeviceLinked, chat.KindRemoved: phrase.DeviceRemoved}

// Signed is a text of the row below who wrote it, and when.
func (r *Row) Signed(text string) string {
	return WithTag(r.Name, r.Tag) + ", [" + zone.Local(r.at).Format("2006-01-02 15:04") + "]\n" + text
}

// HasContent reports whether a message has something to copy or to forward.
func HasContent(m chat.Message) bool { return CanRead(&m) && !m.Forgotten() }
