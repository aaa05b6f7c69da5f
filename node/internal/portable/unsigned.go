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
	"tertulia/node/archive"
	"tertulia/node/internal/naming"
	"tertulia/ordering"
	"tertulia/storage"
)

// The records of other programs, which nobody has signed.

// form is what an unsigned record is in an archive.
type form int

const (
	noLine  form = iota // a read confirmation, or something else between two nodes
	message             // a person wrote it
	notice              // the program wrote it
	joined              // the sender joined
	left                // the sender left
)

var comings = map[string]form{"join": joined, "joined": joined, "leave": left, "left": left}

func formOf(r *archive.Record) form {
	switch kind := strings.ToLower(r.Type); {
	case kind == archive.Chat:
		return message
	case kind == archive.ReadConfirm:
		return noLine
	case r.Message == "" && r.Sender != "":
		return comings[kind]
	case r.Message == "":
		return noLine
	case kind == archive.System, comings[kind] != noLine, r.Sender == "":
		return notice
	}
	return message
}

// unsigned returns the entry that stands for a record, and how it reads. file is nil unless it is here.
func unsigned(r *archive.Record, index uint64, file *ordering.File) (ordering.Entry, *storage.Line) {
	stamp := &ordering.Stamp{Key: personOf(r.Sender), ID: r.ID, Hash: sha256.Sum256([]byte(r.Message))}
	if r.SenderID != "" {
		stamp.Key = personOf(r.Node + "\x00" + r.SenderID)
	}
	if r.ID == "" || len(r.ID) > ordering.MaxClientID {
		stamp.ID = strconv.FormatUint(index, 10)
	}
	id := ordering.EntryID{Origin: ordering.Origin{Device: archive.DeviceCalled(r.Node)}, Seq: index}
	line := &storage.Line{Sender: shown(r.Sender, "?"), SenderKey: stamp.Key, Text: textOf(r, file), Bot: r.Bot, File: file, Readable: true}
	if r.Conversation != "" {
		if id = r.EntryOf(r.ID); r.ReplyTo != "" {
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
	return ordering.Entry{
		Origin: id.Origin, Seq: id.Seq, TS: cmp.Or(r.Lamport, index), WallMS: int64(math.Round(r.Timestamp * 1000)), Kind: kind, Client: stamp,
	}, line
}

// personOf returns the key that stands for a person of whom only a name or an id is known.
func personOf(name string) ordering.PersonKey { return sha256.Sum256([]byte(name)) }

// textOf returns the text of a message. It names a file that the export lacked.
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

// shown returns a name of another program within the limits of ours, or instead if nothing is left of it.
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

// confirmable is how many lines back a read confirmation finds its message, at least.
const confirmable = 4096

// reading finds how far people have read, by the read confirmations of the earlier programs.
type reading struct {
	newer, older map[string]uint64 // indexes of the last lines, by msg_id
	upTo         map[string]uint64 // by the name of the reader
}

// saw notes the index of a line.
func (b *reading) saw(l *SavedLine, index uint64) {
	if l.Entry != nil || len(l.ID) > ordering.MaxClientID {
		return
	}
	if b.newer == nil || len(b.newer) == confirmable {
		b.newer, b.older = make(map[string]uint64), b.newer
	}
	b.newer[l.ID] = index
}

// note takes a record that is no line.
func (b *reading) note(l *archive.Line) {
	var confirmed struct {
		Reader string `json:"reader"`
		ID     string `json:"ref_msg_id"`
	}
	if !strings.EqualFold(l.Type, archive.ReadConfirm) || json.Unmarshal(l.Object, &confirmed) != nil {
		return
	}
	name, index := shown(cmp.Or(confirmed.Reader, l.Sender), ""), cmp.Or(b.newer[confirmed.ID], b.older[confirmed.ID])
	if b.upTo == nil {
		b.upTo = make(map[string]uint64)
	}
	if last, known := b.upTo[name]; name != "" && index > last && (known || len(b.upTo) < storage.MaxReceipts) {
		b.upTo[name] = index
	}
}

func (b *reading) receipts() (all []ordering.Receipt) {
	for _, name := range slices.Sorted(maps.Keys(b.upTo)) {
		var r ordering.Receipt
		r.Person, r.Name, r.UpTo = personOf(name), name, b.upTo[name]
		all = append(all, r)
	}
	return all
}
