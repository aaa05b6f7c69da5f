// Package netview formats the status of a room's connections and replicas as localized sentences and a table
// of members. It depends on no UI toolkit and makes no calls to the node.
package netview

import (
	"cmp"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/roster"
)

// slowRTT is the round-trip time at or above which the summary describes delivery as slow.
const slowRTT = 500 * time.Millisecond

// State describes a room's connections and replicas. It is immutable.
type State struct {
	lang     locale.Language
	cause    string           // explanation of a delivery problem, or ""
	kind     chat.WarningKind // kind of the warning behind cause
	closed   string           // why the reader cannot write, or ""
	internet chat.InternetState
	room     chat.Room
	Status   chat.RoomStatus
	peers    []chat.Peer
	// Members is sorted: this node, the leader, online members, offline members, mailboxes.
	Members []Member
	Links   []chat.Link
	wrong   []string // members that sent corrupt pieces of a file

	needsMailbox bool // the room has lacked a majority for a day
}

// Member is a device of the room as the network view shows it.
type Member struct {
	lang    locale.Language
	Name    string // node id
	Title   string // display name
	Face    string // key that selects the avatar colour
	Self    bool
	remote  bool // the reader's own node, running on another computer
	Leader  bool
	mailbox bool // a mailbox, not a real member
	state   chat.PeerState
	rtt     time.Duration // 0 = not measured
	relayed bool
	near    bool   // connected over the local network
	via     string // member that relays the connection, or ""
	apart   bool   // reachable by other members but not by this node
	seen    time.Time
	clock   uint64
	replica *chat.Replica // nil until the member has reported its status
}

// Online reports whether the member can be reached.
func (m *Member) Online() bool { return m.Self || m.state == chat.PeerConnected }

// New builds the State of a room from the node's status and member list. elsewhere is true if the node runs
// on another computer.
func New(lang locale.Language, room *chat.Room, status *chat.Status, members []chat.Member, elsewhere bool) *State {
	n := &State{lang: lang, room: *room, peers: status.Peers}
	n.cause = cmp.Or(roomtext.CauseText(lang, status.Warnings, room.ID), roomtext.CauseText(lang, status.Warnings, ""))
	n.internet = status.Internet
	_, n.closed = roomtext.RoomTexts(lang, &chat.View{Warnings: status.Warnings}, room)
	n.kind = cmp.Or(roomtext.CauseOf(status.Warnings, room.ID).Kind, roomtext.CauseOf(status.Warnings, "").Kind)
	for _, w := range status.Warnings {
		if w.Kind == chat.WarnWrongPiece && w.RoomID == room.ID {
			n.wrong = w.Members
		}
		if w.Kind == chat.WarnNeedsMailbox && w.RoomID == room.ID {
			n.needsMailbox = true
		}
	}
	for i := range status.Rooms {
		if status.Rooms[i].ID == room.ID {
			n.Status = status.Rooms[i]
		}
	}
	for i := range members {
		n.Members = append(n.Members, n.member(&members[i], elsewhere))
	}
	for _, b := range room.Mailboxes {
		m := n.member(&chat.Member{Name: b.Name, Title: roomtext.MailboxName(lang, b), PeerID: b.PeerID}, elsewhere)
		m.mailbox, m.state = true, chat.PeerLeft
		if b.Online {
			m.state = chat.PeerConnected
		}
		n.Members = append(n.Members, m)
	}
	rank := func(m *Member) int {
		switch {
		case m.mailbox:
			return 4
		case m.Self:
			return 0
		case m.Leader:
			return 1
		case m.Online():
			return 2
		}
		return 3
	}
	slices.SortStableFunc(n.Members, func(a, b Member) int {
		return cmp.Or(cmp.Compare(rank(&a), rank(&b)), cmp.Compare(a.Name, b.Name))
	})
	n.Links = n.allLinks()
	return n
}

func (n *State) member(c *chat.Member, elsewhere bool) Member {
	s := &n.Status
	m := Member{
		lang:   n.lang,
		Name:   c.Name,
		Title:  c.Title,
		Face:   roster.AvatarKey(c),
		Self:   c.Self,
		remote: c.Self && elsewhere,
		Leader: s.Order == chat.Leader && s.Leader != "" && s.Leader == c.Name,
		state:  c.State,
		seen:   c.Seen,
		clock:  s.Clocks[c.Name],
	}
	for i := range n.peers {
		if p := &n.peers[i]; p.Name == c.Name && !c.Self {
			m.rtt = p.RTT
			m.relayed = p.Relayed
			m.near = p.Near
			m.via = p.Via
			m.apart = len(p.HeardBy) > 0
		}
	}
	for i := range s.Replicas {
		if s.Replicas[i].NodeID == c.Name {
			m.replica = &s.Replicas[i]
		}
	}
	return m
}

// title returns the display name for a node id.
func (n *State) title(node string) string { return cmp.Or(n.Status.Titles[node], node) }

func (n *State) titles(nodes []string) []string {
	list := make([]string, len(nodes))
	for i, node := range nodes {
		list[i] = n.title(node)
	}
	return list
}

// allLinks returns the links that the node reports, with the node's own links filled in from its peer list.
func (n *State) allLinks() []chat.Link {
	links := slices.Clone(n.Status.Links)
	if len(n.Members) == 0 || !n.Members[0].Self {
		return links
	}
	self := n.Members[0].Name
	for i := range n.Members[1:] {
		m := &n.Members[1+i]
		at := slices.IndexFunc(links, func(l chat.Link) bool {
			toMember := l.A == self && l.B == m.Name
			fromMember := l.A == m.Name && l.B == self
			return toMember || fromMember
		})
		switch {
		case at >= 0:
			links[at].RTT = cmp.Or(links[at].RTT, m.rtt)
			links[at].Relayed = links[at].Relayed || m.relayed
		case m.Online():
			links = append(links, chat.Link{A: self, B: m.Name, RTT: m.rtt, Relayed: m.relayed})
		}
	}
	return links
}

// agreement is the result of comparing the final lists of all members.
type agreement struct {
	same    int      // members whose list equals ours, including this node
	all     int      // total number of members
	differs []string // members whose list has diverged from ours
	at      uint64   // first index at which the lists differ; 0 if none
	atMost  bool     // at is only an upper bound of that index
}

// agreement compares order hashes; lists of different lengths cannot be compared.
func (n *State) agreement() agreement {
	a := agreement{at: n.Status.Diverged}
	for i := range n.Members {
		m := &n.Members[i]
		if m.mailbox && !n.Differs(m) {
			continue
		}
		a.all++
		switch n.compareList(m) {
		case listSame:
			a.same++
		case listDiverged:
			a.differs = append(a.differs, m.Title)
			if n.Status.Diverged == 0 && (a.at == 0 || m.replica.FinalIndex < a.at) {
				a.at, a.atMost = m.replica.FinalIndex, true
			}
		case listBehind, listAhead, listUnknown:
		}
	}
	return a
}

// listComparison is how a member's final list compares with ours.
type listComparison int

const (
	listUnknown  listComparison = iota
	listSame                    // same length, same hash
	listBehind                  // shorter than ours, so not comparable yet
	listAhead                   // longer than ours, so not comparable yet
	listDiverged                // diverged from ours
)

func (n *State) compareList(m *Member) listComparison {
	r := m.replica
	switch {
	case m.Self:
		return listSame
	case r == nil:
		return listUnknown
	case r.Diverged, r.FinalIndex == n.Status.FinalIndex && r.OrderHash != n.Status.OrderHash:
		return listDiverged
	case r.FinalIndex < n.Status.FinalIndex:
		return listBehind
	case r.FinalIndex > n.Status.FinalIndex:
		return listAhead
	}
	return listSame
}

// agreed returns a sentence that counts the members with the same order as this node.
func (n *State) agreed() string {
	a := n.agreement()
	text := n.lang.Tr(phrase.SameOn, locale.Args{
		"Some": n.lang.Number(uint64(a.same)),
		"All":  n.lang.Number(uint64(a.all)),
	})
	if count := len(a.differs); count > 0 {
		text += "; " + n.lang.Plural(phrase.PluralDiffer, count, locale.Args{"Count": n.lang.Number(uint64(count))})
	}
	if rest := a.all - a.same - len(a.differs); rest > 0 {
		text += "; " + n.lang.Plural(phrase.PluralUncompared, rest, locale.Args{"Count": n.lang.Number(uint64(rest))})
	}
	return text
}

// Alarm returns a warning that says where the members' orders diverge, or "" if they agree.
func (n *State) Alarm() string {
	a := n.agreement()
	if a.at == 0 {
		return ""
	}
	text := n.lang.Tr(phrase.DiffersFrom, locale.Args{"Index": n.lang.Number(a.at)})
	if a.atMost {
		text = n.lang.Tr(phrase.DiffersAt, locale.Args{"Index": n.lang.Number(a.at)})
	}
	if len(a.differs) > 0 {
		text += " " + n.lang.Tr(phrase.DiffersOn, locale.Args{"Names": n.lang.Names(a.differs)})
	}
	return text
}

// Summary returns a headline about who is online, a sentence about the effect on new messages, and the tone
// to show them in.
func (n *State) Summary() (how, means string, tone roomtext.Tone) {
	r := &n.room
	if !roomtext.MayWrite(r) {
		return roomtext.RoomState(n.lang, r), n.closed, roomtext.ToneWaiting
	}
	all, online := len(n.Members)-len(r.Mailboxes), 0
	for i := range n.Members[:all] {
		if n.Members[i].Online() {
			online++
		}
	}
	numbers := locale.Args{"Some": n.lang.Number(uint64(online)), "All": n.lang.Number(uint64(all))}
	means, tone = n.lang.Tr(phrase.ReachAll), roomtext.ToneGood
	switch {
	case online <= 1 && n.room.PhonesHere > 0:
		how = n.lang.Tr(phrase.OnlyPhones, locale.Args{"Count": n.lang.Number(uint64(n.room.PhonesHere))})
		means = n.lang.Tr(phrase.OnlyPhonesAbout)
	case all <= 1:
		how = n.lang.Tr(phrase.NobodyElse)
		means = n.lang.Tr(phrase.InviteSomebody)
		tone = roomtext.ToneWaiting
	case online == all && all == 2:
		how = n.lang.Tr(phrase.BothConnected)
	case online == all:
		how = n.lang.Tr(phrase.AllConnected, numbers)
	case online <= 1 && roomtext.WaitsAtMailbox(r):
		how, means = n.lang.Tr(phrase.MailboxOnline), n.lang.Tr(phrase.MailboxReach)
	case online <= 1:
		how = n.lang.Tr(phrase.Nobody)
		means = n.lang.Tr(phrase.ReachNobody)
		tone = roomtext.TonePlain
		means += roomtext.ElsewhereAdvice(n.lang, n.internet)
	default:
		how, means = n.lang.Tr(phrase.SomeConnected, numbers), n.lang.Tr(phrase.ReachSome)
	}
	if online > 1 && slices.ContainsFunc(n.Members, func(m Member) bool { return m.Online() && m.rtt >= slowRTT }) {
		means = n.lang.Tr(phrase.ReachSlow)
	}
	awaitsMembers := r.Waiting.Reason == chat.WaitReturn || r.Waiting.Reason == chat.WaitAnswer
	switch a := n.agreement(); {
	case a.at > 0:
		means, tone = n.lang.Tr(phrase.WaitDiffers), roomtext.ToneError
	case online <= 1 && all > 1 && n.kind == chat.WarnNoNetwork:
		how, means = n.cause, n.lang.Tr(phrase.NoNetworkOpen)
	case online <= 1 && all > 1 && roomtext.CauseHeadlines[n.kind] != "":
		how, means = n.lang.Tr(roomtext.CauseHeadlines[n.kind]), n.cause
	case n.cause != "":
		means, tone = n.cause, roomtext.ToneWaiting
		if online <= 1 && n.kind == chat.WarnMailboxAway {
			means += roomtext.ElsewhereAdvice(n.lang, n.internet)
		}
	case n.leaderless() && !roomtext.LacksMajority(r):
		means, tone = means+" "+n.lang.Tr(phrase.Electing), roomtext.ToneWaiting
	case r.Waiting.Removed:
		means += " " + n.lang.Tr(phrase.RemovedVoters, locale.Args{"Names": n.lang.Names(r.Waiting.Members)})
	case len(r.Waiting.Former) > 0:
		names := locale.Args{"Former": n.lang.Names(r.Waiting.Former), "Names": n.lang.Names(r.Waiting.Members)}
		means += " " + n.lang.Tr(phrase.PassedVotes, names)
	case r.HasTentative() && len(r.Waiting.Members) > 0 && awaitsMembers:
		names, count := n.lang.AwaitedNames(&r.Waiting)
		until := phrase.PluralSettles
		if r.Waiting.Reason == chat.WaitReturn {
			until = phrase.PluralReturns
		}
		means += " " + n.lang.Plural(until, count, locale.Args{"Names": names})
	}
	switch {
	case n.needsMailbox && r.KeptHere:
		means += " " + n.lang.Tr(phrase.KeeperUnsettled)
	case n.needsMailbox:
		means += " " + n.lang.Tr(phrase.MailboxNeeded)
	}
	return how, means, tone
}

// leaderless reports whether the room is in leader mode but has no leader.
func (n *State) leaderless() bool {
	return n.Status.Order == chat.Leader && n.Status.Leader == ""
}

// held describes how many messages are not final yet, and which members they are waiting for.
func (n *State) held() string {
	s := &n.Status
	text := n.lang.Tr(phrase.NothingHeld)
	blanks := locale.Args{"Count": n.lang.Number(s.Tentative), "Names": n.lang.Names(n.titles(s.WaitingFor))}
	switch {
	case s.Tentative > 0 && len(s.WaitingFor) > 0:
		text = n.lang.Plural(phrase.PluralHeldFor, int(min(s.Tentative, 1<<30)), blanks)
	case s.Tentative > 0:
		text = n.lang.Plural(phrase.PluralHeld, int(min(s.Tentative, 1<<30)), blanks)
	}
	if s.Parked > 0 {
		text += " " + n.lang.Plural(phrase.PluralParked, s.Parked, locale.Args{"Count": n.lang.Number(uint64(s.Parked))})
	}
	return text
}

// connection describes the member's connection to this node.
func (m *Member) connection() string {
	switch {
	case m.remote:
		return m.lang.Tr(phrase.YourNode)
	case m.Self:
		return m.lang.Tr(phrase.ThisComputer)
	}
	switch m.state {
	case chat.PeerConnected:
		if m.rtt > 0 {
			return m.route() + ", " + RoundTrip(m.lang, m.rtt)
		}
		return m.route()
	case chat.PeerSuspected:
		return m.lang.Tr(phrase.Silent)
	// After a crash, members that were connected before also have the state PeerJoined.
	case chat.PeerLeft, chat.PeerJoined, chat.PeerForked:
	}
	if m.apart {
		return m.lang.Tr(phrase.Apart)
	}
	return m.lang.Tr(phrase.Away)
}

// route describes the route to a connected member: relay, local network or internet.
func (m *Member) route() string {
	switch {
	case m.via != "":
		return m.lang.Tr(phrase.Through, locale.Args{"Name": markup.VisibleLine(m.via)})
	case m.relayed:
		return m.lang.Tr(phrase.Relayed)
	case m.near:
		return m.lang.Tr(phrase.OnNetwork)
	}
	return m.lang.Tr(phrase.OnInternet)
}

// Apart returns advice about members that other members can reach but this node cannot, or "" if there are
// none.
func (n *State) Apart() string {
	var names []string
	for i := range n.Members {
		if m := &n.Members[i]; m.apart && !m.Online() {
			names = append(names, m.Title)
		}
	}
	if len(names) == 0 {
		return ""
	}
	return n.lang.Tr(phrase.ApartFrom, locale.Args{"Names": n.lang.Names(names)})
}

// text returns the localized label of s.
func (s listComparison) text(lang locale.Language) string {
	switch s {
	case listSame:
		return lang.Tr(phrase.ListSame)
	case listBehind:
		return lang.Tr(phrase.ListBehind)
	case listAhead:
		return lang.Tr(phrase.ListAhead)
	case listDiverged:
		return lang.Tr(phrase.ListApart)
	case listUnknown:
	}
	return "–"
}

// leads returns a sentence that names the leader or explains why there is none.
func (n *State) leads() string {
	s := &n.Status
	switch {
	case s.Order != chat.Leader:
		return n.lang.Tr(phrase.NobodyLeads)
	case s.Leader == "":
		return n.lang.Tr(phrase.NoLeaderNow, locale.Args{"Term": n.lang.Number(s.Term)})
	}
	return n.lang.Tr(phrase.Leads, locale.Args{
		"Leader": markup.VisibleLine(n.title(s.Leader)),
		"Term":   n.lang.Number(s.Term),
	})
}

// TurnText describes a change of leader or epoch. It returns "" for other events.
func (n *State) TurnText(t *chat.LeaderChange) string {
	switch t.Type {
	case chat.EventLeader:
		someone, nobody := phrase.Leads, phrase.NoLeaderNow
		if t.Order == chat.Lamport {
			someone, nobody = phrase.Coordinates, phrase.NoCoordinator
		}
		if t.Leader == "" {
			return n.lang.Tr(nobody, locale.Args{"Term": n.lang.Number(t.Term)})
		}
		return n.lang.Tr(someone, locale.Args{
			"Leader": markup.VisibleLine(n.title(t.Leader)),
			"Term":   n.lang.Number(t.Term),
		})
	case chat.EventEpoch:
		text := n.lang.Tr(phrase.TurnEpoch, locale.Args{
			"Epoch": n.lang.Number(t.Epoch),
			"Order": n.lang.OrderName(t.Order),
		})
		if len(t.View) > 0 {
			text += " · " + n.lang.Names(n.titles(t.View))
		}
		return text
	case chat.EventPeer, chat.EventRoom, chat.EventTwin, chat.EventNewcomer, chat.EventClaim, chat.EventRequest:
	}
	return ""
}

// TurnTime formats the time of a leader or epoch change, including the date unless it is today.
func TurnTime(t, now time.Time) string {
	if locale.DayOf(t) == locale.DayOf(now) {
		return zone.Local(t).Format("15:04:05")
	}
	return zone.Local(t).Format("02/01 15:04:05")
}

// Caption says in a word or two how the member is connected.
func (m *Member) Caption() string {
	switch {
	case m.Self:
		return m.lang.Tr(phrase.You)
	case m.mailbox:
		return m.lang.Tr(phrase.MailboxWord)
	case m.Online() && m.relayed:
		return m.route()
	case m.Online():
		return m.lang.Tr(phrase.Direct)
	}
	return m.connection()
}

// Presence returns a label that says whether the member can currently receive messages.
func (m *Member) Presence() string {
	switch {
	case m.Self:
		return m.connection()
	case m.mailbox && m.Online():
		return m.withRole(m.lang.Tr(phrase.Present))
	case m.mailbox:
		return m.withRole(m.lang.Tr(phrase.Away))
	case m.Online(), m.apart: // other members forward messages to one that we cannot reach
		return m.lang.Tr(phrase.Present)
	}
	return m.lang.Absence(m.seen, time.Now())
}

// withRole prefixes words with "mailbox" if m is a mailbox.
func (m *Member) withRole(words string) string {
	if m.mailbox {
		return m.lang.Tr(phrase.MailboxWord) + ", " + words
	}
	return words
}

// final formats the length of the member's final list.
func (m *Member) final() string {
	if m.replica == nil {
		return "–"
	}
	return m.lang.Number(m.replica.FinalIndex)
}

// RoundTrip formats a round-trip time.
func RoundTrip(lang locale.Language, d time.Duration) string {
	if d < time.Millisecond {
		return "< 1 ms"
	}
	return lang.Number(uint64(d.Round(time.Millisecond)/time.Millisecond)) + " ms"
}

// Differs reports whether the member's message order has diverged from this node's.
func (n *State) Differs(m *Member) bool { return n.compareList(m) == listDiverged }

// WrongPieces returns a warning that names the members that sent corrupt pieces of a file, or "".
func (n *State) WrongPieces() string {
	if len(n.wrong) == 0 {
		return ""
	}
	return n.lang.Tr(phrase.WrongPieces, locale.Args{"Names": n.lang.Names(n.wrong)})
}

// Facts returns labelled details about the room's ordering. The first says whether all members agree on the
// order.
func (n *State) Facts() []markup.Fact {
	const hashDigits = 16
	l, s := n.lang, &n.Status
	epoch := l.Number(s.Epoch) + ": " + l.OrderName(s.Order)
	if len(s.View) > 0 {
		epoch += " · " + l.Names(n.titles(s.View))
	}
	return []markup.Fact{
		{Label: l.Tr(phrase.EveryOrder), Value: n.agreed()},
		{
			Label: l.Tr(phrase.FinalList),
			Value: l.Tr(phrase.FinalUpTo, locale.Args{
				"Index": l.Number(s.FinalIndex),
				"Hash":  markup.Cut(s.OrderHash, hashDigits),
			}),
		},
		{Label: l.Tr(phrase.Leader), Value: n.leads()},
		{Label: l.Tr(phrase.InfoEpoch), Value: epoch},
		{Label: l.Tr(phrase.HeldBack), Value: n.held()},
	}
}

// Column is a column of the table of members.
type Column struct {
	Title   string
	Figures bool // the cells are numbers
	Text    func(m *Member) string
}

// Columns returns the columns that follow the members' names. The last one compares orders.
func (n *State) Columns() []Column {
	return []Column{
		{n.lang.Tr(phrase.Connection), false, func(m *Member) string { return m.withRole(m.connection()) }},
		{n.lang.Tr(phrase.Clock), true, func(m *Member) string { return n.lang.Number(m.clock) }},
		{n.lang.Tr(phrase.FinalColumn), true, (*Member).final},
		{n.lang.Tr(phrase.OrderColumn), false, func(m *Member) string {
			text := n.compareList(m).text(n.lang)
			if m.replica != nil {
				text += ", " + markup.Cut(m.replica.OrderHash, 8)
			}
			return text
		}},
	}
}

// Row returns a member's cells as one line, for a screen that is too narrow for columns.
func (n *State) Row(m *Member) string {
	words := m.withRole(m.connection())
	for _, c := range n.Columns()[1:] {
		words += " · " + c.Title + ": " + c.Text(m)
	}
	return words
}
