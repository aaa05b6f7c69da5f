package ui

import (
	"context"

	"fyne.io/fyne/v2/container"

	"tertulia/chat"
)

// blockName is the text of what toggleBlock does.
func blockName(p *chat.Person) string {
	if p.Blocked {
		return textUnblock
	}
	return textBlock
}

// toggleBlock asks before a person is blocked, or ends that at once.
func (d *memberDialogs) toggleBlock(p chat.Person) {
	if p.Blocked {
		d.setBlocked(p.ID, false, d.notice.fail)
		return
	}
	d.askSure(tr(textBlockTitle, args{"Name": visibleLine(p.Called())}), tr(textBlockAbout), tr(textBlock), func(s *sheet) {
		if s.begin() {
			d.setBlocked(p.ID, true, s.done)
		}
	})
}

func (d *memberDialogs) setBlocked(person string, blocked bool, done func(error)) {
	d.calls.act(func(ctx context.Context) error { return d.node.SetBlocked(ctx, "", person, blocked) }, done)
}

// showBlocked lists the people who are blocked.
func (d *memberDialogs) showBlocked(people []chat.Person) {
	list := column(2, small(tr(textBlockAbout)))
	s := newSheet(d.win, tr(textBlockedPeople), tr(textClose), "", list, nil)
	for _, p := range people {
		toggle := newButton(tr(blockName(&p)), nil, nil)
		toggle.OnTapped = func() {
			to := !p.Blocked
			d.setBlocked(p.ID, to, func(err error) {
				if s.fail(err); err == nil {
					p.Blocked = to
					toggle.SetText(tr(blockName(&p)))
					list.Refresh()
				}
			})
		}
		card := newCard(cardWords{who: p.ID, title: visibleLine(p.Called()), below: p.ID})
		list.Add(padded(0, 0, 8, 0, container.NewBorder(nil, nil, nil, container.NewCenter(toggle), card)))
	}
	s.show()
}

// foldBlocked returns the row of a blocked person's message. A click shows its text, and nothing else.
func foldBlocked(r *row) row {
	return row{
		key: r.key, name: r.name, tag: r.tag, who: r.who, clock: r.clock, at: r.at, tail: r.tail,
		body: r.body, note: tr(textBlockedMessage), blocked: true,
	}
}
