package weeks

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
)

// This file checks that a message reaches everybody who should get it, once, and nobody else.

func (s *screen) showsWhatWasWritten() error {
	for i := range s.lines {
		line := &s.lines[i]
		if !line.Kind.Said() || !isLegible(line) || isAboutMeeting(line) {
			continue
		}
		m := find(s.model.messages, func(m *message) bool { return m.name == line.ClientID })
		if m == nil || s.lineOf(m) != line {
			return fmt.Errorf("this line is unknown or repeated: %s", describeLine(line))
		}
		if err := m.matches(line); err != nil {
			return fmt.Errorf("%w: %s", err, describeLine(line))
		}
	}
	return nil
}

func (m *message) matches(line *chat.Message) error {
	switch {
	case line.Deleted() && len(m.deletions) == 0:
		return errors.New("nobody deleted this message")
	case line.Deleted():
		return nil
	case personNamed(line.Sender) != m.author:
		return errors.New("the author is wrong")
	case m.texts.withValue(secretIn(line.Text)) == nil:
		return errors.New("the text is wrong")
	case m.replyTo != nil && line.ReplyTo != m.replyTo.id:
		return errors.New("the quote is wrong")
	case m.isCopy != (line.Forwarded != ""):
		return errors.New("the mark of forwarding is wrong")
	case m.file != "" && (line.File == nil || line.File.Name != m.file):
		return errors.New("the file is wrong")
	}
	return nil
}

func (s *screen) isEntitled(m *message) error {
	_, wasMember := s.model.members[s.device.person]
	// The members accept a device that a removed person has linked without knowing of the removal, if it gets into the
	// order first. An administrator must then remove it too.
	isBarred := m.at(s.device).isBarred && !s.model.strays[s.device]
	if s.showsText(m) && (!wasMember || isBarred) {
		return errors.New("the person was not a member")
	}
	return nil
}

func (s *screen) isNotLeft() error {
	if s.model.leftOn[s.device] {
		return errors.New("the room is listed")
	}
	return nil
}

func (s *screen) keepsPositions() error {
	for _, line := range s.lines {
		if line.State != chat.Final || s.world.mayHaveLostOrder() {
			continue
		}
		if earlier := s.model.final[line.Index]; earlier != "" && earlier != line.ID {
			return fmt.Errorf("position %d had %s, and now has %s", line.Index, earlier, line.ID)
		}
		s.model.final[line.Index] = line.ID
	}
	return nil
}

// mayHaveLostOrder reports whether a restore or a recovery may have dropped the only record of a final position.
func (w *world) mayHaveLostOrder() bool {
	return w.recovered || slices.ContainsFunc(w.devices, func(d *device) bool { return d.wasRestored() })
}

func (s *screen) keepsChanges(m *message) error { return s.hasChangesOf(m, s.device) }

// hasChangesOf checks that a shown message is not older than what a device has shown of it.
func (s *screen) hasChangesOf(m *message, d *device) error {
	if !s.showsText(m) || s.refetches() {
		return nil
	}
	if m.isDeletedOn(d) {
		return fmt.Errorf("%s has shown it as deleted", d.name)
	}
	if newer := m.texts.shownOn(d).newerThan(secretIn(s.lineOf(m).Text)); newer != nil {
		return fmt.Errorf("%s has shown the newer text %s", d.name, newer.value)
	}
	votes := s.votesIn(m)
	for voter, cast := range m.votes {
		if newer := cast.shownOn(d).newerThan(votes[voter]); newer != nil {
			return fmt.Errorf("%s has shown the newer vote %q of %s", d.name, newer.value, voter)
		}
	}
	for voter, option := range votes {
		if m.votesOf(voter).withValue(option) == nil {
			return fmt.Errorf("%s never voted for %q", voter, option)
		}
	}
	return nil
}

// lacks reports whether a message is still to be delivered to the device.
func (s *screen) lacks(m *message) bool {
	c := m.at(s.device)
	if c.wasShown() || m.mayBeDropped() {
		return false
	}
	if !m.mayExpire() {
		return true
	}
	hasShown := func(d *device) bool { return m.at(d).wasShown() }
	if c.isOnlyAsked && slices.ContainsFunc(s.world.devicesOf(s.device.person), hasShown) {
		return false // a device that was linked later has taken the request first
	}
	isOwed := c.isRecipient && len(m.deletions) == 0 && time.Since(m.written) < chat.DeliveryLimit
	mayHaveExpired := c.mayHold && s.mayHaveExpired(m)
	wasReset := s.model.everDeparted(s.device.person) || s.device.restoredAt.After(m.written)
	return isOwed && !mayHaveExpired && !wasReset
}

func (s *screen) hasWhatPeersHave(m *message) error {
	for _, peer := range s.peers() {
		if m.at(peer.device).wasShown() && s.lacks(m) {
			return fmt.Errorf("the message is missing, although %s had it", peer.device.name)
		}
		if err := s.hasChangesOf(m, peer.device); err != nil {
			return err
		}
	}
	return nil
}

func (s *screen) hasWhatMailboxHas(m *message) error {
	usesMailbox := s.exchanges() && !s.isUnaccepted() && len(s.Mailboxes) > 0 && s.device.reaches(s.world.running(mailboxName))
	mayRejectAuthor := len(s.model.removed) > 0 && !s.lists(m.from) // a removed member may have let the author in (H6)
	if usesMailbox && !mayRejectAuthor && m.mailed && m.at(s.device).isRecipient && s.lacks(m) {
		return errors.New("the message is missing")
	}
	return nil
}

func (s *screen) hasFile(m *message) bool {
	return m.file != "" && s.showsText(m) && s.lineOf(m).File.State == chat.FileHere
}

// getsFile clicks on a file that a peer has, and checks the content of a file that has arrived.
func (s *screen) getsFile(m *message) error {
	if m.file == "" || !s.showsText(m) || !s.canWrite() {
		return nil
	}
	if c := m.at(s.device); s.hasFile(m) {
		if c.hasPlayedVideo {
			return nil
		}
		var content strings.Builder
		if err := s.device.node.ReadFile(s.world.ctx, s.ID, m.id, &content); err != nil {
			return err
		}
		if content.String() != contentOf(m.file) {
			return errors.New("the content differs")
		}
		c.hasPlayedVideo = isVideo(m.file)
		return nil
	}
	holder := find(s.peers(), func(peer *screen) bool { return peer.hasFile(m) })
	if holder == nil {
		return nil
	}
	missing := fmt.Errorf("the file is %s, although %s has it", s.lineOf(m).File.State, holder.device.name)
	return errors.Join(missing, s.device.node.FetchFile(s.world.ctx, s.ID, m.id))
}

func (s *screen) appliesBlocks(m *message) error {
	if !s.showsText(m) {
		return nil
	}
	collapsed := s.lineOf(m).Blocked
	b := find(s.world.blocks, func(b *block) bool { return b.at == s.device && b.person == m.author })
	switch {
	case collapsed && (!s.world.everBlocked(s.device.person, m.author) || b != nil && b.lifted):
		return errors.New("the message is collapsed, but its author is not blocked")
	case b == nil || b.lifted:
		return nil
	case !s.Private() && !collapsed:
		return errors.New("the message is not collapsed")
	case s.Private() && len(s.world.devicesOf(s.device.person)) > 1:
		return nil // a linked device may have accepted the message before it knew of the block
	case s.Private() && m.written.After(b.since):
		return errors.New("the direct message is not held back")
	}
	return nil
}

func (s *screen) servesPhone() error {
	visit, ok := s.device.phones[s.model]
	if !ok || !s.isMember() {
		return nil
	}
	select {
	case <-visit.Ended.Done():
		return nil
	default:
	}
	ctx := chat.WithGuest(s.world.ctx, visit.Guest)
	for _, r := range s.world.rooms {
		page, err := s.device.node.Page(ctx, chat.PageQuery{Room: r.id, Limit: chat.MaxPage})
		switch {
		case r != s.model && err == nil:
			return fmt.Errorf("the phone can read %s", r.name)
		case r != s.model:
		case err != nil:
			return err
		default:
			if err := s.matchesPhone(page.Messages); err != nil {
				return err
			}
		}
	}
	return nil
}

// matchesPhone checks that a phone shows the lines of its computer, except those that had expired when its user joined.
func (s *screen) matchesPhone(onPhone []chat.Message) error {
	expected := s.lines
	joined := s.model.phoneJoinedAt[s.device]
	for _, m := range s.model.messages {
		isShown := slices.ContainsFunc(onPhone, func(line chat.Message) bool { return line.ID == m.id })
		isEarlier := m.mayExpire() && m.written.Before(joined)
		hasRightDates := m.from.wrongDateUntil.IsZero() && s.device.wrongDateUntil.IsZero()
		wasHere := m.at(s.device).shownAt.Before(joined) && !s.device.wasRestored() && len(m.formerIDs) == 0
		if isShown && hasRightDates && wasHere && joined.Sub(m.written) > m.longest {
			return fmt.Errorf("the phone shows %s, which had expired when it joined", m.name)
		}
		if isEarlier && !isShown && (!hasRightDates || time.Since(m.written) >= m.shortest) {
			expected = filter(expected, func(line chat.Message) bool { return line.ID != m.id })
		}
	}
	if !slices.Equal(describeLines(onPhone), describeLines(expected)) {
		return fmt.Errorf("the phone shows %q", describeLines(onPhone))
	}
	return nil
}

// isStrandedRequest reports whether the room is a request for a direct conversation with somebody who no longer shares a
// group with the asker. Nodes accept no requests from strangers.
func (s *screen) isStrandedRequest() bool {
	a, b, _ := strings.Cut(s.model.name, "+")
	shared := find(s.world.rooms, func(r *room) bool { return r != s.model && r.members[a] && r.members[b] })
	return s.Waiting.Reason == chat.WaitConsent && shared == nil
}

func (s *screen) hasRightMembers() error {
	if s.Waiting.Reason == chat.WaitHistory {
		return errors.New("the device still waits for the history")
	}
	if !s.isMember() || s.isStrandedRequest() {
		return nil
	}
	if len(s.Outsiders) > 0 {
		return fmt.Errorf("%q are said to be outsiders", s.Outsiders)
	}
	for _, d := range without(s.world.computers(), s.device) {
		isMember := s.model.members[d.person]
		switch {
		case !isMember && !s.lists(d) && d.screens[s.model].isUnaccepted():
			// The device was linked during the removal, and says that the members do not accept it.
		case isMember != d.screens[s.model].isActive():
			return fmt.Errorf("%s should be in the room: %t", d.name, isMember)
		case isMember && !s.showsOnline(d):
			return fmt.Errorf("%s is not online", d.name)
		case !isMember && s.lists(d):
			return fmt.Errorf("%s is still listed", d.name)
		}
	}
	return nil
}

func (s *screen) isFinal() error {
	if !s.isMember() || s.isStrandedRequest() {
		return nil
	}
	if reason := s.Waiting.Reason; reason != "" && reason != chat.WaitAlone {
		return fmt.Errorf("the room waits: %+v", s.Waiting)
	}
	for _, line := range s.lines {
		if line.State != chat.Final || !isLegible(&line) && !s.isErasedByRemovedAuthor(&line) {
			return fmt.Errorf("this line waits: %s", describeLine(&line))
		}
	}
	return nil
}

// isErasedByRemovedAuthor reports whether a line lacks its text because a removed person has deleted it. The members may
// get the erased message, but they take no deletion that only its removed author has (H6).
func (s *screen) isErasedByRemovedAuthor(line *chat.Message) bool {
	m := s.world.message(line.ClientID)
	return line.Forgotten() && m != nil && len(m.deletions) > 0 && s.model.removed[m.from.person]
}

func describeLines(lines []chat.Message) []string {
	var texts []string
	for i := range lines {
		texts = append(texts, describeLine(&lines[i]))
	}
	return texts
}
