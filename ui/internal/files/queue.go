package files

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/remote/sendretry"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
)

// followUpWait is how long after files a text for the same room waits for them, so that it does not overtake a few photos.
const followUpWait = 3 * time.Second

// Batch holds the files of one send dialog. Each file becomes a message, and consecutive pictures form albums.
type Batch struct {
	Draft        chat.Draft // the room, the caption and the reply
	Files        []*Upload  // those that are not sent yet
	KeepMetadata bool
	Err          error // why the batch is paused; nil if it waits for the user to confirm it

	id        string // begins the IDs of the placeholders of followUps
	isPaused  bool
	inAlbum   int          // the number of pictures sent in Draft.Album
	takesText bool         // followUpWait has not passed yet
	followUps []chat.Draft // the texts that wait for the files
}

// Queue sends batches in the background, one after another. Until a file is sent, a placeholder message shows its progress.
type Queue struct {
	Calls *present.Calls
	Node  Node
	Later func(time.Duration, func()) // runs a function on the toolkit's goroutine

	OnChange  func(placeholders []chat.Message)
	OnPause   func(*Batch)            // the batch has failed, or has a warning that the user has not seen
	OnCaption func(room, text string) // returns the caption of a cancelled batch
	OnText    func(chat.Draft)        // sends a text that has waited

	batches []*Batch
	running *Batch // nil while all batches are paused
	stop    func() // cancels the running batch's call to the node
}

// Add queues a batch.
func (q *Queue) Add(b *Batch) {
	b.Err = nil
	b.isPaused = false
	b.takesText = true
	q.insert(b)
	q.Later(followUpWait, func() {
		q.release(b)
		q.changed()
	})
	q.advance()
}

// Keep adds a batch that is paused from the start, because the user has not confirmed it.
func (q *Queue) Keep(b *Batch) {
	b.isPaused = true
	q.insert(b)
	q.OnPause(b)
	q.changed()
}

func (q *Queue) insert(b *Batch) {
	b.id, b.Draft.Written = rand.Text(), q.Calls.Now()
	for _, u := range b.Files {
		u.clientID, u.hasNewWarning = rand.Text(), false
	}
	q.batches = append(q.batches, b)
}

// Hold makes a text wait for files that were just sent to its room, and reports whether there are any.
func (q *Queue) Hold(d chat.Draft) bool {
	for _, b := range slices.Backward(q.batches) {
		if b.takesText && b.Draft.Room == d.Room && !d.Kind.Changes() {
			d.Written = q.Calls.Now()
			b.followUps = append(b.followUps, d)
			q.changed()
			return true
		}
	}
	return false
}

// ReleaseTexts sends all texts that wait for files.
func (q *Queue) ReleaseTexts() {
	for _, b := range q.batches {
		q.release(b)
	}
	q.changed()
}

func (q *Queue) release(b *Batch) {
	texts := b.followUps
	b.followUps, b.takesText = nil, false
	for _, d := range texts {
		d.Written = time.Time{}
		q.OnText(d)
	}
}

// Rooms returns the IDs of the rooms that have unsent files.
func (q *Queue) Rooms() (rooms []string) {
	for _, b := range q.batches {
		rooms = append(rooms, b.Draft.Room)
	}
	return rooms
}

// Captions returns the captions of the unsent files.
func (q *Queue) Captions() (captions []chat.Draft) {
	for _, b := range q.batches {
		if b.Draft.Text != "" {
			captions = append(captions, b.Draft)
		}
	}
	return captions
}

// Click handles a click on the placeholder with the given ID. It cancels a file that is being sent. If the file's
// batch is paused, it takes the batch out of the queue and returns it for review.
func (q *Queue) Click(id string) (paused *Batch) {
	isClicked := func(u *Upload) bool { return u.clientID == id }
	i := slices.IndexFunc(q.batches, func(b *Batch) bool { return slices.ContainsFunc(b.Files, isClicked) })
	if i < 0 {
		return nil
	}
	b := q.batches[i]
	switch {
	case b.isPaused:
		q.remove(b)
		return b
	case b == q.running && b.Files[0].isPosting: // the node may have the message already
		return nil
	case b == q.running:
		q.stop()
		q.running = nil
	}
	b.Files = slices.DeleteFunc(b.Files, isClicked)
	if len(b.Files) == 0 {
		q.OnCaption(b.Draft.Room, b.Draft.Text)
		q.remove(b)
		return nil
	}
	q.advance()
	return nil
}

func (q *Queue) remove(b *Batch) {
	q.batches = slices.DeleteFunc(q.batches, func(other *Batch) bool { return other == b })
	q.release(b)
	q.advance()
}

// advance starts the next batch, unless one is running.
func (q *Queue) advance() {
	next := slices.IndexFunc(q.batches, func(b *Batch) bool { return !b.isPaused })
	if q.running == nil && next >= 0 {
		q.running = q.batches[next]
		q.uploadNext(q.running)
	}
	q.changed()
}

// uploadNext hands the next file to the node, which checks it. Messages are sent only after all files are uploaded, and
// only if the checks produced no warning that the user has not seen.
func (q *Queue) uploadNext(b *Batch) {
	i := slices.IndexFunc(b.Files, func(u *Upload) bool { return u.added == "" || u.addedWhole != b.KeepMetadata })
	switch {
	case i < 0 && slices.ContainsFunc(b.Files, func(u *Upload) bool { return u.hasNewWarning }):
		q.pause(b, nil)
		return
	case i < 0:
		q.postNext(b)
		return
	}
	u := b.Files[i]
	options := chat.FileOptions{KeepMetadata: b.KeepMetadata}
	showProgress := func(bytes int64) {
		q.Calls.Post(func() {
			u.uploaded = bytes
			q.changed()
		})
	}
	var added string
	var uncleaned chat.Uncleaned
	q.stop = q.Calls.Try(func(ctx context.Context) (err error) {
		added, uncleaned, err = u.add(ctx, q.Node, options, showProgress)
		return err
	}, func(err error) {
		if err != nil {
			q.pause(b, err)
			return
		}
		u.hasNewWarning = uncleaned != "" && u.Uncleaned == ""
		u.added = added
		u.addedWhole = options.KeepMetadata
		u.uploaded = u.Size
		u.Uncleaned = cmp.Or(uncleaned, u.Uncleaned)
		q.uploadNext(b)
	})
}

// postNext sends the message of the batch's first file.
func (q *Queue) postNext(b *Batch) {
	b.chooseAlbum()
	u := b.Files[0]
	hasCaption := b.captioned() == 0
	d := b.Draft
	d.File = u.added
	d.ClientID = u.clientID
	d.Written = time.Time{}
	if !hasCaption {
		d.Text = ""
	}
	u.isPosting = true
	q.Calls.Do(func(ctx context.Context) error {
		_, err := q.Node.Send(ctx, d)
		return err
	}, func(err error) {
		u.isPosting = false
		if err != nil {
			for _, unsent := range b.Files {
				unsent.added = "" // a restarted node deletes the files that no message names
			}
			q.pause(b, err)
			return
		}
		b.Files = b.Files[1:]
		b.Draft.ReplyTo = ""
		b.inAlbum++
		if hasCaption {
			b.Draft.Text = ""
		}
		if len(b.Files) > 0 {
			q.postNext(b)
			return
		}
		q.running = nil
		q.remove(b)
	})
}

func (q *Queue) pause(b *Batch, err error) {
	b.isPaused, b.Err = true, err
	q.running = nil
	q.release(b)
	q.OnPause(b)
	q.advance()
}

func (q *Queue) changed() {
	var placeholders []chat.Message
	for _, b := range q.batches {
		placeholders = append(placeholders, b.placeholders()...)
	}
	q.OnChange(placeholders)
}

// placeholders returns a message for each file and waiting text. The files have no type, because pictures are read
// from the node.
func (b *Batch) placeholders() (list []chat.Message) {
	add := func(d chat.Draft, id string, file *chat.File) {
		m := sendretry.Tentative(d)
		m.ID = id
		m.ClientID = id
		m.RoomID = d.Room
		m.File = file
		list = append(list, m)
	}
	for i, u := range b.Files {
		d := b.Draft
		d.ReplyTo = ""
		if i != b.captioned() {
			d.Text = ""
		}
		file := &chat.File{Name: u.Name, Size: u.Size, State: chat.FileComing, Arriving: true, Here: u.uploaded}
		if b.isPaused {
			file.State, file.Failure = chat.FileFailed, rowview.FileNotSent
		}
		add(d, u.clientID, file)
	}
	for i, d := range b.followUps {
		add(d, fmt.Sprint(b.id, "-", i), nil)
	}
	return list
}

func (b *Batch) isPicture(i int) bool { return i < len(b.Files) && rowview.IsPicture(&b.Files[i].File) }

// chooseAlbum sets Draft.Album for the first file: the current album, a new album, or none.
func (b *Batch) chooseAlbum() {
	if b.isPicture(0) && b.Draft.Album != "" && b.inAlbum < chat.MaxAlbum {
		return
	}
	b.Draft.Album, b.inAlbum = "", 0
	if b.isPicture(0) && b.isPicture(1) {
		b.Draft.Album = rand.Text()
	}
}

// captioned returns the index of the file that gets the caption: the first picture of the first album, or else the last file.
func (b *Batch) captioned() int {
	for i := range b.Files {
		if b.isPicture(i) && b.isPicture(i+1) {
			return i
		}
	}
	return len(b.Files) - 1
}
