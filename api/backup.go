package api

import (
	"context"

	"connectrpc.com/connect"

	pb "tertulia/api/tertulia/v1"
)

func (s *service) Backup(
	ctx context.Context,
	req *connect.Request[pb.BackupRequest],
	stream *connect.ServerStream[pb.BackupResponse],
) error {
	release, err := s.open()
	if err != nil {
		return err
	}
	defer release()
	w := download(func(part []byte) error { return stream.Send(&pb.BackupResponse{Data: part}) })
	return s.node(ctx).SealedBackup(ctx, req.Msg.GetKeyFile(), w)
}
