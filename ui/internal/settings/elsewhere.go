package settings

import (
	"cmp"
	"context"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/markup"
	"tertulia/internal/present"
	"tertulia/node/invite"
	"tertulia/ui/internal/kit"
)

// AskElsewhere asks for attach links. Those that were used last are there already.
func (d *Dialogs) AskElsewhere() {
	var s *kit.Sheet
	wanted, cancel := context.WithCancel(context.Background())
	links, remark := kit.NewEntry(kit.Tr(phrase.LinksHint)), kit.NewRemark()
	submit := func() {
		if words, wrong := aboutLinks(links.Text); wrong || words == "" {
			remark.Say(cmp.Or(words, kit.Tr(phrase.LinksWrong)), true)
			kit.Focus(links)
			return
		}
		if !s.Begin() {
			return
		}
		remark.Say(kit.Tr(phrase.NodeSeeking), false)
		d.UseLinks(wanted, links.Text, func(err error) {
			if why := linksRefused(err); why != "" {
				s.Action.Enable()
				remark.Say(kit.Tr(why), true)
				kit.Focus(links)
				return
			}
			s.Done(err)
		})
	}
	links.OnChanged = func(text string) { remark.Say(aboutLinks(text)) }
	links.OnSubmitted = func(string) { submit() }
	about := kit.Column(0, kit.Small(kit.Tr(phrase.ElsewhereAbout)), kit.Small(kit.Tr(phrase.ElsewhereNext)))
	if len(d.Shown.View.Rooms) > 0 {
		about.Add(kit.Small(kit.Tr(phrase.ElsewhereStay)))
	}
	s = kit.NewSheet(d.Win, kit.Tr(phrase.Elsewhere), kit.Tr(phrase.Cancel), kit.Tr(phrase.ElsewhereUse), kit.Column(6, about, kit.Asking(kit.Tr(phrase.Links), links, nil, remark)), submit)
	remark.OnSize, s.First, s.OnHide = s.Fit, links, cancel
	if d.Links != nil {
		if last := d.Links(); last != "" {
			links.SetText(last + " ") // another one can be added
			links.CursorColumn = len(links.Text)
		}
	}
	s.Show()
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
		return kit.Tr(phrase.LinksGood, locale.Args{"Name": markup.VisibleLine(links[0].Username)}), false
	case chat.CodeOf(err) == chat.CodeConflict:
		return kit.Tr(phrase.LinksDiffer), true
	case present.IsInvite(strings.TrimSpace(text)):
		return kit.Tr(phrase.LinksInvite), true
	}
	return kit.Tr(phrase.LinksWrong), true
}

// linksRefused returns the text that says why the nodes of attach links cannot be used, ""
// for other errors.
func linksRefused(err error) string {
	switch chat.CodeOf(err) { //nolint:exhaustive // the sheet tells the others
	case chat.CodeExpired:
		return phrase.LinksOver
	case chat.CodeForbidden:
		return phrase.LinksGuest
	case chat.CodeUnreachable:
		return phrase.LinksSilent
	}
	return ""
}
