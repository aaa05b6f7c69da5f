package command

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/user"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"

	"github.com/adrg/xdg"

	"tertulia/chat"
	"tertulia/cli/systemd"
	"tertulia/internal/file/bounded"
	"tertulia/internal/text/charset"
	"tertulia/storage"
)

const (
	maxPEMBytes    = 1 << 20  // of a file with certificates
	maxSecretBytes = 4 << 10  // of a file with a token or a passphrase
	maxLinkBytes   = 64 << 10 // of a file with an invite or attach links
)

// DefaultData returns the default data directory, or "" if the user has no home directory. For root, it
// returns the systemd service's directory if that exists.
func DefaultData() string {
	if _, err := os.Stat(systemd.StateDirectory); err == nil && os.Geteuid() == 0 {
		return systemd.StateDirectory
	}
	if _, err := os.UserHomeDir(); err != nil && os.Getenv("XDG_DATA_HOME") == "" {
		return ""
	}
	return filepath.Join(xdg.DataHome, "tertulia")
}

// CheckData returns an error when dir cannot be a data directory.
func CheckData(dir string) error {
	if dir == "" && DefaultData() != "" {
		return chat.Errorf(chat.CodeInvalid, "--data is empty.").
			WithHint("Specify a directory with --data DIR, or omit the flag.")
	}
	if dir == "" {
		return chat.Errorf(chat.CodeInvalid, "No home directory was found to store the data in.").
			WithHint("Specify a directory with --data DIR, or set HOME.")
	}
	info, err := os.Stat(dir)
	if err == nil && !info.IsDir() || errors.Is(err, syscall.ENOTDIR) {
		return chat.Errorf(chat.CodeInvalid, "%s is not a directory.", dir).WithHint(
			"Choose another directory with --data DIR.")
	}
	return nil
}

// AbsData returns the absolute path of dir, if that can be a data directory.
func AbsData(dir string) (string, error) {
	if err := CheckData(dir); err != nil {
		return "", err
	}
	return filepath.Abs(dir)
}

// WithServiceHint adds a hint about the systemd service, if installed, to an error reporting that dir has no
// node or no data.
func WithServiceHint(ctx context.Context, err error, dir string) error {
	e, ok := errors.AsType[*chat.Error](err)
	if _, none := os.Stat(systemd.StateDirectory); !ok || errors.Is(none, os.ErrNotExist) {
		return err
	}
	if failure := ServiceFailure(ctx, dir); failure != nil {
		return failure
	}
	switch {
	case dir == systemd.StateDirectory:
		return e.WithHint("Start the service: sudo systemctl enable --now tertulia")
	case dir == DefaultData() && !storage.Exists(dir):
		return e.WithHint("To use this computer's system service, run the command with sudo.")
	}
	return err
}

// ServiceFailure returns an error if dir belongs to the systemd service and the service's last start failed.
func ServiceFailure(ctx context.Context, dir string) error {
	if dir != systemd.StateDirectory || !systemd.HasFailed(ctx) {
		return nil
	}
	return chat.Errorf(chat.CodeUnreachable, "The service has failed.").
		WithHint("See the log for the cause: sudo journalctl -u tertulia -n 20")
}

// SystemUsername is the name of the operating system's user.
func SystemUsername() string {
	name := os.Getenv("USER")
	if u, err := user.Current(); err == nil {
		name = u.Username
	}
	name = name[strings.LastIndexByte(name, '\\')+1:] // DOMAIN\user
	if name == "" {
		return "somebody"
	}
	return name
}

// OpenFile opens a user-supplied file, with user-facing errors.
func OpenFile(name string) (*os.File, error) {
	f, err := os.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, chat.Errorf(chat.CodeNotFound, "The file %s does not exist.", name)
	}
	if err != nil {
		return nil, &chat.Error{
			Code:    chat.CodeForbidden,
			Message: fmt.Sprintf("%s cannot be read.", name),
			Hint:    ReadHint(err),
			Err:     err,
		}
	}
	if info, err := f.Stat(); err == nil && info.IsDir() {
		f.Close()
		return nil, chat.Errorf(chat.CodeInvalid, "%s is a folder, not a file.", name).WithHint(
			"Specify a file inside the folder.")
	}
	return f, nil
}

// ReadKey returns the text of a file with a key.
func ReadKey(name string) (string, error) {
	key, err := readText("key", name, maxSecretBytes)
	return strings.TrimSpace(key), err
}

// ReadPEM returns the bytes of a file with certificates, or with their key.
func ReadPEM(what, name string) ([]byte, error) {
	text, err := readText(what, name, maxPEMBytes)
	return []byte(text), err
}

// ReadSecret returns the raw bytes of a token or passphrase file. They are not decoded, because version 0.2.0
// used them unchanged to protect data and to authenticate clients.
func ReadSecret(what, name string) (string, error) { return readSmall(what, name, maxSecretBytes) }

// linkScheme matches a link. Pasting a quoted link ("> tertulia:…") into a shell creates a file with such a
// name.
var linkScheme = regexp.MustCompile(`tertulia[a-z-]*:`)

// ReadLink returns arg, or what is in the file that @FILE names.
func ReadLink(arg string) (string, error) {
	name, ok := strings.CutPrefix(arg, "@")
	if ok {
		return ReadLinkFile(name)
	}
	if info, err := os.Stat(arg); err == nil && !info.IsDir() && !linkScheme.MatchString(arg) {
		return "", chat.Errorf(chat.CodeInvalid, "%s is a file, not an invite or a link.", arg).
			WithHint("To read the file, write: @%s", arg)
	}
	return arg, nil
}

// ReadLinkFile returns the invite or the attach links that a file has.
func ReadLinkFile(name string) (string, error) {
	links, err := readText("link", name, maxLinkBytes)
	return strings.TrimSpace(links), err
}

// readText reads a file and decodes it to UTF-8. most is the size limit in bytes.
func readText(what, name string, most int64) (string, error) {
	raw, err := readSmall(what, name, most)
	if err != nil {
		return "", err
	}
	text, err := charset.Decode([]byte(raw))
	if e, ok := errors.AsType[*chat.Error](err); ok {
		return "", chat.Errorf(chat.CodeInvalid, "The %s cannot be read from %s. %s", what, name, e.Message).
			WithHint("%s", e.Hint)
	}
	return text, err
}

// readSmall reads a file without decoding it. most is the size limit in bytes.
func readSmall(what, name string, most int64) (string, error) {
	wrong := &chat.Error{Code: chat.CodeInvalid, Message: fmt.Sprintf("The %s cannot be read from %s.", what, name)}
	if info, err := os.Stat(name); err == nil && info.IsDir() {
		return "", wrong.WithHint("That path is a folder. Specify a file inside it.")
	}
	text, err := bounded.ReadFile(name, most)
	if errors.Is(err, bounded.ErrTooLarge) {
		return "", wrong.WithHint("The file is larger than %d bytes. Check that it is the right file.", most)
	}
	wrong.Err = err
	if err != nil {
		return "", wrong.WithHint("%s", ReadHint(err))
	}
	return string(text), nil
}

// ReadHint says why a file could not be read.
func ReadHint(err error) string {
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return "There is no such file."
	case errors.Is(err, fs.ErrPermission):
		return fmt.Sprintf(
			"The user %q is not allowed to read the file. Change its owner, group or permissions.", SystemUsername())
	}
	return "Check the disk: " + err.Error()
}
