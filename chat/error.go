package chat

import (
	"errors"
	"fmt"
)

// Code classifies an error. It is sent to clients along with the error.
type Code string

// The error codes. Every user-facing error has exactly one.
const (
	CodeInvalid     Code = "invalid"     // the input cannot be used
	CodeNotFound    Code = "not_found"   // no such room, message or member
	CodeAmbiguous   Code = "ambiguous"   // a name matches several rooms or members
	CodeConflict    Code = "conflict"    // the client id was used for another text
	CodeExpired     Code = "expired"     // the invite has expired or was revoked
	CodeForbidden   Code = "forbidden"   // not a member, or removed
	CodeUnreachable Code = "unreachable" // no member answers, or no node runs here
	CodeDisk        Code = "disk"        // a disk operation failed
	CodeBusy        Code = "busy"        // a limit is reached; try again later
	CodeLater       Code = "later"       // not supported by this version
	CodeInternal    Code = "internal"    // a bug in this program
)

// Error is a user-facing error that explains what happened and what to do.
type Error struct {
	Code    Code
	Message string // one sentence
	Hint    string // what to do, or ""
	Err     error  // the cause, for the log; may be nil

	// The format and arguments of Message and Hint, for translation. A phrase is nil if its text has no
	// arguments; the text itself is then the translation key.
	MessagePhrase, HintPhrase *Phrase
}

// Phrase is a translatable format string with its arguments.
type Phrase struct {
	Key  string   // the English format, as for [fmt.Sprintf]
	Args []string // formatted with [fmt.Sprint]
}

func newPhrase(format string, args []any) *Phrase {
	if len(args) == 0 {
		return nil
	}
	p := &Phrase{Key: format}
	for _, arg := range args {
		if text, isBytes := arg.([]byte); isBytes { // Sprint would list the numbers
			arg = string(text)
		}
		p.Args = append(p.Args, fmt.Sprint(arg))
	}
	return p
}

func (e *Error) Error() string {
	if e.Err != nil {
		return e.Message + ": " + e.Err.Error()
	}
	return e.Message
}

func (e *Error) Unwrap() error { return e.Err }

// Errorf makes an Error without a hint. The format is also the key of its translations.
func Errorf(code Code, format string, args ...any) *Error {
	return &Error{Code: code, Message: fmt.Sprintf(format, args...), MessagePhrase: newPhrase(format, args)}
}

// WithHint returns a copy of e with a hint.
func (e *Error) WithHint(format string, args ...any) *Error {
	c := *e
	c.Hint, c.HintPhrase = fmt.Sprintf(format, args...), newPhrase(format, args)
	return &c
}

// WithCause returns a copy of e with a cause.
func (e *Error) WithCause(err error) *Error {
	c := *e
	c.Err = err
	return &c
}

// CodeOf returns the code of the first *Error in err's chain, CodeInternal if there is
// none, and "" for nil.
func CodeOf(err error) Code {
	if err == nil {
		return ""
	}
	if e, ok := errors.AsType[*Error](err); ok {
		return e.Code
	}
	return CodeInternal
}

// Temporary reports whether the same call may succeed later: the node did not answer,
// or a limit is reached.
func Temporary(err error) bool {
	code := CodeOf(err)
	return code == CodeUnreachable || code == CodeBusy
}

// ErrDisappeared is returned when the file of a message is requested after its timer has ended.
var ErrDisappeared error = Errorf(CodeNotFound, "The message has disappeared.")

// ErrDeleted is returned when the text or file of a deleted message is requested.
var ErrDeleted error = Errorf(CodeNotFound, "The message was deleted.")
