package api

import (
	"context"
	"math"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// stepMessages is how many messages a stream reads at once. For a client that has stopped
// reading, the node keeps so many in memory: 1 MB of the longest ones.
const stepMessages = 16

// receiver is the client of a stream. Events and messages may wait until await.
type receiver interface {
	event(*pb.MessagesResponse) error
	message(*chat.Message) error
	// await sends all that waits, and returns the next changes.
	await(<-chan chat.Changes) (chat.Changes, error)
}

// stoppingUnless returns the error of a channel of changes that is closed.
func stoppingUnless(open bool) error {
	if open {
		return nil
	}
	return errStopping
}

// connectReceiver is a client that speaks Connect or gRPC.
type connectReceiver struct {
	*batch
	stream *connect.ServerStream[pb.MessagesResponse]
}

func (c connectReceiver) event(e *pb.MessagesResponse) error {
	err := c.stream.Send(e)
	if err == nil && e.GetAttached() != nil { // the client goes on while the first messages are read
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

// delivery is one Messages stream.
//
// It reads final messages by index, so it leaves out none, whatever happens to them
// while they are tentative. Tentative messages are divided by a mark, the newest
// arrival when the stream begins: those up to the mark are sent first, in predicted
// order, the later ones as they arrive. So each is sent as tentative once.
//
// One goroutine reads both. When it looks for tentative messages and finds a final
// one, it skips it: it comes with the finals, and a tentative line never follows the
// final line of the same message.
type delivery struct {
	ctx        context.Context
	node       Node
	room       string // id
	out        receiver
	finalsOnly bool

	index    uint64 // final messages up to here were sent or are not wanted
	mark     uint64 // arrivals up to here belong to the first part
	position string // how far the first part was sent
	walked   bool   // the first part was sent whole

	readers map[string]uint64 // up to which index the client knows that each person has read; nil = not wanted
}

// deliver serves one Messages stream until out fails or ctx ends.
func deliver(ctx context.Context, n Node, req *pb.MessagesRequest, out receiver, finalsOnly bool) error {
	if ctx.Err() != nil { // the server is stopping
		return errStopping
	}
	changes := n.Changes(ctx) // before the first read, so that no change is missed
	d := &delivery{ctx: ctx, node: n, out: out, finalsOnly: finalsOnly, position: chat.BeforeTentative}
	room, err := d.attach(req)
	if err != nil {
		return err
	}
	// The client may know more final messages than this node.
	for req.GetResume() != nil && room.FinalIndex < d.index {
		if _, err := out.await(changes); err != nil {
			return err
		}
		if room, err = n.Room(ctx, d.room); err != nil {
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

// attach finds the room and where to begin, and tells the client.
func (d *delivery) attach(req *pb.MessagesRequest) (chat.Room, error) {
	room, err := d.node.Room(d.ctx, roomRef(req.GetRoom()))
	if err != nil {
		return chat.Room{}, err
	}
	view, err := d.node.View(d.ctx)
	if err != nil {
		return chat.Room{}, err
	}
	d.room = room.ID
	if req.GetReaders() {
		d.readers = make(map[string]uint64)
	}
	resume := req.GetResume()
	switch {
	case resume != nil:
		d.index = resume.GetIndex()
	case req.GetReplay():
		d.index = max(req.GetFrom(), 1) - 1 // also if this node is behind: another one may have shown the messages before
	default:
		d.index = room.FinalIndex
	}
	if resume != nil && resume.GetPeerId() == view.PeerID {
		d.mark, d.walked = resume.GetArrival(), resume.GetWalked()
		if p := string(resume.GetPosition()); p != "" {
			d.position = p
		}
	} else if d.mark, err = newestArrival(d.ctx, d.node, d.room); err != nil {
		return chat.Room{}, err
	}
	return room, d.out.event(&pb.MessagesResponse{Event: &pb.MessagesResponse_Attached{Attached: &pb.Attached{
		NodeId:     view.NodeID,
		PeerId:     view.PeerID,
		Room:       room.Name,
		RoomId:     room.ID,
		FinalIndex: room.FinalIndex,
		Arrival:    d.mark,
		Index:      d.index,
	}}})
}

// catchUp sends the final messages up to last that the client wants, then the
// tentative ones up to the mark.
func (d *delivery) catchUp(last uint64) error {
	for d.index < last {
		if sent, err := d.sendFinals(last); err != nil {
			return err
		} else if sent == 0 {
			break
		}
	}
	for !d.walked && !d.finalsOnly {
		page, err := d.node.Page(d.ctx, chat.PageQuery{Room: d.room, After: d.position, Limit: stepMessages})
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
		d.walked = !page.Newer || len(page.Messages) == 0
	}
	return d.out.event(&pb.MessagesResponse{Event: &pb.MessagesResponse_CaughtUp{CaughtUp: &pb.CaughtUp{}}})
}

// sendFinals sends the next final messages up to last, at most stepMessages, and
// returns how many there were.
func (d *delivery) sendFinals(last uint64) (int, error) {
	messages, err := d.node.Finals(d.ctx, d.room, d.index, int(min(stepMessages, last-d.index)))
	if err != nil {
		return 0, err
	}
	for i := range messages {
		m := &messages[i]
		if m.Index != d.index+1 {
			return 0, chat.Errorf(chat.CodeInternal, "In the node's final list, index %d follows %d.", m.Index, d.index)
		}
		if err := d.out.message(m); err != nil {
			return 0, err
		}
		d.index = m.Index
	}
	return len(messages), nil
}

// sendNew sends all messages that became final or arrived. It takes a step of each
// in turn, so that neither waits for the other.
func (d *delivery) sendNew() error {
	for {
		finals, err := d.sendFinals(math.MaxUint64)
		if err != nil {
			return err
		}
		arrived, err := d.sendArrived()
		if err != nil || finals < stepMessages && arrived < stepMessages {
			return err
		}
	}
}

// sendArrived sends the tentative ones of the next stepMessages that arrived, and returns how many arrived.
func (d *delivery) sendArrived() (int, error) {
	if d.finalsOnly {
		return 0, nil
	}
	arrived, err := d.node.Since(d.ctx, d.room, d.mark, stepMessages)
	for i := 0; i < len(arrived) && err == nil; i++ {
		m := &arrived[i]
		if m.State != chat.Final {
			err = d.out.message(m)
		}
		d.mark = m.Arrival
	}
	return len(arrived), err
}

// sendReaders tells the client which persons have read further.
func (d *delivery) sendReaders() error {
	if d.readers == nil {
		return nil
	}
	readers, err := d.node.Readers(d.ctx, d.room)
	if err != nil {
		return err
	}
	for _, r := range readers {
		if d.readers[r.ID] >= r.UpTo {
			continue
		}
		d.readers[r.ID] = r.UpTo
		if err := d.out.event(&pb.MessagesResponse{Event: &pb.MessagesResponse_Reader{Reader: schema.Reader(r)}}); err != nil {
			return err
		}
	}
	return nil
}

// newestArrival finds the highest arrival number of a room by doubling and halving,
// in about 2·log2(n) reads of one message each.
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
