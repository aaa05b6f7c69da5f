package settings

import (
	"context"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// candidatePause is the time between two searches for the user's other computer.
const candidatePause = time.Second

// candidateList shows the computers on the network with which this one could be linked, each with the number to compare.
type candidateList struct {
	Root *fyne.Container

	dialogs *Dialogs
	node    capability.Extended // nil if the node cannot link that way
	isNew   bool                // this is the new computer
	sheet   *kit.Sheet
	shown   []chat.LinkCandidate
}

func (d *Dialogs) newCandidateList(isNew bool) *candidateList {
	return &candidateList{Root: kit.Column(4), dialogs: d, node: capability.Of(d.Node).Extended, isNew: isNew}
}

// follow keeps the list current while the dialog s, which contains it, is open.
func (l *candidateList) follow(s *kit.Sheet) {
	l.sheet = s
	if l.node != nil {
		l.draw(nil)
		l.look()
	}
}

func (l *candidateList) look() {
	if !l.sheet.Popup.Visible() {
		return
	}
	calls := l.dialogs.Calls
	search := func(ctx context.Context) ([]chat.LinkCandidate, error) { return l.node.LinkCandidates(ctx, l.isNew) }
	present.Fetch(calls, search, func(found []chat.LinkCandidate, err error) {
		if err != nil || !l.sheet.Popup.Visible() { // the code still works
			return
		}
		if !slices.Equal(found, l.shown) {
			l.draw(found)
		}
		time.AfterFunc(candidatePause, func() { calls.Post(l.look) })
	})
}

func (l *candidateList) draw(found []chat.LinkCandidate) {
	l.shown = found
	l.Root.RemoveAll()
	if len(found) == 0 {
		l.Root.Add(kit.Small(kit.Tr(phrase.DeviceNearby)))
	}
	for _, candidate := range found {
		words := kit.RowWords{Title: candidate.Number, Below: kit.Tr(phrase.DeviceFound, argsOf(candidate))}
		compare := kit.NewButton(kit.Tr(phrase.DeviceCompare), nil, func() { l.ask(candidate) })
		l.Root.Add(kit.WithButton(kit.NewRow(words, nil), compare))
	}
	l.sheet.Fit()
}

func argsOf(c chat.LinkCandidate) locale.Args {
	return locale.Args{"Name": markup.VisibleLine(c.Name), "Number": c.Number}
}

// ask confirms a candidate if the user says that both computers show its number. Closing the dialog stops waiting.
func (l *candidateList) ask(candidate chat.LinkCandidate) {
	effect := phrase.DeviceCompareOld
	if l.isNew {
		effect = phrase.DeviceCompareNew
	}
	args, remark := argsOf(candidate), kit.NewRemark()
	stop := func() {}
	var s *kit.Sheet
	confirm := func() {
		if !s.Begin() {
			return
		}
		remark.Set(kit.Tr(phrase.DeviceConfirmThere), false)
		call := func(ctx context.Context) error { return l.node.ConfirmLink(ctx, candidate) }
		stop = l.dialogs.Calls.Try(call, func(err error) {
			remark.Set("", false)
			s.Done(err)
			if err == nil && l.isNew {
				l.sheet.Hide()
			} else if err == nil {
				l.Root.RemoveAll()
				l.Root.Add(kit.Small(kit.Tr(phrase.DeviceConfirmed, args)))
				l.sheet.Fit()
			}
		})
	}
	body := kit.Column(6, kit.Small(kit.Tr(effect, args)), remark.Text)
	s = kit.NewSheet(l.dialogs.Win, kit.Tr(phrase.DeviceCompareTitle, args), kit.Tr(phrase.Cancel), kit.Tr(phrase.DeviceSame), body, confirm)
	remark.OnSize, s.First = s.Fit, s.Dismiss
	s.OnHide = func() { stop() }
	s.Show()
}
