package cards

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"strings"
	"time"

	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/meeting/card"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/action"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// askLines asks for a text of several lines, such as a proposal. The dialog stays open until the node accepts the move.
func (d *Controller) askLines(a *cardview.Action, move chat.Draft) {
	send := func(ctx context.Context, v action.Values) (action.Result, error) {
		move.Move.Text = strings.TrimSpace(v.Get("text"))
		if move.Move.Text == "" {
			return action.Result{}, &action.Refusal{Code: chat.CodeInvalid, Text: kit.Tr(phrase.MeetEmpty)}
		}
		_, err := d.node.Send(ctx, move)
		return action.Result{}, err
	}
	d.Host.Show(&action.Dialog{
		Title:  a.Label,
		Text:   a.Sure,
		Fields: []action.Field{{ID: "text", Kind: action.Lines}},
		Submit: action.Action{ID: "submit", Label: kit.Tr(phrase.Send), Run: send},
	})
}

func (d *Controller) askQuestion(v *cardview.View, a *cardview.Action, move chat.Draft) {
	var s *kit.Sheet
	text := newField(phrase.MeetQuestion, "", chat.MaxCardText)
	submit := func() {
		move.Move.Text = text.value()
		if text.check(s) {
			d.submit(s, move, nil)
		}
	}
	body := kit.Column(0, text.root)
	for _, note := range v.Notes {
		body.Add(kit.Small(note))
	}
	s = kit.NewSheet(d.Win, a.Label, kit.Tr(phrase.Cancel), kit.Tr(phrase.Send), body, submit)
	fit := func() {
		s.Fit()
		kit.Relayout(body)
	}
	s.First = text.WrappedEntry
	text.OnSubmitted = submit
	text.OnGrow = fit
	text.remark.OnSize = fit
	s.Show()
}

// speakingTimes are the choices of how long each speaker has.
var speakingTimes = []time.Duration{
	0, 30 * time.Second, time.Minute, 90 * time.Second, 2 * time.Minute, 3 * time.Minute,
	5 * time.Minute, 10 * time.Minute, 15 * time.Minute, 30 * time.Minute,
}

func (d *Controller) askSeconds(a *cardview.Action, move chat.Draft) {
	each := 2 * time.Minute
	list := kit.Selection(speakingTimes, each, timeName, func(t time.Duration) { each = t })
	body := kit.Labelled(kit.Tr(phrase.MeetEach), list)
	var s *kit.Sheet
	s = kit.NewSheet(d.Win, a.Label, kit.Tr(phrase.Cancel), kit.Tr(phrase.Save), body, func() {
		move.Move.Seconds = int(each.Seconds())
		d.submit(s, move, nil)
	})
	s.First = list
	s.Show()
}

// timeName formats a duration; 0 means no limit.
func timeName(t time.Duration) string {
	switch {
	case t == 0:
		return kit.Tr(phrase.AnyTimes)
	case t%(24*time.Hour) == 0:
		return kit.Lang().Days(int(t.Hours() / 24))
	case t == time.Hour:
		return kit.Tr(phrase.Hour)
	case t%time.Minute == 0:
		return kit.Tr(phrase.MeetMinutes, locale.Args{"Count": int(t.Minutes())})
	}
	return kit.Tr(phrase.MeetSeconds, locale.Args{"Count": int(t.Seconds())})
}

// fetchWithNames fetches a card with its complete lists of names.
func (d *Controller) fetchWithNames(ctx context.Context, room, id string) (*chat.Card, error) {
	found, err := d.cards.Cards(ctx, chat.CardQuery{Room: room, IDs: []string{id}, Names: true})
	if err != nil {
		return nil, err
	}
	if len(found) == 0 {
		return nil, card.ErrNoCard
	}
	return &found[0], nil
}

func (d *Controller) showNames(v *cardview.View, a *cardview.Action) {
	room := d.shown.Room
	fetch := func(ctx context.Context) (*chat.Card, error) { return d.fetchWithNames(ctx, room, v.ID) }
	present.Fetch(d.Calls, fetch, func(c *chat.Card, err error) {
		if err != nil {
			d.Refused(err)
			return
		}
		face := newWidget(d, nil, cardview.WithAllNames(c, cardview.Reader{Lang: kit.Lang(), Now: d.Calls.Now()}), true)
		face.sheet = kit.NewSheet(d.Win, a.Label, kit.Tr(phrase.Close), "", face, nil)
		face.sheet.Show()
	})
}

func (d *Controller) saveCSV(v *cardview.View, a *cardview.Action) {
	room := d.shown.Room
	name := kit.FreeName(kit.Tr(phrase.MeetResult), d.Calls.Now(), ".csv")
	d.save(a.Label, kit.Tr(phrase.MeetCSVAbout), name, func(ctx context.Context, w io.Writer) error {
		c, err := d.fetchWithNames(ctx, room, v.ID)
		if err != nil {
			return err
		}
		return card.CSV(w, c, string(kit.Lang()))
	})
}

func (d *Controller) savePage(v *cardview.View, a *cardview.Action) {
	room := d.shown.Room
	name := kit.FreeName(kit.Tr(phrase.CardMinutes), d.Calls.Now(), ".html")
	d.save(a.Label, kit.Tr(phrase.MeetEvidence), name, func(ctx context.Context, w io.Writer) error {
		return d.cards.Minutes(ctx, room, v.ID, chat.MinutesPage, w)
	})
}

// save asks for a new file name, fills the file by calling write, and offers to open it.
func (d *Controller) save(title, about, name string, write func(context.Context, io.Writer) error) {
	d.AskFile(title, about, kit.Tr(phrase.Save), name, sheets.WriteTrouble, func(path string, done func(error)) {
		d.Calls.Do(func(ctx context.Context) error {
			var all bytes.Buffer
			if err := write(ctx, &all); err != nil {
				return err
			}
			return create(path, all.Bytes())
		}, func(err error) {
			done(err)
			if err == nil {
				d.offerFile(path)
			}
		})
	})
}

// create writes data to a new file. It fails if the file exists, and removes a partly written file.
func create(path string, data []byte) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		os.Remove(path)
	}
	return err
}

func (d *Controller) offerFile(path string) {
	var s *kit.Sheet
	where := kit.Paragraph(markup.VisibleLine(kit.ToHome(path)), theme.SizeNameText, theme.ColorNameForeground, false)
	s = kit.NewSheet(d.Win, kit.Tr(phrase.PassphraseSaved), kit.Tr(phrase.Close), kit.Tr(phrase.Open), where, func() {
		s.Done(d.App.OpenURL(kit.FileURL(path)))
	})
	s.Show()
}
