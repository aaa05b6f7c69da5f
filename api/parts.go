package api

import (
	"cmp"
	"io"

	"connectrpc.com/connect"

	"tertulia/chat"
)

// download is an io.Writer that sends each write to the client as one chunk.
type download func(part []byte) error

func (send download) Write(p []byte) (int, error) {
	if err := send(p); err != nil {
		return 0, err
	}
	return len(p), nil
}

// receiveFile handles a streamed upload. It calls use with the first request and a reader over the chunks,
// which part extracts from each request.
func receiveFile[Req, Resp any](s *service, stream *connect.ClientStream[Req], part func(*Req) []byte, use func(*Req, io.Reader) (*Resp, error)) (*connect.Response[Resp], error) {
	release, err := s.open()
	if err != nil {
		return nil, err
	}
	defer release()
	if !stream.Receive() {
		return nil, cmp.Or[error](stream.Err(), chat.Errorf(chat.CodeInvalid, "The call has no file."))
	}
	resp, err := use(stream.Msg(), &upload[Req]{stream, part, part(stream.Msg())})
	return connect.NewResponse(resp), err
}

// upload reads the file that a client sends in parts.
type upload[T any] struct {
	stream *connect.ClientStream[T]
	part   func(*T) []byte
	rest   []byte // unread bytes of the current chunk
}

func (u *upload[T]) Read(b []byte) (int, error) {
	for len(u.rest) == 0 {
		if !u.stream.Receive() {
			if err := u.stream.Err(); err != nil {
				return 0, err
			}
			return 0, io.EOF
		}
		u.rest = u.part(u.stream.Msg())
	}
	n := copy(b, u.rest)
	u.rest = u.rest[n:]
	return n, nil
}
