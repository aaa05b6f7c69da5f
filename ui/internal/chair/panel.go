// Package chair shows the chair's panel beside the open room, or as a dialog if the window is too narrow for both. Package
// action supplies its content.
package chair

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// minRoomWidth is the least width of the open room beside the panel.
const minRoomWidth float32 = 400

func panelWidth() float32 { return 320 + 14*max(kit.TextSizeBody-14, 0) }

// Panel lays out the open room and the chair's panel. It reads nothing from the node while the panel is hidden.
type Panel struct {
	Root  *fyne.Container
	Side  *fyne.Container
	host  *sheets.Host
	shown *present.Snapshot
	items *sheets.Items

	choices        map[string]choice // by room
	room           string            // the room whose panel is on screen, or ""
	reading, again bool              // a read is running; another must follow
}

// choice records that the user opened or closed the panel. It lasts while the room has the same agenda.
type choice struct {
	agenda string
	open   bool
}

// New returns a panel beside room, which displays shown.
func New(h *sheets.Host, shown *present.Snapshot, room fyne.CanvasObject) *Panel {
	p := &Panel{host: h, shown: shown, items: sheets.NewItems(), choices: map[string]choice{}}
	title := kit.Paragraph(h.Actions().MeetingMenu(shown.Room).Label, theme.SizeNameText, kit.ColorText, true)
	closeButton := kit.NewIconButton(kit.Tr(phrase.Close), theme.CancelIcon(), func() { p.choose(false) })
	head := container.NewBorder(nil, nil, nil, closeButton, title)
	body := kit.Padded(0, 8, 6, 12, p.items.Root).(*fyne.Container)
	scroll := kit.NewScroll(body)
	p.items.OnChoose = h.Chooser(h.Notice, func() {})
	p.items.OnSize = func() {
		body.Resize(fyne.NewSize(panelWidth(), body.MinSize().Height))
		kit.Relayout(p.items.Root)
		scroll.Refresh()
	}
	content := container.NewBorder(kit.Padded(10, 4, 6, 6, head), nil, nil, nil, scroll)
	p.Side = container.NewStack(kit.NewBackground(kit.ColorSidebar, 0), content)
	p.Side.Hide()
	p.Root = container.New(p, room, p.Side)
	return p
}

// Show opens the panel for the open room.
func (p *Panel) Show() {
	if fits(p.Root.Size()) {
		p.choose(true)
	} else {
		p.host.Open(p.host.Actions().MeetingMenu(p.shown.Room))
	}
}

func (p *Panel) choose(open bool) {
	p.choices[p.shown.Room] = choice{p.shown.Agenda(), open}
	p.Update(false)
}

func fits(size fyne.Size) bool { return size.Width >= minRoomWidth+panelWidth() }

// wanted returns the room whose panel belongs on screen at the given size, or "".
func (p *Panel) wanted(size fyne.Size) string {
	room, _ := p.shown.OpenedRoom()
	if !fits(size) || !p.host.Actions().MayChair(&room) {
		return ""
	}
	agenda := p.shown.Agenda()
	last, hasChosen := p.choices[room.ID]
	hasNewAgenda := agenda != "" && (!hasChosen || last.agenda != agenda)
	if last.open || hasNewAgenda {
		return room.ID
	}
	return ""
}

// Update follows a new snapshot. changed says whether the room's cards may have changed.
func (p *Panel) Update(changed bool) {
	if p.wanted(p.Root.Size()) != p.room {
		kit.Relayout(p.Root)
	} else if changed {
		p.read()
	}
}

// read reloads the panel if it is on screen. Requests during a read are merged into one.
func (p *Panel) read() {
	room := p.room
	p.again = p.reading
	if p.reading || room == "" {
		return
	}
	p.reading = true
	present.Fetch(p.host.Calls, p.host.Actions().MeetingMenu(room).Load, func(d *action.Dialog, err error) {
		p.reading = false
		if err != nil {
			d = &action.Dialog{Text: kit.Explain(err)}
		}
		if room == p.room {
			p.items.Set(d)
		}
		if p.again {
			p.read()
		}
	})
}

// Layout implements fyne.Layout.
func (p *Panel) Layout(parts []fyne.CanvasObject, size fyne.Size) {
	if room := p.wanted(size); room != p.room {
		p.room = room
		if room != "" { // it then stays open when the meeting ends, because the minutes come next
			p.choices[room] = choice{p.shown.Agenda(), true}
		}
		p.items.Find.SetText("")
		p.items.Set(&action.Dialog{}) // the buttons of another room must not stay on screen
		p.read()
	}
	kit.SetVisible(p.Side, p.room != "")
	if p.room != "" {
		size.Width -= panelWidth()
		kit.Put(p.Side, size.Width, 0, panelWidth(), size.Height)
	}
	kit.Put(parts[0], 0, 0, size.Width, size.Height)
}

// MinSize implements fyne.Layout.
func (*Panel) MinSize(parts []fyne.CanvasObject) fyne.Size { return parts[0].MinSize() }
