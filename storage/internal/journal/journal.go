// Package journal implements the encrypted log that makes writes durable before they reach the database. It
// treats records as opaque.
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

// Name is the journal's file name in the data directory. The file exists only while a node is running or
// after it was killed.
const Name = "tertulia.recent"

// MaxBytes limits the total size of a journal's records.
const MaxBytes = 16 << 20

const (
	recordMark  = "Tert"    // lets the reader resynchronize after a corrupt record
	journalStep = 256 << 10 // bytes to preallocate, since syncing a size change is slow
)

// File is a journal of numbered records, each encrypted and prefixed with recordMark and its length. An
// append costs a fraction of a database transaction. Once the database has synced the records, new ones
// overwrite them.
//
// Each record also holds the highest record number synced before it. This distinguishes corruption from a
// write torn by a power cut.
type File struct {
	Path   string
	Key    datakey.Key
	Last   uint64 // the number of the newest record
	synced uint64 // the number of the newest synced record

	Disk      Disk  // nil until the first record
	End, size int64 // end offset of the records, and file size
}

// Disk is the open journal file. Tests replace it to simulate power cuts.
type Disk interface {
	io.WriterAt
	io.Closer
	Sync() error
}

// dataFile is a file whose timestamps need not be synced.
type dataFile struct{ *os.File }

var errJournalFull = errors.New("storage: the journal is full")

var buffers = sync.Pool{New: func() any { return new([2]ordering.Encoder) }}

// Read calls decode for each record after number j.Last, up to the first gap, and advances j.Last. A missing
// record that had been synced is an error.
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
		d.Check(synced <= j.Last)
		if number == j.Last+1 {
			decode(&d)
			j.Last = number
		}
		if d.Err != nil {
			return chat.Errorf(chat.CodeDisk,
				"%s is damaged. It contains the last messages from before a crash.", j.Path).
				WithHint(
					"Move the file elsewhere and try again. Messages that other members received will be " +
						"downloaded from them.")
		}
	}
	return nil
}

// Append writes count records, which then survive a process crash. If synced is set, they and all earlier
// records also survive a power cut. After an error the records may or may not be in the file, and Rewind must
// be called before the next Append.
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

// Create creates or truncates the file, unless it is already open. It syncs, so records from an earlier start
// cannot reappear after a power cut.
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

// Rewind makes new records overwrite the existing ones, which the database must have synced.
func (j *File) Rewind() { j.End, j.synced = 0, j.Last }

// Remove deletes the file, and with it the message texts it contains. The database must have synced all
// records.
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
	j.Disk = nil
	j.End = 0
	j.size = 0
}
