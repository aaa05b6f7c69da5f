package settings

import (
	"context"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/node/invite"
	"tertulia/ui/internal/kit"
)

// AskRemoteNode asks for attach links to remote nodes, prefilled with the last ones used.
func (d *Dialogs) AskRemoteNode() {
	var s *kit.Sheet
	wanted, cancel := context.WithCancel(context.Background())
	links, remark := kit.NewEntry(kit.Tr(phrase.LinksHint)), kit.NewRemark()
	submit := func() {
		if words, wrong := aboutLinks(links.Text); wrong {
			remark.Set(words, true)
			kit.Focus(links)
			return
		}
		if !s.Begin() {
			return
		}
		remark.Set(kit.Tr(phrase.NodeSeeking), false)
		d.UseLinks(wanted, links.Text, func(err error) {
			code := chat.CodeOf(err)
			if code == chat.CodeExpired || code == chat.CodeForbidden || code == chat.CodeUnreachable {
				s.Action.Enable()
				remark.Set(kit.Explain(err), true)
				kit.Focus(links)
				return
			}
			s.Done(err)
		})
	}
	links.OnChanged = func(text string) {
		if strings.TrimSpace(text) == "" {
			remark.Set("", false)
		} else {
			remark.Set(aboutLinks(text))
		}
	}
	links.OnSubmitted = func(string) { submit() }
	about := kit.Column(0, kit.Small(kit.Tr(phrase.ElsewhereAbout)), kit.Small(kit.Tr(phrase.ElsewhereNext)))
	if len(d.Shown.View.Rooms) > 0 {
		about.Add(kit.Small(kit.Tr(phrase.ElsewhereStay)))
	}
	body := kit.Column(6, about, kit.FormField(kit.Tr(phrase.Links), links, nil, remark))
	s = kit.NewSheet(d.Win, kit.Tr(phrase.Elsewhere), kit.Tr(phrase.Cancel), kit.Tr(phrase.ElsewhereUse), body, submit)
	remark.OnSize = s.Fit
	s.First = links
	s.OnHide = cancel
	if d.Links != nil {
		if last := d.Links(); last != "" {
			links.SetText(last + " ") // the space lets the user append another link
			links.CursorColumn = len(links.Text)
		}
	}
	s.Show()
}

// aboutLinks returns a text that names the user of the attach links, or explains why they are invalid.
func aboutLinks(text string) (words string, wrong bool) {
	links, err := invite.ParseAttachLinks(text, time.Time{}) // the node checks expiry
	if err != nil {
		return kit.Explain(err), true
	}
	return kit.Tr(phrase.LinksGood, locale.Args{"Name": markup.VisibleLine(links[0].Username)}), false
}
