package backup

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"filippo.io/age"

	"tertulia/chat"
	"tertulia/internal/text/charset"
	"tertulia/storage"
	"tertulia/storage/datakey"
)

// A backup opens with a secret: its passphrase, or the secret key of one of its
// recipients, as age-keygen makes it.

// secretKey begins a secret key.
const secretKey = "AGE-SECRET-KEY-"

// Lock says what opens a backup: a passphrase, or the secret key of a recipient.
type Lock struct {
	Passphrase string   // as typed, or the bytes of its file
	Recipients []string // public keys: age1…

	work int // log2 of the rounds between a passphrase and its key; 0: about a second's worth
}

// Encrypt calls write with a writer that encrypts what it is given to w.
func (l Lock) Encrypt(w io.Writer, write func(io.Writer) error) error {
	recipients, err := l.recipients()
	if err != nil {
		return err
	}
	sealed, err := age.Encrypt(w, recipients...)
	if err != nil {
		return fmt.Errorf("backup: encrypt: %w", err)
	}
	if err := write(sealed); err != nil {
		return err // without its end, nobody takes the file for a whole one
	}
	return sealed.Close()
}

func (l Lock) recipients() ([]age.Recipient, error) {
	if len(l.Recipients) == 0 {
		r, err := age.NewScryptRecipient(datakey.Typed(l.Passphrase))
		if err != nil {
			return nil, &chat.Error{Code: chat.CodeInvalid, Message: "A backup needs a passphrase.", Err: err}
		}
		if err := datakey.CheckPassphrase(l.Passphrase); err != nil {
			return nil, err
		}
		if l.work > 0 {
			r.SetWorkFactor(l.work)
		}
		return []age.Recipient{r}, nil
	}
	var all []age.Recipient
	for _, text := range l.Recipients {
		found, err := age.ParseRecipients(charset.NewReader(strings.NewReader(text)))
		if err != nil {
			return nil, chat.Errorf(chat.CodeInvalid, "%q is not the public key of a recipient.", text).WithCause(err).
				WithHint("age-keygen makes a pair of keys. The public one begins with age1.")
		}
		all = append(all, found...)
	}
	return all, nil
}

// MaySave returns an error if something is in the way of a backup in the file name.
func MaySave(name string, replace bool) error {
	if info, err := os.Stat(name); err == nil && info.IsDir() {
		return chat.Errorf(chat.CodeConflict, "%s is a folder, not a file.", name).WithHint("Name a file in it, such as %s.", filepath.Join(name, "tertulia.age"))
	}
	if _, err := os.Lstat(name); err == nil && !replace {
		return chat.Errorf(chat.CodeConflict, "There is already a file %s.", name).WithHint("Take another name, or write over it with --replace.")
	}
	return nil
}

// Save writes a backup to the file name, which only its owner can read. The file is there
// once it is whole. One that is there already is replaced only if replace is set.
func Save(name string, replace bool, lock Lock, write func(io.Writer) error) (size int64, err error) {
	if err := MaySave(name, replace); err != nil {
		return 0, err
	}
	if _, err := lock.recipients(); err != nil {
		return 0, err
	}
	f, err := os.CreateTemp(filepath.Dir(name), filepath.Base(name)+".part-*") // mode 0600
	if err != nil {
		return 0, notWritten(name, err)
	}
	defer os.Remove(f.Name())
	defer f.Close()
	w := &counter{Writer: f}
	buffered := bufio.NewWriterSize(w, 1<<20)
	if err := lock.Encrypt(buffered, write); err != nil {
		if w.err != nil {
			return 0, notWritten(name, w.err)
		}
		return 0, err
	}
	if err := errors.Join(buffered.Flush(), f.Sync(), f.Close()); err != nil {
		return 0, notWritten(name, err)
	}
	if err := os.Rename(f.Name(), name); err != nil {
		return 0, notWritten(name, err)
	}
	return w.size, nil
}

// counter counts what is written, and keeps the error that ended it.
type counter struct {
	io.Writer
	size int64
	err  error
}

func (c *counter) Write(p []byte) (int, error) {
	n, err := c.Writer.Write(p)
	c.size += int64(n)
	c.err = err
	return n, err
}

func notWritten(name string, err error) error {
	e := chat.Errorf(chat.CodeDisk, "The backup cannot be written to %s.", name).WithCause(err)
	switch {
	case storage.IsFull(err):
		e = chat.Errorf(chat.CodeDisk, "The disk is full, so there is no backup in %s.", name).WithCause(err)
		return e.WithHint("Free some space, or name a file on another disk.")
	case errors.Is(err, fs.ErrNotExist):
		return e.WithHint("There is no folder %s.", filepath.Dir(name))
	}
	return e.WithHint("Look at the disk, and at who may write in %s.", filepath.Dir(name))
}

// NeedsKey reports whether a backup opens with a secret key, not with a passphrase. It
// reads nothing from r for good.
func NeedsKey(r *bufio.Reader) (bool, error) {
	head, _ := r.Peek(len(sealedHead) + len(passphraseHead)) // shorter where there is less
	rest, ok := strings.CutPrefix(string(head), sealedHead)
	if !ok {
		return false, chat.Errorf(chat.CodeInvalid, "This file is not a backup of Tertulia.").WithHint("A backup is what `tertulia backup` writes.")
	}
	return rest != passphraseHead, nil
}

// The beginning of a file of age, and then of one that has a passphrase.
const (
	sealedHead     = "age-encryption.org/v1\n"
	passphraseHead = "-> scrypt "
)

// open returns the archive in a backup. Secret is its passphrase, or a secret key.
func open(r *bufio.Reader, secret string) (io.Reader, error) {
	byKey, err := NeedsKey(r)
	if err != nil {
		return nil, err
	}
	var identities []age.Identity
	switch isKey := strings.Contains(datakey.Typed(secret), secretKey); {
	case byKey && !isKey:
		return nil, chat.Errorf(chat.CodeInvalid, "This backup opens with a secret key, not with a passphrase.").
			WithHint("The key begins with %s. Name the file that has it with --identity FILE.", secretKey)
	case !byKey && isKey:
		return nil, chat.Errorf(chat.CodeInvalid, "This backup opens with a passphrase, not with a secret key.")
	case byKey:
		identities, err = age.ParseIdentities(strings.NewReader(datakey.Typed(secret)))
	default:
		for _, spelling := range datakey.Spellings(secret) {
			one, _ := age.NewScryptIdentity(spelling) // it refuses only an empty one
			identities = append(identities, one)
		}
	}
	if err != nil || len(identities) == 0 {
		return nil, &chat.Error{Code: chat.CodeInvalid, Message: "This is no secret that opens a backup.", Err: err}
	}
	archive, err := age.Decrypt(r, identities...)
	if _, wrong := errors.AsType[*age.NoIdentityMatchError](err); wrong && byKey {
		return nil, chat.Errorf(chat.CodeForbidden, "This is not the key of the backup.")
	} else if wrong {
		return nil, datakey.Refusal(chat.Errorf(chat.CodeForbidden, "This is not the passphrase of the backup."), secret)
	}
	if err != nil {
		return nil, damaged(err)
	}
	return archive, nil
}

func damaged(err error) error {
	return &chat.Error{Code: chat.CodeInvalid, Message: "The backup is damaged or not complete.", Err: err,
		Hint: "Copy it once more from where it was made, or take another backup. Nothing was restored."}
}
