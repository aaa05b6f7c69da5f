package cardview

import (
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
)

// drawOverdue adjusts the view of an open card whose closing time has passed. It removes every move except
// close, because the node would reject them, and explains what is delaying the close.
func drawOverdue(v *View, c *chat.Card, r Reader) {
	if c.Type.IsVote() && !c.IsEntered() {
		v.Status = r.tr(phrase.CardSoFar, locale.Args{"Votes": v.Status})
	}
	v.Status, v.Due = join(r.tr(phrase.CardOverdue), v.Status), false
	refused := func(a Action) bool { return a.Do != "" && a.Do != chat.DoClose }
	v.Actions, v.More = slices.DeleteFunc(v.Actions, refused), slices.DeleteFunc(v.More, refused)
	for i := range v.Items {
		v.Items[i].Tap, v.Items[i].More = nil, nil
	}
	if len(c.AwaitedMailboxes) == 0 {
		v.Notes = append(v.Notes, collectingNote(c, r))
		if len(c.AwaitedMembers) > 0 {
			v.Notes = append(v.Notes, r.tr(phrase.CardAwaitsMembers, locale.Args{"Names": r.Lang.Names(c.AwaitedMembers)}))
		}
		return
	}
	names := markup.VisibleLine(strings.Join(c.AwaitedMailboxes, ", "))
	v.Warning = r.tr(phrase.CardAwaitsMailbox, locale.Args{"Names": names})
	for i := range v.Actions {
		if a := &v.Actions[i]; a.Do == chat.DoClose {
			a.Sure = r.tr(phrase.CardCloseUncollected) + " " + a.Sure
		}
	}
}

// collectingNote says what an overdue card waits for. A reader who cannot close the card also learns who can.
func collectingNote(c *chat.Card, r Reader) string {
	if c.Chair {
		return r.tr(phrase.CardCollecting)
	}
	return r.tr(phrase.CardCollecting) + " " + r.tr(phrase.CardCloseEarlier, locale.Args{"Name": nameOf(&c.Author)})
}
