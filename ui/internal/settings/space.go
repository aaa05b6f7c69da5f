package settings

import (
	"cmp"
	"context"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

const sizeSpace = 480 // width of the dialog, in points

// spacePage is the dialog that shows disk usage and frees space.
type spacePage struct {
	*Dialogs
	sheet  *kit.Sheet
	total  *widget.RichText
	list   *fyne.Container
	limits chat.FileLimits
}

// ShowSpace opens the dialog that shows disk usage and offers to free space.
func (d *Dialogs) ShowSpace() {
	present.Fetch(d.Calls, d.Node.Space, func(s chat.Space, err error) {
		if err != nil {
			d.Notice.Fail(err)
			return
		}
		p := &spacePage{
			Dialogs: d,
			total:   kit.Paragraph("", theme.SizeNameText, theme.ColorNameForeground, true),
			list:    kit.Column(2),
			limits:  s.Limits,
		}
		body := kit.Column(4, p.total, p.limitsForm(), p.list)
		p.sheet = kit.NewSheet(d.Win, kit.Tr(phrase.Space), kit.Tr(phrase.Close), "", body, nil)
		p.sheet.Widen(sizeSpace)
		p.fill(s)
		p.sheet.Show()
		p.followConversion(s, nil)
	})
}

func (p *spacePage) limitsForm() fyne.CanvasObject {
	var days, bytes, carry *kit.Row
	save := func() {
		days.Button.Disable() // allow one change at a time, so that the last one wins
		bytes.Button.Disable()
		carry.Button.Disable()
		l := p.limits
		request := func(ctx context.Context) (chat.Cleared, error) { return p.Node.SetFileLimits(ctx, l) }
		present.Fetch(p.Calls, request, func(_ chat.Cleared, err error) {
			days.Button.Enable()
			bytes.Button.Enable()
			carry.Button.Enable()
			p.reload(err)
		})
	}
	days = kit.NewChoiceRow(kit.RowWords{Icon: theme.HistoryIcon(), Title: kit.Tr(phrase.SpaceDays)},
		sheets.KeepTimes(p.limits.Days), p.limits.Days, sheets.KeepName, func(n int) {
			p.limits.Days = n
			save()
		})
	bytes = kit.NewChoiceRow(kit.RowWords{Icon: theme.StorageIcon(), Title: kit.Tr(phrase.SpaceBytes)},
		sheets.Including(p.limits.Bytes, 0, 50e9, 20e9, 5e9, 1e9, 200e6), p.limits.Bytes, limitName, func(n int64) {
			p.limits.Bytes = n
			save()
		})
	quota := cmp.Or(p.limits.Carry, chat.DefaultCarry)
	quotas := sheets.Including(quota, 20e9, 5e9, chat.DefaultCarry, 500e6, chat.CarryNothing)
	carryWords := kit.RowWords{Icon: theme.MailForwardIcon(), Title: kit.Tr(phrase.CarryQuota)}
	carry = kit.NewChoiceRow(carryWords, quotas, quota, carryName, func(n int64) {
		p.limits.Carry = n
		save()
	})
	return kit.Column(0, days, bytes, kit.Small(kit.Tr(phrase.SpaceAbout)), carry, kit.Small(kit.Tr(phrase.CarryAbout)))
}

// carryName names a value of chat.FileLimits.Carry.
func carryName(bytes int64) string {
	if bytes < 0 {
		return kit.Tr(phrase.CarryNothing)
	}
	return kit.Lang().FileSize(bytes)
}

func limitName(bytes int64) string {
	if bytes == 0 {
		return kit.Tr(phrase.SpaceNoLimit)
	}
	return kit.Lang().FileSize(bytes)
}

func (p *spacePage) showTotal(s chat.Space) {
	total := kit.Tr(phrase.SpaceUsed, locale.Args{
		"Used": kit.Lang().FileSize(s.Used),
		"Free": kit.Lang().FileSize(s.Free),
	})
	if s.Carried > 0 {
		total += "\n" + kit.Tr(phrase.CarryUsed, locale.Args{"Size": kit.Lang().FileSize(s.Carried)})
	}
	if s.Carried > s.CarryQuota {
		total += " " + kit.Tr(phrase.CarryOrphans)
	}
	if s.Unconverted > 0 {
		total += "\n" + kit.Tr(phrase.SpaceConverts, locale.Args{"Percent": 100 - s.Unconverted})
	}
	kit.SetParagraph(p.total, total)
}

// followConversion polls the total usage every second while stored messages are being converted and the
// dialog is open.
func (p *spacePage) followConversion(s chat.Space, err error) {
	if err != nil || !p.sheet.Popup.Visible() {
		return
	}
	p.showTotal(s)
	p.sheet.Fit()
	if s.Unconverted > 0 {
		time.AfterFunc(time.Second, func() {
			p.Calls.Post(func() { present.Fetch(p.Calls, p.Node.Space, p.followConversion) })
		})
	}
}

func (p *spacePage) fill(s chat.Space) {
	p.showTotal(s)
	p.list.Objects = nil
	p.addHeading(phrase.Rooms, len(s.Rooms))
	if len(s.Rooms) > 1 {
		p.list.Add(kit.Small(kit.Tr(phrase.SpaceShared)))
	}
	for _, r := range s.Rooms {
		words := kit.CardWords{
			Who:   r.ID,
			Title: markup.VisibleLine(r.Name),
			Below: kit.Tr(phrase.SpaceRoom, locale.Args{
				"Files":    kit.Lang().FileSize(r.Files),
				"Messages": kit.Lang().FileSize(r.Messages),
			}),
		}
		b := p.clearButton(chat.Clearing{Room: r.ID}, kit.Tr(phrase.SpaceAll, locale.Args{"Room": words.Title}))
		kit.SetEnabled(b, r.Files > 0)
		if r.Earlier {
			words.Note = kit.Tr(phrase.SpaceEarlier)
		}
		if r.Left {
			words.Note = kit.Tr(phrase.SpaceLeft)
			b = kit.NewDangerButton(kit.Tr(phrase.Delete), func() { p.askDeleteRoom(r) })
		}
		p.addRow(words, b)
	}
	p.addHeading(phrase.SpaceLargest, len(s.Largest))
	for _, f := range s.Largest {
		p.addRow(kit.CardWords{
			Icon:  kit.FileIcon(f.Name),
			Title: markup.VisibleLine(f.Name),
			Below: kit.Lang().FileSize(f.Size) + " · " + markup.VisibleLine(f.Room),
		},
			p.clearButton(chat.Clearing{Room: f.RoomID, Message: f.Message}, markup.VisibleLine(f.Name)))
	}
	p.list.Refresh()
	p.sheet.Fit()
}

func (p *spacePage) addHeading(text string, rows int) {
	if rows > 0 {
		p.list.Add(kit.Heading(kit.Tr(text)))
	}
}

func (p *spacePage) addRow(words kit.CardWords, b *kit.Button) {
	p.list.Add(kit.WithButton(kit.NewCard(words), b))
}

// reload refreshes the disk usage after a change, and shows failed if it is not nil.
func (p *spacePage) reload(failed error) {
	present.Fetch(p.Calls, p.Node.Space, func(s chat.Space, err error) {
		if err == nil {
			p.fill(s)
		}
		if err = cmp.Or(failed, err); err != nil {
			p.sheet.Fail(err)
		}
	})
}

func (p *spacePage) clearButton(what chat.Clearing, name string) (b *kit.Button) {
	b = kit.NewDangerButton(kit.Tr(phrase.SpaceClear), func() {
		p.Confirm(kit.Tr(phrase.SpaceSure), name, kit.Tr(phrase.SpaceClear), func(s *kit.Sheet) {
			s.Hide()
			b.Disable()
			p.sheet.Canvas.Focus(p.sheet.Dismiss) // move the focus, since the row is about to be removed
			p.clear(what)
		}, kit.Small(kit.Tr(phrase.SpaceAgain)))
	})
	return b
}

// clear deletes the local copies of files that other members also have, and asks before deleting the rest.
func (p *spacePage) clear(what chat.Clearing) {
	request := func(ctx context.Context) (chat.Cleared, error) { return p.Node.ClearFiles(ctx, what) }
	present.Fetch(p.Calls, request, func(c chat.Cleared, err error) {
		p.reload(err)
		if c.Kept > 0 {
			what.Force = true
			words := kit.Tr(phrase.SpaceKept, locale.Args{"Count": kit.Lang().Number(uint64(c.Kept))})
			if c.Files > 0 {
				words += " " + kit.Tr(phrase.SpaceRest)
			}
			s := p.AskOnlyCopy(words, func() { p.clear(what) })
			s.Dismiss.SetText(kit.Tr(phrase.SpaceKeep))
			kit.Relayout(s.Buttons)
		}
	})
}

func (p *spacePage) askDeleteRoom(r chat.RoomSpace) {
	p.sheet.Canvas.Focus(p.sheet.Dismiss)
	question := kit.Tr(phrase.DeleteRoomSure, locale.Args{"Room": markup.VisibleLine(r.Name)})
	p.Confirm(kit.Tr(phrase.DeleteRoom), question, kit.Tr(phrase.Delete), func(s *kit.Sheet) {
		s.Hide()
		p.DeleteRoom(r.ID, false, p.reload)
	})
}
