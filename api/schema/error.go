package schema

import (
	"context"
	"errors"
	"strings"

	"connectrpc.com/connect"

	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// Error converts err to a Connect error whose detail holds the code, message and hint. It does not reveal the
// cause of a chat.Error, or the text of an internal error.
func Error(err error) error {
	if err == nil {
		return nil
	}
	if _, ok := errors.AsType[*chat.Error](err); !ok {
		if errors.Is(err, context.Canceled) {
			return connect.NewError(connect.CodeCanceled, err)
		}
		if errors.Is(err, context.DeadlineExceeded) {
			return connect.NewError(connect.CodeDeadlineExceeded, err)
		}
	}
	told := Detail(err)
	sent := connect.NewError(connectCode(chat.Code(told.GetCode())), errors.New(told.GetMessage()))
	detail, err := connect.NewErrorDetail(told)
	if err == nil {
		sent.AddDetail(detail)
	}
	return sent
}

// Detail returns the part of err that clients may see.
func Detail(err error) *pb.Error {
	told, ok := errors.AsType[*chat.Error](err)
	if !ok {
		told = chat.Errorf(chat.CodeInternal, "The node had an internal error.").WithHint(
			"See the node's log for details.")
	}
	return &pb.Error{
		Code:          string(told.Code),
		Message:       told.Message,
		Hint:          told.Hint,
		MessagePhrase: phrase(told.MessagePhrase),
		HintPhrase:    phrase(told.HintPhrase),
	}
}

func phrase(p *chat.Phrase) *pb.Phrase {
	if p == nil {
		return nil
	}
	told := &pb.Phrase{Key: p.Key}
	for _, arg := range p.Args {
		told.Arguments = append(told.Arguments, strings.ToValidUTF8(arg, "\uFFFD")) // protobuf requires valid UTF-8
	}
	return told
}

func chatPhrase(told *pb.Phrase) *chat.Phrase {
	if told == nil {
		return nil
	}
	return &chat.Phrase{Key: told.GetKey(), Args: told.GetArguments()}
}

// ChatDetail is the inverse of Detail.
func ChatDetail(told *pb.Error) error {
	return &chat.Error{
		Code:          chat.Code(told.GetCode()),
		Message:       told.GetMessage(),
		Hint:          told.GetHint(),
		MessagePhrase: chatPhrase(told.GetMessagePhrase()),
		HintPhrase:    chatPhrase(told.GetHintPhrase()),
	}
}

// ChatError is the inverse of Error. It returns the chat.Error in err's detail or, failing that, in err's
// chain. A failed authentication gets CodeForbidden. Any other error is taken for a transport failure and
// gets CodeUnreachable.
func ChatError(err error) error {
	if err == nil {
		return nil
	}
	if sent, ok := errors.AsType[*connect.Error](err); ok {
		for _, detail := range sent.Details() {
			value, err := detail.Value()
			if err != nil {
				continue
			}
			if told, ok := value.(*pb.Error); ok {
				return ChatDetail(told)
			}
		}
	}
	if told, ok := errors.AsType[*chat.Error](err); ok {
		return told
	}
	if connect.CodeOf(err) == connect.CodeUnauthenticated {
		return &chat.Error{
			Code:    chat.CodeForbidden,
			Message: "The node requires a valid API token.",
			Hint:    "Use the token from the node's --api-token-file.",
			Err:     err,
		}
	}
	return &chat.Error{
		Code:    chat.CodeUnreachable,
		Message: "The node is not responding.",
		Hint:    "Check that the node is still running: tertulia status",
		Err:     err,
	}
}

func connectCode(code chat.Code) connect.Code {
	switch code {
	case chat.CodeInvalid:
		return connect.CodeInvalidArgument
	case chat.CodeNotFound:
		return connect.CodeNotFound
	case chat.CodeAmbiguous, chat.CodeExpired:
		return connect.CodeFailedPrecondition
	case chat.CodeConflict:
		return connect.CodeAlreadyExists
	case chat.CodeForbidden:
		return connect.CodePermissionDenied
	case chat.CodeUnreachable:
		return connect.CodeUnavailable
	case chat.CodeDisk:
		return connect.CodeAborted
	case chat.CodeBusy:
		return connect.CodeResourceExhausted
	case chat.CodeLater:
		return connect.CodeUnimplemented
	case chat.CodeInternal:
		return connect.CodeInternal
	}
	return connect.CodeUnknown
}
