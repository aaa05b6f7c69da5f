package ui

import (
	"context"
	"errors"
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

func (w *Window) chooseFile() {
	if !w.takesFiles() {
		return
	}
	if w.config.ChooseFiles == nil {
		showChooser(w.win, w.loop, w.attachPaths)
		return
	}
	var paths []string
	title := tr(textChooseFiles)
	wait := newSheet(w.win, title, tr(textCancel), "", small(tr(textChooseThere)), nil) // so the conversation stays the same
	wait.show()
	wait.OnHide = w.loop.try(func(ctx context.Context) (err error) {
		paths, err = w.config.ChooseFiles(ctx, title)
		return err
	}, func(err error) {
		if wait.hide(); err != nil {
			showChooser(w.win, w.loop, w.attachPaths)
			return
		}
		w.attachPaths(paths)
	})
}

func (w *Window) dropped(_ fyne.Position, files []fyne.URI) {
	paths := make([]string, len(files))
	for i, f := range files {
		paths[i] = f.Path()
	}
	w.attachPaths(paths)
}

// paste offers to send the files or the picture in the clipboard. If it has neither, its text goes to a field.
// Ordinary text does so at once, before the next key.
func (w *Window) paste(from fyne.Clipboard, field func(fyne.Shortcut)) {
	text := from.Content()
	if !utf8.ValidString(text) { // some programs give a picture when they are asked for text
		text = ""
	}
	asText := func() { field(&fyne.ShortcutPaste{Clipboard: &draftClip{text}}) }
	if w.config.Paste == nil || text != "" && !strings.HasPrefix(text, "/") && !strings.HasPrefix(text, "file:") {
		asText()
		return
	}
	var paths []string
	var picture []byte
	w.loop.act(func(context.Context) (err error) {
		paths, picture, err = w.config.Paste()
		return err
	}, func(err error) {
		switch {
		case err != nil && text == "":
			slog.Warn("clipboard not read", "err", err)
			w.notice.say(tr(textPasteFailed), tr(textTryAgain))
		case len(paths) > 0:
			w.attachPaths(paths)
		case len(picture) > 0:
			w.attach([]*upload{pastedUpload(picture, w.loop.now())}, nil)
		default:
			asText()
		}
	})
}

func (w *Window) attachPaths(paths []string) {
	fetch(w.loop, func(context.Context) (files []*upload, refused error) { // a disk may be slow
		for _, path := range paths[:min(len(paths), maxUploads+1)] {
			u, err := fileUpload(path)
			if refused = errors.Join(refused, err); err == nil {
				files = append(files, u)
			}
		}
		return files, refused
	}, w.attach)
}

func (w *Window) takesFiles() bool { return w.sending != nil || w.atRoom() && !w.composer.Disabled() }

// attach adds files to those that are about to be sent, and tells of others that were refused.
func (w *Window) attach(files []*upload, refused error) {
	if !w.takesFiles() {
		return
	}
	if w.sending == nil && len(files) == 0 {
		failUpload(w.notice, refused)
		return
	}
	if w.sending == nil {
		w.beginSending()
	}
	w.sending.add(files)
	failUpload(w.sending.notice, refused)
}

// beginSending opens the sheet. What is being written becomes the caption, and stays if nothing is sent.
func (w *Window) beginSending() {
	d, was := chat.Draft{Room: w.shown.room, Username: w.shown.view.Username}, w.draft()
	if !was.reply.edits {
		d.Text, d.ReplyTo = was.text, was.reply.id
	}
	s := newSendSheet(w.win, w.loop, d)
	s.more.OnTapped, s.caption.OnPaste = w.chooseFile, w.paste
	s.OnSent = func() {
		if w.shown.room != d.Room {
			return
		}
		if !was.reply.edits && w.composer.Text == was.text {
			w.composer.SetText("")
			w.answer(quote{})
		}
		w.loop.ask(want{kind: wantAnswer})
		w.loop.ask(want{kind: wantNewest})
	}
	s.OnHide = func() {
		s.stop()
		w.sending = nil
	}
	w.sending = s
	s.show()
}
