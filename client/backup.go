package client

import (
	"context"
	"io"

	pb "tertulia/api/tertulia/v1"
)

// SealedBackup writes a copy of the node's data directory to w. It is encrypted for the
// public key in the file keyFile of that directory.
func (c *Client) SealedBackup(ctx context.Context, keyFile string, w io.Writer) error {
	return download(ctx, c.files.Backup, &pb.BackupRequest{KeyFile: keyFile}, writeTo[*pb.BackupResponse](w))
}
