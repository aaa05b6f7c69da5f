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
	maxNames    = 200_000 // names of people and channels kept in memory
	sortedBytes = 2 << 20 // size of the batches in which a day's messages are sorted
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
	days []string
}

func (s *source) isSlackDay(file string) bool {
	if !slackDay.MatchString(path.Base(file)) {
		return false
	}
	k, _ := s.kindOf(file)
	return k == kindSlack
}

func (s *source) isSlackChannel(dir string) bool {
	files, _, _ := s.list(dir)
	return slices.ContainsFunc(files, s.isSlackDay)
}

// slackRoot returns the folder with the metadata files, which is dir or its parent. If the parent is outside
// s, s is re-rooted there, and prefix is the path from the new root to the old one.
func (s *source) slackRoot(dir string) (root, prefix string) {
	in := func(has func(string) bool) bool {
		return slices.ContainsFunc(slices.Concat(slackPeople, slackChannels), has)
	}
	switch {
	case in(func(list string) bool { return s.has(path.Join(dir, list)) }):
		return dir, "."
	case dir != ".":
		return path.Dir(dir), "."
	}
	name, above := s.name, filepath.Dir(s.dir)
	listedAbove := s.dir != "" && in(func(list string) bool {
		_, err := os.Stat(filepath.Join(above, list))
		return err == nil
	})
	if listedAbove && above != s.dir && s.enter(above) == nil {
		return ".", name
	}
	return ".", "."
}

func openSlack(s *source, name string) (*slackExport, error) {
	dir, oneDay := name, s.has(name)
	if oneDay {
		dir = path.Dir(name)
	}
	root, prefix := s.slackRoot(dir)
	dir, name = path.Join(prefix, dir), path.Join(prefix, name)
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
		if err == nil {
			err = x.add(folder, slices.DeleteFunc(files, func(file string) bool {
				return !slackDay.MatchString(path.Base(file))
			}))
		}
		if err != nil {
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
	if _, known := x.names[string(id)]; !known && id != "" && name != "" && len(x.names) < maxNames && len(id)+len(name) <= maxBytes {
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

// readListed reads one person or conversation. It decodes key by key, because a channel's member list can
// exceed maxRowBytes.
func (x *slackExport) readListed(j *jsonReader, list string) error {
	var own, profile slackProfile
	var id scalar
	var members []scalar
	direct := list == "dms.json" || list == "mpims.json"
	err := j.object(func(key string) error {
		switch {
		case key == "id":
			return j.decode(&id)
		case key == "name":
			return j.decode(&own.Name)
		case key == "real_name":
			return j.decode(&own.Real)
		case key == "profile":
			return j.decode(&profile)
		case key == "members" && direct:
			return j.decode(&members)
		}
		return j.skip()
	})
	name := cmp.Or(string(own.Real), profile.name(), string(own.Name))
	x.learn(id, name)
	x.learn(profile.BotID, name)
	if err != nil || slices.Contains(slackPeople, list) || id == "" {
		return err
	}
	if len(x.listed) == maxNames {
		return errChats
	}
	for i, member := range members {
		members[i] = cmp.Or(scalar(x.names[string(member)]), member)
	}
	x.listed[string(cmp.Or(own.Name, id))] = importstream.Conversation{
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

// isRecord reports whether the row only logs a change to another message, whose own row already reflects the
// change.
func (h *slackHead) isRecord() bool {
	return h.Subtype == "message_changed" || h.Subtype == "message_deleted" || h.Subtype == "message_replied"
}

// add validates a conversation's day files, collects the names in them, and appends the conversation to
// x.channels.
func (x *slackExport) add(dir string, days []string) error {
	var first string
	for _, day := range days {
		err := x.source.readJSON(day, func(j *jsonReader) error {
			if j.next() != '[' {
				return errors.Join(j.skip(), j.notMessage())
			}
			return j.array(func() error {
				var row struct {
					slackHead
					Text scalar
				}
				if err := j.decode(&row); err != nil || row.isRecord() {
					return err
				}
				if unixTime(row.TS).IsZero() {
					return j.notMessage()
				}
				x.learn(row.User, row.Profile.name())
				x.learn(row.BotID, row.Bot.name())
				if strings.HasPrefix(string(row.Subtype), "bot_") && row.Subtype != "bot_message" {
					if m := slackService.FindStringSubmatch(string(row.Text)); m != nil {
						x.learn(scalar(m[1]), x.names.Text(m[2]))
					}
				}
				if first == "" {
					first = fmt.Sprint(row.TS, " ", row.User)
				}
				return nil
			})
		})
		if err != nil {
			return err
		}
	}
	if first == "" {
		return nil
	}
	c, listed := x.listed[x.source.folderName(dir)]
	if !listed {
		c = importstream.Conversation{Source: "slack", Key: first, Name: x.source.folderName(dir)}
		if len(days) == 1 && !x.hasOnlyDays(dir) {
			c.Name = stem(days[0])
		}
	}
	x.channels = append(x.channels, slackChannel{c, days})
	if len(x.channels) > maxChats {
		return errChats
	}
	return nil
}

// hasOnlyDays reports whether dir contains only day files. That distinguishes a conversation's folder from an
// arbitrary folder in which a day file was saved.
func (x *slackExport) hasOnlyDays(dir string) bool {
	files, _, _ := x.source.list(dir)
	return !slices.ContainsFunc(files, func(file string) bool { return !slackDay.MatchString(path.Base(file)) })
}

func (x *slackExport) conversations(_ Order, take func(importstream.Conversation, messages) error) error {
	for _, c := range x.channels {
		err := take(c.Conversation, func(emit func(importstream.Message) error) error {
			for _, day := range c.days {
				if err := x.day(day, emit); err != nil {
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

// day emits the messages of one day file sorted by time, because the file may group replies with their
// thread.
func (x *slackExport) day(file string, emit func(importstream.Message) error) error {
	const rowBytes = 256 // estimated memory per message, excluding its text
	var waiting []importstream.Message
	size := 0
	flush := func() error {
		slices.SortStableFunc(waiting, func(a, b importstream.Message) int { return a.Time.Compare(b.Time) })
		for _, m := range waiting {
			if err := emit(m); err != nil {
				return err
			}
		}
		waiting, size = waiting[:0], 0
		return nil
	}
	err := x.source.readJSON(file, func(j *jsonReader) error {
		return j.array(func() error {
			var row slackRow
			if err := j.decode(&row); err != nil || row.isRecord() {
				return err
			}
			for _, m := range x.messages(&row, path.Dir(file)) {
				waiting, size = append(waiting, m), size+rowBytes+len(m.Text)
			}
			size += len(j.raw)
			if size < sortedBytes {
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
var slackEvent = regexp.MustCompile(`^(channel_|group_|(un)?pinned_item|bot_(add|remove|enable|disable)|reminder_|huddle_|sh_room_|tombstone)`)

// messages returns the message of a row, and one more for each file after its first.
func (x *slackExport) messages(row *slackRow, dir string) []importstream.Message {
	user := cmp.Or(row.User, row.Comment.User)
	m := importstream.Message{ID: string(row.TS), Time: unixTime(row.TS), Text: x.names.Words(row.Message)}
	person := cmp.Or(x.names[string(user)], row.Profile.name())
	m.Sender, m.SenderID = cmp.Or(person, string(row.Username), row.Bot.name(), x.names[string(row.BotID)], string(user), string(row.BotID), "Slack"), string(user)
	if slackEvent.MatchString(string(row.Subtype)) {
		text, named := strings.CutPrefix(cmp.Or(m.Text, strings.ReplaceAll(string(row.Subtype), "_", " ")), "@")
		if !named && user != "" && user != "USLACKBOT" {
			text = m.Sender + " " + text
		}
		return []importstream.Message{{ID: m.ID, Time: m.Time, System: true, Text: text}}
	}
	m.Bot = row.BotID != "" || row.Subtype == "bot_message"
	if m.Bot && row.Username != "" {
		m.Sender, m.SenderID = string(row.Username), ""
	}
	if row.Thread != row.TS {
		m.ReplyTo = string(row.Thread)
	}
	if len(row.Files) == 0 && row.File != nil && row.Subtype == "file_share" {
		row.Files = []slackFile{*row.File}
	}
	if len(row.Files) == 0 {
		m.Text = cmp.Or(m.Text, "(a message without text)")
		return []importstream.Message{m}
	}
	var all []importstream.Message
	for i, f := range row.Files {
		if i > 0 {
			m.ID, m.Text = fmt.Sprintf("%s/%d", row.TS, i+1), ""
		}
		m.File = x.file(f, dir)
		if m.File.Open == nil {
			m.Text = join("\n", m.Text, string(f.Permalink))
		}
		all = append(all, m)
	}
	return all
}

// file looks for an attachment in the places where third-party download tools store it. Slack's own export
// contains only links.
func (x *slackExport) file(f slackFile, dir string) *importstream.File {
	id, name := string(f.ID), string(f.Name)
	if name == "" {
		return x.source.attach(string(cmp.Or(f.Title, "file")))
	}
	places := []string{within(path.Join(dir, "attachments"), id+"-"+name), within(dir, id+"-"+name), within(dir, name)}
	if uploads := within(path.Join(x.root, "__uploads"), id); uploads != "" {
		places = slices.Insert(places, 0, within(uploads, name))
	}
	return x.source.attach(name, places...)
}
