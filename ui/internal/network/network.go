// Package network shows a room's connections and replicas as a page, and the state of the node as a line.
// It draws the status that it is given, and calls no node.
package network

import (
	"cmp"
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/markup"
	"tertulia/internal/present"
	"tertulia/ui/internal/kit"
)

// slowRTT is the round trip from which on messages do not seem to arrive at once.
const slowRTT = 500 * time.Millisecond

// State is what is known of a room's connections and replicas; nobody changes
// it once it is made.
type State struct {
	cause   string           // why messages do not arrive, if that is known
	kind    chat.WarningKind // of that cause
	room    chat.Room
	Status  chat.RoomStatus
	peers   []chat.Peer
	Members []Member // this node first, then the leader, then whoever can be reached
	links   []chat.Link
	wrong   []string // members that sent wrong pieces of a file
}

// Member is a device of the room as the network view shows it.
type Member struct {
	name    string // node id
	who     string // what people call it
	id      string // what its colour derives from
	Self    bool
	Remote  bool // with self: the node is on another computer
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
func (m *Member) present() bool { return m.Self || m.state == chat.PeerConnected }

// NewState puts together what the node says of a room and of its members.
func NewState(room *chat.Room, status *chat.Status, members []chat.Member) *State {
	n := &State{room: *room, peers: status.Peers}
	n.cause = cmp.Or(present.CauseText(kit.Lang(), status.Warnings, room.ID), present.CauseText(kit.Lang(), status.Warnings, ""))
	n.kind = cmp.Or(present.CauseOf(status.Warnings, room.ID).Kind, present.CauseOf(status.Warnings, "").Kind)
	for _, w := range status.Warnings {
		if w.Kind == chat.WarnWrongPiece && w.RoomID == room.ID {
			n.wrong = w.Members
		}
	}
	for i := range status.Rooms {
		if status.Rooms[i].ID == room.ID {
			n.Status = status.Rooms[i]
		}
	}
	for i := range members {
		n.Members = append(n.Members, n.member(&members[i]))
	}
	rank := func(m *Member) int {
		switch {
		case m.Self:
			return 0
		case m.leader:
			return 1
		case m.present():
			return 2
		}
		return 3
	}
	slices.SortStableFunc(n.Members, func(a, b Member) int {
		return cmp.Or(cmp.Compare(rank(&a), rank(&b)), cmp.Compare(a.name, b.name))
	})
	n.links = n.allLinks()
	return n
}

func (n *State) member(c *chat.Member) Member {
	s := &n.Status
	m := Member{
		name: c.Name, who: c.Title, id: present.FaceKey(c), Self: c.Self,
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
func (n *State) title(node string) string { return cmp.Or(n.Status.Titles[node], node) }

func (n *State) titles(nodes []string) []string {
	list := make([]string, len(nodes))
	for i, node := range nodes {
		list[i] = n.title(node)
	}
	return list
}

// allLinks is the links the node tells of, those of its own measured and complete.
func (n *State) allLinks() []chat.Link {
	links := slices.Clone(n.Status.Links)
	if len(n.Members) == 0 || !n.Members[0].Self {
		return links
	}
	self := n.Members[0].name
	for i := range n.Members[1:] {
		m := &n.Members[1+i]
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
func (n *State) agreement() agreement {
	a := agreement{all: len(n.Members), at: n.Status.Diverged}
	for i := range n.Members {
		m := &n.Members[i]
		switch n.standing(m) {
		case standsSame:
			a.same++
		case standsApart:
			a.differs = append(a.differs, m.who)
			if n.Status.Diverged == 0 && (a.at == 0 || m.replica.FinalIndex < a.at) {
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

func (n *State) standing(m *Member) listStanding {
	r := m.replica
	switch {
	case m.Self:
		return standsSame
	case r == nil:
		return standsUnknown
	case r.Diverged, r.FinalIndex == n.Status.FinalIndex && r.OrderHash != n.Status.OrderHash:
		return standsApart
	case r.FinalIndex < n.Status.FinalIndex:
		return standsBehind
	case r.FinalIndex > n.Status.FinalIndex:
		return standsAhead
	}
	return standsSame
}

func (a *agreement) text() string {
	text := kit.Tr(phrase.SameOn, locale.Args{"Some": kit.Lang().Number(uint64(a.same)), "All": kit.Lang().Number(uint64(a.all))})
	if n := len(a.differs); n > 0 {
		text += "; " + kit.Lang().Plural(phrase.PluralDiffer, n, locale.Args{"Count": kit.Lang().Number(uint64(n))})
	}
	if rest := a.all - a.same - len(a.differs); rest > 0 {
		text += "; " + kit.Lang().Plural(phrase.PluralUncompared, rest, locale.Args{"Count": kit.Lang().Number(uint64(rest))})
	}
	return text
}

// alarm says that lists differ, and where; "" when none does.
func (a *agreement) alarm() string {
	if a.at == 0 {
		return ""
	}
	text := kit.Tr(phrase.DiffersFrom, locale.Args{"Index": kit.Lang().Number(a.at)})
	if a.atMost {
		text = kit.Tr(phrase.DiffersAt, locale.Args{"Index": kit.Lang().Number(a.at)})
	}
	if len(a.differs) > 0 {
		text += " " + kit.Tr(phrase.DiffersOn, locale.Args{"Names": kit.Lang().Names(a.differs)})
	}
	return text
}

// words is the state of the network as one says it aloud: who is there, what that
// means for what is said, and the colour that goes with it.
func (n *State) words() (how, means string, tone fyne.ThemeColorName) {
	r := &n.room
	if !present.MayWrite(r) {
		return present.RoomState(kit.Lang(), r), present.ClosedText(kit.Lang(), r), kit.ColorOffline
	}
	all, online := len(n.Members), 0
	for i := range n.Members {
		if n.Members[i].present() {
			online++
		}
	}
	numbers := locale.Args{"Some": kit.Lang().Number(uint64(online)), "All": kit.Lang().Number(uint64(all))}
	means, tone = kit.Tr(phrase.ReachAll), kit.ColorOnline
	switch {
	case all <= 1:
		how, means, tone = kit.Tr(phrase.NobodyElse), kit.Tr(phrase.InviteSomebody), kit.ColorOffline
	case online == all && all == 2:
		how = kit.Tr(phrase.BothConnected)
	case online == all:
		how = kit.Tr(phrase.AllConnected, numbers)
	case online <= 1:
		how, means, tone = kit.Tr(phrase.Nobody), kit.Tr(phrase.ReachNobody), kit.ColorOffline
	default:
		how, means = kit.Tr(phrase.SomeConnected, numbers), kit.Tr(phrase.ReachSome)
	}
	if online > 1 && slices.ContainsFunc(n.Members, func(m Member) bool { return m.present() && m.rtt >= slowRTT }) {
		means = kit.Tr(phrase.ReachSlow)
	}
	switch a := n.agreement(); {
	case a.at > 0:
		means, tone = kit.Tr(phrase.WaitDiffers), theme.ColorNameError
	case online <= 1 && all > 1 && n.kind == chat.WarnNoNetwork:
		how, means = n.cause, kit.Tr(phrase.NoNetworkWait)
	case online <= 1 && all > 1 && present.CauseHeadlines[n.kind] != "":
		how, means = kit.Tr(present.CauseHeadlines[n.kind]), n.cause
	case n.cause != "":
		means, tone = n.cause, kit.ColorOffline
	case n.leaderless():
		means, tone = means+" "+kit.Tr(phrase.Electing), kit.ColorOffline
	case r.HasTentative() && len(r.Waiting.Members) > 0 && (r.Waiting.Reason == chat.WaitReturn || r.Waiting.Reason == chat.WaitAnswer):
		names, count := kit.Lang().Enough(&r.Waiting)
		means += " " + kit.Lang().Plural(phrase.PluralSettles, count, locale.Args{"Names": names})
	}
	return how, means, tone
}

// leaderless says that a leader is wanted and there is none.
func (n *State) leaderless() bool {
	return n.Status.Order == chat.Leader && n.Status.Leader == ""
}

// held says what is held back, and whom it waits for.
func (n *State) held() string {
	s := &n.Status
	text := kit.Tr(phrase.NothingHeld)
	blanks := locale.Args{"Count": kit.Lang().Number(s.Tentative), "Names": kit.Lang().Names(n.titles(s.WaitingFor))}
	switch {
	case s.Tentative > 0 && len(s.WaitingFor) > 0:
		text = kit.Lang().Plural(phrase.PluralHeldFor, int(min(s.Tentative, 1<<30)), blanks)
	case s.Tentative > 0:
		text = kit.Lang().Plural(phrase.PluralHeld, int(min(s.Tentative, 1<<30)), blanks)
	}
	if s.Parked > 0 {
		text += " " + kit.Lang().Plural(phrase.PluralParked, s.Parked, locale.Args{"Count": kit.Lang().Number(uint64(s.Parked))})
	}
	return text
}

// connection says in words how a member is connected with this node.
func (m *Member) connection() string {
	switch {
	case m.Remote:
		return kit.Tr(phrase.YourNode)
	case m.Self:
		return kit.Tr(phrase.ThisComputer)
	}
	switch m.state {
	case chat.PeerConnected:
		if m.rtt > 0 {
			return m.way() + ", " + textOfRTT(m.rtt)
		}
		return m.way()
	case chat.PeerSuspected:
		return kit.Tr(phrase.Silent)
	case chat.PeerLeft:
		if m.apart {
			return kit.Tr(phrase.Apart)
		}
		return kit.Tr(phrase.Away)
	case chat.PeerJoined, chat.PeerForked:
	}
	if m.apart {
		return kit.Tr(phrase.Apart)
	}
	return kit.Tr(phrase.NeverMet)
}

// way says by which way a connected member is reached.
func (m *Member) way() string {
	switch {
	case m.via != "":
		return kit.Tr(phrase.Through, locale.Args{"Name": markup.VisibleLine(m.via)})
	case m.relayed:
		return kit.Tr(phrase.Relayed)
	case m.near:
		return kit.Tr(phrase.OnNetwork)
	}
	return kit.Tr(phrase.OnInternet)
}

// apart says what to do about members that only others reach, "" if there are none.
func (n *State) apart() string {
	var names []string
	for i := range n.Members {
		if m := &n.Members[i]; m.apart && !m.present() {
			names = append(names, m.who)
		}
	}
	if len(names) == 0 {
		return ""
	}
	return kit.Tr(phrase.ApartFrom, locale.Args{"Names": kit.Lang().Names(names)})
}

func textOfRTT(d time.Duration) string {
	if d < time.Millisecond {
		return "< 1 ms"
	}
	return kit.Lang().Number(uint64(d.Round(time.Millisecond)/time.Millisecond)) + " ms"
}

// text says how a member's list compares with ours.
func (s listStanding) text() string {
	switch s {
	case standsSame:
		return kit.Tr(phrase.ListSame)
	case standsBehind:
		return kit.Tr(phrase.ListBehind)
	case standsAhead:
		return kit.Tr(phrase.ListAhead)
	case standsApart:
		return kit.Tr(phrase.ListApart)
	case standsUnknown:
	}
	return "–"
}

// leads says who leads, or why nobody does.
func (n *State) leads() string {
	s := &n.Status
	switch {
	case s.Order != chat.Leader:
		return kit.Tr(phrase.NobodyLeads)
	case s.Leader == "":
		return kit.Tr(phrase.NoLeaderNow, locale.Args{"Term": kit.Lang().Number(s.Term)})
	}
	return kit.Tr(phrase.Leads, locale.Args{"Leader": markup.VisibleLine(n.title(s.Leader)), "Term": kit.Lang().Number(s.Term)})
}

// turnText says what a turn changed; "" for what is no turn.
func (n *State) turnText(t *chat.Turn) string {
	switch t.Type {
	case chat.EventLeader:
		someone, nobody := phrase.Leads, phrase.NoLeaderNow
		if t.Order == chat.Lamport {
			someone, nobody = phrase.Coordinates, phrase.NoCoordinator
		}
		if t.Leader == "" {
			return kit.Tr(nobody, locale.Args{"Term": kit.Lang().Number(t.Term)})
		}
		return kit.Tr(someone, locale.Args{"Leader": markup.VisibleLine(n.title(t.Leader)), "Term": kit.Lang().Number(t.Term)})
	case chat.EventEpoch:
		text := kit.Tr(phrase.TurnEpoch, locale.Args{"Epoch": kit.Lang().Number(t.Epoch), "Order": kit.Lang().OrderName(t.Order)})
		if len(t.View) > 0 {
			text += " · " + kit.Lang().Names(n.titles(t.View))
		}
		return text
	case chat.EventPeer, chat.EventRoom, chat.EventTwin, chat.EventNewcomer, chat.EventRequest:
	}
	return ""
}

// textOfTurn is the clock today, and the day too before.
func textOfTurn(t, now time.Time) string {
	if locale.DayOf(t) == locale.DayOf(now) {
		return t.Local().Format("15:04:05")
	}
	return t.Local().Format("02/01 15:04:05")
}
