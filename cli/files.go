package cli

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"

	"tertulia/chat"
)

// openFile opens a file that a person named.
func openFile(name string) (*os.File, error) {
	f, err := os.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, chat.Errorf(chat.CodeNotFound, "There is no file %s.", name)
	}
	if err != nil {
		return nil, &chat.Error{Code: chat.CodeForbidden, Message: fmt.Sprintf("%s cannot be read.", name), Hint: whyUnread(err), Err: err}
	}
	if info, err := f.Stat(); err == nil && info.IsDir() {
		f.Close()
		return nil, chat.Errorf(chat.CodeInvalid, "%s is a directory.", name).WithHint("Name a file in it.")
	}
	return f, nil
}

// readSecret returns the token or passphrase that a file has.
func readSecret(what, name string) (string, error) { return readSmall(what, name, maxSecretBytes) }

// readSmall returns what a file of at most so many bytes has, without space around it.
func readSmall(what, name string, most int64) (string, error) {
	wrong := &chat.Error{Code: chat.CodeInvalid, Message: fmt.Sprintf("The %s cannot be read from %s.", what, name)}
	info, err := os.Stat(name)
	if err == nil && info.Size() > most {
		return "", wrong.WithHint("The file has more than %d bytes, so it is another one.", most)
	}
	var text []byte
	if err == nil {
		text, err = os.ReadFile(name)
	}
	if wrong.Err = err; err != nil {
		return "", wrong.WithHint("%s", whyUnread(err))
	}
	return strings.TrimSpace(string(text)), nil
}

// whyUnread says why a file could not be read.
func whyUnread(err error) string {
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return "There is no such file."
	case errors.Is(err, fs.ErrPermission):
		return fmt.Sprintf("The user %q may not read it. Change its owner, group or permissions.", systemUsername())
	}
	return "Look at the disk: " + err.Error()
}
