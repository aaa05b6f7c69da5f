package storage

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage/datakey"
)

// journalFile is the file in the data directory that has the journal. It is there while a node
// runs, and after one was killed.
const journalFile = "tertulia.recent"

const (
	recordMark      = "Tert" // by which records are found behind a broken one
	maxJournalBytes = 16 << 20
	journalStep     = 256 << 10 // bytes by which the file grows; a sync that changes its size is slow
)

// journal is a file of numbered records, each sealed and preceded by recordMark and its length. It makes a
// write durable for a fraction of what a transaction costs. New records overwrite those that the database has
// synced. Each record also says up to which number all were synced before it. That tells damage from a write
// that a power cut has ended.
type journal struct {
	path   string
	key    datakey.Key
	last   uint64 // the number of the newest record
	synced uint64 // and of the newest that survives a power cut

	file      journalDisk // nil until the first record
	end, size int64       // of the records, and of the file
}

// journalDisk is the open file. Tests have one that loses its power.
type journalDisk interface {
	io.WriterAt
	io.Closer
	Sync() error
}

// dataFile is a file whose times need not be synced.
type dataFile struct{ *os.File }

var errJournalFull = errors.New("storage: the journal is full")

var buffers = sync.Pool{New: func() any { return new([2]ordering.Encoder) }}

// read returns the records after the number j.last, and counts them. They end where one is missing.
func (j *journal) read() ([]*record, error) {
	b, err := os.ReadFile(j.path)
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("storage: read the journal: %w", err)
	}
	var records []*record
	for more := true; more; {
		_, b, more = bytes.Cut(b, []byte(recordMark))
		plain, err := j.key.Open((&ordering.Decoder{B: b}).Bytes(maxJournalBytes))
		if err != nil {
			continue
		}
		d := ordering.Decoder{B: plain}
		number, synced := d.U64(), d.U64()
		if d.Check(synced <= j.last); number == j.last+1 {
			records, j.last = append(records, decodeRecord(&d)), number
		}
		if d.Err != nil {
			return nil, chat.Errorf(chat.CodeDisk, "%s is damaged. It has the messages of the last moments before a crash.", j.path).
				WithHint("Move the file away and try again. Messages that another member has come back from there.")
		}
	}
	return records, nil
}

// append adds records. They survive the process; if synced they survive a power cut, and so do all before
// them. After an error they may be in the file or not, and nothing may be added before rewind.
func (j *journal) append(records []*record, synced bool) error {
	b := buffers.Get().(*[2]ordering.Encoder)
	defer buffers.Put(b)
	plain, sealed := &b[0], &b[1]
	sealed.B = sealed.B[:0]
	for _, r := range records {
		j.last++
		plain.B = plain.B[:0]
		plain.U64(j.last)
		plain.U64(j.synced)
		r.encode(plain)
		sealed.Raw([]byte(recordMark))
		sealed.U32(uint32(len(plain.B) + datakey.Overhead))
		sealed.B = j.key.AppendSealed(sealed.B, plain.B)
	}
	end := j.end + int64(len(sealed.B))
	if end > maxJournalBytes {
		return errJournalFull
	}
	if err := j.create(); err != nil {
		return err
	}
	if end > j.size {
		sealed.B = append(sealed.B, make([]byte, journalStep)...)
	}
	if _, err := j.file.WriteAt(sealed.B, j.end); err != nil {
		return err
	}
	j.end, j.size = end, max(j.size, j.end+int64(len(sealed.B)))
	if !synced {
		return nil
	}
	err := j.file.Sync()
	if err == nil {
		j.synced = j.last
	}
	return err
}

// create makes an empty file unless one is open. No record of an earlier start is in it after a power cut.
func (j *journal) create() error {
	if j.file != nil {
		return nil
	}
	f, err := os.OpenFile(j.path, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	if err := errors.Join(f.Sync(), syncDir(filepath.Dir(j.path))); err != nil {
		return errors.Join(err, f.Close())
	}
	j.file = dataFile{f}
	return nil
}

// rewind frees the place of all records. The database must have synced them.
func (j *journal) rewind() { j.end, j.synced = 0, j.last }

// remove deletes the file, with the texts in it. The database must have synced all records.
func (j *journal) remove() error {
	j.close()
	if err := os.Remove(j.path); err != nil && !errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("storage: remove the journal: %w", err)
	}
	return nil
}

func (j *journal) close() {
	if j.file != nil {
		j.file.Close()
	}
	j.file, j.end, j.size = nil, 0, 0
}
