// Package files sends, saves, opens and shows attachments. It provides the send dialog, a file chooser, the
// picture viewer and the shared files page. It depends on neither the editor nor the message list.
package files

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"slices"
	"strings"
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// ChooseFile opens a file chooser and attaches the chosen files.
func (a *Uploads) ChooseFile() {
	if a.takesFiles() {
		a.choose(false, a.AttachPaths)
	}
}

// ChoosePicture opens a file chooser for one picture. It does not call chosen if the person cancels.
func (a *Uploads) ChoosePicture(chosen func(path string)) {
	a.choose(true, func(paths []string) {
		if len(paths) > 0 {
			chosen(paths[0])
		}
	})
}

// choose opens the desktop's chooser, or the built-in one if that fails.
func (a *Uploads) choose(onePicture bool, chosen func(paths []string)) {
	if a.ChooseFiles == nil {
		a.showChooser(onePicture, chosen)
		return
	}
	var paths []string
	title, there := kit.Tr(phrase.ChooseFiles), phrase.ChooseThere
	if onePicture {
		title, there = kit.Tr(phrase.RoomPicture), phrase.ChoosePictureThere
	}
	wait := kit.NewSheet(a.Win, title, kit.Tr(phrase.Cancel), "", kit.Small(kit.Tr(there)), nil) // modal, so that the open room cannot change
	wait.Stays = true
	wait.Show()
	wait.HoldKeys() // for the built-in chooser
	wait.OnHide = a.Calls.Try(func(ctx context.Context) (err error) {
		paths, err = a.ChooseFiles(ctx, title)
		return err
	}, func(err error) {
		keys := wait.TakeKeys()
		wait.Hide()
		if err != nil {
			a.showChooser(onePicture, chosen)
			keys.Replay(wait.Canvas.Focused)
			return
		}
		chosen(paths)
	})
}

// showChooser opens the built-in chooser in the folder where it was last closed.
func (a *Uploads) showChooser(onePicture bool, chosen func(paths []string)) {
	c := ShowChooser(a.Win, a.Calls, onePicture, chosen)
	c.OnHide = func() { a.lastFolder = c.listed }
	if a.lastFolder != "" {
		c.Enter(a.lastFolder)
	}
}

// Dropped attaches the files that were dropped on the window.
func (a *Uploads) Dropped(_ fyne.Position, files []fyne.URI) {
	paths := make([]string, len(files))
	for i, f := range files {
		paths[i] = f.Path()
	}
	a.AttachPaths(paths)
}

// Paste attaches the files or picture in the clipboard. If there are none, it passes the clipboard's text to
// field. Text that does not look like a path is pasted synchronously, before the next keystroke.
func (a *Uploads) Paste(from fyne.Clipboard, field func(fyne.Shortcut)) {
	text := from.Content()
	if !utf8.ValidString(text) { // some programs give a picture when they are asked for text
		text = ""
	}
	asText := func() { field(&fyne.ShortcutPaste{Clipboard: &kit.Clipboard{Text: text}}) }
	mayBeFile := text == "" || strings.HasPrefix(text, "/") || strings.HasPrefix(text, "file:")
	if a.ReadClipboard == nil || !mayBeFile {
		asText()
		return
	}
	var paths []string
	var picture []byte
	to := a.destination()
	release := a.HoldKeys()
	a.Calls.Do(func(context.Context) (err error) {
		paths, picture, err = a.ReadClipboard()
		return err
	}, func(err error) {
		defer release()
		switch {
		case err != nil && text == "":
			slog.Warn("clipboard not read", "err", err)
			a.Notice.Warn(kit.Tr(phrase.PasteFailed), kit.Tr(phrase.TryAgain))
		case len(paths) > 0:
			a.attachPaths(to, paths)
		case len(picture) > 0:
			a.attach(to, []*Upload{pastedUpload(picture, a.Calls.Now())}, nil)
		case to.room != a.Room():
			a.OnLateText(to.room, text)
		default:
			asText()
		}
	})
}

// AttachPaths adds local files to the send dialog.
func (a *Uploads) AttachPaths(paths []string) { a.attachPaths(a.destination(), paths) }

// destination is the room that was open when the user chose files.
type destination struct {
	room       string
	takesFiles bool
}

func (a *Uploads) destination() destination { return destination{a.Room(), a.takesFiles()} }

func (a *Uploads) attachPaths(to destination, paths []string) {
	release := a.HoldKeys()
	present.Fetch(a.Calls, func(context.Context) (files []*Upload, refused error) { // in the background, since the disk may be slow
		for _, path := range paths[:min(len(paths), maxUploads+1)] {
			u, err := fileUpload(path)
			refused = errors.Join(refused, err)
			if err == nil {
				files = append(files, u)
			}
		}
		return files, refused
	}, func(files []*Upload, refused error) {
		a.attach(to, files, refused)
		release()
	})
}

func (a *Uploads) takesFiles() bool { return a.Sending != nil || a.Accepts() }

// attach adds files to the send dialog, opening it if needed, and shows the error for any refused files. If the user has
// opened another room meanwhile, the files wait in their own room as unsent.
func (a *Uploads) attach(to destination, files []*Upload, refused error) {
	isOpen := to.room == a.Room()
	if isOpen {
		to.takesFiles = a.takesFiles()
	}
	if !to.takesFiles {
		a.Notice.Warn(kit.Tr(phrase.FilesNotHere), kit.Tr(phrase.FilesNotHereHint))
		return
	}
	if len(files) == 0 && (a.Sending == nil || !isOpen) {
		a.Notice.Fail(sheets.ReadError(refused))
		return
	}
	if !isOpen {
		d, _ := a.Draft()
		a.Queue.Keep(&Batch{Draft: chat.Draft{Room: to.room, Username: d.Username}, Files: files, Err: refused})
		return
	}
	if a.Sending == nil {
		a.beginSending()
	}
	a.Sending.add(files, refused)
}

// beginSending opens the send dialog for new files. The composer's text becomes their caption, and returns to the composer
// if the dialog is cancelled.
func (a *Uploads) beginSending() {
	d, sent := a.Draft()
	b := &Batch{Draft: d}
	a.showSheet(b, func(caption string) { a.OnCancel(d, caption) }, func() {
		sent()
		last := b.Files[len(b.Files)-1]
		a.Queue.Add(b)
		a.OnQueued(chat.Draft{Room: d.Room, ClientID: last.clientID})
	})
}

// TakeUnconfirmed closes the send dialog and returns its files, or nil if it is not open. The caption becomes a draft.
func (a *Uploads) TakeUnconfirmed() *Batch {
	s := a.Sending
	if s == nil {
		return nil
	}
	d, _ := a.Draft()
	s.Hide()
	return &Batch{Draft: chat.Draft{Room: d.Room, Username: d.Username}, Files: s.Files}
}

// ClickPlaceholder cancels a file that is being sent, or opens the dialog again for files that could not be sent.
func (a *Uploads) ClickPlaceholder(id string) {
	b := a.Queue.Click(id)
	if b == nil {
		return
	}
	a.Notice.Hide()
	s := a.showSheet(b, func(caption string) { a.Queue.OnCaption(b.Draft.Room, caption) }, func() { a.Queue.Add(b) })
	s.add(b.Files, b.Err)
}

// showSheet opens the send dialog for b. After the dialog has closed, it calls either cancelled or send.
func (a *Uploads) showSheet(b *Batch, cancelled func(caption string), send func()) *SendSheet {
	isSent := false
	s := newSendSheet(a.Win, a.Calls, b, func() {
		isSent = true
		a.Sending.Hide()
		send()
	})
	s.more.OnTapped, s.Caption.OnPaste = a.ChooseFile, a.Paste
	s.KeepsText = true
	s.OnHide = func() {
		a.Sending = nil
		if !isSent {
			cancelled(s.Caption.Text)
		}
	}
	a.Sending = s
	s.Show()
	return s
}

// Paused tells the user that a batch was not sent to the room with the given name.
func (a *Uploads) Paused(b *Batch, room string) {
	title := kit.Tr(phrase.FilesNotSent, locale.Args{"Name": roomtext.QuotedName(room)})
	hint := kit.Tr(phrase.FilesNotSentHint)
	if i := slices.IndexFunc(b.Files, func(u *Upload) bool { return u.hasNewWarning }); i >= 0 && b.Err == nil {
		hint = kit.Tr(uncleanedText(b.Files[i].Uncleaned)) + " " + hint
	}
	a.Notice.Warn(title, hint)
}

// Uploads gathers the files that are about to be sent, and sends them.
type Uploads struct {
	*sheets.Host
	Queue *Queue

	// Accepts reports whether files can be sent to the open room now.
	Accepts func() bool
	// Room returns the ID of the open room.
	Room func() string
	// HoldKeys holds back what is typed in the composer until release is called, so that it reaches the send dialog.
	HoldKeys func() (release func())
	// OnQueued gets the room and the client id of the last file that the user has sent.
	OnQueued func(chat.Draft)
	// OnLateText takes pasted text that was read only after the user had opened another room.
	OnLateText func(room, text string)
	// OnCancel gets the draft with which a cancelled send dialog opened, and the caption with which it closed.
	OnCancel func(opened chat.Draft, caption string)
	// Draft returns the caption and the reply for the files, and a function to call once they are queued.
	Draft func() (d chat.Draft, sent func())
	// ChooseFiles opens the desktop's file chooser and blocks until it closes. It may be nil.
	ChooseFiles func(ctx context.Context, title string) ([]string, error)
	// ReadClipboard returns the files or the picture in the clipboard. It may block, and may be nil.
	ReadClipboard func() (paths []string, picture []byte, err error)

	Sending *SendSheet // the send dialog; nil unless open

	lastFolder string // of the built-in chooser
}

// Node is the part of a node used to send and save files.
type Node interface {
	AddFile(ctx context.Context, name string, file io.Reader, o chat.FileOptions) (string, error)
	Send(ctx context.Context, d chat.Draft) (chat.Sent, error)
	FetchFile(ctx context.Context, room, id string) error
	CancelFile(ctx context.Context, room, id string) error
	ReadFile(ctx context.Context, room, id string, w io.Writer) error
	Page(ctx context.Context, q chat.PageQuery) (chat.Page, error)
}
