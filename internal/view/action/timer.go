package action

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/roomtext"
)

// timerChoices lists the timers that the dialog offers. The command line can set others.
var timerChoices = []time.Duration{0, 5 * time.Minute, time.Hour, 24 * time.Hour, 7 * 24 * time.Hour, 30 * 24 * time.Hour}

// Timer asks after what time new messages in r disappear. Its second line is the current setting.
func (s Set) Timer(r *chat.Room) Action {
	node := capability.Of(s.Node).Timers
	maySet := r.Admin || r.Private()
	if node == nil || !roomtext.MayWrite(r) || !maySet {
		return Action{}
	}
	room := r.ID
	return Action{
		ID:    "timer",
		Label: s.Lang.Tr(phrase.Timer),
		Below: s.timerName(r.Timer),
		Icon:  IconClock,
		Load: func(ctx context.Context) (*Dialog, error) {
			now, err := s.Node.Room(ctx, room)
			if err != nil {
				return nil, err
			}
			ignoring, err := node.IgnoringTimer(ctx, room)
			return s.timerForm(node, &now, ignoring), err
		},
	}
}

func (s Set) timerName(d time.Duration) string {
	if d == 0 {
		return s.Lang.Tr(phrase.TimerNever)
	}
	return s.Lang.Tr(phrase.TimerAfter, locale.Args{"Time": s.Lang.Timer(d)})
}

// timerForm returns the dialog of [Set.Timer]. ignoring names the members whose version lacks disappearing messages.
func (s Set) timerForm(node chat.Timers, r *chat.Room, ignoring []string) *Dialog {
	field := Field{ID: "timer", Kind: One, Label: s.Lang.Tr(phrase.TimerField)}
	for _, d := range slices.Compact(slices.Sorted(slices.Values(append(slices.Clone(timerChoices), r.Timer)))) {
		field.Options = append(field.Options, Option{Key: d.String(), Label: s.timerName(d), Chosen: d == r.Timer})
	}
	copies := s.Lang.Tr(phrase.TimerCopies, locale.Args{"Time": s.Lang.Timer(chat.DeliveryLimit)})
	d := &Dialog{
		Title: s.Lang.Tr(phrase.Timer),
		Text:  s.Lang.Tr(phrase.TimerAbout) + " " + s.Lang.Tr(phrase.TimerDelivery) + " " + s.Lang.Tr(phrase.TimerPhones),
		Notes: []string{
			copies + " " + s.Lang.Tr(phrase.TimerCopiesLater),
			s.Lang.Tr(phrase.TimerCannot),
		},
		Fields: []Field{field},
	}
	if len(ignoring) > 0 {
		d.Text += " " + s.Lang.Tr(phrase.TimerIgnored, locale.Args{"Names": markup.VisibleLine(s.Lang.Names(ignoring))})
	}
	d.Submit = s.submit(phrase.Save, func(ctx context.Context, v Values) (Result, error) {
		chosen, err := time.ParseDuration(v.Get(field.ID))
		if err != nil {
			return Result{}, s.gone()
		}
		return Result{}, node.SetTimer(ctx, r.ID, chosen)
	})
	return d
}
