package action

import (
	"context"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/rowview"
)

// toPerson is the key prefix for a recipient whose room does not exist yet. The person's ID follows, or
// nothing for the reader's notes.
const toPerson = "person/"

// Recipient is a place to which messages can be forwarded. Either Room or Contact is set.
type Recipient struct {
	Key     string
	Room    *chat.Room
	Contact *present.Contact
}

// Recipients lists the rooms that the reader can write in, in the order of the list, and then the notes and the
// contacts that have no room yet.
func (s Set) Recipients(rooms []chat.Room, contacts []present.Contact) (all []Recipient) {
	for _, r := range slices.Concat(present.Arrange(rooms)) {
		if r.Kind == chat.Notes {
			r.Name = s.Lang.Tr(phrase.Notes)
		}
		if roomtext.MayWrite(&r) {
			all = append(all, Recipient{Key: r.ID, Room: &r})
		}
	}
	if !slices.ContainsFunc(rooms, func(r chat.Room) bool { return r.Kind == chat.Notes }) {
		all = append(all, Recipient{
			Key:  toPerson,
			Room: &chat.Room{ID: toPerson, Name: s.Lang.Tr(phrase.Notes), Kind: chat.Notes, State: chat.Joined},
		})
	}
	for i := range contacts {
		if contacts[i].Direct == "" {
			all = append(all, Recipient{Key: toPerson + contacts[i].ID, Contact: &contacts[i]})
		}
	}
	return all
}

// Forwarding is a request to send a comment, if there is one, and then copies of messages to each recipient.
type Forwarding struct {
	From     string // the room of Messages
	Messages []chat.Message
	Username string
	Comment  string
	To       []string // keys of recipients
}

// Drafts returns the drafts that carry out f. It first creates the recipients' rooms that do not exist yet.
func (s Set) Drafts(ctx context.Context, f Forwarding) (drafts []chat.Draft, err error) {
	var each []chat.Draft
	if text := strings.TrimSpace(f.Comment); text != "" {
		each = append(each, chat.Draft{Username: f.Username, Text: text})
	}
	for i := range f.Messages {
		each = append(each, chat.Draft{Username: f.Username, Forward: chat.Source{Room: f.From, ID: f.Messages[i].ID}})
	}
	if len(each)*len(f.To) > present.MaxDrafts {
		return nil, s.invalid(phrase.ForwardFull, locale.Args{"Count": present.MaxDrafts})
	}
	for _, room := range f.To {
		if person, is := strings.CutPrefix(room, toPerson); is {
			r, err := present.OpenDirect(ctx, s.Node, "", "", person)
			if err != nil {
				return nil, err
			}
			room = r.ID
		}
		for _, d := range each {
			d.Room = room
			drafts = append(drafts, d)
		}
	}
	return drafts, nil
}

// MissingFile returns the first message whose file must be downloaded before it can be forwarded, and a notice that
// says so. It returns nil if there is none.
func (s Set) MissingFile(messages []chat.Message) (*chat.Message, string) {
	i := slices.IndexFunc(messages, func(m chat.Message) bool { return m.File != nil && m.File.State != chat.FileHere })
	if i < 0 {
		return nil, ""
	}
	return &messages[i], s.Lang.Tr(phrase.ForwardLater, named(messages[i].File.Name))
}

// forwardText returns a preview of the forwarded message, or the count if there are several.
func (s Set) forwardText(messages []chat.Message) string {
	if len(messages) > 1 {
		return s.Lang.Tr(phrase.ForwardMany, locale.Args{"Count": len(messages)})
	}
	_, text := rowview.Preview(s.Lang, &messages[0])
	return s.Lang.Tr(phrase.ForwardOne, locale.Args{"First": text})
}

// ForwardedText confirms that messages were forwarded to the recipients with the given names.
func (s Set) ForwardedText(names []string) string {
	const most = 3 // names
	if len(names) > most {
		names = append(names[:most:most], "…")
	}
	return s.Lang.Tr(phrase.ForwardedTo, locale.Args{"Names": strings.Join(names, ", ")})
}

// IDs of the fields of [Set.ForwardForm].
const (
	FieldRecipients = "to"
	FieldComment    = "comment"
)

// ForwardForm returns the form that forwards messages. The caller adds the [Set.Recipients] as options, and sends the
// [Set.Drafts] when the form is submitted.
func (s Set) ForwardForm(messages []chat.Message) *Dialog {
	return &Dialog{
		Title: s.Lang.Tr(phrase.ForwardTo),
		Notes: []string{s.forwardText(messages)},
		Fields: []Field{
			{ID: FieldRecipients, Kind: Many, Label: s.Lang.Tr(phrase.ForwardHow)},
			{ID: FieldComment, Kind: Text, Label: s.Lang.Tr(phrase.Comment)},
		},
		Submit: s.submit(phrase.Send, nil),
	}
}

// ForwardMenu asks for the recipients of messages, and forwards them.
func (s Set) ForwardMenu(room string, ids []string) Action {
	return Action{ID: "forward", Load: func(ctx context.Context) (*Dialog, error) {
		messages, err := s.forwardable(ctx, room, ids)
		if err != nil {
			return nil, err
		}
		d := s.ForwardForm(messages)
		to := &d.Fields[0]
		to.Options, err = s.recipientOptions(ctx)
		if err != nil {
			return nil, err
		}
		d.Submit.Run = func(ctx context.Context, v Values) (Result, error) {
			drafts, err := s.Drafts(ctx, Forwarding{
				From:     room,
				Messages: messages,
				Comment:  v.Get(FieldComment),
				To:       v[to.ID],
			})
			for i := 0; err == nil && i < len(drafts); i++ {
				_, err = s.Node.Send(ctx, drafts[i])
			}
			var names []string
			for _, o := range to.Options {
				if slices.Contains(v[to.ID], o.Key) {
					names = append(names, o.Label)
				}
			}
			return Result{Notice: s.ForwardedText(names)}, err
		}
		return d, nil
	}}
}

// forwardable loads the messages with the given IDs, if all of them can be forwarded now. It starts the download of
// a missing file.
func (s Set) forwardable(ctx context.Context, room string, ids []string) (messages []chat.Message, err error) {
	if len(ids) == 0 || len(ids) > present.MaxDrafts {
		return nil, s.gone()
	}
	for _, id := range ids {
		page, err := s.Node.Page(ctx, chat.PageQuery{Room: room, Around: id, Limit: 1})
		if err != nil {
			return nil, err
		}
		i := present.IndexOf(page.Messages, id)
		if i < 0 || !rowview.HasContent(page.Messages[i]) {
			return nil, s.gone()
		}
		messages = append(messages, page.Messages[i])
	}
	if m, notice := s.MissingFile(messages); m != nil {
		if err := s.Node.FetchFile(ctx, room, m.ID); err != nil {
			return nil, err
		}
		return nil, &Refusal{chat.CodeInvalid, notice}
	}
	return messages, nil
}

func (s Set) recipientOptions(ctx context.Context) (options []Option, err error) {
	v, err := s.Node.View(ctx)
	if err != nil {
		return nil, err
	}
	contacts, err := present.ReadContacts(ctx, s.Node, v.Rooms)
	direct := map[string]*present.Contact{}
	for i := range contacts {
		direct[contacts[i].Direct] = &contacts[i]
	}
	for _, r := range s.Recipients(v.Rooms, contacts) {
		c := r.Contact
		if c == nil {
			c = direct[r.Key]
		}
		if c != nil {
			options = append(options, Option{Key: r.Key, Label: c.Title(), Below: c.Known(s.Lang)})
			continue
		}
		option := Option{Key: r.Key, Label: markup.VisibleLine(r.Room.Name)}
		if present.MayReachLostComputer(v.Warnings, r.Key) {
			option.Below = s.Lang.Tr(phrase.LeftBehindShort)
		}
		options = append(options, option)
	}
	return options, err
}
