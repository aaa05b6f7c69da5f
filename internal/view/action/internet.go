package action

import (
	"context"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/roomtext"
)

// SetInternet turns the search for people in other networks on or off.
func (s Set) SetInternet(ctx context.Context, on bool) error {
	node := capability.Of(s.Node).Internet
	if node == nil {
		return s.gone()
	}
	return node.SetInternet(ctx, on)
}

// Reach is what a dialog shows next to an invite or a link code.
type Reach struct {
	Text string // from where the link works, or "" if the node cannot tell
	Ask  bool   // the question about the search in other networks is still open
}

// ReachOf describes a link of the reader's node. It returns the zero value for a guest, or if the node is older.
func (s Set) ReachOf(ctx context.Context, link string) Reach {
	node := capability.Of(s.Node).Internet
	if node == nil {
		return Reach{}
	}
	reach, err := node.LinkReach(ctx, link)
	if err != nil {
		return Reach{}
	}
	return Reach{
		Text: roomtext.LinkReachText(s.Lang, reach),
		Ask:  reach.Internet == chat.InternetUnasked && reach.Scope != chat.ScopeComputer,
	}
}

// InternetSwitch is the setting for the search in other networks, which is in the given state.
func (s Set) InternetSwitch(state chat.InternetState) Action {
	if state == "" {
		return Action{}
	}
	on := !state.IsOff()
	a := Action{
		ID:    "internet on",
		Label: s.Lang.Tr(phrase.Internet),
		Below: s.Lang.Tr(phrase.InternetAbout),
		Icon:  IconPeople,
		On:    &on,
		Run:   effect(func(ctx context.Context) error { return s.SetInternet(ctx, !on) }),
	}
	if on {
		a.ID = "internet off"
	}
	return a
}

// InternetDetails shows how the search in other networks works, and who learns what.
func (s Set) InternetDetails() Action {
	d := &Dialog{Title: s.Lang.Tr(phrase.Internet), Text: s.Lang.Tr(phrase.InternetDetails)}
	load := func(context.Context) (*Dialog, error) { return d, nil } // a Dialog without Submit would be drawn as a menu
	return Action{ID: "details", Label: s.Lang.Tr(phrase.Details), Icon: IconText, Load: load}
}

// internet opens a dialog with the InternetSwitch.
func (s Set) internet() Action {
	if capability.Of(s.Node).Internet == nil {
		return Action{}
	}
	load := func(ctx context.Context) (*Dialog, error) {
		view, err := s.Node.View(ctx)
		items := offered(s.InternetSwitch(view.Internet), s.InternetDetails())
		return &Dialog{Title: s.Lang.Tr(phrase.Network), Items: items, Live: true}, err
	}
	return Action{ID: "internet", Label: s.Lang.Tr(phrase.Internet), Icon: IconPeople, Load: load}
}

// InternetQuestion returns a dialog that asks whether to search in other networks. Either answer then runs next,
// unless that is nil.
func (s Set) InternetQuestion(next func(context.Context, Values) (Result, error)) *Dialog {
	answer := func(on bool) func(context.Context, Values) (Result, error) {
		return func(ctx context.Context, v Values) (Result, error) {
			if err := s.SetInternet(ctx, on); err != nil || next == nil {
				return Result{}, err
			}
			return next(ctx, v)
		}
	}
	return &Dialog{
		Title: s.Lang.Tr(phrase.Internet),
		Text:  s.Lang.Tr(phrase.InternetAbout),
		Items: []Action{
			{ID: "yes", Label: s.Lang.Tr(phrase.InternetYes), Icon: IconTick, Run: answer(true)},
			{ID: "no", Label: s.Lang.Tr(phrase.InternetNo), Icon: IconBlock, Run: answer(false)},
			s.InternetDetails(),
		},
	}
}
