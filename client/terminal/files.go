package terminal

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/chat/picture"
	"tertulia/client"
	"tertulia/internal/file/savefile"
	"tertulia/internal/file/userfile"
	"tertulia/internal/remote/sendretry"
)

// fileLine is the JSON event that reports the download progress of a message's file.
type fileLine struct {
	Event  string `json:"event"` // always "file"
	ID     string `json:"id"`    // of the message
	State  string `json:"state"` // a chat.FileState
	Done   int64  `json:"done"`
	Size   int64  `json:"size"`
	Path   string `json:"path,omitempty"`   // set in state "here"
	Reason string `json:"reason,omitempty"` // a chat.FileFailure in state "failed"; "no-source" if "loading" stalls
}

// transfers moves files between this computer and the node.
type transfers struct {
	*loop
	node     *client.Client
	print    *Printer
	silence  time.Duration // how long a started transfer may stay idle
	watching bool          // watchUploads is running, or is disabled
}

// send uploads a local file and sends it with d. The returned function prints the result and calls done.
func (t *transfers) send(in input, d chat.Draft, done func(input, chat.Draft, chat.Sent)) (show func(), err error) {
	if in.argument == "" {
		return nil, chat.Errorf(chat.CodeInvalid, "%s needs the path of the file to send.", in.command)
	}
	path := in.path(in.argument)
	file, err := os.Open(path)
	if err != nil {
		return nil, unreadable(path, err)
	}
	defer file.Close()
	if err := userfile.MaySendFrom(path, file); err != nil {
		return nil, err
	}
	m := t.meter(in)
	m.upload = true
	content := bufio.NewReader(io.TeeReader(file, m))
	var uncleaned chat.Uncleaned
	o := chat.FileOptions{
		KeepMetadata: in.command == "/original",
		Voice:        in.command == "/voice",
		Uncleaned:    new(chat.Uncleaned),
	}
	head, _ := content.Peek(picture.HeadBytes) // any error recurs on Read
	// Detect formats with unremovable metadata here. That saves waiting for the upload, and older nodes do
	// not report them.
	if picture.KeepsPlace(head) && !o.KeepMetadata && !o.Voice {
		uncleaned = chat.UncleanedFormat
	}
	if uncleaned != "" && !t.print.JSON {
		return nil, notCleaned(path, uncleaned)
	}
	name, err := t.node.AddFile(t.ctx, filepath.Base(path), content, o)
	if _, ofFile := errors.AsType[*fs.PathError](err); ofFile {
		return nil, unreadable(path, err)
	}
	if err != nil {
		return nil, err
	}
	uncleaned = cmp.Or(*o.Uncleaned, uncleaned)
	if uncleaned != "" && !t.print.JSON {
		return nil, notCleaned(path, uncleaned)
	}
	d.File = name
	d.Album = in.album
	d.ClientID = cmp.Or(d.ClientID, uuid.NewString())
	outcome := sendUntilAnswered(t.ctx, t.node, d)[0]
	sent, err := outcome.Sent, outcome.Err
	unmailed := ""
	if err == nil {
		unmailed = t.awaitMailbox(d.Room, sent.ID)
	}
	return func() {
		t.print.sentFile(sent, filepath.Base(path), uncleaned, unmailed)
		t.watchUploads()
		done(in, d, sent)
	}, err
}

// notCleaned returns the error for a photo or video that was not sent because its metadata cannot be removed.
func notCleaned(path string, why chat.Uncleaned) error {
	what := "it"
	switch why {
	case chat.UncleanedFormat:
		what = "this kind of file"
	case chat.UncleanedDamaged:
		what = "a damaged file"
	case chat.UncleanedPart:
		what = "all of its parts, such as subtitles"
	}
	return chat.Errorf(chat.CodeInvalid,
		"%s was not sent: location and camera data cannot be removed from %s.", filepath.Base(path), what).
		WithHint("Use /original PATH to send the file unchanged.")
}

// path converts a path as written in the input line to a file system path.
func (in input) path(text string) string {
	if in.exact {
		return userfile.FromHome(text)
	}
	return userfile.Typed(text)
}

func unreadable(path string, err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return chat.Errorf(chat.CodeNotFound, "The file %s does not exist.", path)
	}
	return &chat.Error{Code: chat.CodeNotFound, Message: fmt.Sprintf("The file %s cannot be read.", path), Err: err}
}

// get saves a message's file, retrying for as long as the node is unreachable.
func (t *transfers) get(in input, room chat.Room) (show func(), err error) {
	begun := sync.OnceFunc(func() {
		if t.print.pane != nil {
			t.post(t.ctx, func() { t.print.status("the file will be saved as soon as it is downloaded") })
		}
	})
	if now, _ := t.node.Room(t.ctx, room.ID); now.Online > 1 { // the first piece may be on its way
		in.transfer.extendDeadline(t.silence)
	}
	sendretry.Retry(t.ctx, minPause, maxPause, func() bool {
		show, err = t.saveFile(in, room, begun)
		return chat.Temporary(err) && !errors.Is(err, client.ErrOver)
	})
	return show, err
}

// saveFile waits for a message's file and saves it, never overwriting an existing file. It calls begun once
// the arguments are validated.
func (t *transfers) saveFile(in input, room chat.Room, begun func()) (show func(), err error) {
	id, path, _ := strings.Cut(in.argument, " ")
	if id == "" {
		return nil, chat.Errorf(chat.CodeInvalid, "/get needs the number or id of the message with the file.")
	}
	info, err := t.node.Info(t.ctx, room.ID, id)
	if err != nil {
		return nil, err
	}
	f := info.Message.File
	if info.Message.Disappeared {
		return nil, chat.ErrDisappeared
	}
	if info.Message.Deleted() {
		return nil, chat.ErrDeleted
	}
	if f == nil {
		return nil, chat.Errorf(chat.CodeNotFound, "This message has no attached file.")
	}
	path = in.path(strings.TrimSpace(path))
	if path == "" {
		path = savefile.Name(f.Name)
	}
	if there, err := os.Stat(path); err == nil && there.IsDir() {
		path = filepath.Join(path, savefile.Name(f.Name))
	}
	message := cmp.Or(in.number, id)
	if err := vacant(path, message); err != nil {
		return nil, err
	}
	to, err := os.CreateTemp(filepath.Dir(path), filepath.Base(path)+".*.part")
	if err != nil {
		return nil, &chat.Error{
			Code:    chat.CodeDisk,
			Message: fmt.Sprintf("The file %s cannot be written.", path),
			Err:     err,
		}
	}
	begun()
	stop := t.followFile(room.ID, id, f.Here, t.meter(in))
	err = savefile.Write(to, func(w io.Writer) error {
		return t.node.ReadFile(t.ctx, room.ID, id, chat.TempWriter{Writer: io.MultiWriter(w, t.meter(in))})
	})
	stop()
	if err == nil {
		err = place(to.Name(), path, message)
	}
	if err != nil {
		os.Remove(to.Name())
		return nil, err
	}
	if whole, err := filepath.Abs(path); err == nil {
		path = whole
	}
	return func() { t.print.saved(id, f, path) }, nil
}

// vacant returns an error if path exists. message is the number or id given to /get, for the hint.
func vacant(path, message string) error {
	if _, err := os.Lstat(path); err == nil {
		return chat.Errorf(chat.CodeConflict, "The file %s already exists.", path).
			WithHint("Save the file under another name: /get %s NAME", message)
	}
	return nil
}

// placing serialises the renames in place, because concurrent downloads may have the same target name.
var placing sync.Mutex

// place renames a file, unless the target exists.
func place(from, to, message string) error {
	placing.Lock()
	defer placing.Unlock()
	if err := vacant(to, message); err != nil {
		return err
	}
	return os.Rename(from, to)
}

// fileSilence is how long a download may stall before that is reported.
const fileSilence = 3 * time.Second

// progressSteps divides a download into equal parts. A terminal shows a line of progress after each part.
const progressSteps = 4

// followFile monitors a download until stop is called. It prints progress in JSON mode and on a terminal, and stalls in
// every mode; completion is reported when the file is saved. It extends m's deadline while a member is sending or
// the file grows beyond here bytes.
func (t *transfers) followFile(room, id string, here int64, m *meter) (stop func()) {
	var told fileLine
	silence := time.NewTimer(fileSilence)
	look := func(silent bool) {
		info, err := t.node.Info(t.ctx, room, id)
		f := info.Message.File
		if err != nil || f == nil || f.State == chat.FileHere {
			return
		}
		line := fileLine{"file", id, string(f.State), f.Here, f.Size, "", string(f.Failure)}
		advanced := here < f.Here && f.Here < f.Size
		showsProgress := t.print.pane != nil && advanced
		if showsProgress && f.Here*progressSteps/f.Size > here*progressSteps/f.Size {
			t.post(t.ctx, func() { t.print.progress(f) })
		}
		if f.Here > here || f.Arriving {
			here = max(here, f.Here)
			m.extendDeadline(m.silence)
		}
		switch {
		case line != told:
			told = line
			silence.Reset(fileSilence)
			if t.print.JSON {
				t.post(t.ctx, func() { t.print.json(line) })
			}
		case silent && f.Arriving:
			silence.Reset(fileSilence)
		case silent:
			t.post(t.ctx, func() { t.print.stalled(line, f) })
		}
	}
	// Restart the fetch, so that an earlier failure is not reported. ReadFile returns any error that this
	// call could.
	_ = t.node.FetchFile(t.ctx, room, id)
	ctx, cancel := context.WithCancel(t.ctx)
	var following sync.WaitGroup
	following.Go(func() {
		for changes := t.node.Changes(ctx); ; {
			select {
			case <-silence.C:
				look(true)
			case changed, open := <-changes:
				if !open || changed.All || changed.Rooms[room] == chat.BeforeAll {
					look(false)
				}
				if !open {
					return
				}
			}
		}
	})
	return func() {
		cancel()
		following.Wait()
	}
}

// cancelFile ends the fetch of a file. A /get that waits for it fails.
func (t *transfers) cancelFile(id string, room chat.Room) (show func(), err error) {
	if id == "" {
		return nil, chat.Errorf(chat.CodeInvalid, "/cancel needs the number or id of the message with the file.")
	}
	return func() {
		if !t.print.JSON {
			t.print.status("the download has been cancelled")
		}
	}, t.node.CancelFile(t.ctx, room.ID, id)
}

func (p *Printer) sentFile(s chat.Sent, name string, uncleaned chat.Uncleaned, unmailed string) {
	switch {
	case p.JSON:
		line := jsonline.SentOf(s)
		line.Uncleaned, line.Unmailed = uncleaned, unmailed
		p.json(line)
	case unmailed == mailboxFull:
		p.status(name + " was not stored because the mailbox is full. Stay online until the others have the file.")
	case unmailed == mailboxPending:
		p.status(name + " has not reached the mailbox yet. Stay online until the upload is complete.")
	}
}

func (p *Printer) progress(f *chat.File) {
	p.status(fmt.Sprintf("%s: %s of %s", f.Name, chat.SizeText(f.Here), chat.SizeText(f.Size)))
}

func (p *Printer) stalled(line fileLine, f *chat.File) {
	if p.JSON {
		line.Reason = "no-source"
		p.json(line)
		return
	}
	p.status("the download of " + f.Name + " has stalled: waiting for a member who has the file")
}

func (p *Printer) saved(id string, f *chat.File, path string) {
	if p.JSON {
		p.json(fileLine{"file", id, string(chat.FileHere), f.Size, f.Size, path, ""})
		return
	}
	p.status("saved as " + path)
}

// fileWords names a file and says how large it is.
func fileWords(f *chat.File) string {
	return fmt.Sprintf("[%s, %s]", f.Name, chat.SizeText(f.Size))
}
