package api

import (
	"context"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
)

func (s *service) Devices(
	ctx context.Context,
	_ *connect.Request[pb.DevicesRequest],
) (*connect.Response[pb.DevicesResponse], error) {
	devices, err := s.node(ctx).Devices(ctx)
	return connect.NewResponse(&pb.DevicesResponse{Devices: schema.Devices(devices)}), err
}

func (s *service) LinkCode(
	ctx context.Context,
	req *connect.Request[pb.LinkCodeRequest],
) (*connect.Response[pb.LinkCodeResponse], error) {
	code, err := s.node(ctx).LinkCode(ctx, req.Msg.GetUsername())
	return connect.NewResponse(&pb.LinkCodeResponse{Code: code}), err
}

func (s *service) LinkDevice(
	ctx context.Context,
	req *connect.Request[pb.LinkDeviceRequest],
) (*connect.Response[pb.LinkDeviceResponse], error) {
	err := s.node(ctx).LinkDevice(ctx, req.Msg.GetCode())
	return connect.NewResponse(&pb.LinkDeviceResponse{}), err
}

func (s *service) RemoveDevice(
	ctx context.Context,
	req *connect.Request[pb.RemoveDeviceRequest],
) (*connect.Response[pb.RemoveDeviceResponse], error) {
	err := s.node(ctx).RemoveDevice(ctx, req.Msg.GetDevice())
	return connect.NewResponse(&pb.RemoveDeviceResponse{}), err
}
