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
	magic      = "tertulia feed 1\n"
	endLine    = "end\n"
	chunkBytes = 64 << 10
)

// oldNodeMessage is the error message with which version 0.2.0 rejects a stream.
const oldNodeMessage = "This is not the history of a room."

var errOldNode = chat.Errorf(chat.CodeInvalid, "The node's version is too old to import this file.").
	WithHint("Update Tertulia on the computer that stores the conversations, and restart it.")

// send pipes the stream that write produces into n.Import. If both fail, it returns the error of write, which is
// the cause.
func send(ctx context.Context, n Node, name string, write func(*writer) error) (chat.Room, uint64, error) {
	pipeReader, pipeWriter := io.Pipe()
	written := make(chan error, 1)
	go func() {
		err := writeStream(pipeWriter, write)
		pipeWriter.CloseWithError(err)
		written <- err
	}()
	room, added, err := n.Import(ctx, name, pipeReader)
	pipeReader.Close() // unblocks the goroutine if the node has stopped reading
	if writeErr := <-written; writeErr != nil && !errors.Is(writeErr, io.ErrClosedPipe) {
		return chat.Room{}, 0, writeErr
	}
	if nodeErr, ok := errors.AsType[*chat.Error](err); ok && nodeErr.Message == oldNodeMessage {
		err = errOldNode
	}
	return room, added, err
}

// writeStream writes the magic line, the records that write adds, and the end line.
func writeStream(out io.Writer, write func(*writer) error) error {
	w := &writer{
		out:   bufio.NewWriterSize(out, chunkBytes),
		chunk: make([]byte, chunkBytes),
	}
	_, _ = w.out.WriteString(magic)
	if err := write(w); err != nil {
		return err
	}
	_, _ = w.out.WriteString(endLine)
	return w.out.Flush()
}

// writer writes the records of a stream. Errors of out are sticky, so not every write needs to be checked.
type writer struct {
	out   *bufio.Writer
	chunk []byte // reused buffer for attachments
}

// add writes a record, and its file unless open is nil.
func (w *writer) add(object []byte, open func() (io.ReadCloser, error)) error {
	_, _ = w.out.Write(object)
	if err := w.out.WriteByte('\n'); err != nil {
		return err
	}
	if open == nil {
		return nil
	}
	file, err := open()
	if err != nil {
		return err
	}
	defer file.Close()
	return w.writeChunks(file)
}

// writeChunks writes the content of file as chunks, followed by the empty chunk.
func (w *writer) writeChunks(file io.Reader) error {
	for {
		n, err := file.Read(w.chunk)
		if n > 0 {
			fmt.Fprintf(w.out, "+%d\n", n)
			if _, err := w.out.Write(w.chunk[:n]); err != nil {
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
