package weeks

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
)

// This file has the actions that write and read messages.

// Each text consists of commonWord, by which a search finds all messages, and a secret that no other text has.
const commonWord = "hello"

var secretPattern = regexp.MustCompile(`m\d+v\d+secret`)

func secretOf(message string, revision int) string {
	return fmt.Sprintf("%sv%dsecret", message, revision)
}
func secretIn(text string) string { return secretPattern.FindString(text) }
func textOf(secret string) string { return commonWord + " " + secret }

// A video is a file that members do not download for themselves unless they click on it.
const (
	videoSuffix = ".mp4"
	videoBytes  = 8 << 20
)

func isVideo(file string) bool { return strings.HasSuffix(file, videoSuffix) }

func contentOf(file string) string {
	if isVideo(file) {
		return strings.Repeat(file, videoBytes/len(file)+1)
	}
	return strings.Repeat(file, 500)
}

// A person's first vote is for the first option, and so on, which makes each vote recognizable.
var pollOptions = []string{"one", "two", "three", "four", "five"}

// writer is a person, or a phone user, who is about to write in a room.
type writer struct {
	*screen
	name string
	ctx  context.Context
}

// writerIn returns the actor of a step as a writer, or nil if the actor cannot write in the room.
func (w *world) writerIn(s step, room string) *writer {
	in := w.screenOf(s, room)
	if !in.canWrite() {
		return nil
	}
	if !strings.HasSuffix(s.actor, phoneSuffix) {
		return &writer{screen: in, name: in.device.person, ctx: w.ctx}
	}
	if !in.isMember() || in.model.needsApproval {
		return nil
	}
	guest, err := w.scanCode(in)
	w.observe()
	if !w.screenOf(s, room).isMember() { // a restored device has just begun to fetch the room again
		return nil
	}
	w.must(err)
	return &writer{screen: w.screenOf(s, room), name: guest.Username, ctx: chat.WithGuest(w.ctx, guest)}
}

// scanCode lets a device's phone user into a room.
func (w *world) scanCode(in *screen) (*chat.Guest, error) {
	address, err := in.device.node.OpenPhones(w.ctx, chat.PhoneOptions{Room: in.ID})
	if err != nil {
		return nil, err
	}
	_, code, _ := strings.Cut(address.URL, "#")
	name := guestPrefix + in.device.name
	pass := chat.Pass{Secret: code[chat.PhoneCodeKey:], Seed: sha256.Sum256([]byte(name)), Name: name}
	visit, err := in.device.node.Visit(in.device.ctx, pass, func(chat.Waiting) {})
	if err != nil {
		return nil, err
	}
	in.device.phones[in.model] = visit
	if in.model.phoneJoinedAt[in.device].IsZero() || in.device.wasRestored() {
		in.model.phoneJoinedAt[in.device] = time.Now()
	}
	return visit.Guest, nil
}

// writerAbout returns the message that a step names first, and the actor as a writer in its room. The writer is nil
// unless the actor sees the message.
func (w *world) writerAbout(s step) (*writer, *message) {
	m := w.message(s.args[0])
	if m == nil {
		return nil, nil
	}
	by := w.writerIn(s, m.room.name)
	if by == nil || !by.showsText(m) {
		return nil, nil
	}
	if info, err := by.device.node.Info(by.ctx, by.ID, m.id); err == nil && info.Message.Disappeared {
		return nil, nil // the phone user joined too late for it
	}
	return by, m
}

func (by *writer) send(d chat.Draft) chat.Sent {
	d.Room = by.ID
	d.Username = by.name
	if by.name == by.device.person {
		d.Username = by.world.username(by.device)
	}
	sent, err := by.device.node.Send(by.ctx, d)
	if by.isOvertakenByDeletion(d, err) {
		return chat.Sent{}
	}
	by.world.must(err)
	by.model.lastRead[by.name] = time.Now()
	return sent
}

// isOvertakenByDeletion reports whether the node has refused to forward a message whose deletion arrived during the call.
func (by *writer) isOvertakenByDeletion(d chat.Draft, err error) bool {
	wasDeleted := func(m *message) bool { return m.hasID(d.Forward.ID) && len(m.deletions) > 0 }
	return errors.Is(err, chat.ErrDeleted) && slices.ContainsFunc(by.world.messages(), wasDeleted)
}

// post sends a new message, and adds it to the model. It returns nil if the original of a forwarded message is gone.
func (by *writer) post(name, secret string, d chat.Draft) *message {
	m := &message{
		name:    name,
		room:    by.model,
		author:  by.name,
		from:    by.device,
		written: time.Now(),
		isPoll:  d.Card != nil,
		votes:   map[string]*revisions{},
		copies:  map[*device]*localCopy{},
	}
	d.ClientID = name
	m.id = by.send(d).ID
	if m.id == "" {
		return nil
	}
	m.texts = revisions{}.add(secret, by.device)
	m.shortest = cmp.Or(by.Timer, forever)
	m.longest = m.shortest
	if now, err := by.device.node.Room(by.world.ctx, by.ID); err == nil { // a new timer may have arrived during the call
		m.shortest = min(m.shortest, cmp.Or(now.Timer, forever))
		m.longest = max(m.longest, cmp.Or(now.Timer, forever))
	}
	if m.isPoll {
		m.shortest, m.longest = forever, forever
	}
	for _, other := range by.world.devices {
		c := m.at(other)
		isAsked := by.Private() && by.model.members[other.person] && len(by.world.devicesOf(other.person)) == 1
		c.isRecipient = by.lists(other) || isAsked
		c.isOnlyAsked = isAsked && !by.lists(other)
		c.isBarred = !by.model.members[other.person] && by.knowsDepartureOf(other.person)
	}
	m.at(by.device).shownAt = time.Now()
	by.model.messages = append(by.model.messages, m)
	m.recordPost()
	return m
}

func (s *screen) knowsDepartureOf(person string) bool {
	if find(s.world.devicesOf(person), s.lists) != nil {
		return false
	}
	return slices.ContainsFunc(s.removalsOf(person), func(line chat.Message) bool { return !s.model.pastRemovals[line.ID] })
}

func (s *screen) removalsOf(person string) []chat.Message {
	return filter(s.lines, func(line chat.Message) bool {
		return line.Kind == chat.KindRemoved && personNamed(line.Change.Who) == person
	})
}

func (w *world) say(s step) bool {
	by := w.writerIn(s, s.args[0])
	if by == nil {
		return false
	}
	secret := secretOf(s.args[1], 0)
	by.post(s.args[1], secret, chat.Draft{Text: textOf(secret)})
	return true
}

func (w *world) sendFile(s step) bool {
	by := w.writerIn(s, s.args[0])
	if by == nil {
		return false
	}
	secret := secretOf(s.args[1], 0)
	name := secret + ".txt"
	if s.verb == "video" {
		name = secret + videoSuffix
	}
	file, err := by.device.node.AddFile(by.ctx, name, strings.NewReader(contentOf(name)), chat.FileOptions{})
	w.must(err)
	m := by.post(s.args[1], secret, chat.Draft{Text: textOf(secret), File: file})
	m.file = name
	m.recordFile()
	return true
}

func (w *world) openPoll(s step) bool {
	by := w.writerIn(s, s.args[0])
	if by == nil {
		return false
	}
	secret := secretOf(s.args[1], 0)
	poll := &chat.CardSpec{Type: chat.CardPoll, Title: textOf(secret), Options: pollOptions}
	by.post(s.args[1], secret, chat.Draft{Card: poll})
	return true
}

func (w *world) reply(s step) bool {
	by, original := w.writerAbout(s)
	if by == nil {
		return false
	}
	secret := secretOf(s.args[1], 0)
	m := by.post(s.args[1], secret, chat.Draft{Text: textOf(secret), ReplyTo: original.id})
	m.replyTo = original
	return true
}

func (w *world) forward(s step) bool {
	reader, original := w.writerAbout(s)
	by := w.writerIn(s, s.args[1])
	if reader == nil || by == nil {
		return false
	}
	line := reader.lineOf(original)
	if line.File != nil && line.File.State != chat.FileHere {
		return false
	}
	m := by.post(s.args[2], secretIn(line.Text), chat.Draft{Forward: chat.Source{Room: reader.ID, ID: line.ID}})
	if m == nil {
		return false
	}
	m.file = original.file
	m.isCopy = true
	m.recordFile()
	return true
}

func (w *world) edit(s step) bool {
	by, m := w.writerAbout(s)
	if by == nil || m.author != by.name || m.isPoll || m.isCopy {
		return false
	}
	secret := secretOf(m.name, len(m.texts))
	by.send(chat.Draft{Kind: chat.KindEdited, ReplyTo: m.id, Text: textOf(secret)})
	m.texts = m.texts.add(secret, by.device)
	m.room.recordRevision("editing "+m.name, &m.texts, func(s *screen) (string, bool) {
		if !s.showsText(m) {
			return "", false
		}
		return secretIn(s.lineOf(m).Text), true
	})
	return true
}

func (w *world) deleteMessage(s step) bool {
	by, m := w.writerAbout(s)
	if by == nil {
		return false
	}
	moderates := by.Admin && by.name == by.device.person && !by.Private()
	if m.author != by.name && !moderates {
		return false
	}
	by.send(chat.Draft{Kind: chat.KindDeleted, ReplyTo: m.id})
	m.deletions = m.deletions.add(by.name, by.device)
	m.at(by.device).deletedAt = time.Now()
	m.room.recordRevision("deleting "+m.name, &m.deletions, func(s *screen) (string, bool) { return "the text", s.showsText(m) })
	return true
}

func (w *world) vote(s step) bool {
	by, m := w.writerAbout(s)
	if by == nil || by.votesIn(m) == nil {
		return false
	}
	votes := m.votesOf(by.name)
	option := len(*votes)
	if option == len(pollOptions) {
		return false
	}
	by.send(chat.Draft{ReplyTo: m.id, Move: &chat.Move{Do: chat.DoVote, Choices: []int{option + 1}}})
	*votes = votes.add(pollOptions[option], by.device)
	m.room.recordRevision("voting in "+m.name, votes, func(s *screen) (string, bool) {
		return s.votesIn(m)[by.name], s.showsText(m) && !m.room.everDeparted(by.device.person)
	})
	return true
}

// read scrolls to the end of a room.
func (w *world) read(s step) bool {
	in := w.screenOf(s, s.args[0])
	if !in.isActive() || len(in.lines) == 0 {
		return false
	}
	w.must(in.device.node.MarkRead(w.ctx, in.ID, in.lines[len(in.lines)-1].Position))
	in.model.lastRead[in.device.person] = time.Now()
	for _, m := range in.model.messages {
		if in.lineOf(m) != nil {
			setOnce(&m.at(in.device).readAt)
		}
	}
	return true
}
