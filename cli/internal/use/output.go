package use

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/natefinch/atomic"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/internal/file/userfile"
	"tertulia/storage"
)

// writeTo calls write with the file that --output names, or with stdout if name is "". It never replaces a backup,
// a node's data, a device or a pipe.
func writeTo(env command.Env, name string, write func(io.Writer) error) error {
	var err error
	switch {
	case name == "" || name == "/dev/stdout": // replacing the file behind stdout would undo a redirection with >>
		return writeBuffered(env.Out, write)
	case command.IsAgeFile(name):
		return chat.Errorf(chat.CodeInvalid, "%s is a backup or another encrypted file, and was not replaced.", name).
			WithHint("Choose another name for --output.")
	case userfile.IsSpecial(name):
		err = writeInPlace(name, write)
	default:
		if err := command.ProtectNodeFile(name); err != nil {
			return err
		}
		err = replaceFile(userfile.Target(name), write)
	}
	if _, ofFile := errors.AsType[*fs.PathError](err); ofFile {
		return cannotWrite(name, err)
	}
	return err
}

func writeBuffered(to io.Writer, write func(io.Writer) error) error {
	out := bufio.NewWriter(to)
	err := write(out)
	return cmp.Or(err, out.Flush())
}

// writeInPlace writes to an existing device or pipe.
func writeInPlace(name string, write func(io.Writer) error) error {
	f, err := os.OpenFile(name, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	err = writeBuffered(f, write)
	return cmp.Or(err, f.Close())
}

// replaceFile creates or replaces a file atomically, once its content is complete and synced.
func replaceFile(name string, write func(io.Writer) error) error {
	f, err := os.CreateTemp(filepath.Dir(name), ".tertulia-*")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name()) // no-op after the rename
	err = writeBuffered(f, write)
	if err == nil {
		err = f.Sync()
	}
	err = cmp.Or(err, f.Close())
	if err != nil {
		return err
	}
	return atomic.ReplaceFile(f.Name(), name)
}

func cannotWrite(name string, err error) error {
	hint := "Check the directory, its permissions and the free disk space."
	if storage.IsFull(err) {
		hint = "The disk is full. Free some space, or choose another disk."
	}
	return &chat.Error{
		Code:    chat.CodeDisk,
		Message: fmt.Sprintf("%s cannot be written.", name),
		Hint:    hint,
		Err:     err,
	}
}
