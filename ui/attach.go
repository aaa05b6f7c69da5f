package ui

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"strings"
	"unicode/utf8"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/dialog"

	"tertulia/chat"
)

// Files are chosen by the clip beside the composer, dropped on the window, or pasted. All three lead to a sendSheet.

// askFile lets a person choose a file.
func askFile(win fyne.Window, chosen func(path string)) {
	d := dialog.NewFileOpen(func(file fyne.URIReadCloser, err error) {
		if err == nil && file != nil {
			file.Close()
			chosen(file.URI().Path())
		}
	}, win)
	c := win.Canvas()
	below := c.OnTypedKey() // a sheet there must not get Enter
	c.SetOnTypedKey(func(e *fyne.KeyEvent) {
		if e.Name == fyne.KeyEscape {
			d.Hide()
		}
	})
	d.SetOnClosed(func() {
		c.SetOnTypedKey(below)
		uncover(c)
	})
	d.Show()
	d.Resize(c.Size().SubtractWidthHeight(2*padEdge, 2*padEdge).Min(fyne.NewSize(820, 560)))
}

func (a *uploads) chooseFile() {
	if !a.takesFiles() {
		return
	}
	if a.ChooseFiles == nil {
		showChooser(a.win, a.calls, a.attachPaths)
		return
	}
	var paths []string
	title := tr(textChooseFiles)
	wait := newSheet(a.win, title, tr(textCancel), "", small(tr(textChooseThere)), nil) // so the conversation stays the same
	wait.show()
	wait.OnHide = a.calls.try(func(ctx context.Context) (err error) {
		paths, err = a.ChooseFiles(ctx, title)
		return err
	}, func(err error) {
		if wait.hide(); err != nil {
			showChooser(a.win, a.calls, a.attachPaths)
			return
		}
		a.attachPaths(paths)
	})
}

func (a *uploads) dropped(_ fyne.Position, files []fyne.URI) {
	paths := make([]string, len(files))
	for i, f := range files {
		paths[i] = f.Path()
	}
	a.attachPaths(paths)
}

// paste offers to send the files or the picture in the clipboard. If it has neither, its text goes to a field.
// Ordinary text does so at once, before the next key.
func (a *uploads) paste(from fyne.Clipboard, field func(fyne.Shortcut)) {
	text := from.Content()
	if !utf8.ValidString(text) { // some programs give a picture when they are asked for text
		text = ""
	}
	asText := func() { field(&fyne.ShortcutPaste{Clipboard: &draftClip{text}}) }
	if a.ReadClipboard == nil || text != "" && !strings.HasPrefix(text, "/") && !strings.HasPrefix(text, "file:") {
		asText()
		return
	}
	var paths []string
	var picture []byte
	a.calls.act(func(context.Context) (err error) {
		paths, picture, err = a.ReadClipboard()
		return err
	}, func(err error) {
		switch {
		case err != nil && text == "":
			slog.Warn("clipboard not read", "err", err)
			a.notice.say(tr(textPasteFailed), tr(textTryAgain))
		case len(paths) > 0:
			a.attachPaths(paths)
		case len(picture) > 0:
			a.attach([]*upload{pastedUpload(picture, a.calls.now())}, nil)
		default:
			asText()
		}
	})
}

func (a *uploads) attachPaths(paths []string) {
	fetch(a.calls, func(context.Context) (files []*upload, refused error) { // a disk may be slow
		for _, path := range paths[:min(len(paths), maxUploads+1)] {
			u, err := fileUpload(path)
			if refused = errors.Join(refused, err); err == nil {
				files = append(files, u)
			}
		}
		return files, refused
	}, a.attach)
}

func (a *uploads) takesFiles() bool { return a.sending != nil || a.Accepts() }

// attach adds files to those that are about to be sent, and tells of others that were refused.
func (a *uploads) attach(files []*upload, refused error) {
	if !a.takesFiles() {
		return
	}
	if a.sending == nil && len(files) == 0 {
		failUpload(a.notice, refused)
		return
	}
	if a.sending == nil {
		a.beginSending()
	}
	a.sending.add(files)
	failUpload(a.sending.notice, refused)
}

// beginSending opens the sheet.
func (a *uploads) beginSending() {
	d, sent := a.Draft()
	s := newSendSheet(a.win, a.calls, a.node, d)
	s.more.OnTapped, s.caption.OnPaste, s.OnSent = a.chooseFile, a.paste, sent
	s.OnHide = func() {
		s.stop()
		a.sending = nil
	}
	a.sending = s
	s.show()
}

// uploads gathers the files that are about to be sent, and sends them.
type uploads struct {
	*host
	node fileNode

	// Accepts reports whether files can be sent to the open room now.
	Accepts func() bool
	// Draft returns the message that the first file goes with, and a function to call for each file that is sent.
	Draft func() (d chat.Draft, sent func())
	// ChooseFiles waits for the desktop's own chooser. It may be nil.
	ChooseFiles func(ctx context.Context, title string) ([]string, error)
	// ReadClipboard returns the files or the picture in the clipboard. It may block, and may be nil.
	ReadClipboard func() (paths []string, picture []byte, err error)

	sending *sendSheet // nil unless it is open
}

// fileNode is what sending and saving files needs of a node.
type fileNode interface {
	AddFile(ctx context.Context, name string, file io.Reader, o chat.FileOptions) (string, error)
	Send(ctx context.Context, d chat.Draft) (chat.Sent, error)
	FetchFile(ctx context.Context, room, id string) error
	CancelFile(ctx context.Context, room, id string) error
	ReadFile(ctx context.Context, room, id string, w io.Writer) error
	Page(ctx context.Context, q chat.PageQuery) (chat.Page, error)
}
