package ui

import (
	"context"
	"errors"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
)

// sendSheet shows files before they are sent. Each becomes a message, the first with the caption. A file leaves
// the sheet when it is sent, so after a failure the sheet has what is left to do.
type sendSheet struct {
	*sheet
	OnSent func() // called for each file

	calls    *caller
	node     fileNode
	draft    chat.Draft
	files    []*upload
	previews *album[*upload]
	stop     func() // ends the sending

	list     *fyne.Container
	caption  *captionEntry
	metadata *toggle
	progress *widget.ProgressBar // shown while files are sent
	more     *button
}

func newSendSheet(win fyne.Window, l *caller, node fileNode, d chat.Draft) *sendSheet {
	s := &sendSheet{
		calls: l, node: node, draft: d, stop: func() {}, list: column(6), caption: newCaptionEntry(d.Text),
		metadata: newToggle(tr(textKeepMetadata), false), progress: widget.NewProgressBar(), more: newButton(tr(textFileAdd), nil, nil),
	}
	s.previews = &album[*upload]{OnRead: func(*upload) { s.list.Refresh() }, calls: l, most: maxUploads, read: previewOf}
	s.sheet = newSheet(win, "", tr(textCancel), tr(textSend), s.list, s.sendFirst)
	s.progress.Hide()
	s.pin(column(6, s.metadata, s.caption, s.progress))
	s.buttons.Objects = slices.Insert(s.buttons.Objects, 0, fyne.CanvasObject(s.more))
	s.first = s.caption
	return s
}

func (s *sendSheet) add(files []*upload) {
	if s.progress.Visible() { // they would be sent unseen
		return
	}
	s.notice.hide()
	if s.files = append(s.files, files...); len(s.files) > maxUploads {
		s.files = s.files[:maxUploads]
		s.notice.say(tr(textFilesTooMany, args{"Max": maxUploads}), "")
	}
	s.update()
}

func (s *sendSheet) remove(u *upload) {
	s.files = slices.DeleteFunc(s.files, func(other *upload) bool { return other == u })
	s.update()
}

// update shows the files that are left, and closes the sheet if there are none.
func (s *sendSheet) update() {
	if len(s.files) == 0 {
		s.hide()
		return
	}
	title, idle := tr(textSendFile), !s.progress.Visible()
	if len(s.files) > 1 {
		title = tr(textSendFiles, args{"Count": len(s.files)})
	}
	setParagraph(s.title, title)
	s.list.RemoveAll()
	for _, u := range s.files {
		remove := newIconButton("", theme.DeleteIcon(), func() { s.remove(u) })
		enable(remove, idle)
		s.list.Add(container.NewBorder(nil, nil, nil, padded(0, 0, 0, 10, container.NewCenter(remove)), s.line(u)))
		if u.telling {
			s.list.Add(paragraph(tr(textKeepsPlace), theme.SizeNameCaptionText, theme.ColorNameError, false))
		}
	}
	show(s.metadata, slices.ContainsFunc(s.files, func(u *upload) bool { return u.filmed }))
	for _, control := range []fyne.Disableable{s.act, s.more, s.metadata, s.caption} {
		enable(control, idle)
	}
	s.fit()
	s.content.Refresh()
	if s.canvas.Unfocus(); idle {
		s.canvas.Focus(s.caption)
	}
}

// line shows a file. A picture that is alone is as large as in the conversation.
func (s *sendSheet) line(u *upload) fyne.CanvasObject {
	const pad = 8
	name, below := ink{textSizeBody, colorText, true}, ink{size: textSizeSmall, color: colorMuted}
	high := name.height() + below.height()
	frame := fyne.NewSize(frameWidth*0.3, frameHeight*0.3)
	words := fyne.NewPos(frame.Width+2*pad, (frame.Height-high)/2)
	if len(s.files) == 1 && isPicture(&u.File) {
		frame, words = fyne.NewSize(frameWidth, frameHeight), fyne.NewPos(pad, frameHeight+fileGap)
	}
	line := &paint{min: fyne.NewSize(frame.Width, max(frame.Height, words.Y+high)), place: func(size fyne.Size) []fyne.CanvasObject {
		k := &sketch{}
		k.add(&canvas.Rectangle{FillColor: theme.Color(theme.ColorNameHover), CornerRadius: pad}, pad, 0, frame.Width, frame.Height)
		k.add(canvas.NewImageFromResource(theme.FileIcon()), pad+(frame.Width-sizeFileSign)/2, (frame.Height-sizeFileSign)/2, sizeFileSign, sizeFileSign)
		if isPicture(&u.File) {
			if p, _ := s.previews.get(u); p != nil {
				k.add(newImage(p, pad), pad, 0, frame.Width, frame.Height)
			}
		}
		k.line(name.text(fitFileName(u.Name, size.Width-words.X)), words.X, words.Y)
		k.line(below.text(textOfFileSize(u.Size)), words.X, words.Y+name.height())
		return k.objects
	}}
	line.ExtendBaseWidget(line)
	return line
}

// sendFirst sends the first file, and then the others.
func (s *sendSheet) sendFirst() {
	u, d, o := s.files[0], s.draft, chat.FileOptions{KeepMetadata: s.metadata.Checked}
	d.Text = strings.TrimSpace(s.caption.Text)
	s.notice.hide()
	s.progress.SetValue(0)
	s.progress.Show()
	s.update()
	s.stop = s.calls.try(func(ctx context.Context) error {
		return u.send(ctx, s.node, d, o, func(bytes int64) {
			s.calls.post(func() { s.progress.SetValue(float64(bytes) / float64(max(u.Size, 1))) })
		})
	}, func(err error) {
		if err != nil {
			telling := errors.Is(err, errTelling) // the sheet warns of it, and the person decides
			u.telling = u.telling || telling
			s.progress.Hide()
			if s.update(); !telling {
				failUpload(s.notice, err)
			}
			return
		}
		s.draft.ReplyTo = ""
		s.caption.SetText("")
		s.OnSent()
		if s.remove(u); len(s.files) > 0 {
			s.sendFirst()
		}
	})
}

// captionEntry is where a caption is written. Enter sends, Shift+Enter breaks the line.
type captionEntry struct {
	widget.Entry
	OnPaste func(from fyne.Clipboard, field func(fyne.Shortcut))
}

func newCaptionEntry(text string) *captionEntry {
	e := &captionEntry{}
	e.MultiLine, e.Wrapping, e.PlaceHolder = true, fyne.TextWrapWord, tr(textCaption)
	e.ExtendBaseWidget(e)
	e.SetMinRowsVisible(2)
	e.SetText(text)
	e.Entry.TypedKey(&fyne.KeyEvent{Name: fyne.KeyPageDown})
	return e
}

// AcceptsTab implements fyne.Tabbable.
func (e *captionEntry) AcceptsTab() bool { return false }

// TypedKey implements fyne.Focusable.
func (e *captionEntry) TypedKey(k *fyne.KeyEvent) {
	if enter := k.Name == fyne.KeyReturn || k.Name == fyne.KeyEnter; k.Name == fyne.KeyEscape || enter && currentModifiers()&shift == 0 {
		passOn(e, k)
		return
	}
	e.Entry.TypedKey(k)
}

// TypedShortcut implements fyne.Shortcutable.
func (e *captionEntry) TypedShortcut(s fyne.Shortcut) {
	if isCtrlEnter(s) {
		passOn(e, &fyne.KeyEvent{Name: fyne.KeyReturn})
		return
	}
	if paste, ok := s.(*fyne.ShortcutPaste); ok {
		e.OnPaste(paste.Clipboard, e.Entry.TypedShortcut)
		return
	}
	e.Entry.TypedShortcut(s)
}
