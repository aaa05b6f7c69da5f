package mailbox

import (
	"context"
	"encoding/json"
	"errors"

	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/p2p/wire"
)

// Refusal is the reason why a mailbox rejected a request.
type Refusal string

func (r Refusal) Error() string { return "mailbox: refused: " + string(r) }

// Refusals shared by all calls.
const (
	NoMailbox   Refusal = "no-mailbox"
	UnknownCall Refusal = "unknown-call" // the call is from a newer version
	Malformed   Refusal = "malformed"
	UnknownLink Refusal = "link"
	UnknownRoom Refusal = "room"     // the room is not stored here, or the caller is not a member
	NoPlace     Refusal = "no-place" // a capacity limit is reached
	Failed      Refusal = "failed"   // internal error; a retry may succeed
)

// Call is a remote procedure of a mailbox. Requests and replies are encoded as JSON.
type Call[Request, Reply any] struct{ name string }

// handlers maps each call name to its handler.
var handlers = map[string]func(context.Context, *Mailbox, ordering.DeviceKey, wire.MailRequest) wire.MailReply{}

// define registers f as the handler of a new call. Any peer can make the call, so f must authorize the
// caller.
func define[Request, Reply any](
	name string,
	f func(*Mailbox, context.Context, ordering.DeviceKey, ordering.RoomID, Request) (Reply, error),
) Call[Request, Reply] {
	handlers[name] = func(ctx context.Context, m *Mailbox, d ordering.DeviceKey, raw wire.MailRequest) wire.MailReply {
		var req Request
		if json.Unmarshal(raw.Data, &req) != nil {
			return wire.MailReply{Refused: string(Malformed)}
		}
		reply, err := f(m, ctx, d, raw.Room, req)
		var data []byte
		if err == nil {
			data, err = json.Marshal(reply)
		}
		if refusal, is := errors.AsType[Refusal](err); is {
			return wire.MailReply{Refused: string(refusal)}
		} else if err != nil {
			m.host.Log.Warn("could not answer as a mailbox", "call", name, "err", err)
			return wire.MailReply{Refused: string(Failed)}
		}
		return wire.MailReply{Data: data}
	}
	return Call[Request, Reply]{name}
}

// Ask makes the call to a mailbox. If the mailbox rejects it, the error is a Refusal.
func (c Call[Request, Reply]) Ask(
	ctx context.Context,
	net *p2p.Network,
	to ordering.DeviceKey,
	room ordering.RoomID,
	req Request,
) (reply Reply, err error) {
	data, err := json.Marshal(req)
	if err != nil {
		return reply, err
	}
	answer, err := net.Mail(ctx, to, wire.MailRequest{Call: c.name, Room: room, Data: data})
	if err != nil {
		return reply, err
	}
	if answer.Refused != "" {
		return reply, Refusal(answer.Refused)
	}
	return reply, json.Unmarshal(answer.Data, &reply)
}
