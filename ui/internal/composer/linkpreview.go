package composer

import (
	"cmp"
	"context"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
)

const (
	previewPause = 600 * time.Millisecond // after the last change of a link, so that half-typed addresses are not fetched
	previewWait  = 2 * time.Second        // how long a sent message waits for its preview
)

// Previews makes the preview of the first link in the draft, and shows it in a bar above the field.
type Previews struct {
	// Fetch is nil if the window makes no previews.
	Fetch func(ctx context.Context, link string) (*chat.LinkPreview, error)
	// Setting reports whether the user wants previews, and whether the user has decided at all.
	Setting  func() (on, decided bool)
	OnDecide func(on bool)

	Root     *fyne.Container
	Question *fyne.Container
	Bar      *ReplyBar

	editor  *Editor
	link    string            // the link in the draft, or ""
	ready   *chat.LinkPreview // the preview of link, or nil
	loading bool              // the pause or the fetch is running
	pause   *time.Timer       // nil unless the pause is running
	stop    func()            // cancels the pause or the fetch
	held    *chat.Draft       // a sent message that waits for its preview
}

func newPreviews(e *Editor) *Previews {
	p := &Previews{editor: e, Bar: newReplyBar(phrase.LinkPreviewRemove)}
	answer := func(label string, on bool) *kit.Button {
		return kit.NewButton(kit.Tr(label), nil, func() {
			p.OnDecide(on)
			e.OnDone()
		})
	}
	yes, no := answer(phrase.LinkPreviewsYes, true), answer(phrase.LinkPreviewsNo, false)
	yes.Importance, no.Importance = widget.HighImportance, widget.LowImportance
	question := kit.Paragraph(kit.Tr(phrase.LinkPreviewsAsk), theme.SizeNameCaptionText, theme.ColorNameForeground, false)
	p.Question = container.NewBorder(nil, nil, nil, container.NewCenter(container.NewHBox(no, yes)), question)
	p.Root = container.NewStack(p.Question, p.Bar.Root)
	p.Root.Hide()
	p.Bar.OnCancel = func() {
		p.cancel()
		p.show()
		e.OnDone()
	}
	return p
}

// Restart applies a changed setting to the current draft.
func (p *Previews) Restart() {
	p.Flush()
	p.cancel()
	p.link = ""
	p.follow()
	p.show()
}

// follow starts a new preview if the draft's first link has changed.
func (p *Previews) follow() {
	link := ""
	if e := p.editor; p.Fetch != nil && !e.Reply.To.Edits {
		link = rowview.LinkToPreview(e.Field.Text, "")
	}
	if p.held != nil && link != "" {
		p.Flush()
	}
	if p.held != nil || p.editor.Field.sending || link == p.link {
		return
	}
	p.cancel()
	p.link = link
	if on, _ := p.Setting(); on && link != "" {
		p.fetchSoon()
	}
	p.show()
}

// fetchSoon fetches the preview after previewPause.
func (p *Previews) fetchSoon() {
	post := p.editor.Calls.Post
	var pause *time.Timer
	pause = time.AfterFunc(previewPause, func() {
		post(func() {
			if p.pause == pause {
				p.fetch()
			}
		})
	})
	p.pause = pause
	p.loading = true
	p.stop = func() { pause.Stop() }
}

// fetch ends the pause, and starts to fetch the preview.
func (p *Previews) fetch() {
	p.stop()
	p.pause = nil
	link := p.link
	var got *chat.LinkPreview
	p.stop = p.editor.Calls.Try(func(ctx context.Context) (err error) {
		got, err = p.Fetch(ctx, link)
		return err
	}, func(error) { // a link without a preview is not worth a notice
		p.ready, p.loading = got, false
		p.Flush()
		p.show()
	})
}

// cancel drops the preview, and stops making it. A held message is sent without it.
func (p *Previews) cancel() {
	if p.loading {
		p.stop()
	}
	p.ready = nil
	p.loading = false
	p.pause = nil
	p.Flush()
}

func (p *Previews) show() {
	var q rowview.Quote
	asks := false
	if p.link != "" {
		_, decided := p.Setting()
		asks = !decided
	}
	if card := rowview.LinkCardOf(p.ready); p.ready != nil {
		q = rowview.Quote{ID: p.link, Name: card.Title, Text: cmp.Or(card.Description, card.Site)}
	} else if site := rowview.SiteOf(p.link); p.loading {
		q = rowview.Quote{ID: p.link, Name: kit.Tr(phrase.LinkPreviewLoading), Text: site}
	}
	was := p.Root.Visible()
	p.Bar.set(q, q.Name)
	kit.SetVisible(p.Question, asks)
	kit.SetVisible(p.Root, asks || q.ID != "")
	if was || p.Root.Visible() {
		p.editor.OnResize()
	}
}

// send sends d with the preview. While the preview is loading, it holds d back for at most previewWait, because people
// paste a link and press Enter at once.
func (p *Previews) send(d *chat.Draft) {
	p.Flush()
	p.held = d
	if !p.loading {
		p.Flush()
		return
	}
	if p.pause != nil {
		p.fetch()
	}
	p.editor.OnChange()
	post := p.editor.Calls.Post
	time.AfterFunc(previewWait, func() {
		post(func() {
			if p.held == d {
				p.Flush()
			}
		})
	})
}

// Flush sends the message that waits for its preview, if there is one.
func (p *Previews) Flush() {
	d := p.held
	if d == nil {
		return
	}
	p.held = nil
	if p.ready != nil && rowview.LinkToPreview(d.Text, "") == p.ready.URL {
		d.LinkPreview = p.ready
	}
	p.cancel()
	p.link = ""
	p.show()
	p.editor.queue(*d)
	p.editor.OnChange()
}
