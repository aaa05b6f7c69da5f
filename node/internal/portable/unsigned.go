package portable

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/archive"
	"tertulia/node/internal/naming"
	"tertulia/ordering"
	"tertulia/storage"
)

// This file converts the unsigned records of other chat programs.

// form is the type of line that an unsigned record becomes in an archive.
type form int

const (
	noLine  form = iota // not shown: a read confirmation or other protocol traffic
	message             // a person wrote it
	notice              // the program wrote it
	joined              // the sender joined
	left                // the sender left
)

var joinLeaveForms = map[string]form{"join": joined, "joined": joined, "leave": left, "left": left}

func formOf(r *archive.Record) form {
	switch kind := strings.ToLower(r.Type); {
	case kind == archive.Chat:
		return message
	case kind == archive.ReadConfirm:
		return noLine
	case r.Message == "" && r.Sender != "":
		return joinLeaveForms[kind]
	case r.Message == "":
		return noLine
	case kind == archive.System, joinLeaveForms[kind] != noLine, r.Sender == "":
		return notice
	}
	return message
}

// unsigned returns a synthetic entry and its history line for an unsigned record. file is the stored
// attachment, or nil.
func unsigned(r *archive.Record, index uint64, file *ordering.File) (ordering.Entry, *storage.Line) {
	stamp := &ordering.Stamp{Key: personOf(r.Sender), ID: r.ID, Hash: sha256.Sum256([]byte(r.Message))}
	if r.SenderID != "" {
		stamp.Key = personOf(r.Node + "\x00" + r.SenderID)
	}
	if r.ID == "" || len(r.ID) > ordering.MaxClientID {
		stamp.ID = strconv.FormatUint(index, 10)
	}
	id := ordering.EntryID{Origin: ordering.Origin{Device: archive.DeviceCalled(r.Node)}, Seq: index}
	line := &storage.Line{
		Sender:    shown(r.Sender, "?"),
		SenderKey: stamp.Key,
		Text:      textOf(r, file),
		Bot:       r.Bot,
		File:      file,
		Readable:  true,
	}
	if r.Conversation != "" {
		id = r.EntryOf(r.ID)
		if r.ReplyTo != "" {
			line.ReplyTo = new(r.EntryOf(r.ReplyTo))
		}
	}
	kind := ordering.LineMessage
	switch formOf(r) {
	case notice:
		stamp.Key, line = ordering.PersonKey{}, &storage.Line{Text: r.Message, Readable: true}
	case joined:
		kind, line.Text = ordering.LineJoined, ""
	case left:
		kind, line.Text = ordering.LineLeft, ""
	case message, noLine:
	}
	if !clientid.None.Marks(kind, stamp.ID) { // an id from a file must not change what the line means
		stamp.ID = strconv.FormatUint(index, 10)
	}
	return ordering.Entry{
		Origin: id.Origin,
		Seq:    id.Seq,
		TS:     cmp.Or(r.Lamport, index),
		WallMS: int64(math.Round(r.Timestamp * 1000)),
		Kind:   kind,
		Client: stamp,
	}, line
}

// personOf derives a placeholder key from an imported person's name or id.
func personOf(name string) ordering.PersonKey { return sha256.Sum256([]byte(name)) }

// textOf returns a message's text, prefixed with the attachment's name if the export did not include the
// attachment.
func textOf(r *archive.Record, file *ordering.File) string {
	if file != nil {
		return r.Message
	}
	if r.File != "" {
		if text := strings.TrimSpace("[" + naming.OfFile(r.File) + "] " + r.Message); len(text) <= chat.MaxTextBytes {
			return text
		}
	}
	return cmp.Or(r.Message, "…") // a line without a text counts as erased
}

// shown cleans and truncates an imported name to fit our limits. It returns the fallback instead if nothing
// remains.
func shown(name, instead string) string {
	if clean := naming.Shown(name, ""); clean != "" || name == "" {
		return cmp.Or(clean, instead)
	}
	signs := []rune(strings.Join(strings.Fields(strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Bidi_Control, r) || unicode.IsControl(r) && !unicode.IsSpace(r) {
			return -1
		}
		return r
	}, name)), " "))
	if len(signs) > chat.MaxNameRunes {
		signs = append(signs[:chat.MaxNameRunes-1], '…')
	}
	return naming.Shown(string(signs), instead)
}

// confirmable is the minimum number of recent lines that are remembered for matching read confirmations.
const confirmable = 4096

// readTracker derives read positions from the read confirmations in files of the predecessor programs.
type readTracker struct {
	newer, older map[string]uint64 // two generations of recent line indexes, by msg_id
	upTo         map[string]uint64 // by the name of the reader
}

// saw notes the index of a line.
func (b *readTracker) saw(l *SavedLine, index uint64) {
	if l.Entry != nil || len(l.ID) > ordering.MaxClientID {
		return
	}
	if b.newer == nil || len(b.newer) == confirmable {
		b.newer, b.older = make(map[string]uint64), b.newer
	}
	b.newer[l.ID] = index
}

// note advances a reader's position if l is a read confirmation.
func (b *readTracker) note(l *archive.Line) {
	var confirmed struct {
		Reader string `json:"reader"`
		ID     string `json:"ref_msg_id"`
	}
	if !strings.EqualFold(l.Type, archive.ReadConfirm) || json.Unmarshal(l.Object, &confirmed) != nil {
		return
	}
	name := shown(cmp.Or(confirmed.Reader, l.Sender), "")
	index := cmp.Or(b.newer[confirmed.ID], b.older[confirmed.ID])
	if b.upTo == nil {
		b.upTo = make(map[string]uint64)
	}
	last, known := b.upTo[name]
	withinLimit := known || len(b.upTo) < storage.MaxReceipts
	if name != "" && index > last && withinLimit {
		b.upTo[name] = index
	}
}

func (b *readTracker) receipts() (all []ordering.Receipt) {
	for _, name := range slices.Sorted(maps.Keys(b.upTo)) {
		var r ordering.Receipt
		r.Person = personOf(name)
		r.Name = name
		r.UpTo = b.upTo[name]
		all = append(all, r)
	}
	return all
}
