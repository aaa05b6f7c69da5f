package api

import (
	"cmp"
	"errors"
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
// which are in the field that part points to.
func receiveFile[Req, Resp any](
	s *service,
	stream *connect.ClientStream[Req],
	part func(*Req) *[]byte,
	use func(*Req, io.Reader) (*Resp, error),
) (*connect.Response[Resp], error) {
	release, err := s.open()
	if err != nil {
		return nil, err
	}
	defer release()
	if !stream.Receive() {
		return nil, cmp.Or[error](stream.Err(), chat.Errorf(chat.CodeInvalid, "The request contains no file."))
	}
	first := stream.Msg()
	file := &upload[Req]{conn: stream.Conn(), part: part, rest: *part(first)}
	resp, err := use(first, file)
	return connect.NewResponse(resp), err
}

// upload reads the file that a client sends in parts.
type upload[T any] struct {
	conn    connect.StreamingHandlerConn
	part    func(*T) *[]byte
	request T      // reused for every chunk; see schema.PartCodec
	rest    []byte // unread bytes of the current chunk
	err     error  // why the stream has ended
}

func (u *upload[T]) Read(b []byte) (int, error) {
	for len(u.rest) == 0 {
		if errors.Is(u.err, io.EOF) {
			return 0, io.EOF
		}
		if u.err != nil {
			return 0, u.err
		}
		part := u.part(&u.request)
		*part = (*part)[:0] // Connect does not decode an empty message
		u.err = u.conn.Receive(&u.request)
		if u.err == nil {
			u.rest = *part
		}
	}
	n := copy(b, u.rest)
	u.rest = u.rest[n:]
	return n, nil
}
