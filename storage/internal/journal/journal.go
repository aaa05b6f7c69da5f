// Package journal owns the file that makes a write durable before the database has it. It does not know what a record says.
package journal

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"

	"tertulia/chat"
	"tertulia/internal/file/bounded"
	"tertulia/ordering"
	"tertulia/storage/datakey"
	"tertulia/storage/internal/datadir"
)

// Name is the file in the data directory that has the journal. It is there while a node
// runs, and after one was killed.
const Name = "tertulia.recent"

// MaxBytes is the most that the records of a journal take.
const MaxBytes = 16 << 20

const (
	recordMark  = "Tert"    // by which records are found behind a broken one
	journalStep = 256 << 10 // bytes by which the file grows; a sync that changes its size is slow
)

// File is a file of numbered records, each sealed and preceded by recordMark and its length. It makes a
// write durable for a fraction of what a transaction costs. New records overwrite those that the database has
// synced. Each record also says up to which number all were synced before it. That tells damage from a write
// that a power cut has ended.
type File struct {
	Path   string
	Key    datakey.Key
	Last   uint64 // the number of the newest record
	synced uint64 // and of the newest that survives a power cut

	Disk      Disk  // nil until the first record
	End, size int64 // of the records, and of the file
}

// Disk is the open file. Tests have one that loses its power.
type Disk interface {
	io.WriterAt
	io.Closer
	Sync() error
}

// dataFile is a file whose times need not be synced.
type dataFile struct{ *os.File }

var errJournalFull = errors.New("storage: the journal is full")

var buffers = sync.Pool{New: func() any { return new([2]ordering.Encoder) }}

// Read has the records after the number j.Last decoded, and counts them. They end where one is missing.
func (j *File) Read(decode func(*ordering.Decoder)) error {
	b, err := bounded.ReadFile(j.Path, 2*MaxBytes) // the file grows in steps, so it can be larger than its records
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("storage: read the journal: %w", err)
	}
	for more := true; more; {
		_, b, more = bytes.Cut(b, []byte(recordMark))
		plain, err := j.Key.Open((&ordering.Decoder{B: b}).Bytes(MaxBytes))
		if err != nil {
			continue
		}
		d := ordering.Decoder{B: plain}
		number, synced := d.U64(), d.U64()
		if d.Check(synced <= j.Last); number == j.Last+1 {
			decode(&d)
			j.Last = number
		}
		if d.Err != nil {
			return chat.Errorf(chat.CodeDisk, "%s is damaged. It has the messages of the last moments before a crash.", j.Path).
				WithHint("Move the file away and try again. Messages that another member has come back from there.")
		}
	}
	return nil
}

// Append adds count records. They survive the process; if synced they survive a power cut, and so do all before
// them. After an error they may be in the file or not, and nothing may be added before Rewind.
func (j *File) Append(count int, encode func(i int, e *ordering.Encoder), synced bool) error {
	b := buffers.Get().(*[2]ordering.Encoder)
	defer buffers.Put(b)
	plain, sealed := &b[0], &b[1]
	sealed.B = sealed.B[:0]
	for i := range count {
		j.Last++
		plain.B = plain.B[:0]
		plain.U64(j.Last)
		plain.U64(j.synced)
		encode(i, plain)
		sealed.Raw([]byte(recordMark))
		sealed.U32(uint32(len(plain.B) + datakey.Overhead))
		sealed.B = j.Key.AppendSealed(sealed.B, plain.B)
	}
	end := j.End + int64(len(sealed.B))
	if end > MaxBytes {
		return errJournalFull
	}
	if err := j.Create(); err != nil {
		return err
	}
	if end > j.size {
		sealed.B = append(sealed.B, make([]byte, journalStep)...)
	}
	if _, err := j.Disk.WriteAt(sealed.B, j.End); err != nil {
		return err
	}
	j.End, j.size = end, max(j.size, j.End+int64(len(sealed.B)))
	if !synced {
		return nil
	}
	err := j.Disk.Sync()
	if err == nil {
		j.synced = j.Last
	}
	return err
}

// Create makes an empty file unless one is open. No record of an earlier start is in it after a power cut.
func (j *File) Create() error {
	if j.Disk != nil {
		return nil
	}
	f, err := os.OpenFile(j.Path, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	if err := errors.Join(f.Sync(), datadir.SyncDir(filepath.Dir(j.Path))); err != nil {
		return errors.Join(err, f.Close())
	}
	j.Disk = dataFile{f}
	return nil
}

// Rewind frees the place of all records. The database must have synced them.
func (j *File) Rewind() { j.End, j.synced = 0, j.Last }

// Remove deletes the file, with the texts in it. The database must have synced all records.
func (j *File) Remove() error {
	j.Close()
	if err := os.Remove(j.Path); err != nil && !errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("storage: remove the journal: %w", err)
	}
	return nil
}

// Close closes the file, and leaves it on the disk.
func (j *File) Close() {
	if j.Disk != nil {
		j.Disk.Close()
	}
	j.Disk, j.End, j.size = nil, 0, 0
}
