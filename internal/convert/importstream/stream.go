package importstream

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"

	"tertulia/chat"
)

// A stream consists of the magic line, the records and the end line. Each record is a JSON object of package
// archive on one line. An attachment follows its record in chunks, each a line "+N" and then N bytes, ending
// with an empty chunk. Version 0.2.0 rejects the magic line, because it is not JSON.
const (
	magic     = "tertulia feed 1\n"
	end       = "end\n"
	partBytes = 64 << 10
)

// refusal is the error message with which version 0.2.0 rejects a stream.
const refusal = "This is not the history of a room."

var errOldNode = chat.Errorf(chat.CodeInvalid, "The node is too old to import this.").WithHint("Update Tertulia there, and start it again.")

// send pipes the stream that write produces into n.Import.
func send(ctx context.Context, n Node, name string, write func(*writer) error) (room chat.Room, added uint64, err error) {
	r, pipe := io.Pipe()
	written := make(chan error, 1)
	go func() {
		w := &writer{out: bufio.NewWriterSize(pipe, partBytes), part: make([]byte, partBytes)}
		_, _ = w.out.WriteString(magic)
		err := write(w)
		if err == nil {
			_, _ = w.out.WriteString(end)
			err = w.out.Flush()
		}
		pipe.CloseWithError(err)
		written <- err
	}()
	room, added, err = n.Import(ctx, name, r)
	r.Close()
	if own := <-written; own != nil && !errors.Is(own, io.ErrClosedPipe) {
		return chat.Room{}, 0, own
	}
	if told, ok := errors.AsType[*chat.Error](err); ok && told.Message == refusal {
		err = errOldNode
	}
	return room, added, err
}

// writer writes the records of a stream. Errors of out are sticky, so not every write needs to be checked.
type writer struct {
	out  *bufio.Writer
	part []byte
}

// add writes a record, and its file unless open is nil.
func (w *writer) add(object []byte, open func() (io.ReadCloser, error)) error {
	_, _ = w.out.Write(object)
	if err := w.out.WriteByte('\n'); err != nil || open == nil {
		return err
	}
	file, err := open()
	if err != nil {
		return err
	}
	defer file.Close()
	for {
		n, err := file.Read(w.part)
		if n > 0 {
			fmt.Fprintf(w.out, "+%d\n", n)
			if _, err := w.out.Write(w.part[:n]); err != nil {
				return err
			}
		}
		if errors.Is(err, io.EOF) {
			_, err = w.out.WriteString("+0\n")
			return err
		}
		if err != nil {
			return err
		}
	}
}
