package action

import (
	"context"
	"slices"

	"tertulia/internal/locale/phrase"
)

// Outcome is the result of [Set.Follow].
type Outcome struct {
	Result
	Path []string // the IDs that lead to Dialog
}

// Follow opens root, and then takes the action with each ID of path in turn. Every dialog on the way is built from the
// node's current state, so an action that is no longer offered is refused. If the last action has an effect, Follow
// runs it with values, and returns the nearest live dialog on the path, if there is one.
func (s Set) Follow(ctx context.Context, root Action, path []string, values Values) (Outcome, error) {
	a, live := root, -1
	var parent *Dialog
	for depth := 0; ; depth++ {
		d, err := a.open(ctx)
		hasEffect := a.Run != nil || a.Change != nil
		switch last := depth == len(path); {
		case err != nil:
			return Outcome{}, err
		case last && d != nil:
			return Outcome{Result{Dialog: d}, path}, nil
		case last && parent != nil && hasEffect:
			result, err := s.run(ctx, parent, a, values)
			if err != nil || result.Dialog != nil {
				return Outcome{result, path[:depth-1]}, err
			}
			return s.returnTo(ctx, root, path, live, result), nil
		case d == nil:
			return Outcome{}, s.gone()
		case d.Live:
			live = depth
		}
		parent, a = d, d.find(path[depth])
	}
}

// returnTo adds the live dialog at the given depth of path to the result of an action.
func (s Set) returnTo(ctx context.Context, root Action, path []string, depth int, result Result) Outcome {
	if depth < 0 || result.Room != "" {
		return Outcome{Result: result}
	}
	list, _ := s.Follow(ctx, root, path[:depth], nil) // the action has succeeded, even if it made the list unavailable
	result.Dialog = list.Dialog
	return Outcome{result, list.Path}
}

// open returns the dialog of a, or nil if it has none.
func (a Action) open(ctx context.Context) (*Dialog, error) {
	if a.Load != nil {
		return a.Load(ctx)
	}
	return a.Dialog, nil
}

func (d *Dialog) find(id string) Action {
	for _, a := range d.Items {
		if a.ID == id {
			return a
		} else if a.More != nil && a.More.ID == id {
			return *a.More
		}
	}
	if d.Submit.ID == id {
		return d.Submit
	}
	return Action{}
}

// filledWith returns a copy of a form whose fields have the submitted values.
func (d *Dialog) filledWith(v Values) *Dialog {
	filled := *d
	filled.Fields = slices.Clone(d.Fields)
	for i := range filled.Fields {
		f := &filled.Fields[i]
		f.Value, f.Options = v.Get(f.ID), slices.Clone(f.Options)
		for j := range f.Options {
			f.Options[j].Chosen = slices.Contains(v[f.ID], f.Options[j].Key)
		}
	}
	return &filled
}

// run has the effect of the action a in the dialog d.
func (s Set) run(ctx context.Context, d *Dialog, a Action, values Values) (Result, error) {
	if a.Change != nil {
		return Result{}, s.apply(ctx, a.Change)
	}
	for i := range d.Fields {
		if !d.Fields[i].Applies(values) {
			continue
		}
		if err := s.checkChoice(&d.Fields[i], values[d.Fields[i].ID]); err != nil {
			return Result{}, err
		}
	}
	return a.Run(ctx, values)
}

// checkChoice checks that the keys are a valid choice among the options of f, if it has any.
func (s Set) checkChoice(f *Field, keys []string) error {
	if f.Kind != One && f.Kind != Many {
		return nil
	}
	if len(keys) == 0 || f.Kind == One && len(keys) > 1 {
		return s.invalid(phrase.ActionChoose)
	}
	left := make(map[string]bool, len(f.Options))
	for _, o := range f.Options {
		left[o.Key] = true
	}
	for _, key := range keys {
		if !left[key] {
			return s.gone()
		}
		delete(left, key)
	}
	return nil
}

func (s Set) apply(ctx context.Context, c *Change) error {
	r, err := s.Node.Room(ctx, c.Room)
	if err != nil {
		return err
	}
	c.Apply(&r.Settings)
	return s.Node.SetRoomSettings(ctx, c.Room, r.Settings)
}
