package api

import (
	"context"
	"time"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// timerService implements the calls about disappearing messages. guestGate keeps out guests without an owner's link.
type timerService struct {
	node chat.Timers // nil if the node lacks these calls
}

func (s timerService) SetTimer(
	ctx context.Context,
	req *connect.Request[pb.SetTimerRequest],
) (*connect.Response[pb.SetTimerResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoTimers
	}
	if req.Msg.GetRoom() == "" {
		return nil, chat.Errorf(chat.CodeInvalid, "SetTimer needs a room.")
	}
	err := s.node.SetTimer(ctx, req.Msg.GetRoom(), time.Duration(req.Msg.GetSeconds())*time.Second)
	return connect.NewResponse(&pb.SetTimerResponse{}), err
}

func (s timerService) IgnoringTimer(
	ctx context.Context,
	req *connect.Request[pb.IgnoringTimerRequest],
) (*connect.Response[pb.IgnoringTimerResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoTimers
	}
	names, err := s.node.IgnoringTimer(ctx, roomRef(req.Msg.GetRoom()))
	return connect.NewResponse(&pb.IgnoringTimerResponse{Members: names}), err
}
