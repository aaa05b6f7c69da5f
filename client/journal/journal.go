// Package journal stores a client's outgoing messages on disk until they are final, so that they survive a
// crash and can be resubmitted to another node.
//
// A journal file has one JSON line for each message added and one for each message completed. A single
// process uses the file and holds its lock. The person's next client adopts the files of clients that have
// exited.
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
	maxFileBytes = 16 << 20 // a larger file is compacted
	maxLineBytes = 1 << 20  // a message of chat.MaxTextBytes fits, however it is escaped
)

// Journal is safe for concurrent use.
type Journal struct {
	dir, person string

	mu     sync.Mutex
	drafts []chat.Draft // in the order added
	file   *os.File     // nil until there is something to keep
	size   int64        // bytes written to file
	synced bool
}

// record is a line of the file.
type record struct {
	chat.Draft
	Done bool // tombstone: the message was removed
}

// Open returns a journal in dir for the person with the given id. It adopts the messages left there by that
// person's earlier clients.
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
			f.Close() // locked by a running client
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
	if os.Remove(f.Name()) != nil { // Windows cannot remove an open file
		f.Close()
		os.Remove(f.Name())
	}
	f.Close()
}

// read replays the records of f into j. It tolerates a truncated last line.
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
	return slices.IndexFunc(j.drafts, func(o chat.Draft) bool {
		return o.Room == d.Room && o.ClientID == d.ClientID && o.Text == d.Text
	})
}

func (j *Journal) drop(d chat.Draft) (found bool) {
	i := j.find(d)
	if i >= 0 {
		j.drafts = slices.Delete(j.drafts, i, i+1)
	}
	return i >= 0
}

// rewrite compacts the journal into a new file. It creates no file if no messages are pending.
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

// create creates and locks a new file. It retries if another client adopts and removes the file before it is
// locked.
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

// Add appends the drafts that are not in the journal yet. They then survive a process crash; call Sync to
// make them survive a system crash too.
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
		return chat.Errorf(chat.CodeBusy, "%d messages are not final yet.", len(j.drafts)).
			WithHint("You can send more messages when some of these are final; see: tertulia status")
	}
	var err error
	if j.file == nil {
		err = j.create()
	}
	if err == nil {
		err = j.write(fresh)
	}
	if err != nil {
		return chat.Errorf(chat.CodeDisk, "The message cannot be saved to this computer's disk.").WithCause(err).
			WithHint("Free some space in %s.", j.dir)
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

// Done removes the message with the room, client id and text of d. After an error the message may remain in
// the file, which is harmless because the room drops duplicates.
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

// Drafts returns the pending messages in the order they were added.
func (j *Journal) Drafts() []chat.Draft {
	j.mu.Lock()
	defer j.mu.Unlock()
	return slices.Clone(j.drafts)
}

// Close releases the file. The person's next client adopts any pending messages.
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
