package mailbox

import (
	"context"
	"encoding/json"
	"errors"

	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/p2p/wire"
)

// Refusal says why a mailbox does not do what it is asked.
type Refusal string

func (r Refusal) Error() string { return "mailbox: refused: " + string(r) }

// The refusals of all calls.
const (
	NoMailbox   Refusal = "no-mailbox"
	UnknownCall Refusal = "unknown-call" // of a later version
	Malformed   Refusal = "malformed"
	UnknownLink Refusal = "link"
	UnknownRoom Refusal = "room"     // it is not kept, or the asker is not known as a member
	NoPlace     Refusal = "no-place" // for one more room
	Failed      Refusal = "failed"   // it may work later
)

// Call is something that a mailbox can be asked. Its request and its reply travel as JSON.
type Call[Request, Reply any] struct{ name string }

// answers has the mailbox's side of each call.
var answers = map[string]func(context.Context, *Mailbox, ordering.DeviceKey, wire.MailRequest) wire.MailReply{}

// define makes a call that f answers. Anybody can ask, so f checks who does.
func define[Request, Reply any](name string, f func(*Mailbox, context.Context, ordering.DeviceKey, ordering.RoomID, Request) (Reply, error)) Call[Request, Reply] {
	answers[name] = func(ctx context.Context, m *Mailbox, d ordering.DeviceKey, asked wire.MailRequest) wire.MailReply {
		var req Request
		if json.Unmarshal(asked.Data, &req) != nil {
			return wire.MailReply{Refused: string(Malformed)}
		}
		reply, err := f(m, ctx, d, asked.Room, req)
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

// Ask asks a mailbox. If that says no, the error is a Refusal.
func (c Call[Request, Reply]) Ask(ctx context.Context, net *p2p.Network, to ordering.DeviceKey, room ordering.RoomID, req Request) (reply Reply, err error) {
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
