package weeks

import (
	"cmp"
	"database/sql"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/storage"
)

// This file checks that messages disappear at the right time, and that deleted or expired text is gone.

// timerSlack covers the time between the arrival of a message and its observation.
const timerSlack = 7 * time.Second

// mayHaveExpired reports whether the device may have had a message for its whole period. A date in the future ends
// the timers of that one device early.
func (s *screen) mayHaveExpired(m *message) bool {
	if !m.mayExpire() {
		return false
	}
	c := m.at(s.device)
	// A removed voter still fetches messages. Like a newcomer, it shows them only for what remains of the author's period.
	if !c.isRecipient || s.model.removed[s.device.person] || s.device.aheadUntil.After(m.written) {
		return true
	}
	hadWrongDate := func(d *device) bool { return d.wrongDateUntil.After(m.written) }
	mayHaveConfirmed := func(d *device) bool { return hadWrongDate(d) || d.wrongDateUntil.After(s.device.wrongDateSince) }
	if hadWrongDate(s.device) && slices.ContainsFunc(without(s.world.devices, s.device), mayHaveConfirmed) {
		return true // once a peer has confirmed a wrong date, its correction looks like time for which the device was off
	}
	if hadWrongDate(s.device) && s.device.wasRestored() {
		return true // its earlier report seems to be from the future, so it cannot tell how long the timer has run
	}
	return time.Since(c.absentAt) > m.shortest-timerSlack
}

func (s *screen) keepsMessage(m *message) error {
	c := m.at(s.device)
	deletedEarly := m.mayExpire() && len(m.deletions) > 0
	if s.refetches() || !c.wasShown() || s.lineOf(m) != nil {
		return nil
	}
	if m.mayBeDropped() || deletedEarly || s.mayHaveExpired(m) {
		return nil
	}
	return fmt.Errorf("the message is gone after %v", time.Since(c.shownAt))
}

// isOverdue reports whether a timer that started at the given time must have ended.
func (m *message) isOverdue(started time.Time) bool {
	rounding := min(m.longest/20, time.Minute)
	return !started.IsZero() && time.Since(started) > m.longest+rounding+timerSlack
}

// recordDatesOfPeers notes whether the device could tell that its date is right, or only heard of dates in the future.
func (s *screen) recordDatesOfPeers() {
	d := s.device
	others := filter(without(s.world.devices, d), d.reaches)
	ahead := filter(others, func(other *device) bool { return other.clockError > 0 })
	right := filter(others, func(other *device) bool { return other.clockError == 0 && s.showsOnline(other) })
	d.metFutureDate = d.metFutureDate || len(ahead) > 0
	if len(right) >= max(1, len(ahead)) {
		setOnce(&d.rightPeersSince)
		d.knowsDate = d.knowsDate || time.Since(d.rightPeersSince) >= connectTime
	}
}

func (s *screen) expiresInTime(m *message) error {
	c := m.at(s.device)
	doubtsDate := func(d *device) bool { return !d.doubtUntil.Before(m.written) }
	switch {
	case !s.showsText(m):
		return nil
	case !c.expiredAt.IsZero():
		return errors.New("the message has come back")
	case s.device.wrongDateUntil.After(m.written): // the device cannot know for how long it was off
		return nil
	case !s.listsOtherPeople() && slices.ContainsFunc(s.world.devices, doubtsDate): // no member says which date is right
		return nil
	case s.device.misledUntil.After(m.written):
		return nil // time off looks like a correction towards the date of the peers
	case s.device.refetchedAt[s.model].After(c.startedAt) && !m.isOverdue(s.device.refetchedAt[s.model]):
		return nil // a timer that was not reported yet starts again when the room is fetched again
	case m.isOverdue(c.startedAt):
		return fmt.Errorf("the message is still shown after %v, with a timer of %v", time.Since(c.startedAt), m.longest)
	}
	return nil
}

// waitsForFile checks that the timer of a recipient does not run while the file is still on its way.
func (s *screen) waitsForFile(m *message) error {
	line := s.lineOf(m)
	if line == nil || line.File == nil || !s.isMember() || s.device.person == m.from.person {
		return nil
	}
	isFirstCopy := m.at(s.device).isRecipient && !s.world.mayRefetch(s.device) && !s.model.everDeparted(s.device.person)
	isFirstTry := s.Kind == chat.Group && !s.world.everBlocked(s.device.person, m.from.person)
	if isFirstCopy && isFirstTry && line.File.State == chat.FileComing && !line.Disappears.IsZero() {
		return errors.New("the timer runs without the file")
	}
	return nil
}

func (s *screen) hidesExpiredFromNewcomer(m *message) error {
	c := m.at(s.device)
	knowsAge := c.shownAt.Equal(time.Now()) || s.device.wrongDateUntil.Before(m.written)
	if s.showsText(m) && c.isNewcomer && knowsAge && m.isOverdue(m.written) {
		return fmt.Errorf("the message is %v old, with a timer of %v", time.Since(m.written), m.longest)
	}
	return nil
}

// allExpired checks that no member shows a message whose timer is certain.
func (w *world) allExpired() error {
	return w.checkScreens(promise{check: eachMessage(func(s *screen, m *message) error {
		isDelivered := len(s.peers()) > 0 && !s.isFileUndelivered(m) && !w.isJustDelivered(m)
		if s.showsText(m) && m.longest < forever && isDelivered {
			return errors.New("the message is still shown")
		}
		return nil
	})})
}

// isJustDelivered reports whether a message of a person who was blocked has reached another person only at the last reunion.
// A direct request is retried at long intervals while its recipient blocks it.
func (w *world) isJustDelivered(m *message) bool {
	hadItBefore := func(d *device) bool {
		shownAt := m.at(d).shownAt
		return d.person != m.from.person && !shownAt.IsZero() && shownAt.Before(w.reunitedAt)
	}
	wasBlocked := func(d *device) bool { return w.everBlocked(d.person, m.from.person) }
	return slices.ContainsFunc(w.devices, wasBlocked) && !slices.ContainsFunc(w.devices, hadItBefore)
}

// isFileUndelivered reports whether a message has a file that is not here, or that no other person has.
func (s *screen) isFileUndelivered(m *message) bool {
	isReader := func(peer *screen) bool { return peer.device.person != s.device.person && peer.hasFile(m) }
	isAuthor := s.device.person == m.from.person
	return m.file != "" && (!s.hasFile(m) || isAuthor && s.lineOf(m).File.Unfetched && find(s.peers(), isReader) == nil)
}

func (s *screen) showsTimer(m *message) error {
	if !s.showsText(m) {
		return nil
	}
	if timer := cmp.Or(s.lineOf(m).Timer, forever); timer < m.shortest || timer > m.longest {
		return fmt.Errorf("the timer is %v, but should be from %v to %v", timer, m.shortest, m.longest)
	}
	return nil
}

func (s *screen) exportsLasting() error {
	if !slices.ContainsFunc(s.model.messages, (*message).mayExpire) {
		return nil
	}
	permitted := set[string]{}
	for _, m := range s.model.messages {
		if m.longest == forever {
			m.addSecrets(permitted)
		}
	}
	return s.device.node.ExportLasting(s.world.ctx, s.ID, true, func(object []byte) error {
		return checkSecrets("the export", string(object), permitted)
	})
}

func (m *message) addSecrets(to set[string]) {
	to[secretIn(m.file)] = true
	for _, text := range m.texts {
		to[text.value] = true
	}
}

func (s *screen) marksExpiredOriginal(m *message) error {
	if m.replyTo == nil || !s.showsText(m) || len(m.replyTo.deletions) > 0 {
		return nil
	}
	marked := s.lineOf(m).OriginalDisappeared
	expired := !m.replyTo.at(s.device).expiredAt.IsZero()
	if marked && s.showsText(m.replyTo) || expired && !marked {
		return fmt.Errorf("the quote is marked: %t", marked)
	}
	return nil
}

// permittedSecrets returns the secrets of the messages that a device shows, or may have in a room that it has left.
func (w *world) permittedSecrets(d *device) set[string] {
	permitted := set[string]{}
	for _, m := range w.messages() {
		s := d.screens[m.room]
		_, wasMember := m.room.members[d.person]
		// Only a final deletion erases a text, and nothing becomes final on a device that the members do not accept.
		isOutside := !s.isActive() || s.isUnaccepted() && !m.room.members[d.person]
		if wasMember && (isOutside || s.showsText(m)) {
			m.addSecrets(permitted)
		}
	}
	return permitted
}

func checkSecrets(where, text string, permitted set[string]) error {
	for _, secret := range secretPattern.FindAllString(text, -1) {
		if !permitted[secret] {
			return fmt.Errorf("%s has %s", where, secret)
		}
	}
	return nil
}

func (s *screen) search() []chat.Message {
	hits, err := s.device.node.Search(s.world.ctx, chat.SearchQuery{Room: s.ID, Text: commonWord, Limit: chat.MaxPage})
	s.world.must(err)
	return hits
}

func (s *screen) findsShownTexts() error {
	if s.showsPreview() { // the preview is not searched
		return nil
	}
	hits := s.search()
	for _, m := range s.model.messages {
		if !s.showsText(m) || s.world.everBlocked(s.device.person, m.author) {
			continue
		}
		shownID := s.lineOf(m).ID // a reposted message has two ids
		if !slices.ContainsFunc(hits, func(hit chat.Message) bool { return hit.ID == shownID }) {
			return fmt.Errorf("%s is not found", m.name)
		}
	}
	return nil
}

// leaksNothing looks for forbidden secrets in all that a front end can ask about a room.
func (s *screen) leaksNothing() error {
	n, ctx := s.device.node, s.world.ctx
	stream, err := n.Since(ctx, s.ID, 0, chat.MaxPage)
	s.world.must(err)
	var export strings.Builder
	s.world.must(n.Export(ctx, s.ID, true, func(object []byte) error {
		export.Write(object)
		return nil
	}))
	results := map[string]string{
		"the page":     textsIn(s.lines...),
		"a poll":       fmt.Sprint(s.cards),
		"the search":   textsIn(s.search()...),
		"the stream":   textsIn(stream...),
		"the export":   export.String(),
		"the overview": fmt.Sprint(s.Last),
	}
	for _, m := range s.model.messages {
		if s.showsText(m) && m.replyTo == nil {
			continue
		}
		if info, err := n.Info(ctx, s.ID, m.id); err == nil {
			results["the details of "+m.name] = fmt.Sprint(textsIn(info.Message), info.Parents, info.Earlier)
		}
	}
	permitted := s.world.permittedSecrets(s.device)
	for where, text := range results {
		if err := checkSecrets(where, text, permitted); err != nil {
			return err
		}
	}
	return nil
}

func textsIn(lines ...chat.Message) string {
	var texts strings.Builder
	for _, line := range lines {
		fmt.Fprintln(&texts, line.Text, line.File)
	}
	return texts.String()
}

// checkDatabases stops all devices, and looks for forbidden secrets in every column of their databases. A mailbox
// must have no secret at all.
func (w *world) checkDatabases() {
	permitted := map[*device]set[string]{}
	for _, d := range w.devices {
		permitted[d] = w.permittedSecrets(d)
	}
	w.pass(3 * time.Second) // erasure follows the change of the screen
	for _, d := range w.devices {
		maps.Copy(permitted[d], w.permittedSecrets(d)) // a restored device may have fetched a message meanwhile
		w.addTentativelyDeleted(d, permitted[d])
	}
	w.traceScreens() // a failure cannot do that after the nodes have stopped
	w.stopAll()
	for _, d := range w.devices {
		for table, content := range w.dumpDatabase(d) {
			if err := checkSecrets("the table "+table+" of "+d.name, content, permitted[d]); err != nil {
				w.fail("deleted or expired text is in no database", err)
			}
		}
	}
}

// addTentativelyDeleted adds the secrets of the deleted messages in requests that can no longer arrive. Only a final deletion
// erases a text from the disk, and the vote may be with the person who was asked.
func (w *world) addTentativelyDeleted(d *device, to set[string]) {
	for _, m := range w.messages() {
		s := d.screens[m.room]
		if len(m.deletions) > 0 && s.isActive() && s.isStrandedRequest() && s.HasTentative() {
			m.addSecrets(to)
		}
	}
}

func (w *world) dumpDatabase(d *device) map[string]string {
	options := url.Values{"vfs": {"tertulia"}, "hexkey": {d.dataKey.Database()}}
	path := filepath.ToSlash(filepath.Join(d.dir, storage.DatabaseFile))
	db, err := sql.Open("sqlite3", "file:"+path+"?"+options.Encode())
	w.must(err)
	defer db.Close()
	tables := map[string]string{}
	for _, table := range w.queryCells(db, `SELECT name FROM sqlite_schema WHERE type = 'table' AND rootpage > 0`) {
		tables[table] = strings.Join(w.queryCells(db, `SELECT * FROM "`+table+`"`), " ")
	}
	return tables
}

func (w *world) queryCells(db *sql.DB, query string) []string {
	rows, err := db.QueryContext(w.ctx, query)
	w.must(err)
	defer rows.Close()
	columns, err := rows.Columns()
	w.must(err)
	row := make([]any, len(columns))
	for i := range row {
		row[i] = new(sql.NullString)
	}
	var cells []string
	for rows.Next() {
		w.must(rows.Scan(row...))
		for _, cell := range row {
			cells = append(cells, cell.(*sql.NullString).String)
		}
	}
	w.must(rows.Err())
	return cells
}
