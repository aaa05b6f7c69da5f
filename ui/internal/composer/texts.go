package composer

// Texts returns the unsent text of each room that has one. An edit of a message does not count, but the draft from before it does.
func (e *Editor) Texts() map[string]string {
	texts := map[string]string{}
	note := func(room string, d Draft) {
		text := d.Text
		if d.Reply.Edits {
			text = d.Before
		}
		if text != "" {
			texts[room] = text
		}
	}
	for room, d := range e.Drafts {
		if room != e.shown.Room {
			note(room, d)
		}
	}
	note(e.shown.Room, e.Draft())
	return texts
}

// ReplaceText sets the unsent text of a room, which need not be open. An edit of a message goes on.
func (e *Editor) ReplaceText(room, text string) {
	switch d := e.Drafts[room]; {
	case room == e.shown.Room && e.Reply.To.Edits:
		e.before = text
	case room == e.shown.Room:
		e.Field.Fill(text)
	case d.Reply.Edits:
		d.Before = text
		e.Drafts[room] = d
	default:
		d.Text = text
		e.Drafts[room] = d
	}
}
