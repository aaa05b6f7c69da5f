package client

import (
	"io/fs"
	"net"
	"syscall"
	"testing"

	"tertulia/chat"
)

func TestPermissionErrorIsReportedAsForbiddenNotAsMissingNode(t *testing.T) {
	for _, refused := range []error{
		&fs.PathError{Op: "open", Path: "d/api", Err: syscall.EACCES},
		&net.OpError{Op: "dial", Net: "unix", Err: syscall.EACCES},
	} {
		if err := noNode("d", refused); chat.CodeOf(err) != chat.CodeForbidden {
			t.Errorf("%v is told as %v", refused, err)
		}
	}
}
