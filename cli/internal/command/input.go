package command

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"golang.org/x/term"

	"tertulia/chat"
	"tertulia/internal/text/charset"
	"tertulia/storage/datakey"
)

// IsTerminal reports whether a stream is a terminal.
func IsTerminal(stream any) bool {
	file, ok := stream.(*os.File)
	return ok && term.IsTerminal(int(file.Fd()))
}

// Access returns the credentials for decrypting the data: the keyring, if available, and the passphrase in
// file, unless file is "".
func (env Env) Access(file string) (datakey.Access, error) {
	a := datakey.Access{Keyring: env.Build.Keyring}
	if file == "" {
		return a, nil
	}
	var err error
	a.Passphrase, err = ReadPassphraseFile(file)
	return a, err
}

// Unlock prompts on the terminal for the passphrase of the data in dir, if one is needed and access lacks it.
// It returns false if the user cancels.
func (env Env) Unlock(ctx context.Context, dir string, access *datakey.Access) (bool, error) {
	place, err := datakey.Where(dir)
	if err != nil || place != datakey.Passphrase || access.Passphrase != "" {
		return err == nil, err
	}
	if IsTerminal(env.In) {
		access.Passphrase, err = env.ReadPassphrase(ctx, "Passphrase: ")
	}
	if ctx.Err() != nil {
		err = nil
	}
	return err == nil && ctx.Err() == nil, err
}

// ReadPassphraseFile returns the bytes of a file with a passphrase, for package datakey. An empty
// one is an error.
func ReadPassphraseFile(name string) (string, error) {
	passphrase, err := ReadSecret("passphrase", name)
	if err == nil && strings.TrimSpace(passphrase) == "" {
		err = chat.Errorf(chat.CodeInvalid, "There is no passphrase in %s.", name)
	}
	return passphrase, err
}

// ReadPassphrase reads one line, without echo if the input is a terminal.
func (env Env) ReadPassphrase(ctx context.Context, prompt string) (text string, err error) {
	if IsTerminal(env.In) {
		fd := int(env.In.(*os.File).Fd())
		shown, _ := term.GetState(fd)
		fmt.Fprint(env.Err, prompt)
		text, err = ReadUntilDone(ctx, func() (string, error) {
			b, err := term.ReadPassword(fd)
			return string(b), err
		})
		term.Restore(fd, shown) //nolint:errcheck // there is nothing left to try
		fmt.Fprintln(env.Err)
	} else {
		text, err = ReadUntilDone(ctx, cmp.Or(env.answers, newPromptReader(env.In)).passphrase)
	}
	// With a trailing newline, the passphrase must still fit in a passphrase file.
	if errors.Is(err, bufio.ErrTooLong) || len(datakey.Typed(text)) >= maxSecretBytes {
		return "", chat.Errorf(chat.CodeInvalid, "A passphrase must be shorter than %d bytes.", maxSecretBytes).
			WithHint("Nothing was changed.")
	}
	if errors.Is(err, io.EOF) || err == nil && strings.TrimSpace(text) == "" {
		err = chat.Errorf(chat.CodeInvalid, "No passphrase was entered.").WithHint("Nothing was changed.")
	}
	return text, err
}

// ReadLine reads one line without buffering, leaving the rest of in for the chat session.
func ReadLine(ctx context.Context, in io.Reader) (string, error) {
	line, err := ReadUntilDone(ctx, newPromptReader(in).line)
	if errors.Is(err, bufio.ErrTooLong) {
		return "", chat.Errorf(chat.CodeInvalid, "The line is longer than %d bytes.", maxSecretBytes)
	}
	return line, err
}

// ReadLinkInput reads lines until complete accepts the text or the input ends. A link may thus be wrapped or
// surrounded by other text, and the input may stay open. On a terminal, an empty line also ends the text.
func ReadLinkInput(ctx context.Context, in io.Reader, complete func(text string) bool) (string, error) {
	return ReadUntilDone(ctx, func() (text string, err error) {
		for lines := newPromptReader(in); len(text) < maxLinkBytes && !complete(text); {
			line, err := lines.line()
			if errors.Is(err, io.EOF) {
				break
			}
			if err != nil {
				return "", err
			}
			if line == "" && IsTerminal(in) {
				break
			}
			text += line + "\n"
		}
		return strings.TrimSpace(text), nil
	})
}

// promptReader reads the user's replies to prompts, one line at a time.
type promptReader struct {
	lines *charset.Lines
	raw   bytes.Buffer // undecoded bytes of the last line
}

func newPromptReader(in io.Reader) *promptReader {
	a := new(promptReader)
	a.lines = charset.NewLines(io.TeeReader(oneByteReader{in}, &a.raw), maxSecretBytes)
	return a
}

func (a *promptReader) line() (string, error) {
	a.raw.Reset()
	line, err := a.lines.Next()
	a.lines.Finish()
	return strings.TrimSpace(line), err
}

// passphrase returns the next line's raw bytes, like ReadPassphraseFile. If those bytes would decode
// differently without the preceding lines, it returns the decoded text instead.
func (a *promptReader) passphrase() (string, error) {
	line, err := a.line()
	alone, aloneErr := charset.Decode(a.raw.Bytes())
	decodesAlike := err == nil && aloneErr == nil && strings.TrimSpace(alone) == line
	notText := chat.CodeOf(err) == chat.CodeInvalid && aloneErr != nil
	if decodesAlike || notText {
		return a.raw.String(), nil // bytes that are no text may open an old lock; datakey refuses them for a new one
	}
	return line, err
}

// ReadUntilDone returns the result of read, or ctx.Err() if ctx ends first. read cannot be interrupted, so
// its goroutine may run until the program exits.
func ReadUntilDone(ctx context.Context, read func() (string, error)) (string, error) {
	type answer struct {
		text string
		err  error
	}
	answers := make(chan answer, 1)
	go func() {
		text, err := read()
		answers <- answer{text, err}
	}()
	select {
	case <-ctx.Done():
		return "", ctx.Err()
	case a := <-answers:
		return a.text, a.err
	}
}

type oneByteReader struct{ io.Reader }

func (r oneByteReader) Read(b []byte) (int, error) { return r.Reader.Read(b[:min(1, len(b))]) }
