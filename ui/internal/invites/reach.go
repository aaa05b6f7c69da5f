package invites

import (
	"context"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/view/action"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// reachNote says from where a link works, and asks about the search in other networks while that is undecided.
type reachNote struct {
	OnSize func()

	root     *fyne.Container
	text     *widget.RichText
	question *sheets.InternetQuestion
	host     *sheets.Host
	asked    int // request counter, used to ignore stale replies
}

func newReachNote(host *sheets.Host) *reachNote {
	n := &reachNote{
		text:     kit.Paragraph("", theme.SizeNameText, kit.ColorText, false),
		question: host.NewInternetQuestion(10),
		host:     host,
	}
	n.root = kit.Column(0, n.text, n.question.Root)
	n.root.Hide()
	return n
}

// describe brings the note up to date for link.
func (n *reachNote) describe(link string) {
	n.asked++
	this, actions := n.asked, n.host.Actions()
	read := func(ctx context.Context) (action.Reach, error) { return actions.ReachOf(ctx, link), nil }
	present.Fetch(n.host.Calls, read, func(reach action.Reach, _ error) {
		if this != n.asked {
			return
		}
		kit.SetVisible(n.root, reach.Text != "")
		reworded := kit.SetParagraph(n.text, reach.Text)
		if n.question.Set(reach.Ask) || reworded {
			n.OnSize()
			kit.Relayout(n.root) // the height of wrapped text is known only once it has its width
			n.OnSize()
		}
	})
}
