package storage

import (
	"errors"
	"io/fs"
	"strings"
	"syscall"
	"testing"

	"tertulia/chat"
	"tertulia/storage/internal/datadir"
)

func TestStartErrorNamesPathOnPermissionDenied(t *testing.T) {
	err := StartError("/root", &fs.PathError{Op: "mkdir", Path: "/root/x", Err: syscall.EACCES})
	if !strings.HasPrefix(err.Error(), "This user does not have permission to read or write /root/x.") {
		t.Errorf("%v", err)
	}
}

func TestAStartOnAFullDiskSaysToStartAgain(t *testing.T) {
	err := StartError("/data", datadir.Explain("/data", syscall.ENOSPC))
	if e, ok := errors.AsType[*chat.Error](err); !ok || e.Hint != "Free some disk space and start Tertulia again." {
		t.Errorf("%v", err)
	}
}
