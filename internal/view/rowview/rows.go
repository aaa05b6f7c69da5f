package rowview

import (
	"cmp"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/earlier"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/roster"
)

// RowKind is the type of a row in the message list.
type RowKind int

// The kinds of row.
const (
	RowMessage  RowKind = iota
	RowSystem           // system notice, such as a join
	RowDay              // date separator
	RowUnread           // divider above the first unread message
	RowMerge            // marks messages that were merged in after a partition
	RowNamesake         // warns that someone uses another person's name
)

// Delivery is the delivery status shown on the user's own messages.
type Delivery int

// The delivery statuses, in order of progress.
const (
	DeliveryNone     Delivery = iota // no status, as for other people's messages
	DeliveryLocal                    // stored only on this device
	DeliveryReceived                 // received by another member or a mailbox
	DeliveryRead                     // read by at least one person
)

// Quote is the excerpt of the original message that a reply shows.
type Quote struct {
	ID   string // ID of the quoted message; "" if there is no quote
	Name string
	Who  string
	Text string

	Edits bool // the draft edits the quoted message instead of replying
}

// Row is one line of the message list. Rows compare with ==: equal rows look
// the same.
type Row struct {
	Key  string // unique in a list and stable: the message's ID
	Kind RowKind
	Text string // text of any row other than a RowMessage
	Body string // raw message text; display it only through markup.Visible
	Note string // placeholder shown instead of Body, such as "unreadable"
	Name string // author's name, shown if First is set
	// Tag follows the name. It marks bots, and admins in a class room, and has part of the author's key if
	// someone else has a similar name.
	Tag       string
	Verified  bool      // the author is verified, and gets a badge after the name
	Who       string    // key that selects the avatar colour
	Doubted   bool      // someone else has this name, so no profile picture is shown
	Footer    string    // time of day, after the labels "pinned" and "edited" if they apply
	at        time.Time // when it was written, to the second, in the reader's zone
	expiry    expiry    // zero if the message stays
	Day       string    // date of a RowDay, formatted by locale.DayOf
	Mine      bool
	Private   bool     // direct conversation or notes: alignment shows the author
	First     bool     // first of consecutive messages by one author
	Last      bool     // last of consecutive messages by one author
	Tentative bool     // not final yet, so the time has a dotted line under it
	Alarm     bool     // RowNamesake only: the name belongs to a verified person
	Successor string   // the ID of the open room if it continues another; a link to it gets no button
	Blocked   bool     // blocked author: Note replaces Body until the row is expanded
	Delivery  Delivery // selects the ticks on the user's own message
	mailed    bool     // stored by a mailbox
	Quote     Quote
	Named     markup.Mentions
	renamed   string // newline-separated ids of the people whom Named has under a former name

	Card      *cardview.View // replaces Body; the pointer changes only with the content
	File      RowFile        // attachment of the message whose ID is Key
	Album     List[Tile]     // the pictures that are shown in place of File
	ids       string         // newline-separated IDs, if the row groups several messages
	Reactions Reactions
	Forwarded string // label that names the original author
	Link      LinkCard
	Replies   string // label with the number of replies, or ""
	// Readers names the people who have read the message, if the user wrote it.
	Readers string
}

// IsMessage reports whether the row represents a message or system notice, as opposed to a separator or
// warning.
func (r *Row) IsMessage() bool { return r.Kind == RowMessage || r.Kind == RowSystem }

// RefersTo reports whether the row mentions a person, or is a system line that would call them "you".
func (r *Row) RefersTo(id, name string) bool {
	isMentioned := r.Named.Has(name) || (r.renamed != "" && strings.Contains(r.renamed, id))
	isOwnSystemLine := r.Kind == RowSystem && r.ids == "" && r.Who == id
	return isMentioned || isOwnSystemLine
}

// runGap is the pause after which an author's messages are no longer grouped together.
const runGap = 10 * time.Minute

// MessageRange is a range of messages, with the context that Rows needs to lay them out.
type MessageRange struct {
	Lang       locale.Language
	Messages   []chat.Message // oldest first
	Quotes     map[string]*chat.Message
	Unread     string // ID of the message below the unread divider, or ""
	Room       chat.Room
	Now        time.Time
	Names      NameBook
	Renames    markup.Renames
	Cards      map[string]*cardview.View
	ReaderName string          // the reader's name
	ReaderID   string          // the reader's person id, or "" if it is unknown
	Admins     map[string]bool // ids of the people whose messages get the admin badge
}

// Rows converts the messages to rows. It inserts a separator before each new day, before messages merged in
// after a partition, and before the first unread message.
func (l MessageRange) Rows() []Row {
	rows := make([]Row, 0, len(l.Messages)+4)
	merges := l.merges()
	day := ""
	for i := 0; i < len(l.Messages); {
		m := &l.Messages[i]
		if i == 0 || !locale.SameDay(l.Messages[i-1].Time, m.Time) {
			day = locale.DayOf(m.Time)
			rows = append(rows, Row{
				Key:  "day/" + m.ID,
				Kind: RowDay,
				Text: l.Lang.Day(zone.Local(m.Time), l.Now),
				Day:  day,
			})
		}
		if merge := merges[m.ID]; merge != nil {
			rows = append(rows, Row{
				Key:  "merge/" + m.ID,
				Kind: RowMerge,
				Text: l.Lang.Merge(merge, day, l.Now),
			})
		}
		if m.ID == l.Unread {
			rows = append(rows, Row{Key: UnreadKey, Kind: RowUnread, Text: l.Lang.Tr(phrase.NewLine)})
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
		} else if lines := l.repeats(i, merges); lines != nil {
			rows, end = append(rows, l.repeatsRow(lines)), i+len(lines)
		} else {
			rows = append(rows, l.row(m))
		}
		if rows[from].Kind == RowMessage {
			rows[from].First = i == 0 || !l.sameRun(i-1, merges)
			rows[len(rows)-1].Last = end == len(l.Messages) || !l.sameRun(end-1, merges)
		}
		if m.Namesake != "" {
			joinedByPhone := m.Kind == chat.KindJoined && m.Change.Phone
			rows = append(rows, namesakeRow(l.Lang, m, joinedByPhone || l.Names[m.SenderID].Phone))
		}
		i = end
	}
	return rows
}

// row extends [RowOf] with details that depend on the room, such as the quote, mentions and receipts.
func (l MessageRange) row(m *chat.Message) Row {
	r := rowFor(l.Lang, m, l.ReaderID)
	if r.Kind == RowMessage {
		if l.Admins[m.SenderID] && !m.Bot {
			r.Tag = strings.TrimSpace(l.Lang.Tr(phrase.Admin) + " " + r.Tag)
		}
		r.Private = l.Room.Private()
		if len(l.Room.Continues) > 0 {
			r.Successor = l.Room.ID
		}
		r.Quote = QuoteOf(l.Lang, m.ReplyTo, l.captioned(l.Quotes[m.ReplyTo]))
		if m.OriginalDisappeared {
			r.Quote = Quote{ID: m.ReplyTo, Text: l.Lang.Tr(phrase.TimerOriginalGone)}
		}
		if HasAtSign(m.Text) {
			r.Named, r.renamed = l.mentionsIn(m)
		}
		if p := m.LinkPreview; p != nil && r.Note == "" && LinkToPreview(m.Text, p.URL) != "" {
			r.Link = LinkCardOf(p)
		}
		if m.Replies > 0 && r.Note == "" {
			r.Replies = RepliesText(l.Lang, m.Replies)
		}
		if m.Card != "" || m.Result != nil {
			r.SetCard(l.Lang, m, l.Cards[m.ID])
		}
		l.receipts(&r, m)
	}
	return r
}

// SetCard shows a card, which may be nil, in the row of the message m that holds the card or its result.
func (r *Row) SetCard(lang locale.Language, m *chat.Message, card *cardview.View) {
	r.Card = card
	if r.Blocked { // the heading of a result would show the title
		return
	}
	if card != nil && m.Result != nil {
		r.Quote = Quote{ID: m.ReplyTo, Who: m.Result.Author.ID}
		r.Quote.Name, r.Quote.Text = cardview.ResultHeading(m.Result, lang)
	} else if m.Result != nil && m.Result.Type == chat.CardAgenda { // it only says that the meeting has ended
		r.Quote = Quote{}
	}
}

// namesakeRow returns the warning shown below the first message of someone who uses another person's name.
// Phone users get a different text, because they have no verification code.
func namesakeRow(lang locale.Language, m *chat.Message, onPhone bool) Row {
	r := Row{
		Key:   "namesake/" + m.ID,
		Kind:  RowNamesake,
		Name:  markup.VisibleLine(m.Sender),
		Who:   m.SenderID,
		Alarm: m.Namesake == chat.NamesakeVerified,
		Text:  roster.NamesakeText(lang, m.Namesake, m.Sender),
	}
	if onPhone && m.Namesake != chat.NamesakeOwn {
		r.Text = lang.Tr(phrase.WebNamesake, locale.Args{"Name": r.Name})
	}
	return r
}

// UnreadKey is the key of the row above the first unread message.
const UnreadKey = "unread"

// merges returns the room's newest merge, by the message above which it is shown. Being apart is normal, so earlier merges
// are not shown.
func (l MessageRange) merges() map[string]*chat.Merge {
	if len(l.Room.Merges) == 0 {
		return nil
	}
	newest := &l.Room.Merges[len(l.Room.Merges)-1]
	return map[string]*chat.Merge{newest.Before: newest}
}

// receipts fills in the delivery status and readers of r, if m is the user's own message.
func (l MessageRange) receipts(r *Row, m *chat.Message) {
	const named = 5 // readers listed by name; the rest are only counted
	if !Own(m) || l.Room.State == chat.Archived || l.Room.Kind == chat.Notes {
		return
	}
	r.Delivery = DeliveryLocal
	if m.EditUndelivered {
		return
	}
	if m.EditOnlyMailed { // the readers have read another text
		r.Delivery, r.mailed = DeliveryReceived, true
		return
	}
	r.mailed = m.Mailed
	if roomtext.Delivered(m) {
		r.Delivery = DeliveryReceived
	} else if l.deserted(m) {
		r.Delivery = DeliveryNone
	}
	if roomtext.IsStranded(&l.Room, m) {
		r.Footer = l.Lang.Tr(phrase.MaybeUndelivered) + " · " + r.Footer
	}
	if m.File != nil && m.File.Unfetched {
		return
	}
	var names []string
	more := 0
	add := func(reader *chat.Person) {
		if len(names) < named {
			names = append(names, markup.VisibleLine(reader.Called()))
		} else {
			more++
		}
	}
	for i := range m.EarlierReaders {
		add(&m.EarlierReaders[i])
	}
	for i := range l.Room.Readers {
		if reader := &l.Room.Readers[i]; m.WasReadBy(reader) {
			add(&reader.Person)
		}
	}
	if len(names) == 0 {
		return
	}
	r.Delivery, r.Readers = DeliveryRead, strings.Join(names, ", ")
	if more > 0 {
		r.Readers += ", +" + l.Lang.Number(uint64(more))
	}
}

// deserted reports whether m has no pending recipient: the user was removed or is alone in a group, or the last other member
// has left since m was written.
func (l MessageRange) deserted(m *chat.Message) bool {
	if l.Room.Waiting.Reason == chat.WaitRemoved {
		return true
	}
	if l.Room.Members != 1 || m.Position == "" { // a message without a position is not stored yet
		return false
	}
	if l.Room.Phones == 0 && l.Room.Kind != chat.Direct {
		return true
	}
	for i := len(l.Messages) - 1; i >= 0 && l.Messages[i].ID != m.ID; i-- {
		later := &l.Messages[i]
		if hasGone := later.Kind == chat.KindRemoved || later.Kind == chat.KindLeft; hasGone && !later.Change.OwnDevice {
			return true
		}
	}
	return false
}

// sameRun reports whether messages i and i+1 are displayed as one group by the same author.
func (l MessageRange) sameRun(i int, merges map[string]*chat.Merge) bool {
	next := &l.Messages[i+1]
	separated := l.Messages[i].Namesake != "" || next.ID == l.Unread || merges[next.ID] != nil
	return !separated && sameRun(&l.Messages[i], next)
}

// QuoteOf returns the quote of the message id. m is that message, or nil if it is unavailable.
func QuoteOf(lang locale.Language, id string, m *chat.Message) Quote {
	if id == "" {
		return Quote{}
	}
	if m == nil {
		return Quote{ID: id, Text: lang.Tr(phrase.NotHere)}
	}
	r := briefRowOf(lang, m)
	return Quote{ID: id, Name: roster.WithTag(r.Name, r.Tag), Who: r.Who, Text: OneLine(lang, cmp.Or(r.Note, r.Text+r.Body))}
}

// briefRowOf is like [RowOf], with the Body that a quote or a preview shows.
func briefRowOf(lang locale.Language, m *chat.Message) Row {
	r := RowOf(lang, m)
	if m.Text == "" && IsPicture(m.File) {
		r.Body = pictureText(lang, m)
	} else if m.Card != "" || m.Result != nil {
		r.Body = cardview.Summary(m, lang)
	}
	return r
}

// RowOf returns the row for a message.
func RowOf(lang locale.Language, m *chat.Message) Row {
	written := zone.Local(m.Time)
	r := Row{
		Tag:       tagOf(lang, m),
		Key:       m.ID,
		Name:      markup.VisibleLine(m.Sender),
		Who:       m.SenderID,
		Footer:    locale.Clock(written),
		Mine:      Own(m),
		Verified:  m.Verified,
		Doubted:   !m.Verified && (m.Tag != "" || m.Namesake != ""),
		at:        written.Truncate(time.Second),
		Tentative: m.State != chat.Final,
	}
	if m.Unreadable {
		r.Note = lang.Tr(phrase.Unreadable)
		return r
	}
	switch m.Kind {
	case chat.KindText:
		r.Body, r.Reactions = cardview.TextOf(m, lang), reactionsOf(lang, m)
		if m.File != nil {
			r.File, r.Body = RowFile{*m.File, m.RoomID, m.Text == ""}, cmp.Or(m.Text, FileLabel(lang, m.File))
		}
		switch {
		case m.Deleted() && m.DeletedBy.ID != m.SenderID:
			r.Note = lang.Tr(phrase.DeletedBy, locale.Args{"Name": markup.VisibleLine(m.DeletedBy.Called())})
		case m.Deleted():
			r.Note = lang.Tr(phrase.Deleted)
		case m.Forgotten():
			r.Note = lang.Tr(phrase.Forgotten)
		case m.Edited:
			r.Footer = lang.Tr(phrase.Edited) + " " + r.Footer
		}
		if m.WillDisappear() {
			r.Footer, r.expiry = timerMark+" "+r.Footer, expiryOf(m)
		}
		if m.Pinned {
			r.Footer = lang.Tr(phrase.Pinned) + " · " + r.Footer
		}
		if m.Forwarded != "" {
			r.Forwarded = lang.Tr(phrase.Forwarded, locale.Args{"Name": markup.VisibleLine(m.Forwarded)})
		}
		if m.Blocked && r.Note == "" {
			return fold(&r, lang.Tr(phrase.BlockedMessage))
		}
		if m.LeftBehind && r.Note == "" {
			return fold(&r, lang.Tr(phrase.LeftBehindMessage))
		}
	case chat.KindJoined, chat.KindLeft, chat.KindRenamed, chat.KindRemoved, chat.KindOrdering, chat.KindTitle,
		chat.KindPromoted, chat.KindDemoted, chat.KindRevoked, chat.KindRule, chat.KindPortrait, chat.KindNotice,
		chat.KindMailboxAdded, chat.KindMailboxRemoved, chat.KindSettles, chat.KindUnsettled, chat.KindSamePerson,
		chat.KindSignedOut, chat.KindTimer:
		r.Kind, r.Text = RowSystem, changeText(lang, m)
		if m.Change.Overruled {
			r.Text = overruledText(lang, m.Kind, r.Text)
		}
		// Of these kinds, only KindUnknown occurs in a page. The others modify existing messages.
	case chat.KindUnknown, chat.KindEdited, chat.KindDeleted, chat.KindReacted, chat.KindUnreacted,
		chat.KindPinned, chat.KindUnpinned, chat.KindMove:
		r.Note = lang.Tr(phrase.Unknown)
	}
	return r
}

// overruledText adds to the text of a system line that the change has no effect.
func overruledText(lang locale.Language, kind chat.Kind, line string) string {
	if kind == chat.KindTimer {
		return lang.Tr(phrase.TimerUndone, locale.Args{"Line": line})
	}
	if kind == chat.KindRenamed { // no administrator has a say in that
		return lang.Tr(phrase.NameOutdated, locale.Args{"Line": line})
	}
	if kind.SetsValue() {
		return lang.Tr(phrase.Outdated, locale.Args{"Line": line})
	}
	return lang.Tr(phrase.Overruled, locale.Args{"Line": line})
}

// TipOf returns a row's tooltip: the full date and time, who has read the message, and whether it is tentative.
func TipOf(lang locale.Language, r *Row) string {
	tip := lang.FullTime(r.at)
	if r.expiry != (expiry{}) {
		tip += " · " + lang.Tr(phrase.InfoDisappears) + ": " + r.expiry.text(lang, r.at)
	}
	if r.Readers != "" {
		tip += " · " + lang.Tr(phrase.TipRead, locale.Args{"Names": r.Readers})
	} else if r.mailed {
		tip += " · " + lang.Tr(phrase.MailboxHas)
	}
	if r.Tentative {
		tip += " · " + lang.Tr(phrase.NotFinal)
	}
	return tip
}

// changeText returns the text of a system line.
func changeText(lang locale.Language, m *chat.Message) string {
	c := &m.Change
	tr := func(text string, args locale.Args) string {
		if Own(m) {
			text = cmp.Or(ownTexts[text], text)
		}
		return lang.Tr(text, args)
	}
	author := markup.VisibleLine(chat.Called(c.Who, m.Tag))
	admin := cmp.Or(c.By, lang.Tr(phrase.AnAdmin)) // older versions do not name the admin
	who := locale.Args{"Name": markup.VisibleLine(c.Who), "By": markup.VisibleLine(chat.Called(admin, m.Tag))}
	if m.Kind == chat.KindJoined && c.OwnDevice && c.Phone {
		return tr(phrase.ClaimLine, locale.Args{"Name": author})
	}
	if text, known := ownDeviceTexts[m.Kind]; known && c.OwnDevice {
		return tr(text, locale.Args{"Name": author})
	}
	if text, known := ownComputerTexts[m.Kind]; known && c.Who == chat.Called(admin, m.Tag) {
		return tr(text, who)
	}
	if c.Moved {
		return tr(phrase.MailboxMovedLine, who)
	}
	switch m.Kind {
	case chat.KindJoined:
		return tr(joinedText(m), locale.Args{"Name": author, "Owner": markup.VisibleLine(c.At)})
	case chat.KindLeft:
		return tr(phrase.LeftRoom, locale.Args{"Name": author})
	case chat.KindPortrait: // only older versions store a change of a person's picture as a message
		return tr(cmp.Or(profileTexts[c.New], phrase.PortraitLine), locale.Args{"Name": author})
	case chat.KindRemoved:
		return tr(phrase.RemovedLine, who)
	case chat.KindSignedOut:
		return tr(phrase.SignedOutLine, who)
	case chat.KindSamePerson:
		who["Old"] = markup.VisibleLine(c.Old)
		if c.Old == "" {
			return tr(phrase.ClaimAdminLine, who)
		}
		return tr(phrase.MergedLine, who)
	case chat.KindRenamed:
		return tr(phrase.RenamedLine, locale.Args{"Old": markup.VisibleLine(c.Old), "New": author})
	case chat.KindOrdering:
		if chat.Order(c.New) == chat.Leader {
			return tr(phrase.OrderLed, who)
		}
		return tr(phrase.OrderShared, who)
	case chat.KindPromoted:
		return tr(phrase.Promoted, who)
	case chat.KindDemoted:
		if Own(m) && c.Who == c.By && !c.OwnDevice {
			return lang.Tr(phrase.YouResigned)
		}
		return tr(phrase.Demoted, who)
	case chat.KindMailboxAdded:
		return tr(phrase.MailboxAddedLine, who)
	case chat.KindMailboxRemoved:
		return tr(phrase.MailboxRemovedLine, who)
	case chat.KindSettles:
		return tr(phrase.SettlesLine, who)
	case chat.KindUnsettled:
		return tr(phrase.UnsettledLine, who)
	case chat.KindNotice:
		return markup.VisibleLine(m.Text)
	case chat.KindRevoked:
		return tr(phrase.RevokedLine, who)
	case chat.KindTimer:
		return timerText(lang, m, who)
	case chat.KindRule:
		if lapsed := ruleTexts[chat.Rule(c.Old)].lapsed; lapsed != "" && c.Lapsed {
			return lang.Tr(lapsed)
		}
		return tr(cmp.Or(ruleTexts[chat.Rule(c.New)].on, ruleTexts[chat.Rule(c.Old)].off, phrase.Unknown), who)
	case chat.KindTitle:
		who["Name"] = markup.VisibleLine(c.New)
		return tr(phrase.TitleSet, who)
	case chat.KindText, chat.KindUnknown, chat.KindEdited, chat.KindDeleted, chat.KindReacted,
		chat.KindUnreacted, chat.KindPinned, chat.KindUnpinned, chat.KindMove:
	}
	return ""
}

// joinedText selects the phrase for a join notice.
func joinedText(m *chat.Message) string {
	c := &m.Change
	// The creator's join directly follows the genesis entry. Anyone else must be admitted first, and so has a
	// higher Lamport time.
	const afterGenesis = 2
	isFirst := m.Index == 1 && m.Lamport == afterGenesis
	created := isFirst && !c.Phone && c.At == ""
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

// profileTexts holds the phrases for a change of the room's picture or description.
var profileTexts = map[string]string{
	chat.RoomPicture:     phrase.RoomPictureLine,
	chat.RoomDescription: phrase.DescriptionLine,
}

// ruleTexts holds the phrases for an admin turning each rule on or off, and for its end when the last admin goes.
var ruleTexts = map[chat.Rule]struct{ on, off, lapsed string }{
	chat.RuleAsk:   {phrase.AskOn, phrase.AskOff, phrase.AskLapsed},
	chat.RuleClass: {phrase.ClassOn, phrase.ClassOff, phrase.ClassLapsed},

	chat.RulePhones: {phrase.SharedPhonesOn, phrase.SharedPhonesOff, phrase.SharedPhonesLapsed},
}

// Own reports whether the local user wrote m. Messages of local bots do not count.
func Own(m *chat.Message) bool { return m.Mine && !m.Bot }

// IsChatMessage reports whether m is a chat message rather than a system notice.
func IsChatMessage(m *chat.Message) bool {
	return m.Unreadable || m.Kind.Said() || m.Kind == chat.KindUnknown
}

func sameRun(a, b *chat.Message) bool {
	if !IsChatMessage(a) || !IsChatMessage(b) {
		return false
	}
	sameSender := a.SenderID == b.SenderID && a.Sender == b.Sender
	if !sameSender || a.Mine != b.Mine || a.Bot != b.Bot {
		return false
	}
	gap := b.Time.Sub(a.Time)
	return gap.Abs() < runGap && locale.SameDay(a.Time, b.Time)
}

// Preview returns the author prefix and one-line text of a message for the room list.
func Preview(lang locale.Language, m *chat.Message) (who, text string) {
	r := briefRowOf(lang, m)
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

// OneLine returns the beginning of text without markup, for a preview.
func OneLine(lang locale.Language, text string) string {
	const most = 160 // bytes
	if cut := markup.Cut(text, most); !strings.ContainsAny(cut, "|[") {
		return PlainLine(lang, cut)
	}
	// Parse before truncating, because a cut-off spoiler or named link would be displayed verbatim.
	return markup.Cut(PlainLine(lang, text), most)
}

// PlainLine returns text on one line, without markup or the contents of spoilers.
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

// fold returns the collapsed row for a message that is shown only on request. Expanding it reveals only the text.
func fold(r *Row, note string) Row {
	return Row{
		Key:       r.Key,
		Name:      r.Name,
		Tag:       r.Tag,
		Who:       r.Who,
		Footer:    r.Footer,
		at:        r.at,
		Tentative: r.Tentative,
		Body:      r.Body,
		Note:      note,
		Blocked:   true,
	}
}

// CanRead reports whether m is a chat message that could be decrypted and is not deleted.
func CanRead(m *chat.Message) bool { return m.Kind.Said() && !m.Unreadable && !m.Deleted() }

// MayEdit reports whether the reader may edit m.
func MayEdit(m *chat.Message) bool {
	isOrdinary := m.Forwarded == "" && m.Card == "" && m.Result == nil
	return Own(m) && MayAnswer(m) && isOrdinary
}

// MayAnswer reports whether m can get replies, reactions and pins, in a room in which the reader may write.
func MayAnswer(m *chat.Message) bool { return CanRead(m) && !earlier.Is(m.ID) }

// ownDeviceTexts holds the notices for a person linking or removing one of their own devices.
var ownDeviceTexts = map[chat.Kind]string{chat.KindJoined: phrase.DeviceLinked, chat.KindRemoved: phrase.DeviceRemoved}

// WithByline prefixes text with a line that gives the row's author and time.
func (r *Row) WithByline(text string) string {
	return roster.WithTag(r.Name, r.Tag) + ", [" + zone.Local(r.at).Format("2006-01-02 15:04") + "]\n" + text
}

// HasContent reports whether a message has something to copy or to forward.
func HasContent(m chat.Message) bool { return CanRead(&m) && !m.Forgotten() }

// ownComputerTexts has the lines for an administrator's decisions about their own computer.
var ownComputerTexts = map[chat.Kind]string{chat.KindSettles: phrase.SettlesOwnLine, chat.KindUnsettled: phrase.UnsettledOwnLine}
