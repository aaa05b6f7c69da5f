package chat

import (
	"errors"
	"fmt"
)

// Code is a class of errors. It travels with the error to clients.
type Code string

// The codes. Every error that people read has exactly one.
const (
	CodeInvalid     Code = "invalid"     // the input cannot be used
	CodeNotFound    Code = "not_found"   // no such room, message or member
	CodeAmbiguous   Code = "ambiguous"   // a name means several rooms or members
	CodeConflict    Code = "conflict"    // the client id was used for another text
	CodeExpired     Code = "expired"     // the invite has expired or was revoked
	CodeForbidden   Code = "forbidden"   // not a member, or removed
	CodeUnreachable Code = "unreachable" // no member answers, or no node runs here
	CodeDisk        Code = "disk"        // the disk does not take writes
	CodeBusy        Code = "busy"        // a limit is reached; try again later
	CodeLater       Code = "later"       // a later version will do it
	CodeInternal    Code = "internal"    // a mistake in this program
)

// Error is an error for people: it says what happened and what to do.
type Error struct {
	Code    Code
	Message string // one sentence
	Hint    string // what to do, or ""
	Err     error  // the cause, for the log; may be nil

	// What Message and Hint were made from, so that they can be translated. A text without
	// arguments has no phrase: it is its own key.
	MessagePhrase, HintPhrase *Phrase
}

// Phrase is a text before its arguments are filled in.
type Phrase struct {
	Key  string   // the English format, as for [fmt.Sprintf]
	Args []string // each as [fmt.Sprint] writes it
}

func newPhrase(format string, args []any) *Phrase {
	if len(args) == 0 {
		return nil
	}
	p := &Phrase{Key: format}
	for _, arg := range args {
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

// ErrDeleted is the error of asking for the text or the file of a deleted message.
var ErrDeleted error = Errorf(CodeNotFound, "The message was deleted.")
