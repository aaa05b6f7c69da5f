package files

import (
	"cmp"
	"context"
	"image"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
)

// maxPictureGap is how many messages the viewer scans to find the next picture.
const maxPictureGap = 20_000

// maxViewedCaptionBytes limits the caption in the viewer, so that the picture keeps most of the window.
const maxViewedCaptionBytes = 300

// viewer is a full-window overlay that shows a room's pictures one at a time.
type viewer struct {
	from  *Downloads
	room  string
	Shown chat.Message
	album []chat.Message       // the album that Shown belongs to
	stop  func()               // cancels loading the current picture
	below func(*fyne.KeyEvent) // the key handler to restore on close

	Player pictures.Players // animates GIFs

	root           *fyne.Container
	Zoom           *kit.Zoom
	title          *kit.Card
	status         *widget.RichText // loading or error text, shown instead of the picture
	caption        *widget.RichText
	notice         *kit.Notice
	previous, next *kit.Button
}

// showPicture opens the picture of a message of the open room.
func (d *Downloads) showPicture(m *chat.Message) {
	c := d.Win.Canvas()
	v := &viewer{
		from:   d,
		room:   d.Shown.Room,
		stop:   func() {},
		below:  c.OnTypedKey(),
		Zoom:   kit.NewZoom(),
		title:  kit.NewCard(kit.CardWords{}),
		status: kit.ParagraphNoWrap("", theme.SizeNameText, kit.ColorViewerMuted, false),
		notice: kit.NewNotice(),
	}
	v.title.OnDark = true
	v.caption = kit.Paragraph("", theme.SizeNameText, kit.ColorToastText, false)
	v.caption.Segments[0].(*widget.TextSegment).Style.Alignment = fyne.TextAlignCenter
	v.Zoom.OnBeside = v.close
	v.Zoom.OnKey = v.typed
	v.Zoom.OnShortcut = v.shortcut
	v.Player = pictures.Players{
		Calls:   d.Calls,
		Node:    d.Node,
		Watched: func() bool { return !d.away },
		OnFrame: v.showFrame,
	}
	v.build()
	d.Viewer = v
	c.Overlays().Add(v.root)
	kit.CoverChanged(c)
	c.SetOnTypedKey(v.Zoom.TypedKey)
	c.Focus(v.Zoom)
	v.show(m)
}

func (v *viewer) build() {
	tool := func(text string, icon fyne.Resource, do func()) *kit.Button {
		b := kit.NewButton(text, icon, func() {
			v.from.Win.Canvas().Focus(v.Zoom)
			do()
		})
		if text == "" { // a label has the theme's text colour, so it needs the button's background
			b.Importance, b.Icon = widget.LowImportance, theme.NewColoredResource(icon, kit.ColorToastText)
		}
		return b
	}
	v.previous = tool("", theme.NavigateBackIcon(), func() { v.step(v.previous) })
	v.next = tool("", theme.NavigateNextIcon(), func() { v.step(v.next) })
	tools := container.NewHBox(v.previous, v.next,
		tool("", theme.ZoomOutIcon(), func() { v.Zoom.TypedRune('-') }), tool("", theme.ZoomInIcon(), func() {
			v.Zoom.TypedRune('+')
		}),
		tool(kit.Tr(phrase.Save), theme.DownloadIcon(), v.save))
	if v.from.WriteClipboard != nil {
		tools.Add(tool(kit.Tr(phrase.PictureCopy), theme.ContentCopyIcon(), v.copy))
	}
	bar := func(content fyne.CanvasObject) fyne.CanvasObject {
		padded := kit.Padded(6, 6, kit.PadEdge, kit.PadEdge, content)
		return container.NewStack(kit.NewBackground(kit.ColorViewer, 0), padded)
	}
	clip := container.NewClip(v.Zoom)
	clip.ExtendBaseWidget(clip)
	v.root = container.New(kit.Frame{},
		bar(container.NewBorder(nil, nil, nil, container.NewCenter(tool("", theme.CancelIcon(), v.close)), v.title)),
		container.NewStack(kit.NewBackground(kit.ColorViewer, 0), clip, container.NewCenter(v.status)),
		kit.Column(0, container.NewStack(kit.NewBackground(kit.ColorViewer, 0), v.notice.Root), bar(kit.Column(0, v.caption, container.NewCenter(tools)))))
	v.notice.OnSize = func() { kit.Relayout(v.root) }
}

func (v *viewer) show(m *chat.Message) {
	v.stop()
	v.Player.Play()
	v.Shown = *m
	v.describe()
	v.findAlbum()
	v.previous.Enable()
	v.next.Enable()
	v.notice.Hide()
	v.Zoom.Set(nil)
	kit.SetParagraph(v.status, kit.Tr(phrase.PictureLoading))
	var sizes []*image.RGBA
	node := v.from.Node
	v.stop = v.from.Calls.Try(func(ctx context.Context) error {
		p, err := pictures.ReadPicture(ctx, node, v.room, m.ID, kit.MaxViewed)
		if err == nil {
			sizes = kit.Mipmaps(p)
		}
		return err
	}, func(err error) {
		v.Zoom.Set(sizes)
		v.play()
		kit.SetParagraph(v.status, "")
		if pictures.IsNoPicture(err) {
			kit.SetParagraph(v.status, rowview.BadPictureText(kit.Lang(), m.File, err))
		} else {
			v.notice.Fail(err)
		}
	})
}

// place returns the current picture's index in its album, or -1.
func (v *viewer) place() int {
	return slices.IndexFunc(v.album, func(m chat.Message) bool { return m.ID == v.Shown.ID })
}

// describe shows the picture's sender, time, position in its album, and its own or the album's caption.
func (v *viewer) describe() {
	m, lang := &v.Shown, kit.Lang()
	who := m.SenderID
	text := m.Text
	about := markup.VisibleLine(m.File.Name) + " · " + lang.FileSize(m.File.Size)
	if rowview.RowOf(lang, m).Doubted {
		who = ""
	}
	if at := v.place(); at >= 0 && len(v.album) > 1 {
		about = kit.Tr(phrase.PictureOf, locale.Args{"Some": at + 1, "All": len(v.album)}) + " · " + about
		for i := range v.album {
			text = cmp.Or(text, v.album[i].Text)
		}
	}
	v.title.Set(kit.CardWords{
		Who:   who,
		Title: markup.VisibleLine(m.Author()),
		Note:  lang.ShortTime(zone.Local(m.Time), v.from.Calls.Now()),
		Below: about,
	})
	text = rowview.OneLine(lang, text)
	if len(text) > maxViewedCaptionBytes {
		text = markup.Cut(text, maxViewedCaptionBytes) + "…"
	}
	kit.SetParagraph(v.caption, text)
	kit.SetVisible(v.caption, text != "")
	v.caption.Resize(fyne.NewSize(v.from.Win.Canvas().Size().Width-2*kit.PadEdge, 0)) // the text needs a width before it can wrap
	v.root.Refresh()
}

// findAlbum loads the current picture's album, unless it is already loaded.
func (v *viewer) findAlbum() {
	const around = 6 * chat.MaxAlbum // other messages may be interleaved with the album
	node, of := v.from.Node, v.Shown
	if of.Album == "" || v.place() >= 0 {
		return
	}
	present.Fetch(v.from.Calls, func(ctx context.Context) (chat.Page, error) {
		return node.Page(ctx, chat.PageQuery{Room: v.room, Around: of.ID, Limit: around})
	}, func(page chat.Page, err error) {
		v.notice.Fail(err)
		if v.from.Viewer != v || v.Shown.Album != of.Album {
			return
		}
		v.album = slices.DeleteFunc(slices.Clone(page.Messages), func(m chat.Message) bool {
			return m.Album != of.Album || m.SenderID != of.SenderID || !rowview.IsPicture(m.File)
		})
		v.describe()
	})
}

// play animates a GIF once its first frame is shown, if the window is in front.
func (v *viewer) play() {
	if v.Zoom.Sizes != nil && v.Shown.File.Type == "image/gif" { // the file is local by now, whatever Shown.File.State is
		v.Player.Play(pictures.FileRef{Room: v.room, ID: v.Shown.ID})
	}
}

func (v *viewer) showFrame(_ pictures.FileRef, frame *image.RGBA) {
	v.Zoom.Sizes, v.Zoom.Image.Image = []*image.RGBA{frame}, nil // force a redraw: frames may reuse an earlier frame's buffer
	v.Zoom.Refresh()
}

// step goes to the previous or the next picture. The button stays disabled if there is none.
func (v *viewer) step(by *kit.Button) {
	if by.Disabled() {
		return
	}
	by.Disable()
	node, from := v.from.Node, v.Shown
	present.Fetch(v.from.Calls, func(ctx context.Context) (*chat.Message, error) {
		return pictureBeside(ctx, node, v.room, from.Position, by == v.previous)
	}, func(m *chat.Message, err error) {
		if err != nil {
			by.Enable()
			v.notice.Fail(err)
		} else if m != nil && v.from.Viewer == v && v.Shown.ID == from.ID {
			v.show(m)
		}
	})
}

// pictureBeside returns the nearest message with a picture before or after a position, or nil.
func pictureBeside(ctx context.Context, node Node, room, position string, before bool) (*chat.Message, error) {
	for range maxPictureGap / present.PageMessages {
		q := chat.PageQuery{Room: room, After: position, Limit: present.PageMessages}
		walk := slices.All[[]chat.Message]
		if before {
			q.Before = position
			q.After = ""
			walk = slices.Backward
		}
		page, err := node.Page(ctx, q)
		if len(page.Messages) == 0 {
			return nil, err
		}
		for _, m := range walk(page.Messages) {
			position = m.Position
			if rowview.IsPicture(m.File) {
				return &m, nil
			}
		}
	}
	return nil, nil
}

// follow updates the message's position from the snapshot. It closes the viewer if the picture was deleted or
// another room was opened.
func (v *viewer) follow() {
	if m := v.from.Shown.Message(v.Shown.ID); v.from.Shown.Room != v.room || m != nil && m.File == nil {
		v.close()
	} else if m != nil {
		v.Shown.Position = m.Position
	}
}

func (v *viewer) save() {
	v.from.saveFile(pictures.FileRef{Room: v.room, ID: v.Shown.ID}, v.Shown.File, v.notice, func(error) {})
}

func (v *viewer) copy() {
	v.from.copyPicture(pictures.FileRef{Room: v.room, ID: v.Shown.ID}, func(err error) {
		v.notice.Fail(err)
		if err == nil {
			v.notice.InfoBriefly(kit.Tr(phrase.PictureCopied), "", v.from.Calls.Post)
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
		if s.KeyName == fyne.KeyS && s.Modifier == kit.Ctrl {
			v.save()
		} else if len(s.KeyName) == 1 { // +, - and 0 work with Ctrl, too
			v.Zoom.TypedRune(rune(s.KeyName[0]))
		}
	}
}

func (v *viewer) close() {
	c := v.from.Win.Canvas()
	v.stop()
	v.Player.Play()
	v.Zoom.Set(nil) // free the image, because Fyne caches widgets for a while
	v.from.Viewer = nil
	c.Overlays().Remove(v.root)
	c.SetOnTypedKey(v.below)
	kit.OverlayClosed(c)
}
