package api

import (
	"context"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// roomProfileService implements the calls that set a room's picture and description. guestGate keeps out guests without
// an owner's link.
type roomProfileService struct {
	node chat.RoomProfiles // nil if the node lacks these calls
}

func (s roomProfileService) SetRoomDescription(
	ctx context.Context,
	req *connect.Request[pb.SetRoomDescriptionRequest],
) (*connect.Response[pb.SetRoomDescriptionResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoRoomProfiles
	}
	err := s.node.SetRoomDescription(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetText())
	return connect.NewResponse(&pb.SetRoomDescriptionResponse{}), err
}

func (s roomProfileService) SetRoomPicture(
	ctx context.Context,
	req *connect.Request[pb.SetRoomPictureRequest],
) (*connect.Response[pb.SetRoomPictureResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoRoomProfiles
	}
	err := s.node.SetRoomPicture(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetJpeg())
	return connect.NewResponse(&pb.SetRoomPictureResponse{}), err
}
