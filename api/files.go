package api

import (
	"context"
	"io"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// exportBatchBytes is how many bytes of messages Export collects before it sends a response.
const exportBatchBytes = 64 << 10

func (s *service) Export(
	ctx context.Context,
	req *connect.Request[pb.ExportRequest],
	stream *connect.ServerStream[pb.ExportResponse],
) error {
	release, err := s.open()
	if err != nil {
		return err
	}
	defer release()
	export := s.node(ctx).Export
	filtered := req.Msg.GetNoDisappearing() && s.lasting != nil
	if filtered {
		export = s.lasting.ExportLasting // every guest may export, and ctx limits a guest to its rooms
	}
	next := &pb.ExportResponse{NoDisappearing: filtered}
	size := 0 // bytes of the messages in next
	err = export(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetTentative(), func(object []byte) error {
		next.Messages = append(next.Messages, string(object))
		size += len(object)
		if size < exportBatchBytes {
			return nil
		}
		full := next
		next = &pb.ExportResponse{NoDisappearing: filtered}
		size = 0
		return stream.Send(full)
	})
	if err == nil && len(next.GetMessages()) > 0 {
		err = stream.Send(next)
	}
	return err
}

func (s *service) Import(
	ctx context.Context,
	stream *connect.ClientStream[pb.ImportRequest],
) (*connect.Response[pb.ImportResponse], error) {
	part := func(r *pb.ImportRequest) *[]byte { return &r.File }
	importFile := func(first *pb.ImportRequest, r io.Reader) (*pb.ImportResponse, error) {
		room, added, err := s.node(ctx).Import(ctx, first.GetName(), r)
		return &pb.ImportResponse{Room: schema.Room(room), Added: added}, err
	}
	return receiveFile(s, stream, part, importFile)
}

func (s *service) AddFile(
	ctx context.Context,
	stream *connect.ClientStream[pb.AddFileRequest],
) (*connect.Response[pb.AddFileResponse], error) {
	part := func(r *pb.AddFileRequest) *[]byte { return &r.Data }
	addFile := func(first *pb.AddFileRequest, r io.Reader) (*pb.AddFileResponse, error) {
		o := chat.FileOptions{
			KeepMetadata: first.GetKeepMetadata(),
			Voice:        first.GetVoice(),
			Uncleaned:    new(chat.Uncleaned),
		}
		file, err := s.node(ctx).AddFile(ctx, first.GetName(), r, o)
		return &pb.AddFileResponse{File: file, Uncleaned: string(*o.Uncleaned)}, err
	}
	return receiveFile(s, stream, part, addFile)
}

func (s *service) CancelFile(
	ctx context.Context,
	req *connect.Request[pb.CancelFileRequest],
) (*connect.Response[pb.CancelFileResponse], error) {
	err := s.node(ctx).CancelFile(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetId())
	return connect.NewResponse(&pb.CancelFileResponse{}), err
}

func (s *service) FetchFile(
	ctx context.Context,
	req *connect.Request[pb.FetchFileRequest],
) (*connect.Response[pb.FetchFileResponse], error) {
	err := s.node(ctx).FetchFile(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetId())
	return connect.NewResponse(&pb.FetchFileResponse{}), err
}

func (s *service) ReadFile(
	ctx context.Context,
	req *connect.Request[pb.ReadFileRequest],
	stream *connect.ServerStream[pb.ReadFileResponse],
) error {
	release, err := s.open()
	if err != nil {
		return err
	}
	defer release()
	var w io.Writer = download(func(part []byte) error { return stream.Send(&pb.ReadFileResponse{Data: part}) })
	if req.Msg.GetEarly() {
		w = chat.TempWriter{Writer: w}
	}
	return s.node(ctx).ReadFile(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetId(), w)
}
