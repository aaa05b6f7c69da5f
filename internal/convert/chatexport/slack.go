package chatexport

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"tertulia/internal/convert/importstream"
	"tertulia/internal/convert/slack"
)

const (
	maxNames       = 200_000 // names of people and channels kept in memory
	sortBatchBytes = 2 << 20 // size of the batches in which a day's messages are sorted
)

// A Slack export consists of these metadata files and one folder per conversation, with one file per day.
var (
	slackPeople   = []string{"users.json", "org_users.json"}
	slackChannels = []string{"channels.json", "groups.json", "mpims.json", "dms.json"}
	slackDay      = regexp.MustCompile(`^\d{4}-\d\d-\d\d\.json$`)
)

// slackExport reads a Slack export of one day, one conversation or a whole workspace.
type slackExport struct {
	source   *source
	root     string // folder that contains the metadata files
	names    slack.Names
	listed   map[string]importstream.Conversation // keyed by folder name
	channels []slackChannel
}

type slackChannel struct {
	importstream.Conversation
	days []string // paths of the day files, oldest first
}

func isNamedLikeSlackDay(file string) bool { return slackDay.MatchString(path.Base(file)) }

// isSlackDay reports whether file has the name and the content of a day file.
func (s *source) isSlackDay(file string) bool {
	if !isNamedLikeSlackDay(file) {
		return false
	}
	k, _ := s.kindOf(file)
	return k == kindSlack
}

// isSlackChannel reports whether dir contains a day file.
func (s *source) isSlackChannel(dir string) bool {
	files, _, _ := s.list(dir)
	return slices.ContainsFunc(files, s.isSlackDay)
}

// slackRoot returns the folder with the metadata files, which is dir or its parent. If the parent is outside
// s, s is re-rooted there, and prefix is the path from the new root to the old one.
func (s *source) slackRoot(dir string) (root, prefix string) {
	metadata := slices.Concat(slackPeople, slackChannels)
	existsInDir := func(file string) bool { return s.has(path.Join(dir, file)) }
	if slices.ContainsFunc(metadata, existsInDir) {
		return dir, "."
	}
	if dir != "." {
		return path.Dir(dir), "."
	}

	// dir is the root of s, so its parent can only be on disk.
	parent := filepath.Dir(s.dir)
	existsInParent := func(file string) bool {
		_, err := os.Stat(filepath.Join(parent, file))
		return err == nil
	}
	hasParent := s.dir != "" && parent != s.dir
	if !hasParent || !slices.ContainsFunc(metadata, existsInParent) {
		return ".", "."
	}
	oldRoot := s.name
	if err := s.enter(parent); err != nil {
		return ".", "."
	}
	return ".", oldRoot
}

// openSlack validates the export at name, which is a day file, the folder of a conversation or that of a workspace.
func openSlack(s *source, name string) (*slackExport, error) {
	oneDay := s.has(name)
	dir := name
	if oneDay {
		dir = path.Dir(name)
	}
	root, prefix := s.slackRoot(dir)
	dir = path.Join(prefix, dir)
	name = path.Join(prefix, name)
	x := &slackExport{
		source: s,
		root:   root,
		names:  slack.Names{"USLACKBOT": "Slackbot"},
		listed: map[string]importstream.Conversation{},
	}
	if err := x.readLists(); err != nil {
		return nil, err
	}
	if oneDay {
		return x, x.add(dir, []string{name})
	}
	_, folders, err := s.list(dir)
	if err != nil {
		return nil, err
	}
	for _, folder := range append(folders, dir) {
		files, _, err := s.list(folder)
		if err != nil {
			return nil, err
		}
		days := slices.DeleteFunc(files, func(file string) bool { return !isNamedLikeSlackDay(file) })
		if err := x.add(folder, days); err != nil {
			return nil, err
		}
	}
	return x, nil
}

// slackProfile has the names of a person.
type slackProfile struct {
	Real    scalar `json:"real_name"`
	Display scalar `json:"display_name"`
	Name    scalar `json:"name"`
	BotID   scalar `json:"bot_id"` // set if the user is a bot
}

func (p slackProfile) name() string { return string(cmp.Or(p.Real, p.Display, p.Name)) }

// learn records the name for id, unless one is already known.
func (x *slackExport) learn(id scalar, name string) {
	const maxBytes = 512 // combined length of id and name
	if id == "" || name == "" {
		return
	}
	_, known := x.names[string(id)]
	withinLimits := len(x.names) < maxNames && len(id)+len(name) <= maxBytes
	if !known && withinLimits {
		x.names[string(id)] = name
	}
}

// readLists loads the names of people and conversations from the metadata files.
func (x *slackExport) readLists() error {
	for _, list := range slices.Concat(slackPeople, slackChannels) {
		file := path.Join(x.root, list)
		if !x.source.has(file) {
			continue
		}
		err := x.source.readJSON(file, func(j *jsonReader) error {
			return j.array(func() error { return x.readListed(j, list) })
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// readListed reads one person or conversation from the metadata file list. It decodes key by key, because a
// channel's member list can exceed maxRowBytes.
func (x *slackExport) readListed(j *jsonReader, list string) error {
	var topLevel, profile slackProfile // names can be in the object itself, and in its "profile"
	var id scalar
	var members []scalar
	direct := list == "dms.json" || list == "mpims.json"
	err := j.object(func(key string) error {
		switch {
		case key == "id":
			return j.decode(&id)
		case key == "name":
			return j.decode(&topLevel.Name)
		case key == "real_name":
			return j.decode(&topLevel.Real)
		case key == "profile":
			return j.decode(&profile)
		case key == "members" && direct:
			return j.decode(&members)
		}
		return j.skip()
	})
	name := cmp.Or(string(topLevel.Real), profile.name(), string(topLevel.Name))
	x.learn(id, name)
	x.learn(profile.BotID, name)
	if err != nil {
		return err
	}
	isPerson := slices.Contains(slackPeople, list)
	if isPerson || id == "" {
		return nil
	}
	if len(x.listed) == maxNames {
		return errTooManyChats
	}
	for i, member := range members {
		members[i] = cmp.Or(scalar(x.names[string(member)]), member)
	}
	folderName := string(cmp.Or(topLevel.Name, id))
	x.listed[folderName] = importstream.Conversation{
		Source: "slack",
		Key:    string(id),
		Name:   cmp.Or(join(", ", members...), name, string(id)),
	}
	return nil
}

// slackHead holds the fields of a message that the first pass needs.
type slackHead struct {
	TS      scalar       `json:"ts"` // timestamp, which is also the id within the conversation
	Subtype scalar       `json:"subtype"`
	User    scalar       `json:"user"`
	Profile slackProfile `json:"user_profile"`
	BotID   scalar       `json:"bot_id"`
	Bot     slackProfile `json:"bot_profile"`
}

// slackService matches the link to an integration in the system line that adds or removes it. Older exports
// have the name of a bot nowhere else.
var slackService = regexp.MustCompile(`/services/(B\w+)\|([^<>]+)>`)

// isChangeLog reports whether the row only logs a change to another message, whose own row already reflects the
// change.
func (h *slackHead) isChangeLog() bool {
	return h.Subtype == "message_changed" || h.Subtype == "message_deleted" || h.Subtype == "message_replied"
}

// add validates a conversation's day files, collects the names in them, and appends the conversation to
// x.channels.
func (x *slackExport) add(dir string, days []string) error {
	var firstID string
	for _, day := range days {
		id, err := x.scanDay(day)
		if err != nil {
			return err
		}
		firstID = cmp.Or(firstID, id)
	}
	if firstID == "" { // the conversation has no messages
		return nil
	}
	c, listed := x.listed[x.source.folderName(dir)]
	if !listed {
		c = importstream.Conversation{Source: "slack", Key: firstID, Name: x.source.folderName(dir)}
		if len(days) == 1 && !x.hasOnlyDays(dir) {
			c.Name = stem(days[0])
		}
	}
	x.channels = append(x.channels, slackChannel{Conversation: c, days: days})
	if len(x.channels) > maxChats {
		return errTooManyChats
	}
	return nil
}

// scanDay validates a day file and collects the names in it. firstID consists of the time and the user of the first
// message, or is "" if there is none. It serves as the key of a conversation that the metadata does not list.
func (x *slackExport) scanDay(file string) (firstID string, err error) {
	err = x.source.readJSON(file, func(j *jsonReader) error {
		if j.peek() != '[' {
			return errors.Join(j.skip(), j.notMessage())
		}
		return j.array(func() error {
			var row struct {
				slackHead
				Text scalar
			}
			if err := j.decode(&row); err != nil {
				return err
			}
			if row.isChangeLog() {
				return nil
			}
			if unixTime(row.TS).IsZero() {
				return j.notMessage()
			}
			x.learnFromRow(&row.slackHead, string(row.Text))
			if firstID == "" {
				firstID = fmt.Sprint(row.TS, " ", row.User)
			}
			return nil
		})
	})
	return firstID, err
}

// learnFromRow records the names of people and bots that a message contains.
func (x *slackExport) learnFromRow(row *slackHead, text string) {
	x.learn(row.User, row.Profile.name())
	x.learn(row.BotID, row.Bot.name())
	isAboutBot := strings.HasPrefix(string(row.Subtype), "bot_") && row.Subtype != "bot_message"
	if !isAboutBot {
		return
	}
	if m := slackService.FindStringSubmatch(text); m != nil {
		x.learn(scalar(m[1]), x.names.Text(m[2]))
	}
}

// hasOnlyDays reports whether dir contains only day files. That distinguishes a conversation's folder from an
// arbitrary folder in which a day file was saved.
func (x *slackExport) hasOnlyDays(dir string) bool {
	files, _, _ := x.source.list(dir)
	return !slices.ContainsFunc(files, func(file string) bool { return !isNamedLikeSlackDay(file) })
}

func (x *slackExport) conversations(_ Order, visit func(importstream.Conversation, messages) error) error {
	for _, c := range x.channels {
		err := visit(c.Conversation, func(emit func(importstream.Message) error) error {
			for _, day := range c.days {
				if err := x.emitDay(day, emit); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// emitDay emits the messages of one day file sorted by time, because the file may group replies with their
// thread. To limit memory, a large file is sorted in batches.
func (x *slackExport) emitDay(file string, emit func(importstream.Message) error) error {
	const rowBytes = 256 // estimated memory per message, excluding its text
	var batch []importstream.Message
	batchBytes := 0
	flush := func() error {
		slices.SortStableFunc(batch, func(a, b importstream.Message) int { return a.Time.Compare(b.Time) })
		for _, m := range batch {
			if err := emit(m); err != nil {
				return err
			}
		}
		batch = batch[:0]
		batchBytes = 0
		return nil
	}
	err := x.source.readJSON(file, func(j *jsonReader) error {
		return j.array(func() error {
			var row slackRow
			if err := j.decode(&row); err != nil {
				return err
			}
			if row.isChangeLog() {
				return nil
			}
			for _, m := range x.messages(&row, path.Dir(file)) {
				batch = append(batch, m)
				batchBytes += rowBytes + len(m.Text)
			}
			batchBytes += len(j.raw)
			if batchBytes < sortBatchBytes {
				return nil
			}
			return flush()
		})
	})
	if err != nil {
		return err
	}
	return flush()
}

// slackRow is one element of a day file.
type slackRow struct {
	slackHead
	slack.Message
	Thread   scalar      `json:"thread_ts"`
	Username scalar      `json:"username"`
	Files    []slackFile `json:"files"`
	File     *slackFile  `json:"file"` // in older exports
	Comment  struct {
		User scalar
	} `json:"comment"`
}

// slackFile is an attachment. Its download URL contains an access token, so it is not imported.
type slackFile struct {
	ID, Name, Title, Permalink scalar
}

// slackEvent matches the subtypes of system lines.
var slackEvent = regexp.MustCompile(`^(channel_|group_|(un)?pinned_item|bot_(add|remove|enable|disable)|` +
	`reminder_|huddle_|sh_room_|tombstone)`)

// messages returns the message of a row, and one more for each file after its first.
func (x *slackExport) messages(row *slackRow, dir string) []importstream.Message {
	user := string(cmp.Or(row.User, row.Comment.User))
	m := importstream.Message{
		ID:       string(row.TS),
		Time:     unixTime(row.TS),
		Text:     x.names.Words(row.Message),
		Sender:   x.senderName(row, user),
		SenderID: user,
	}
	if slackEvent.MatchString(string(row.Subtype)) {
		return []importstream.Message{slackNotice(&m, string(row.Subtype))}
	}
	m.Bot = row.BotID != "" || row.Subtype == "bot_message"
	if m.Bot && row.Username != "" { // a bot can choose a name for each message
		m.Sender = string(row.Username)
		m.SenderID = ""
	}
	if row.Thread != row.TS {
		m.ReplyTo = string(row.Thread)
	}
	files := row.attachedFiles()
	if len(files) == 0 {
		m.Text = cmp.Or(m.Text, "(a message without text)")
		return []importstream.Message{m}
	}
	var all []importstream.Message
	for i, f := range files {
		if i > 0 {
			m.ID = fmt.Sprintf("%s/%d", row.TS, i+1)
			m.Text = ""
		}
		m.File = x.file(f, dir)
		if m.File.Open == nil {
			m.Text = join("\n", m.Text, string(f.Permalink))
		}
		all = append(all, m)
	}
	return all
}

// senderName returns the best available name for the sender of a row, whose user id is user.
func (x *slackExport) senderName(row *slackRow, user string) string {
	person := cmp.Or(x.names[user], row.Profile.name())
	bot := cmp.Or(string(row.Username), row.Bot.name(), x.names[string(row.BotID)])
	id := cmp.Or(user, string(row.BotID))
	return cmp.Or(person, bot, id, "Slack")
}

// slackNotice converts m to a system line that begins with the name of the person who caused it, if any. The subtype
// serves as the text if m has none.
func slackNotice(m *importstream.Message, subtype string) importstream.Message {
	text := cmp.Or(m.Text, strings.ReplaceAll(subtype, "_", " "))
	text, beginsWithName := strings.CutPrefix(text, "@")
	byPerson := m.SenderID != "" && m.SenderID != "USLACKBOT"
	if byPerson && !beginsWithName {
		text = m.Sender + " " + text
	}
	return importstream.Message{ID: m.ID, Time: m.Time, System: true, Text: text}
}

// attachedFiles returns the files of the row, in the current or the older format.
func (r *slackRow) attachedFiles() []slackFile {
	hasOldStyleFile := r.File != nil && r.Subtype == "file_share"
	if len(r.Files) == 0 && hasOldStyleFile {
		return []slackFile{*r.File}
	}
	return r.Files
}

// file looks for an attachment in the places where third-party download tools store it. Slack's own export
// contains only links.
func (x *slackExport) file(f slackFile, dir string) *importstream.File {
	id, name := string(f.ID), string(f.Name)
	if name == "" {
		return x.source.attach(string(cmp.Or(f.Title, "file")))
	}
	paths := []string{
		childPath(path.Join(dir, "attachments"), id+"-"+name),
		childPath(dir, id+"-"+name),
		childPath(dir, name),
	}
	if uploads := childPath(path.Join(x.root, "__uploads"), id); uploads != "" {
		paths = slices.Insert(paths, 0, childPath(uploads, name))
	}
	return x.source.attach(name, paths...)
}
