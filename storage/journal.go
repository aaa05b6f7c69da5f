package storage

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"

	"tertulia/ordering"
	"tertulia/storage/datakey"
)

// journalFile is the file in the data directory that has the journal. It is there while a node
// runs, and after one was killed.
const journalFile = "tertulia.recent"

const (
	maxJournalBytes = 16 << 20
	journalStep     = 256 << 10 // bytes by which the file grows; a sync that changes its size is slow
)

// journal is a file of numbered records, each sealed and preceded by its length. It makes a write durable
// for a fraction of what a transaction costs. New records overwrite those that the database has synced.
type journal struct {
	path string
	key  datakey.Key
	last uint64 // the number of the newest record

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

// read returns the records after the number j.last, and counts them. They end where a write was cut, or
// where older ones are left.
func (j *journal) read() ([]*record, error) {
	b, err := os.ReadFile(j.path)
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("storage: read the journal: %w", err)
	}
	var records []*record
	for file := (ordering.Decoder{B: b}); ; {
		plain, cut := j.key.Open(file.Bytes(maxJournalBytes))
		d := ordering.Decoder{B: plain}
		number := d.U64()
		if cut != nil || number > j.last+1 {
			return records, nil //nolint:nilerr // nobody was promised what follows
		}
		if number <= j.last {
			continue
		}
		records, j.last = append(records, decodeRecord(&d)), number
		if err := d.End(); err != nil {
			return nil, damaged(j.path, err)
		}
	}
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
		r.encode(plain)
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
	if synced {
		return j.file.Sync()
	}
	return nil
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
func (j *journal) rewind() { j.end = 0 }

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
