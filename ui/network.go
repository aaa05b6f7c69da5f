package ui

import (
	"cmp"
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
)

// slowRTT is the round trip from which on messages do not seem to arrive at once.
const slowRTT = 500 * time.Millisecond

// network is what is known of a room's connections and replicas; nobody changes
// it once it is made.
type network struct {
	cause   string           // why messages do not arrive, if that is known
	kind    chat.WarningKind // of that cause
	room    chat.Room
	status  chat.RoomStatus
	peers   []chat.Peer
	members []member // this node first, then the leader, then whoever can be reached
	links   []chat.Link
	wrong   []string // members that sent wrong pieces of a file
}

// member is a device of the room as the network view shows it.
type member struct {
	name    string // node id
	who     string // what people call it
	id      string // what its colour derives from
	self    bool
	remote  bool // with self: the node is on another computer
	leader  bool
	state   chat.PeerState
	rtt     time.Duration // 0 = not measured
	relayed bool
	near    bool   // connected over the local network
	via     string // the member that relays, "" = none
	apart   bool   // others are connected with it, and this node is not
	clock   uint64
	replica *chat.Replica // nil where it was not heard of yet
}

// present says that the member can be reached.
func (m *member) present() bool { return m.self || m.state == chat.PeerConnected }

// newNetwork puts together what the node says of a room and of its members.
func newNetwork(room *chat.Room, status *chat.Status, members []chat.Member) *network {
	n := &network{room: *room, peers: status.Peers}
	n.cause = cmp.Or(causeText(status.Warnings, room.ID), causeText(status.Warnings, ""))
	n.kind = cmp.Or(causeOf(status.Warnings, room.ID).Kind, causeOf(status.Warnings, "").Kind)
	for _, w := range status.Warnings {
		if w.Kind == chat.WarnWrongPiece && w.RoomID == room.ID {
			n.wrong = w.Members
		}
	}
	for i := range status.Rooms {
		if status.Rooms[i].ID == room.ID {
			n.status = status.Rooms[i]
		}
	}
	for i := range members {
		n.members = append(n.members, n.member(&members[i]))
	}
	rank := func(m *member) int {
		switch {
		case m.self:
			return 0
		case m.leader:
			return 1
		case m.present():
			return 2
		}
		return 3
	}
	slices.SortStableFunc(n.members, func(a, b member) int {
		return cmp.Or(cmp.Compare(rank(&a), rank(&b)), cmp.Compare(a.name, b.name))
	})
	n.links = n.allLinks()
	return n
}

func (n *network) member(c *chat.Member) member {
	s := &n.status
	m := member{
		name: c.Name, who: c.Title, id: faceKey(c), self: c.Self,
		leader: s.Order == chat.Leader && s.Leader != "" && s.Leader == c.Name,
		state:  c.State, clock: s.Clocks[c.Name],
	}
	for i := range n.peers {
		if p := &n.peers[i]; p.Name == c.Name && !c.Self {
			m.state, m.rtt, m.relayed, m.near, m.via, m.apart = p.State, p.RTT, p.Relayed, p.Near, p.Via, len(p.HeardBy) > 0
			if p.State == chat.PeerSuspected && c.State == chat.PeerConnected { // its silence is brief
				m.state = c.State
			}
		}
	}
	for i := range s.Replicas {
		if s.Replicas[i].NodeID == c.Name {
			m.replica = &s.Replicas[i]
		}
	}
	return m
}

// title is what people call a node.
func (n *network) title(node string) string { return cmp.Or(n.status.Titles[node], node) }

func (n *network) titles(nodes []string) []string {
	list := make([]string, len(nodes))
	for i, node := range nodes {
		list[i] = n.title(node)
	}
	return list
}

// allLinks is the links the node tells of, those of its own measured and complete.
func (n *network) allLinks() []chat.Link {
	links := slices.Clone(n.status.Links)
	if len(n.members) == 0 || !n.members[0].self {
		return links
	}
	self := n.members[0].name
	for i := range n.members[1:] {
		m := &n.members[1+i]
		at := slices.IndexFunc(links, func(l chat.Link) bool { return l.A == self && l.B == m.name || l.A == m.name && l.B == self })
		switch {
		case at >= 0:
			links[at].RTT = cmp.Or(links[at].RTT, m.rtt)
			links[at].Relayed = links[at].Relayed || m.relayed
		case m.present():
			links = append(links, chat.Link{A: self, B: m.name, RTT: m.rtt, Relayed: m.relayed})
		}
	}
	return links
}

// agreement is what comparing the final lists of all members says.
type agreement struct {
	same    int      // members with our list at our position, this one included
	all     int      // members
	differs []string // members whose list is another
	at      uint64   // where: the first position that differs, 0 = none does
	atMost  bool     // at is known to differ, and may not be the first
}

// agreement compares order hashes; lists of different lengths cannot be compared.
func (n *network) agreement() agreement {
	a := agreement{all: len(n.members), at: n.status.Diverged}
	for i := range n.members {
		m := &n.members[i]
		switch n.standing(m) {
		case standsSame:
			a.same++
		case standsApart:
			a.differs = append(a.differs, m.who)
			if n.status.Diverged == 0 && (a.at == 0 || m.replica.FinalIndex < a.at) {
				a.at, a.atMost = m.replica.FinalIndex, true
			}
		case standsBehind, standsAhead, standsUnknown:
		}
	}
	return a
}

// listStanding is how a member's final list compares with ours.
type listStanding int

const (
	standsUnknown listStanding = iota
	standsSame                 // same position, same hash
	standsBehind               // another position: nothing to compare yet
	standsAhead                // likewise
	standsApart                // another list
)

func (n *network) standing(m *member) listStanding {
	r := m.replica
	switch {
	case m.self:
		return standsSame
	case r == nil:
		return standsUnknown
	case r.Diverged, r.FinalIndex == n.status.FinalIndex && r.OrderHash != n.status.OrderHash:
		return standsApart
	case r.FinalIndex < n.status.FinalIndex:
		return standsBehind
	case r.FinalIndex > n.status.FinalIndex:
		return standsAhead
	}
	return standsSame
}

func (a *agreement) text() string {
	text := tr(textSameOn, args{"Some": count(uint64(a.same)), "All": count(uint64(a.all))})
	if n := len(a.differs); n > 0 {
		text += "; " + plural(pluralDiffer, n, args{"Count": count(uint64(n))})
	}
	if rest := a.all - a.same - len(a.differs); rest > 0 {
		text += "; " + plural(pluralUncompared, rest, args{"Count": count(uint64(rest))})
	}
	return text
}

// alarm says that lists differ, and where; "" when none does.
func (a *agreement) alarm() string {
	if a.at == 0 {
		return ""
	}
	text := tr(textDiffersFrom, args{"Index": count(a.at)})
	if a.atMost {
		text = tr(textDiffersAt, args{"Index": count(a.at)})
	}
	if len(a.differs) > 0 {
		text += " " + tr(textDiffersOn, args{"Names": textOfNames(a.differs)})
	}
	return text
}

// words is the state of the network as one says it aloud: who is there, what that
// means for what is said, and the colour that goes with it.
func (n *network) words() (how, means string, tone fyne.ThemeColorName) {
	r := &n.room
	if !mayWrite(r) {
		return roomState(r), closedText(r), colorOffline
	}
	all, online := len(n.members), 0
	for i := range n.members {
		if n.members[i].present() {
			online++
		}
	}
	numbers := args{"Some": count(uint64(online)), "All": count(uint64(all))}
	means, tone = tr(textReachAll), colorOnline
	switch {
	case all <= 1:
		how, means, tone = tr(textNobodyElse), tr(textInviteSomebody), colorOffline
	case online == all && all == 2:
		how = tr(textBothConnected)
	case online == all:
		how = tr(textAllConnected, numbers)
	case online <= 1:
		how, means, tone = tr(textNobody), tr(textReachNobody), colorOffline
	default:
		how, means = tr(textSomeConnected, numbers), tr(textReachSome)
	}
	if online > 1 && slices.ContainsFunc(n.members, func(m member) bool { return m.present() && m.rtt >= slowRTT }) {
		means = tr(textReachSlow)
	}
	switch a := n.agreement(); {
	case a.at > 0:
		means, tone = tr(textWaitDiffers), theme.ColorNameError
	case online <= 1 && all > 1 && n.kind == chat.WarnNoNetwork:
		how, means = n.cause, tr(textNoNetworkWait)
	case online <= 1 && all > 1 && causeHeadlines[n.kind] != "":
		how, means = tr(causeHeadlines[n.kind]), n.cause
	case n.cause != "":
		means, tone = n.cause, colorOffline
	case n.leaderless():
		means, tone = means+" "+tr(textElecting), colorOffline
	case r.HasTentative() && len(r.Waiting.Members) > 0 && (r.Waiting.Reason == chat.WaitReturn || r.Waiting.Reason == chat.WaitAnswer):
		names, count := textOfEnough(&r.Waiting)
		means += " " + plural(pluralSettles, count, args{"Names": names})
	}
	return how, means, tone
}

// leaderless says that a leader is wanted and there is none.
func (n *network) leaderless() bool {
	return n.status.Order == chat.Leader && n.status.Leader == ""
}

// held says what is held back, and whom it waits for.
func (n *network) held() string {
	s := &n.status
	text := tr(textNothingHeld)
	blanks := args{"Count": count(s.Tentative), "Names": textOfNames(n.titles(s.WaitingFor))}
	switch {
	case s.Tentative > 0 && len(s.WaitingFor) > 0:
		text = plural(pluralHeldFor, int(min(s.Tentative, 1<<30)), blanks)
	case s.Tentative > 0:
		text = plural(pluralHeld, int(min(s.Tentative, 1<<30)), blanks)
	}
	if s.Parked > 0 {
		text += " " + plural(pluralParked, s.Parked, args{"Count": count(uint64(s.Parked))})
	}
	return text
}

// connection says in words how a member is connected with this node.
func (m *member) connection() string {
	switch {
	case m.remote:
		return tr(textYourNode)
	case m.self:
		return tr(textThisComputer)
	}
	switch m.state {
	case chat.PeerConnected:
		if m.rtt > 0 {
			return m.way() + ", " + textOfRTT(m.rtt)
		}
		return m.way()
	case chat.PeerSuspected:
		return tr(textSilent)
	case chat.PeerLeft:
		if m.apart {
			return tr(textApart)
		}
		return tr(textAway)
	case chat.PeerJoined, chat.PeerForked:
	}
	if m.apart {
		return tr(textApart)
	}
	return tr(textNeverMet)
}

// way says by which way a connected member is reached.
func (m *member) way() string {
	switch {
	case m.via != "":
		return tr(textThrough, args{"Name": visibleLine(m.via)})
	case m.relayed:
		return tr(textRelayed)
	case m.near:
		return tr(textOnNetwork)
	}
	return tr(textOnInternet)
}

// apart says what to do about members that only others reach, "" if there are none.
func (n *network) apart() string {
	var names []string
	for i := range n.members {
		if m := &n.members[i]; m.apart && !m.present() {
			names = append(names, m.who)
		}
	}
	if len(names) == 0 {
		return ""
	}
	return tr(textApartFrom, args{"Names": textOfNames(names)})
}

func textOfRTT(d time.Duration) string {
	if d < time.Millisecond {
		return "< 1 ms"
	}
	return count(uint64(d.Round(time.Millisecond)/time.Millisecond)) + " ms"
}

// text says how a member's list compares with ours.
func (s listStanding) text() string {
	switch s {
	case standsSame:
		return tr(textListSame)
	case standsBehind:
		return tr(textListBehind)
	case standsAhead:
		return tr(textListAhead)
	case standsApart:
		return tr(textListApart)
	case standsUnknown:
	}
	return "–"
}

// leads says who leads, or why nobody does.
func (n *network) leads() string {
	s := &n.status
	switch {
	case s.Order != chat.Leader:
		return tr(textNobodyLeads)
	case s.Leader == "":
		return tr(textNoLeaderNow, args{"Term": count(s.Term)})
	}
	return tr(textLeads, args{"Leader": visibleLine(n.title(s.Leader)), "Term": count(s.Term)})
}

// turnText says what a turn changed; "" for what is no turn.
func (n *network) turnText(t *chat.Turn) string {
	switch t.Type {
	case chat.EventLeader:
		someone, nobody := textLeads, textNoLeaderNow
		if t.Order == chat.Lamport {
			someone, nobody = textCoordinates, textNoCoordinator
		}
		if t.Leader == "" {
			return tr(nobody, args{"Term": count(t.Term)})
		}
		return tr(someone, args{"Leader": visibleLine(n.title(t.Leader)), "Term": count(t.Term)})
	case chat.EventEpoch:
		text := tr(textTurnEpoch, args{"Epoch": count(t.Epoch), "Order": orderName(t.Order)})
		if len(t.View) > 0 {
			text += " · " + textOfNames(n.titles(t.View))
		}
		return text
	case chat.EventPeer, chat.EventRoom, chat.EventTwin, chat.EventNewcomer, chat.EventRequest:
	}
	return ""
}

// textOfTurn is the clock today, and the day too before.
func textOfTurn(t, now time.Time) string {
	if dayOf(t) == dayOf(now) {
		return t.Local().Format("15:04:05")
	}
	return t.Local().Format("02/01 15:04:05")
}
