package rooms

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
)

// orderSection returns the rows about a group's ordering mode, for the dialog s.
func (d *Dialogs) orderSection(s *kit.Sheet, room chat.Room, creator bool) fyne.CanvasObject {
	rules := room.Admin && roomtext.MayWrite(&room)
	about := roomtext.OrderAbout(kit.Lang(), room.Order)
	current := kit.RowWords{Icon: theme.ListIcon(), Title: kit.Lang().OrderName(room.Order), Below: about}
	rows := kit.Section(kit.Tr(phrase.OrderLabel),
		kit.NewRow(current, nil))
	if rules {
		rows.Add(kit.NewStepRow(theme.ViewRefreshIcon(), kit.Tr(phrase.Switch), "", instead(s, room, d.AskSwitch)))
	}
	if stuck(&room) || room.Waiting.Reason == chat.WaitSplit {
		names, _ := kit.Lang().AwaitedNames(&room.Waiting)
		rows.Add(d.recoverRow(s, room, names, rules && creator))
	}
	if a := d.Actions().Continue(&room); a.Offered() {
		a.Below = kit.Tr(phrase.ContinueWhy)
		rows.Add(d.Row(s, a))
	}
	return rows
}

// recoverRow says that room waits for the named members. If may is set, it offers to go on without them.
func (d *Dialogs) recoverRow(s *kit.Sheet, room chat.Room, names string, may bool) fyne.CanvasObject {
	why, _ := recoveryPhrases(&room.Waiting)
	why = kit.Tr(why, locale.Args{"Names": names, "Former": kit.Lang().Names(room.Waiting.Former)})
	if !may {
		return kit.Small(why)
	}
	words := kit.RowWords{Icon: theme.ComputerIcon(), Title: kit.Tr(phrase.RepairOrder), Below: why}
	if room.Waiting.Reason == chat.WaitSplit || room.Waiting.Restored { // unlike absence, these are faults
		words.Icon, words.Danger = theme.WarningIcon(), true
	}
	return kit.NewRow(words, instead(s, room, d.askRecover))
}

// RepairOffer returns the label and the action of a banner's button that repairs an order which waits for a former member.
// The action is nil if the order needs no such repair, or the user may not make it.
func (d *Dialogs) RepairOffer(room *chat.Room, members []chat.Member) (string, func()) {
	waitsForRemoved := room.Waiting.Reason == chat.WaitReturn && room.Waiting.Removed && !room.Private()
	mayRepair := room.Admin && roomtext.MayWrite(room) && isCreatorHere(members)
	if !waitsForRemoved || !mayRepair {
		return "", nil
	}
	shown := *room
	return kit.Tr(phrase.RepairOrder), func() { d.askRecover(shown) }
}

func isCreatorHere(members []chat.Member) bool {
	return slices.ContainsFunc(members, func(m chat.Member) bool { return m.Creator && m.Self })
}

// AskSwitch explains the other ordering mode and asks whether to switch to it.
func (d *Dialogs) AskSwitch(room chat.Room) {
	to := chat.Leader
	if room.Order == chat.Leader {
		to = chat.Lamport
	}
	about := kit.Paragraph(roomtext.OrderAbout(kit.Lang(), to), theme.SizeNameText, theme.ColorNameForeground, false)
	body := kit.Column(0, about, kit.Small(kit.Tr(phrase.SwitchAbout)))
	var s *kit.Sheet
	s = kit.NewSheet(d.Win, kit.Lang().OrderName(to), kit.Tr(phrase.Cancel), kit.Tr(phrase.Switch),
		body,
		func() {
			s.Action.Disable()
			d.Calls.Do(func(ctx context.Context) error { return d.Node.SwitchOrder(ctx, room.ID, to) }, s.Done)
		})
	s.First = s.Dismiss
	s.Show()
}

// stuck reports whether no message can become final until other members return. Being alone online counts
// only with tentative messages, since in a room of two this member may be the deciding one.
func stuck(r *chat.Room) bool {
	return r.Waiting.Reason == chat.WaitReturn || r.Waiting.Reason == chat.WaitNobody && r.HasTentative()
}

// waitsForFormer reports whether no message can become final until a removed mailbox hands over its votes.
func waitsForFormer(r *chat.Room, members []chat.Member) bool {
	return r.Waiting.Reason == chat.WaitReturn && slices.ContainsFunc(r.Waiting.Members, func(name string) bool {
		isMeant := func(m chat.Member) bool { return name == m.Title || name == m.Title+" ("+m.Name+")" }
		return !slices.Contains(r.Settlers, name) && !slices.ContainsFunc(members, isMeant)
	})
}

// askRecover offers to recover the room without the members whose computers are lost, so that messages become
// final again.
func (d *Dialogs) askRecover(room chat.Room) {
	_, about := recoveryPhrases(&room.Waiting)
	about = kit.Tr(about, locale.Args{"Names": kit.Lang().Names(room.Waiting.Members)})
	d.Confirm(kit.Tr(phrase.RepairOrder), about, kit.Tr(phrase.RepairOrder), func(s *kit.Sheet) {
		s.Action.Disable()
		s.Notice.Info(kit.Tr(phrase.RepairOrderBusy), kit.Tr(phrase.TakesLong))
		d.Calls.Do(func(ctx context.Context) error { return d.Node.RecoverRoom(ctx, room.ID) }, s.Done)
	})
}

// recoveryPhrases returns the reason for the recovery that ends a wait, and its consequences.
func recoveryPhrases(w *chat.Waiting) (why, about string) {
	switch {
	case w.Reason == chat.WaitSplit:
		return phrase.RepairOrderNeeds, phrase.RepairOrderAbout
	case w.Restored:
		return phrase.RecoverOldNeeds, phrase.RecoverOldAbout
	case w.Removed:
		return phrase.RemovedVoters, phrase.RecoverRemovedAbout
	case len(w.Former) > 0:
		return phrase.PassedVotes, phrase.RecoverAbout
	}
	return phrase.RecoverNeeds, phrase.RecoverAbout
}
