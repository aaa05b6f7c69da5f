package datakey

import (
	"encoding/hex"
	"errors"
	"fmt"
	"time"

	"github.com/zalando/go-keyring"

	"tertulia/chat"
)

const (
	service     = "Tertulia"       // service name of our keyring items
	keyringWait = 30 * time.Second // the user may have to unlock the keyring first
)

// putInKeyring stores secret in the keyring and verifies it by reading it back.
func putInKeyring(salt []byte, secret Key) error {
	user, text := hex.EncodeToString(salt), hex.EncodeToString(secret[:])
	kept, err := withTimeout(keyringWait, func() (string, error) {
		if err := keyring.Set(service, user, text); err != nil {
			return "", err
		}
		return keyring.Get(service, user)
	})
	if err == nil && kept != text {
		err = errors.New("datakey: the keyring keeps nothing")
	}
	return err
}

func (a Access) fromKeyring(dir string, salt []byte) (Key, error) {
	if !a.Keyring {
		return Key{}, keyringFailed(dir, errors.New("datakey: there is no keyring"))
	}
	text, err := withTimeout(keyringWait, func() (string, error) {
		return keyring.Get(service, hex.EncodeToString(salt))
	})
	if err != nil {
		return Key{}, keyringFailed(dir, err)
	}
	b, err := hex.DecodeString(text)
	if err != nil || len(b) != len(Key{}) {
		return Key{}, keyringFailed(dir, errors.New("datakey: the keyring has no key there"))
	}
	return Key(b), nil
}

// keyringFailed returns the user-facing error for a keyring that is locked, missing or lacks the secret.
func keyringFailed(dir string, err error) error {
	e := chat.Errorf(chat.CodeUnreachable,
		"The key for the data in %s is stored in a system keyring that is locked or unavailable.", dir)
	if errors.Is(err, keyring.ErrNotFound) {
		e = chat.Errorf(chat.CodeUnreachable,
			"This computer's keyring does not contain the key for the data in %s.", dir)
	}
	return e.WithCause(err).WithHint(
		"Unlock the keyring on the desktop where the data was created, as the same user. " +
			"To open the data elsewhere, first set a passphrase on that desktop: tertulia passphrase")
}

// withTimeout calls ask with a timeout, because a keyring may hang. On timeout, ask's goroutine is abandoned.
func withTimeout(wait time.Duration, ask func() (string, error)) (string, error) {
	type reply struct {
		text string
		err  error
	}
	replies := make(chan reply, 1)
	go func() {
		text, err := ask()
		replies <- reply{text, err}
	}()
	select {
	case r := <-replies:
		return r.text, r.err
	case <-time.After(wait):
		return "", fmt.Errorf("datakey: the keyring did not answer within %s", wait)
	}
}
