package ui

import (
	"cmp"
	"context"
	"mime"
	"path"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
)

const sizeSpace = 480 // points that the page is wide

// spacePage shows what takes the disk, and clears it.
type spacePage struct {
	*settingsDialogs
	sheet  *sheet
	total  *widget.RichText
	list   *fyne.Container
	limits chat.FileLimits
}

func (d *settingsDialogs) showSpace() {
	fetch(d.calls, d.node.Space, func(s chat.Space, err error) {
		if err != nil {
			d.notice.fail(err)
			return
		}
		p := &spacePage{settingsDialogs: d, total: paragraph("", theme.SizeNameText, theme.ColorNameForeground, true), list: column(2), limits: s.Limits}
		p.sheet = newSheet(d.win, tr(textSpace), tr(textClose), "", column(4, p.total, p.limitsForm(), p.list), nil)
		p.sheet.widen(sizeSpace)
		p.fill(s)
		p.sheet.show()
	})
}

func (p *spacePage) limitsForm() fyne.CanvasObject {
	var days, bytes *dropdown
	save := func() {
		days.Disable() // one change at a time, so that the last one stays
		bytes.Disable()
		l := p.limits
		fetch(p.calls, func(ctx context.Context) (chat.Cleared, error) { return p.node.SetFileLimits(ctx, l) }, func(_ chat.Cleared, err error) {
			days.Enable()
			bytes.Enable()
			p.reload(err)
		})
	}
	days = selection(keepTimes(p.limits.Days), p.limits.Days, keepName, func(n int) {
		p.limits.Days = n
		save()
	})
	bytes = selection(including(p.limits.Bytes, 0, 50e9, 20e9, 5e9, 1e9, 200e6), p.limits.Bytes, limitName, func(n int64) {
		p.limits.Bytes = n
		save()
	})
	return column(2, setting(tr(textSpaceDays), days), setting(tr(textSpaceBytes), bytes), small(tr(textSpaceAbout)))
}

func limitName(bytes int64) string {
	if bytes == 0 {
		return tr(textSpaceNoLimit)
	}
	return textOfFileSize(bytes)
}

func (p *spacePage) fill(s chat.Space) {
	setParagraph(p.total, tr(textSpaceUsed, args{"Used": textOfFileSize(s.Used), "Free": textOfFileSize(s.Free)}))
	p.list.Objects = nil
	p.addHeading(textRooms, len(s.Rooms))
	if len(s.Rooms) > 1 {
		p.list.Add(small(tr(textSpaceShared)))
	}
	for _, r := range s.Rooms {
		words := cardWords{who: r.ID, title: visibleLine(r.Name), below: tr(textSpaceRoom, args{"Files": textOfFileSize(r.Files), "Messages": textOfFileSize(r.Messages)})}
		b := p.clearButton(chat.Clearing{Room: r.ID}, tr(textSpaceAll, args{"Room": words.title}))
		enable(b, r.Files > 0)
		if r.Left {
			words.note, b = tr(textSpaceLeft), newButton(tr(textDelete), nil, func() { p.askDeleteRoom(r) })
		}
		p.addRow(words, b)
	}
	p.addHeading(textSpaceLargest, len(s.Largest))
	for _, f := range s.Largest {
		p.addRow(cardWords{icon: fileIcon(f.Name), title: visibleLine(f.Name), below: textOfFileSize(f.Size) + " · " + visibleLine(f.Room)},
			p.clearButton(chat.Clearing{Room: f.RoomID, Message: f.Message}, visibleLine(f.Name)))
	}
	p.list.Refresh()
	p.sheet.fit()
}

func fileIcon(name string) fyne.ThemeIconName {
	if strings.HasPrefix(mime.TypeByExtension(path.Ext(name)), "image/") {
		return theme.IconNameMediaPhoto
	}
	return theme.IconNameFile
}

func (p *spacePage) addHeading(text string, rows int) {
	if rows > 0 {
		p.list.Add(paragraph(tr(text), theme.SizeNameCaptionText, theme.ColorNameForeground, true))
	}
}

func (p *spacePage) addRow(words cardWords, b *button) {
	p.list.Add(padded(0, 0, 8, 8, container.NewBorder(nil, nil, nil, container.NewCenter(b), newCard(words))))
}

// reload shows the disk as it is after a change, which may have failed.
func (p *spacePage) reload(failed error) {
	fetch(p.calls, p.node.Space, func(s chat.Space, err error) {
		if err == nil {
			p.fill(s)
		}
		if err = cmp.Or(failed, err); err != nil {
			p.sheet.fail(err)
		}
	})
}

func (p *spacePage) clearButton(what chat.Clearing, name string) (b *button) {
	b = newButton(tr(textSpaceClear), nil, func() {
		p.askSure(tr(textSpaceSure), name, tr(textSpaceClear), func(s *sheet) {
			s.hide()
			b.Disable()
			p.sheet.canvas.Focus(p.sheet.dismiss) // the row is about to go
			p.clear(what)
		}, small(tr(textSpaceAgain)))
	})
	return b
}

// clear clears the files that others have, and asks about the rest.
func (p *spacePage) clear(what chat.Clearing) {
	fetch(p.calls, func(ctx context.Context) (chat.Cleared, error) { return p.node.ClearFiles(ctx, what) }, func(c chat.Cleared, err error) {
		p.reload(err)
		if c.Kept > 0 {
			what.Force = true
			words := tr(textSpaceKept, args{"Count": count(uint64(c.Kept))})
			if c.Files > 0 {
				words += " " + tr(textSpaceRest)
			}
			s := p.askOnlyCopy(words, func() { p.clear(what) })
			s.dismiss.SetText(tr(textSpaceKeep))
			relayout(s.buttons)
		}
	})
}

func (p *spacePage) askDeleteRoom(r chat.RoomSpace) {
	p.sheet.canvas.Focus(p.sheet.dismiss)
	p.askSure(tr(textDeleteRoom), tr(textDeleteRoomSure, args{"Room": visibleLine(r.Name)}), tr(textDelete), func(s *sheet) {
		s.hide()
		p.DeleteRoom(r.ID, false, p.reload)
	})
}

// deleteRoom deletes a room that was left. It asks again if some of it may be nowhere else.
func (d *roomDialogs) deleteRoom(room string, force bool, done func(error)) {
	d.calls.act(func(ctx context.Context) error { return d.node.DeleteRoom(ctx, room, force) }, func(err error) {
		if chat.CodeOf(err) == chat.CodeConflict {
			d.askOnlyCopy(tr(textSpaceUntold), func() { d.deleteRoom(room, true, done) })
			return
		}
		done(err)
	})
}

func (d *host) askOnlyCopy(words string, anyway func()) *sheet {
	return d.askSure(tr(textSpaceOnly), words, tr(textSpaceAnyway), func(s *sheet) {
		s.hide()
		anyway()
	})
}
