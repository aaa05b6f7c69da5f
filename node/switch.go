package node

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// How a room gets another order, and another name.

// wishes are what administrators asked for.
type wishes struct {
	*shared
	at     ordering.Key
	mode   ordering.Mode // asked for last; zero: none but the one it began with
	first  string        // the name that the room began with
	titles map[ordering.EntryID]*title
	judged int // dag.Graph.MembersVersion when the name was last decided
}

// title is a name that an administrator gives the room.
type title struct {
	name  string
	index uint64 // of the entry in the final list; 0 while it is not final
}

// take notes an entry that asks for another order or another name. G has it.
func (w *wishes) take(e *ordering.Entry, g *dag.Graph) {
	if first, err := ordering.DecodeGenesis(e.Body); e.Kind == ordering.KindGenesis && err == nil {
		w.first, w.pair = roomName(first.Name, w.id), first.Pair
	}
	d, ok := decisionIn(e)
	if !ok || e.Kind == ordering.LineDecision && !g.Decided(e.Ref()) {
		return
	}
	if d.Deed == ordering.Reorder && e.Key().Compare(w.at) > 0 {
		w.at, w.mode = e.Key(), d.Mode
	}
	if d.Deed == ordering.Rename {
		w.titles[e.ID()] = &title{name: roomName(d.Name, w.id)}
	}
}

// decisionIn returns what an entry of a plain kind decides, whether the creator or another
// administrator wrote it.
func decisionIn(e *ordering.Entry) (d ordering.Decision, ok bool) {
	var err error
	//exhaustive:ignore
	switch e.Kind {
	case ordering.LineTitle:
		t, failed := ordering.DecodeTitle(e.Body)
		d, err = ordering.Decision{Deed: ordering.Rename, Name: t.Name}, failed
	case ordering.LineRemoved:
		r, failed := ordering.DecodeRemoved(e.Body)
		d, err = ordering.Decision{Deed: ordering.Expel, Device: r.Device, Name: r.Name}, failed
	case ordering.LineSwitch:
		s, failed := ordering.DecodeSwitch(e.Body)
		d, err = ordering.Decision{Deed: ordering.Reorder, Mode: s.Mode}, failed
	case ordering.LineDecision:
		d, err = ordering.DecodeDecision(e.Body)
	default:
		return d, false
	}
	return d, err == nil
}

// plainLine returns how an entry of a plain kind reads: its text is the name of the person, of the
// order or of the room.
func plainLine(e *ordering.Entry) *storage.Line {
	d, ok := decisionIn(e)
	if !ok {
		return &storage.Line{} // of a later version, or a preview: the graph takes none such
	}
	l := &storage.Line{Readable: true}
	if d.By != "" {
		l.Sender = shownName(d.By, e.Origin.Tag())
	}
	switch d.Deed {
	case ordering.Appoint, ordering.Withdraw, ordering.Expel:
		l.Text = shownName(d.Name, ordering.Origin{Device: d.Device}.Tag())
	case ordering.Rename:
		l.Text = roomName(d.Name, e.Room)
	case ordering.Reorder:
		l.Text = string(orderOf(d.Mode))
	case ordering.Restrict:
		l.Text = string(rules[d.Rule]) + ruleOff
		if d.On {
			l.Text = string(rules[d.Rule]) + ruleOn
		}
	case ordering.Delete:
		l.ReplyTo, l.Changes = &d.Message, true
	case ordering.EndInvite:
	}
	return l
}

// SwitchOrder asks for another order of a room. Only an administrator can. It
// returns when that is on this node's disk; the room has the other order once that
// is final itself. Of the order that the room has, it says nothing.
func (n *Node) SwitchOrder(ctx context.Context, ref string, order chat.Order) error {
	r, err := n.findOpen(ctx, ref)
	if err != nil {
		return err
	}
	mode, err := modeOf(order)
	if err != nil {
		return err
	}
	if err := n.administrator(r.view.Load(), "switch its order"); err != nil {
		return err
	}
	has, err := ask(ctx, r.shared, func() bool { return r.wishes.hasOrder(mode) })
	if err != nil || has {
		return err
	}
	s, err := n.decides(ctx, r, ordering.Decision{Deed: ordering.Reorder, Mode: mode}, ordering.LineSwitch, ordering.Switch{Mode: mode}.Encode())
	if err != nil {
		return err
	}
	return r.outbox.sayAndWait(ctx, s)
}

// RenameRoom gives a room another name. Only an administrator can. It returns when that
// is on this node's disk; every member has the name once it is final.
func (n *Node) RenameRoom(ctx context.Context, ref, name string) error {
	r, err := n.findOpen(ctx, ref)
	if err != nil {
		return err
	}
	if name, err = cleanName("The room's name", name); err != nil {
		return err
	}
	v := r.view.Load()
	if err := n.administrator(v, "rename it"); err != nil || v.meta.Name == name {
		return err
	}
	s, err := n.decides(ctx, r, ordering.Decision{Deed: ordering.Rename, Name: name}, ordering.LineTitle, ordering.Title{Name: name}.Encode())
	if err != nil {
		return err
	}
	return r.outbox.sayAndWait(ctx, s)
}

// named returns the name of the room once ready is on the disk: the last one that is final and was not
// overruled. "" means that it is as before.
func (w *wishes) named(ready core.Ready) string {
	news := w.judged != w.core.Graph().MembersVersion()
	place := func(id ordering.EntryID, index uint64) {
		if t := w.titles[id]; t != nil && index > 0 {
			t.index, news = index, true
		}
	}
	if ready.Install != nil {
		for i, l := range ready.Install.Order {
			place(l.EntryID, ready.Install.First+uint64(i))
		}
	}
	for _, f := range ready.Final {
		place(f.ID, f.Index)
	}
	if !news {
		return ""
	}
	return w.name(w.core.Graph())
}

func (w *wishes) name(g *dag.Graph) string {
	w.judged = g.MembersVersion()
	if w.pair != (ordering.Pair{}) { // each side has its own
		return w.meta.Name
	}
	overruled, name, last := g.Overruled(), w.first, uint64(0)
	for id, t := range w.titles {
		if t.index > last && !slices.Contains(overruled, id) {
			name, last = t.name, t.index
		}
	}
	return name
}

// place reads where the names are in the final list.
func (w *wishes) place(ctx context.Context) error {
	for id, t := range w.titles {
		row, err := w.n.store.Find(ctx, w.id, ordering.OriginTag(id.Origin), id.Seq)
		if err != nil {
			return err
		}
		t.index = row.Final.Index
	}
	return nil
}

// asksName reports whether an administrator asked for a name.
func (w *wishes) asksName(name string) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(w.titles)), func(t *title) bool { return t.name == name })
}

// hasOrder reports whether the room has an order or is about to get it.
func (w *wishes) hasOrder(mode ordering.Mode) bool {
	order := w.core.Order()
	return cmp.Or(w.mode, w.meta.Mode) == mode && (order.Mode == mode || order.Tentative > 0)
}
