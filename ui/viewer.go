package ui

import (
	"context"
	"image"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
)

// maxPictureGap is how many messages are looked through for the next picture.
const maxPictureGap = 20_000

// viewer shows the pictures of a room, one at a time, over all of the window.
type viewer struct {
	from  *downloads
	room  string
	shown chat.Message
	stop  func()               // ends the reading of its picture
	below func(*fyne.KeyEvent) // gets the keys once the viewer is gone

	root           *fyne.Container
	zoom           *zoom
	title          *card
	status         *widget.RichText // in place of the picture
	notice         *notice
	previous, next *button
}

// showPicture opens the picture of a message of the open room.
func (d *downloads) showPicture(m *chat.Message) {
	c := d.win.Canvas()
	v := &viewer{
		from: d, room: d.shown.room, stop: func() {}, below: c.OnTypedKey(),
		zoom: newZoom(), title: newCard(cardWords{}), status: paragraphOff("", theme.SizeNameText, colorMuted, false), notice: newNotice(),
	}
	v.zoom.OnBeside, v.zoom.OnKey, v.zoom.OnShortcut = v.close, v.typed, v.shortcut
	v.build()
	d.viewer = v
	c.Overlays().Add(v.root)
	c.SetOnTypedKey(v.zoom.TypedKey)
	c.Focus(v.zoom)
	v.show(m)
}

func (v *viewer) build() {
	tool := func(text string, icon fyne.Resource, do func()) *button {
		b := newButton(text, icon, func() {
			v.from.win.Canvas().Focus(v.zoom)
			do()
		})
		b.Importance = widget.LowImportance
		return b
	}
	v.previous, v.next = tool("", theme.NavigateBackIcon(), func() { v.step(v.previous) }), tool("", theme.NavigateNextIcon(), func() { v.step(v.next) })
	tools := container.NewHBox(v.previous, v.next,
		tool("", theme.ZoomOutIcon(), func() { v.zoom.TypedRune('-') }), tool("", theme.ZoomInIcon(), func() { v.zoom.TypedRune('+') }),
		tool(tr(textSave), theme.DownloadIcon(), v.save))
	if v.from.WriteClipboard != nil {
		tools.Add(tool(tr(textPictureCopy), theme.ContentCopyIcon(), v.copy))
	}
	bar := func(content fyne.CanvasObject) fyne.CanvasObject {
		return container.NewStack(newGround(theme.ColorNameHeaderBackground, 0), padded(6, 6, padEdge, padEdge, content))
	}
	clip := container.NewClip(v.zoom)
	clip.ExtendBaseWidget(clip)
	v.root = container.New(frame{},
		bar(container.NewBorder(nil, nil, nil, container.NewCenter(tool("", theme.CancelIcon(), v.close)), v.title)),
		container.NewStack(newGround(theme.ColorNameBackground, 0), clip, container.NewCenter(v.status)),
		column(0, v.notice.root, bar(container.NewCenter(tools))))
	v.notice.OnSize = func() { relayout(v.root) }
}

func (v *viewer) show(m *chat.Message) {
	v.stop()
	v.shown = *m
	about := []string{oneLine(m.Text), visibleLine(m.File.Name), textOfFileSize(m.File.Size)}
	who := m.SenderID
	if rowOf(m).doubted {
		who = ""
	}
	v.title.set(cardWords{
		who: who, title: visibleLine(m.Author()), note: textOfMoment(m.Time.Local(), v.from.calls.now()),
		below: strings.TrimPrefix(strings.Join(about, " · "), " · "),
	})
	v.previous.Enable()
	v.next.Enable()
	v.notice.hide()
	v.zoom.set(nil)
	setParagraph(v.status, tr(textPictureLoading))
	var sizes []*image.RGBA
	node := v.from.node
	v.stop = v.from.calls.try(func(ctx context.Context) error {
		p, err := readPicture(ctx, node, v.room, m.ID, maxViewed)
		if err == nil {
			sizes = halves(p)
		}
		return err
	}, func(err error) {
		v.zoom.set(sizes)
		if setParagraph(v.status, ""); isNoPicture(err) {
			setParagraph(v.status, tr(textBadPicture))
		} else {
			v.notice.fail(err)
		}
	})
}

// step goes to the previous or the next picture. The button stays disabled if there is none.
func (v *viewer) step(by *button) {
	if by.Disabled() {
		return
	}
	by.Disable()
	node, from := v.from.node, v.shown
	fetch(v.from.calls, func(ctx context.Context) (*chat.Message, error) {
		return pictureBeside(ctx, node, v.room, from.Position, by == v.previous)
	}, func(m *chat.Message, err error) {
		if err != nil {
			by.Enable()
			v.notice.fail(err)
		} else if m != nil && v.from.viewer == v && v.shown.ID == from.ID {
			v.show(m)
		}
	})
}

// pictureBeside returns the nearest message with a picture before or after a position, or nil.
func pictureBeside(ctx context.Context, node fileNode, room, position string, before bool) (*chat.Message, error) {
	for range maxPictureGap / pageMessages {
		q, walk := chat.PageQuery{Room: room, After: position, Limit: pageMessages}, slices.All[[]chat.Message]
		if before {
			q.Before, q.After, walk = position, "", slices.Backward
		}
		page, err := node.Page(ctx, q)
		if len(page.Messages) == 0 {
			return nil, err
		}
		for _, m := range walk(page.Messages) {
			if position = m.Position; isPicture(m.File) {
				return &m, nil
			}
		}
	}
	return nil, nil
}

// follow notes what has become of the message, if the window holds it. A picture that is deleted goes.
func (v *viewer) follow() {
	if m := v.from.shown.message(v.shown.ID); v.from.shown.room != v.room || m != nil && m.File == nil {
		v.close()
	} else if m != nil {
		v.shown.Position = m.Position
	}
}

func (v *viewer) save() {
	v.from.saveFile(fileRef{v.room, v.shown.ID}, v.shown.File.Name, v.notice, func(error) {})
}

func (v *viewer) copy() {
	v.from.copyPicture(fileRef{v.room, v.shown.ID}, func(err error) {
		if v.notice.fail(err); err == nil {
			v.notice.say(tr(textPictureCopied), "")
		}
	})
}

func (v *viewer) typed(e *fyne.KeyEvent) {
	switch e.Name {
	case fyne.KeyEscape:
		v.close()
	case fyne.KeyLeft, fyne.KeyPageUp:
		v.step(v.previous)
	case fyne.KeyRight, fyne.KeyPageDown:
		v.step(v.next)
	}
}

func (v *viewer) shortcut(s fyne.Shortcut) {
	switch s := s.(type) {
	case *fyne.ShortcutCopy:
		if v.from.WriteClipboard != nil {
			v.copy()
		}
	case *desktop.CustomShortcut:
		if s.KeyName == fyne.KeyS && s.Modifier == ctrl {
			v.save()
		} else if len(s.KeyName) == 1 { // +, - and 0 work with Ctrl, too
			v.zoom.TypedRune(rune(s.KeyName[0]))
		}
	}
}

func (v *viewer) close() {
	c := v.from.win.Canvas()
	v.stop()
	v.zoom.set(nil) // the toolkit remembers widgets for a while
	v.from.viewer = nil
	c.Overlays().Remove(v.root)
	c.SetOnTypedKey(v.below)
	uncover(c)
}
