package ui

import (
	"maps"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/composer"
	"tertulia/ui/internal/conversation"
	"tertulia/ui/internal/kit"
)

// viewState holds the per-room view state that is saved across restarts.
type viewState struct {
	work      *composer.UnsentWork
	places    map[string]present.Place   // scroll position, by room ID
	dismissed map[string]dismissedAdvice // dismissed advice, by room ID
	played    []string                   // see [State.Played]
	advice    string                     // the text of the advice that is shown
	folders   []chat.Folder
	shared    chat.Workspace                          // the drafts and folders after the last exchange with the node
	reactions map[string]conversation.UnseenReactions // by room ID

	markExplained bool   // see [State.TentativeExplained]
	explainingIn  string // the room that shows the explanation now, or ""

	OnMembers, OnAbout func() // open the dialogs that the advice bar links to
}

// restoreViewState restores a [viewState] from the saved state s.
func restoreViewState(s *State) *viewState {
	m := &viewState{
		work:      &composer.UnsentWork{Drafts: map[string]composer.Draft{}, LastEmoji: s.Emoji, AddedWords: s.Words},
		played:    s.Played,
		places:    map[string]present.Place{},
		dismissed: map[string]dismissedAdvice{},
	}
	m.markExplained = s.TentativeExplained
	m.folders = restoreFolders(s.Folders)
	m.shared = chat.Workspace{Drafts: map[string]string{}, Folders: restoreFolders(s.SharedFolders)}
	m.reactions = map[string]conversation.UnseenReactions{}
	for id, r := range s.Rooms {
		m.reactions[id] = conversation.UnseenReactions{Scanned: r.Scanned, Messages: strings.Fields(r.Reacted)}
		if r.Draft != "" || r.ReplyTo != "" {
			to := rowview.QuoteOf(kit.Lang(), r.ReplyTo, nil)
			to.Edits = r.Edits
			m.work.Drafts[id] = composer.Draft{Text: r.Draft, Reply: to, Before: r.Before}
		}
		if r.SharedDraft != "" {
			m.shared.Drafts[id] = r.SharedDraft
		}
		if r.Top != "" {
			m.places[id] = present.Place{ID: r.Top, Bottom: r.Bottom}
		}
		if a := (dismissedAdvice{r.Advised, r.AdvisedClass, r.AdvisedCopy, r.Offers, r.Conflicts}); a != (dismissedAdvice{}) {
			m.dismissed[id] = a
		}
	}
	return m
}

func restoreFolders(saved []Folder) (folders []chat.Folder) {
	for _, folder := range saved {
		folders = append(folders, chat.Folder(folder))
	}
	return folders
}

func savedFolders(folders []chat.Folder) (saved []Folder) {
	for _, folder := range folders {
		saved = append(saved, Folder(folder))
	}
	return saved
}

// saveState saves the current window state if it has changed.
func (w *Window) saveState() {
	if w.shown.Room == "" {
		return
	}
	w.noteWorkspace()
	keep := w.session.source.KeepState
	if keep == nil {
		return
	}
	w.keepPlace()
	s := w.viewState.stateNow(&w.shown, w.win.Canvas().Size(), w.room.Editor.Unsent())
	s.ListWidth = w.panes.width
	if captions := w.session.files.Captions(); len(captions) > 0 { // the queue does not survive a shutdown
		s = withUnsent(&s, captions)
	}
	if isSameState(&s, w.session.saved.Load()) {
		return
	}
	w.session.saved.Store(&s)
	keep(s)
}

func isSameState(a, b *State) bool {
	sameFolder := func(a, b Folder) bool { return a.ID == b.ID && a.Name == b.Name && slices.Equal(a.Rooms, b.Rooms) }
	sameSizes := a.Width == b.Width && a.Height == b.Height && a.ListWidth == b.ListWidth
	sameRooms := a.Room == b.Room && maps.Equal(a.Rooms, b.Rooms) && slices.EqualFunc(a.Folders, b.Folders, sameFolder)
	sameRooms = sameRooms && slices.EqualFunc(a.SharedFolders, b.SharedFolders, sameFolder)
	sameLists := slices.Equal(a.Emoji, b.Emoji) && slices.Equal(a.Words, b.Words) && slices.Equal(a.Played, b.Played)
	return sameSizes && sameRooms && sameLists && a.TentativeExplained == b.TentativeExplained
}

// stateNow returns the State to save for the given snapshot, window size and current draft.
func (m *viewState) stateNow(shown *present.Snapshot, size fyne.Size, writing composer.Draft) State {
	s := State{
		Width:  size.Width,
		Height: size.Height,
		Room:   shown.Room,
		Emoji:  m.work.LastEmoji,
		Words:  m.work.AddedWords,
		Played: m.played,
		Rooms:  map[string]RoomState{},

		TentativeExplained: m.markExplained,
	}
	for id, at := range m.places {
		if at != (present.Place{}) {
			s.Rooms[id] = RoomState{Top: at.ID, Bottom: at.Bottom}
		}
	}
	for id, a := range m.dismissed {
		r := s.Rooms[id]
		r.Advised = a.admin
		r.AdvisedClass = a.class
		r.AdvisedCopy = a.onlyCopy
		r.Offers = a.offers
		r.Conflicts = a.conflicts
		s.Rooms[id] = r
	}
	s.Folders, s.SharedFolders = savedFolders(m.folders), savedFolders(m.shared.Folders)
	for id, text := range m.shared.Drafts {
		r := s.Rooms[id]
		r.SharedDraft = text
		s.Rooms[id] = r
	}
	for id, unseen := range m.reactions {
		if unseen.Scanned > 0 {
			r := s.Rooms[id]
			r.Scanned, r.Reacted = unseen.Scanned, strings.Join(unseen.Messages, " ")
			s.Rooms[id] = r
		}
	}
	for id, passed := range shown.Passed {
		r := s.Rooms[id]
		r.Mentions = strings.Join(passed, " ")
		s.Rooms[id] = r
	}
	for id, visited := range shown.Visited {
		r := s.Rooms[id]
		r.SeenMentions = strings.Join(visited, " ")
		s.Rooms[id] = r
	}
	note := func(id string, d composer.Draft) {
		r := s.Rooms[id]
		r.Draft = d.Text
		r.ReplyTo = d.Reply.ID
		r.Edits = d.Reply.Edits
		r.Before = d.Before
		if r == (RoomState{}) {
			delete(s.Rooms, id)
			return
		}
		s.Rooms[id] = r
	}
	for id, d := range m.work.Drafts {
		note(id, d)
	}
	note(s.Room, writing)
	maps.DeleteFunc(s.Rooms, func(id string, _ RoomState) bool { return !roomtext.HasRoom(shown.View.Rooms, id) })
	return s
}

// withUnsent returns a copy of s in which the texts of unsent messages are prepended to their rooms' drafts.
func withUnsent(s *State, unsent []chat.Draft) State {
	out := *s
	out.Rooms = map[string]RoomState{}
	maps.Copy(out.Rooms, s.Rooms)
	texts := map[string][]string{}
	for _, d := range unsent {
		changesWithoutText := d.Kind.Changes() && d.Kind != chat.KindEdited
		if changesWithoutText || d.Forward.ID != "" || d.Card != nil {
			continue
		}
		texts[d.Room] = append(texts[d.Room], d.Text)
		if r := out.Rooms[d.Room]; r.ReplyTo == "" {
			r.ReplyTo, r.Edits = d.ReplyTo, d.Kind == chat.KindEdited
			out.Rooms[d.Room] = r
		}
	}
	for id, lines := range texts {
		r := out.Rooms[id]
		r.Draft = strings.TrimSpace(strings.Join(append(lines, r.Draft), "\n"))
		out.Rooms[id] = r
	}
	return out
}

// dismissedAdvice records which advice bars the user has dismissed in a room.
type dismissedAdvice struct {
	admin, class, onlyCopy bool
	offers                 string // see RoomState.Offers
	conflicts              string // see RoomState.Conflicts
}

// adviceAfter is how many messages a small room has before its admin is asked to name a second one.
const adviceAfter = 50

// advise shows the first applicable advice that the user has not dismissed:
//   - add a second computer, if everybody else in a room with many messages is on a phone;
//   - name a second admin, if the user is the only admin of a room with many messages or members;
//   - restrict who may invite, if the user is an admin of a large room.
//
// New advice appears only when the room has just been opened. No advice is shown while the room shows a
// warning bar (trouble).
func (m *viewState) advise(bar *kit.AdviceBar, room *chat.Room, opened, trouble bool) {
	id, heard := room.ID, m.dismissed[room.ID]
	note := func() { m.dismissed[id] = heard }
	var a kit.Advice
	isLarge := room.Members >= chat.ManyMembers
	needsSecondAdmin := room.LoneAdmin && (room.Total >= adviceAfter || isLarge)
	needsClassRule := room.Admin && isLarge && !slices.Contains(room.Rules, chat.RuleClass)
	needsSecondComputer := room.OnlyCopy && room.Phones > 0 && room.Total >= adviceAfter
	switch {
	case needsSecondComputer && !heard.onlyCopy:
		heard.onlyCopy = true
		a = kit.Advice{Text: kit.Tr(phrase.OnlyCopy), Heard: note}
	case needsSecondAdmin && !heard.admin:
		heard.admin = true
		a = kit.Advice{Text: kit.Tr(phrase.LoneAdmin), Action: kit.Tr(phrase.Members), Do: m.OnMembers, Heard: note}
	case needsClassRule && !heard.class:
		heard.class = true
		a = kit.Advice{Text: kit.Tr(phrase.LargeRoom), Action: kit.Tr(phrase.About), Do: m.OnAbout, Heard: note}
	}
	if trouble || !opened && a.Text != m.advice {
		a = kit.Advice{}
	}
	m.advice = a.Text
	bar.Set(a)
}

// explainMark shows the explanation of the tentative mark in bar, and reports whether it does. The explanation appears
// when it is due for the first time, and stays until the user closes it or leaves the room. It does not come again once
// it has been in sight.
func (m *viewState) explainMark(bar *kit.AdviceBar, room string, due, inSight bool) bool {
	if due && !m.markExplained {
		m.explainingIn = room
	}
	if room == "" || m.explainingIn != room {
		m.explainingIn = ""
		return false
	}
	m.markExplained = m.markExplained || inSight
	m.advice = kit.Tr(phrase.TentativeAbout)
	bar.Set(kit.Advice{Text: m.advice, Heard: func() { m.markExplained, m.explainingIn = true, "" }})
	return true
}
