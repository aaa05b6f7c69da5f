package ui

import (
	"cmp"
	"context"
	"strings"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/node/invite"
)

// elsewhere reports whether the window shows the conversations of a node on another computer.
func (w *Window) elsewhere() bool { return w.loop.source.Hold != nil }

// sourceSetting tells which node has the conversations, and offers to use another one.
func (p *preferences) sourceSetting(hide func()) fyne.CanvasObject {
	if !p.shown.link.elsewhere {
		return newButton(tr(textElsewhere), nil, func() {
			hide()
			p.dialogs.askElsewhere()
		})
	}
	change := newButton(tr(textSwitch), nil, func() {
		hide()
		p.dialogs.askElsewhere()
	})
	back := newButton(tr(textOwnNode), nil, func() {
		hide()
		p.OnOwnNode()
	})
	return container.NewBorder(nil, nil, nil, container.NewHBox(change, back), paragraph(visibleLine(p.shown.view.NodeID), theme.SizeNameText, theme.ColorNameForeground, true))
}

// useOwn goes back to the node in this program.
func (w *Window) useOwn() {
	w.useLinks(context.Background(), "", func(err error) { w.notice.fail(err) })
}

// useLinks shows the conversations of the nodes that attach links name, unless done gets an
// error. Nobody wants them any more once wanted has ended.
func (w *Window) useLinks(wanted context.Context, links string, done func(error)) {
	fetch(w.loop.caller, func(ctx context.Context) (Source, error) {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		defer context.AfterFunc(wanted, cancel)()
		return w.config.Use(ctx, links)
	}, func(s Source, err error) {
		if err != nil && wanted.Err() != nil {
			return
		}
		done(err)
		if err == nil {
			w.use(s)
		}
	})
}

// askElsewhere asks for attach links. Those that were used last are there already.
func (d *settingsDialogs) askElsewhere() {
	var s *sheet
	wanted, cancel := context.WithCancel(context.Background())
	links, remark := newEntry(tr(textLinksHint)), newRemark()
	submit := func() {
		if words, wrong := aboutLinks(links.Text); wrong || words == "" {
			remark.say(cmp.Or(words, tr(textLinksWrong)), true)
			focus(links)
			return
		}
		if !s.begin() {
			return
		}
		remark.say(tr(textNodeSeeking), false)
		d.UseLinks(wanted, links.Text, func(err error) {
			if why := linksRefused(err); why != "" {
				s.act.Enable()
				remark.say(tr(why), true)
				focus(links)
				return
			}
			s.done(err)
		})
	}
	links.OnChanged = func(text string) { remark.say(aboutLinks(text)) }
	links.OnSubmitted = func(string) { submit() }
	about := column(0, small(tr(textElsewhereAbout)), small(tr(textElsewhereNext)))
	if len(d.shown.view.Rooms) > 0 {
		about.Add(small(tr(textElsewhereStay)))
	}
	s = newSheet(d.win, tr(textElsewhere), tr(textCancel), tr(textElsewhereUse), column(6, about, asking(tr(textLinks), links, nil, remark)), submit)
	remark.OnSize, s.first, s.OnHide = s.fit, links, cancel
	if d.Links != nil {
		if last := d.Links(); last != "" {
			links.SetText(last + " ") // another one can be added
			links.CursorColumn = len(links.Text)
		}
	}
	s.show()
}

// aboutLinks says what was entered where attach links are asked for, and whether that is
// wrong.
func aboutLinks(text string) (words string, wrong bool) {
	if strings.TrimSpace(text) == "" {
		return "", false
	}
	links, err := invite.ParseAttachLinks(text, time.Time{}) // the node knows whether they have expired
	switch {
	case err == nil:
		return tr(textLinksGood, args{"Name": visibleLine(links[0].Username)}), false
	case chat.CodeOf(err) == chat.CodeConflict:
		return tr(textLinksDiffer), true
	case isInvite(strings.TrimSpace(text)):
		return tr(textLinksInvite), true
	}
	return tr(textLinksWrong), true
}

// linksRefused returns the text that says why the nodes of attach links cannot be used, ""
// for other errors.
func linksRefused(err error) string {
	switch chat.CodeOf(err) { //nolint:exhaustive // the sheet tells the others
	case chat.CodeExpired:
		return textLinksOver
	case chat.CodeForbidden:
		return textLinksGuest
	case chat.CodeUnreachable:
		return textLinksSilent
	}
	return ""
}

// absence is in the window while no node elsewhere has ever answered.
type absence struct {
	root  fyne.CanvasObject
	title *widget.RichText
	about *widget.RichText
}

func (w *Window) buildAbsence() {
	picture := canvas.NewImageFromResource(appIcon())
	picture.FillMode = canvas.ImageFillContain
	picture.SetMinSize(fyne.NewSize(72, 72))
	a := &absence{
		title: paragraph("", theme.SizeNameSubHeadingText, theme.ColorNameForeground, true),
		about: paragraph("", theme.SizeNameText, colorMuted, false),
	}
	body := column(10, picture, column(8, a.title, a.about), newButton(tr(textOwnNode), nil, w.useOwn))
	a.root = container.NewStack(newGround(theme.ColorNameBackground, 0), container.New(centered{}, container.New(fixedWidth(sizeForm), body)))
	w.absence = a
	a.set(&w.shown)
}

// set reports whether s shows that no node has answered yet.
func (a *absence) set(s *state) bool {
	title, about := textNodeMissing, textNodeMissingAll
	switch s.link.lost { //nolint:exhaustive // in all other cases none answers
	case "":
		title, about = textNodeSeeking, textNodeSeekingAll
	case chat.CodeForbidden:
		title, about = textNodeRefuses, textNodeRefusesAll
	}
	setParagraph(a.title, tr(title))
	setParagraph(a.about, tr(about))
	absent := s.link.elsewhere && s.view.NodeID == ""
	show(a.root, absent)
	return absent
}
