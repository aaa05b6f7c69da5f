package sim

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tertulia/internal/lab/timeline"
	"tertulia/ordering"
)

// packet is a recorded network message, which a script can hold, drop or deliver. In a world that is not
// recorded, all packets are nil, and their methods leave the message alone.
type packet struct {
	timeline.Packet
	rec     *recorder
	to      *node
	state   packetState
	arrive  func()    // passes the message to its receiver
	onDrop  func()    // optional
	repeats []*packet // later packets with the same content, which the script controls together with this one
}

// packetState is the position of a packet on its way to the receiver.
type packetState uint8

const (
	flying   packetState = iota
	withheld             // until the script delivers or drops it
	arrived              // in the receiver's inbox, or discarded there
	received
	lost
)

func (p *packet) finished() bool { return p.state == received || p.state == lost }

// send records a packet that carries the given runs.
func (r *recorder) send(from, to *node, header timeline.Packet, runs ...ordering.Run) *packet {
	if !r.active() {
		return nil
	}
	r.noteChanges(from)
	r.packets++
	p := &packet{Packet: header, rec: r, to: to}
	p.ID = r.packets
	p.From = from.label()
	p.To = to.label()
	for _, run := range runs {
		for _, e := range run.Entries {
			p.Entries = append(p.Entries, r.entry(e))
		}
	}
	r.inFlight = append(r.inFlight, p)
	r.emit(from, timeline.Event{Kind: timeline.Send, Packet: new(p.Packet)})
	return p
}

// sendMessage records a packet that carries a message of the core.
//
// The core often sends the same content again, for example to ask for a reply. Such a packet becomes a REPEAT
// in the background layer, and shares the fate of the original. Otherwise holding a packet would have no effect.
func (r *recorder) sendMessage(from, to *node, m ordering.Message) *packet {
	if r == nil {
		return nil
	}
	header, content := headerOf(m, to)
	key := contentKey{from, to, from.peerStates[to.i].session, content}
	first := r.originals[key]
	if content != "" && first != nil && first.absorbsRepeat(header) {
		p := r.send(from, to, timeline.Packet{Type: "REPEAT", Layer: timeline.Background, Fixed: true})
		first.repeats = append(first.repeats, p)
		if first.state == withheld {
			p.hold()
		}
		return p
	}
	var runs []ordering.Run
	if push, ok := m.(*ordering.Push); ok {
		runs = append(runs, push.Run)
		header.Relayed = key.session == 0 // gossip
	}
	if ack, ok := m.(*ordering.Ack); ok && r.active() {
		header.Stored = r.confirmed(from, ack)
	}
	p := r.send(from, to, header, runs...)
	r.originals[key] = cmp.Or(p, &packet{state: received}) // the packets of the setup are not recorded
	return p
}

// absorbsRepeat reports whether a new packet with the given header and p's content counts as a repeat of p.
// It does while p is under way. An ACK also does after p was received, since it then has no further effect.
func (p *packet) absorbsRepeat(header timeline.Packet) bool {
	return !p.finished() || (p.state == received && header.Type == "ACK")
}

// confirmed returns the entries that n's Ack covers, and that some member of the view has not made final yet.
func (r *recorder) confirmed(n *node, ack *ordering.Ack) (list []timeline.Entry) {
	view := n.history().epochs.views[ack.Epoch].members
	for _, a := range n.disk.runs {
		for _, e := range a.Entries() {
			i := slices.Index(view, e.Origin)
			covered := i >= 0 && i < len(ack.Have) && e.Seq <= ack.Have[i].Seq
			notFinalAt := func(o ordering.Origin) bool {
				return n.w.nodeByDevice(o.Device).disk.emitted[e.Origin].Seq < e.Seq
			}
			if covered && slices.ContainsFunc(view, notFinalAt) {
				list = append(list, r.entry(e))
			}
		}
	}
	return list
}

// contentKey identifies the packets of one connection that have the same content.
type contentKey struct {
	from, to *node
	session  int
	content  string
}

// intercept returns the function to schedule for the packet's arrival. That function calls arrive, unless the
// script has taken control of the packet. onDrop, if not nil, is called if the script drops the packet.
func (p *packet) intercept(arrive, onDrop func()) func() {
	if p == nil {
		return arrive
	}
	p.arrive = arrive
	p.onDrop = onDrop
	return func() {
		if p.state == flying {
			p.deliver()
		}
	}
}

// receive records that the receiver processes the packet, which handle does.
func (p *packet) receive(handle func()) {
	if p == nil {
		handle()
		return
	}
	r := p.rec
	r.noteChanges(p.to)
	p.state = received
	at := len(r.step.Events)
	r.emit(p.to, timeline.Event{Kind: timeline.Receive, Packet: new(p.Packet)})
	handle()
	r.step.Events[at].Clock = p.to.lamportClock()
}

// hold keeps the packet from arriving until the script delivers or drops it.
func (p *packet) hold() {
	p.state = withheld
	p.rec.emit(nil, timeline.Event{Kind: timeline.Hold, Packet: new(p.Packet)})
}

// deliver passes the packet to its receiver now.
func (p *packet) deliver() {
	p.state = arrived
	p.arrive()
}

// drop discards the packet at the script's request.
func (p *packet) drop() {
	p.lose()
	if p.onDrop != nil {
		p.onDrop()
	}
}

// lose records that the packet will never be received.
func (p *packet) lose() {
	if p != nil {
		p.state = lost
		p.rec.emit(nil, timeline.Event{Kind: timeline.Lose, Packet: new(p.Packet)})
	}
}

// sweepPackets records the loss of packets that their receiver has discarded, and forgets finished packets.
func (r *recorder) sweepPackets() {
	r.inFlight = slices.DeleteFunc(r.inFlight, func(p *packet) bool {
		if p.state == arrived && len(p.to.inbox) == 0 {
			p.lose()
		}
		return p.finished()
	})
}

// chatHeader returns the header of a packet in the lab's chat layer.
func chatHeader(name string) timeline.Packet {
	return timeline.Packet{Type: name, Layer: timeline.Chat}
}

// headerOf gives a message its name in the lab. Messages with the same non-empty content are repeats.
func headerOf(m ordering.Message, to *node) (p timeline.Packet, content string) {
	p = timeline.Packet{Type: "OTHER", Layer: timeline.Background}
	switch m := m.(type) {
	case *ordering.Push:
		return chatHeader("MESSAGE"), fmt.Sprint(m.Run.Last().Hash())
	case *ordering.Ack:
		p.Type = "ACK"
		p.Layer = timeline.Chat
		p.Clock = m.Clock
		content = fmt.Sprint(m.Epoch, m.Clock, m.Have)
	case *ordering.Bully:
		p.Type = bullyNames[m.Kind]
		p.Term = m.Term
		if m.Kind != ordering.Probe {
			p.Layer = timeline.Bully
			content = fmt.Sprint(p.Type, m.Term)
		}
	case *ordering.Raft:
		p = raftHeader(m.Data)
	case *ordering.SealAsk:
		p.Type, p.Layer = "SEAL", timeline.Raft
	case *ordering.SealOK:
		p.Type, p.Layer = "SEAL-OK", timeline.Raft
	case *ordering.CutWant:
		p.Type, p.Layer = "CUT", timeline.Raft
	case *ordering.CutHave:
		p.Type, p.Layer = "CUT-OK", timeline.Raft
	case *ordering.ReplicaStatus:
		p.Type = "STATUS"
	case *ordering.Digest:
		p.Type = "DIGEST"
	case *ordering.Have:
		p.Type = "HAVE"
	case *ordering.Relay:
		p.Type = "RELAY"
		inner, err := ordering.DecodeSignal(m.Data)
		isLastHop := m.To == to.self.Device
		if err == nil && isLastHop {
			p, _ = headerOf(inner, to)
			p.Relayed = true
		}
	}
	return p, content
}

// raftTypes has the lab's name for each of raftKinds. A name that ends in "-" is a response, and gets OK or NO
// appended.
var raftTypes = [...]string{
	"OTHER", "APPEND", "APPEND-", "VOTE", "VOTE-", "PREVOTE", "PREVOTE-",
	"SNAPSHOT", "PING", "PING-OK", "HANDOVER", "FEED", "SNAPSHOT",
}

// raftHeader gives an encoded Raft message its name and layer in the lab.
func raftHeader(data []byte) timeline.Packet {
	kind, term, _, refused := parseRaftHeader(data)
	if int(kind) >= len(raftTypes) {
		kind = 0
	}
	p := timeline.Packet{Type: raftTypes[kind], Layer: timeline.Raft, Term: term}
	response := strings.HasSuffix(p.Type, "-")
	switch {
	case kind == raftHeartbeat || kind == raftHeartbeatResp:
		p.Layer = timeline.Background
	case kind == raftTimeoutNow:
		p.Layer = timeline.Bully // it replaces the election that a returning node starts in the textbook
	case response && refused:
		p.Type += "NO"
	case response:
		p.Type += "OK"
	}
	return p
}
