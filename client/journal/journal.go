// Package journal keeps a client's messages on its disk until they are final, so that they
// can be handed to another node, and survive the client.
//
// A journal is a file with a line of JSON for each message and for each end of one. Only
// one process uses it, and holds its lock. The next client of the same person takes over
// what others have left.
package journal

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/storage/filelock"
)

// Limits of a journal.
const (
	MaxDrafts    = 10_000   // messages that are not final
	maxFileBytes = 16 << 20 // more are written anew, without what is final
	maxLineBytes = 1 << 20  // a message of chat.MaxTextBytes fits, however it is escaped
)

// Journal is safe for concurrent use.
type Journal struct {
	dir, person string

	mu     sync.Mutex
	drafts []chat.Draft // in the order in which they came
	file   *os.File     // nil until there is something to keep
	size   int64        // bytes written to file
	synced bool
}

// record is a line of the file.
type record struct {
	chat.Draft
	Done bool // the message needs no keeping any more
}

// Open returns a journal in dir for the person with an id, with the messages that earlier
// clients of that person have left there.
func Open(dir, person string) (*Journal, error) {
	j := &Journal{dir: dir, person: person}
	paths, err := filepath.Glob(filepath.Join(dir, person+".*.unsent"))
	if err != nil {
		return nil, fmt.Errorf("journal: %w", err)
	}
	slices.Sort(paths) // the oldest first
	var left []*os.File
	defer func() {
		for _, f := range left {
			f.Close()
		}
	}()
	for _, path := range paths {
		f, err := os.OpenFile(path, os.O_RDWR, 0)
		if err != nil {
			return nil, fmt.Errorf("journal: %w", err)
		}
		if filelock.Lock(f) != nil {
			f.Close() // its client runs
			continue
		}
		left = append(left, f)
		if err := j.read(f); err != nil {
			return nil, fmt.Errorf("journal: read %s: %w", path, err)
		}
	}
	if err := j.rewrite(); err != nil {
		return nil, err
	}
	for _, f := range left {
		remove(f)
	}
	return j, nil
}

// remove deletes an open file whose lock this process has.
func remove(f *os.File) {
	if os.Remove(f.Name()) != nil { // Windows removes only what is closed
		f.Close()
		os.Remove(f.Name())
	}
	f.Close()
}

// read takes what a file has. Its last line may be cut short.
func (j *Journal) read(f *os.File) error {
	lines := bufio.NewScanner(f)
	lines.Buffer(nil, maxLineBytes)
	for lines.Scan() {
		var r record
		switch {
		case json.Unmarshal(lines.Bytes(), &r) != nil:
		case r.Done:
			j.drop(r.Draft)
		case j.find(r.Draft) < 0:
			j.drafts = append(j.drafts, r.Draft)
		}
	}
	return lines.Err()
}

func (j *Journal) find(d chat.Draft) int {
	return slices.IndexFunc(j.drafts, func(o chat.Draft) bool { return o.Room == d.Room && o.ClientID == d.ClientID && o.Text == d.Text })
}

func (j *Journal) drop(d chat.Draft) (found bool) {
	i := j.find(d)
	if i >= 0 {
		j.drafts = slices.Delete(j.drafts, i, i+1)
	}
	return i >= 0
}

// rewrite begins a new file, with the messages that are kept. Without any there is none.
func (j *Journal) rewrite() error {
	old := j.file
	j.file, j.size = nil, 0
	if len(j.drafts) > 0 {
		records := make([]record, len(j.drafts))
		for i, d := range j.drafts {
			records[i].Draft = d
		}
		if err := errors.Join(j.create(), j.write(records), j.sync()); err != nil {
			return err
		}
	}
	if old != nil {
		remove(old)
	}
	return nil
}

// create makes the file and takes its lock. Another client may take over a file, and
// remove it, before it is locked.
func (j *Journal) create() error {
	if err := os.MkdirAll(j.dir, 0o700); err != nil {
		return err
	}
	for {
		name := filepath.Join(j.dir, fmt.Sprintf("%s.%d.unsent", j.person, time.Now().UnixNano()))
		f, err := os.OpenFile(name, os.O_RDWR|os.O_CREATE|os.O_EXCL, 0o600)
		if errors.Is(err, fs.ErrExist) {
			continue
		}
		if err != nil {
			return err
		}
		if filelock.Lock(f) == nil {
			if _, err := os.Stat(name); err == nil {
				j.file = f
				return nil
			}
		}
		f.Close()
	}
}

func (j *Journal) write(records []record) error {
	var text bytes.Buffer
	lines := json.NewEncoder(&text)
	for _, r := range records {
		if err := lines.Encode(r); err != nil {
			return err
		}
	}
	n, err := j.file.WriteAt(text.Bytes(), j.size)
	if err == nil {
		j.size += int64(n)
	}
	j.synced = false
	return err
}

func (j *Journal) sync() error {
	if j.file == nil || j.synced {
		return nil
	}
	err := j.file.Sync()
	j.synced = err == nil
	return err
}

// Add keeps messages that it does not have yet. Then they survive the process; Sync makes
// them survive the system, too.
func (j *Journal) Add(drafts ...chat.Draft) error {
	j.mu.Lock()
	defer j.mu.Unlock()
	var fresh []record
	for _, d := range drafts {
		if j.find(d) < 0 {
			fresh = append(fresh, record{Draft: d})
		}
	}
	if len(fresh) == 0 {
		return nil
	}
	if len(j.drafts)+len(fresh) > MaxDrafts {
		return chat.Errorf(chat.CodeBusy, "%d messages are not final yet.", len(j.drafts)).WithHint("More can be sent when some are; see: tertulia status")
	}
	var err error
	if j.file == nil {
		err = j.create()
	}
	if err == nil {
		err = j.write(fresh)
	}
	if err != nil {
		return chat.Errorf(chat.CodeDisk, "The message cannot be kept on this computer's disk.").WithCause(err).WithHint("Free some space in %s.", j.dir)
	}
	for _, r := range fresh {
		j.drafts = append(j.drafts, r.Draft)
	}
	return nil
}

// Sync returns when the messages would survive a power cut.
func (j *Journal) Sync() error {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.sync()
}

// Done forgets the message with the room, the client id and the text of d. After an error
// the file has it still, which is harmless: a message that is handed in twice is said once.
func (j *Journal) Done(d chat.Draft) error {
	j.mu.Lock()
	defer j.mu.Unlock()
	switch {
	case !j.drop(d):
		return nil
	case len(j.drafts) == 0:
		j.size = 0
		return j.file.Truncate(0)
	case j.size > maxFileBytes:
		return j.rewrite()
	}
	return j.write([]record{{Draft: d, Done: true}})
}

// Drafts returns the messages that are kept, in the order in which they came.
func (j *Journal) Drafts() []chat.Draft {
	j.mu.Lock()
	defer j.mu.Unlock()
	return slices.Clone(j.drafts)
}

// Close releases the file. The next client of the person takes over what it has.
func (j *Journal) Close() error {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.file == nil {
		return nil
	}
	if len(j.drafts) == 0 {
		remove(j.file)
		return nil
	}
	return j.file.Close()
}
