package api

import (
	"context"
	"math"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// messagesPerRead is how many messages a stream reads at once. It bounds the memory held for a stalled client to
// 1 MB of text.
const messagesPerRead = 16

// receiver is the output of a stream. It may buffer events and messages until await is called.
type receiver interface {
	event(*pb.MessagesResponse) error
	message(*chat.Message) error
	// await flushes the buffered output, then waits for the next changes.
	await(<-chan chat.Changes) (chat.Changes, error)
}

// stoppingUnless returns errStopping if the changes channel was closed, and nil if it is open.
func stoppingUnless(open bool) error {
	if open {
		return nil
	}
	return errStopping
}

// connectReceiver is the receiver for a Connect or gRPC client.
type connectReceiver struct {
	*batch
	stream *connect.ServerStream[pb.MessagesResponse]
}

func (c connectReceiver) event(e *pb.MessagesResponse) error {
	err := c.stream.Send(e)
	// Flush now, so that the client can proceed while the first messages are loaded.
	if err == nil && e.GetAttached() != nil {
		err = c.send()
	}
	return err
}

func (c connectReceiver) message(m *chat.Message) error {
	return c.event(&pb.MessagesResponse{Event: &pb.MessagesResponse_Message{Message: schema.Message(*m)}})
}

func (c connectReceiver) await(changes <-chan chat.Changes) (chat.Changes, error) {
	if err := c.send(); err != nil {
		return chat.Changes{}, connect.NewError(connect.CodeCanceled, err) // the client is gone
	}
	changed, open := <-changes
	return changed, stoppingUnless(open)
}

// messageStream is the state of one Messages stream.
//
// Final messages are read by index, so none is skipped. Tentative messages are split at mark, the highest
// arrival number when the stream began. Those up to mark (the backlog) are sent first, in predicted order,
// and later ones are sent as they arrive. Each message is thus sent as tentative at most once.
//
// One goroutine reads both kinds, and skips final messages while it scans for tentative ones. A message is
// therefore never sent as tentative after it was sent as final.
type messageStream struct {
	ctx        context.Context
	node       Node
	room       string // room id
	out        receiver
	finalsOnly bool

	index       uint64 // index of the last final message sent or skipped
	mark        uint64 // last arrival number of the backlog, later the last one read
	position    string // position reached in the tentative backlog
	backlogSent bool   // the whole backlog has been sent

	readers map[string]chat.Reader // what was sent as read for each person; nil if not requested
}

// deliver serves one Messages stream until out fails or ctx ends.
func deliver(ctx context.Context, n Node, req *pb.MessagesRequest, out receiver, finalsOnly bool) error {
	if ctx.Err() != nil { // the server is stopping
		return errStopping
	}
	changes := n.Changes(ctx) // before the first read, so that no change is missed
	d := &messageStream{ctx: ctx, node: n, out: out, finalsOnly: finalsOnly, position: chat.BeforeTentative}
	room, err := d.attach(req)
	if err != nil {
		return err
	}
	// The client may know more final messages than this node.
	for req.GetResume() != nil && room.FinalIndex < d.index {
		if _, err := out.await(changes); err != nil {
			return err
		}
		room, err = n.Room(ctx, d.room)
		if err != nil {
			return err
		}
	}
	if req.GetResume().GetVerify() && d.index > 0 {
		d.index--
	}
	if err := d.catchUp(room.FinalIndex); err != nil {
		return err
	}
	for c := (chat.Changes{All: true}); err == nil; c, err = out.await(changes) {
		from, changed := c.Rooms[d.room]
		if c.All || from != "" {
			if err := d.sendNew(); err != nil {
				return err
			}
		}
		if c.All || changed {
			if err := d.sendReaders(); err != nil {
				return err
			}
		}
	}
	return err
}

// attach resolves the room and the starting point, and sends the Attached event.
func (d *messageStream) attach(req *pb.MessagesRequest) (chat.Room, error) {
	room, err := d.node.Room(d.ctx, roomRef(req.GetRoom()))
	if err != nil {
		return chat.Room{}, err
	}
	nodeID, peerID, err := identify(d.ctx, d.node)
	if err != nil {
		return chat.Room{}, err
	}
	d.room = room.ID
	if req.GetReaders() {
		d.readers = make(map[string]chat.Reader)
	}
	resume := req.GetResume()
	switch {
	case resume != nil:
		d.index = resume.GetIndex()
	case req.GetReplay():
		// Honour From even if this node is behind: the client may have the earlier messages from another
		// node.
		d.index = max(req.GetFrom(), 1) - 1
	default:
		d.index = room.FinalIndex
	}
	if resume != nil && resume.GetPeerId() == peerID {
		d.mark = resume.GetArrival()
		d.backlogSent = resume.GetWalked()
		if p := string(resume.GetPosition()); p != "" {
			d.position = p
		}
	} else {
		d.mark, err = newestArrival(d.ctx, d.node, d.room)
		if err != nil {
			return chat.Room{}, err
		}
	}
	attached := &pb.Attached{
		NodeId:     nodeID,
		PeerId:     peerID,
		Room:       room.Name,
		RoomId:     room.ID,
		FinalIndex: room.FinalIndex,
		Arrival:    d.mark,
		Index:      d.index,
	}
	event := &pb.MessagesResponse_Attached{Attached: attached}
	return room, d.out.event(&pb.MessagesResponse{Event: event})
}

// identified is a node that tells its ids without building a view of all its rooms.
type identified interface {
	NodeID() string
	PeerID() string
}

// identify returns the ids of a node.
func identify(ctx context.Context, n Node) (nodeID, peerID string, err error) {
	if local, ok := n.(identified); ok {
		return local.NodeID(), local.PeerID(), nil
	}
	view, err := n.View(ctx)
	return view.NodeID, view.PeerID, err
}

// catchUp sends the requested final messages up to index last, then the tentative backlog and the CaughtUp
// event.
func (d *messageStream) catchUp(last uint64) error {
	for d.index < last {
		if sent, err := d.sendFinals(last); err != nil {
			return err
		} else if sent == 0 {
			break
		}
	}
	for !d.backlogSent && !d.finalsOnly {
		page, err := d.node.Page(d.ctx, chat.PageQuery{Room: d.room, After: d.position, Limit: messagesPerRead})
		if err != nil {
			return err
		}
		for _, m := range page.Messages {
			d.position = m.Position
			if m.Arrival > d.mark || m.State == chat.Final {
				continue
			}
			if err := d.out.message(&m); err != nil {
				return err
			}
		}
		d.backlogSent = !page.Newer || len(page.Messages) == 0
	}
	return d.out.event(&pb.MessagesResponse{Event: &pb.MessagesResponse_CaughtUp{CaughtUp: &pb.CaughtUp{}}})
}

// sendFinals sends the next final messages up to last, at most messagesPerRead, and
// returns how many there were.
func (d *messageStream) sendFinals(last uint64) (int, error) {
	messages, err := d.node.Finals(d.ctx, d.room, d.index, int(min(messagesPerRead, last-d.index)))
	if err != nil {
		return 0, err
	}
	for i := range messages {
		m := &messages[i]
		if m.Index != d.index+1 {
			return 0, chat.Errorf(chat.CodeInternal,
				"The node's final messages are out of sequence: index %d follows %d.", m.Index, d.index)
		}
		if err := d.out.message(m); err != nil {
			return 0, err
		}
		d.index = m.Index
	}
	return len(messages), nil
}

// sendNew sends all messages that have become final or arrived. It alternates between batches of the two
// kinds, so that neither is starved.
func (d *messageStream) sendNew() error {
	for {
		finals, err := d.sendFinals(math.MaxUint64)
		if err != nil {
			return err
		}
		arrived, err := d.sendArrived()
		if err != nil || finals < messagesPerRead && arrived < messagesPerRead {
			return err
		}
	}
}

// sendArrived reads up to messagesPerRead newly arrived messages and sends the tentative ones. It returns the
// number read.
func (d *messageStream) sendArrived() (int, error) {
	if d.finalsOnly {
		return 0, nil
	}
	arrived, err := d.node.Since(d.ctx, d.room, d.mark, messagesPerRead)
	for i := 0; i < len(arrived) && err == nil; i++ {
		m := &arrived[i]
		if m.State != chat.Final {
			err = d.out.message(m)
		}
		d.mark = m.Arrival
	}
	return len(arrived), err
}

// sendReaders sends the read positions that have advanced since the last call.
func (d *messageStream) sendReaders() error {
	if d.readers == nil {
		return nil
	}
	readers, err := d.node.Readers(d.ctx, d.room)
	if err != nil {
		return err
	}
	for _, r := range readers {
		sent := d.readers[r.ID]
		if !sent.Merge(&r) {
			continue
		}
		d.readers[r.ID] = sent
		event := &pb.MessagesResponse_Reader{Reader: schema.Reader(r)}
		if err := d.out.event(&pb.MessagesResponse{Event: event}); err != nil {
			return err
		}
	}
	return nil
}

// newestArrival finds a room's highest arrival number by exponential and then binary search, in about
// 2·log2(n) single-message reads.
func newestArrival(ctx context.Context, n Node, room string) (uint64, error) {
	// A message has the number low, or low is 0; none had a number above high.
	var low, high uint64
	for step := uint64(1); ; step *= 2 {
		messages, err := n.Since(ctx, room, high, 1)
		if err != nil {
			return 0, err
		}
		if len(messages) == 0 {
			break
		}
		low = messages[0].Arrival
		high = low + step
	}
	for low < high {
		middle := low + (high-low)/2
		messages, err := n.Since(ctx, room, middle, 1)
		if err != nil {
			return 0, err
		}
		if len(messages) == 0 {
			high = middle
		} else {
			low = messages[0].Arrival
			high = max(high, low)
		}
	}
	return low, nil
}
