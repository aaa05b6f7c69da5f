// Package action defines what a person can do with a room, a member, a message and their own account: when each
// action is offered, its label, its confirmation and its effect. The window and the owner's web page both draw these
// definitions, so they cannot differ. The package depends on no toolkit.
//
// An [Action] either has an effect or opens a [Dialog], which holds more actions. A front end in the same process
// calls them directly. A remote front end names an action by the IDs that lead to it, and [Set.Follow] checks each step.
// An outdated click is therefore refused, and a remote front end needs a connection for its menus.
//
// A front end may draw a dialog with widgets of its own, for example to check a link while it is typed. It still takes
// the texts from the Dialog, finds each field with [Dialog.Field], and passes the input to the dialog's Submit action.
package action

import (
	"cmp"
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// Set creates the actions for one reader.
type Set struct {
	// Node may also implement chat.Phones, chat.Mailboxes and chat.Cards. If not, their actions are not offered.
	Node chat.Interactive
	Lang locale.Language
	Now  func() time.Time // in the reader's time zone

	// Remote is set if the reader is not at the node's computer. A backup holds all of the node's keys, so it is not offered then.
	Remote bool
	// MarkRead marks a room as read. It must be safe for concurrent use.
	MarkRead func(room string)
	// StartAtLogin makes the node's program start when its user logs in. It is nil if the front end cannot arrange that.
	StartAtLogin func() error
}

// Action is a button or a menu item. The zero value stands for an action that is not offered. At most one of Dialog,
// Load, Run and Change is set; an action with none of them is only a line in a list.
type Action struct {
	// ID is unique within a dialog. Opposite actions have different IDs, so that a click in an outdated menu is refused.
	ID     string
	Label  string
	Below  string // a second line
	Icon   Icon
	Danger bool
	On     *bool // the state of an action that is drawn as a switch

	Heading string  // begins a section of the list with this action
	Primary bool    // drawn as the main button of the list
	More    *Action // a small button at the end of the line

	Dialog *Dialog
	// Load returns a dialog that needs data from the node. It is called again for each action in that dialog, so it
	// must be idempotent.
	Load   func(context.Context) (*Dialog, error)
	Run    func(context.Context, Values) (Result, error)
	Change *Change
}

// Offered reports whether a is an action, and not the zero value.
func (a Action) Offered() bool { return a.ID != "" }

// Change is an effect on a room's settings. It is not a Run function, so that a front end can keep changes in order.
type Change struct {
	Room  string
	Apply func(*chat.RoomSettings)
}

// Icon names a picture that each front end draws in its own style.
type Icon string

// The icons of actions. Their values are names in the page's icons.tsx.
const (
	IconAdd      Icon = "plus"
	IconArchive  Icon = "archive"
	IconBell     Icon = "bell"
	IconBlock    Icon = "block"
	IconClock    Icon = "clock"
	IconComputer Icon = "computer"
	IconDown     Icon = "down"
	IconEdit     Icon = "edit"
	IconForward  Icon = "forward"
	IconMailbox  Icon = "mailbox"
	IconPeople   Icon = "people"
	IconPhone    Icon = "phone"
	IconLink     Icon = "link"
	IconPin      Icon = "pin"
	IconPrint    Icon = "file"
	IconSave     Icon = "save"
	IconShield   Icon = "shield"
	IconText     Icon = "file"
	IconTick     Icon = "tick"
	IconTrash    Icon = "trash"
	IconUp       Icon = "up"
	IconVote     Icon = "poll"
	IconWrite    Icon = "send"
)

// Dialog is a menu, a confirmation or a form. Its parts are drawn in the order of the fields.
type Dialog struct {
	Title  string
	Text   string
	Code   *Code
	Steps  []string // a numbered list
	Notes  []string // in small print
	Fields []Field
	Items  []Action
	Submit Action // receives the values of Fields
	// Live marks a list that stays open after its actions, and is loaded again when the node's state changes.
	Live bool
	// Print marks a dialog that is meant for paper.
	Print bool
	// OneOf marks a list in which only one line can be chosen. Its items with On are drawn as radio buttons.
	OneOf bool
}

// fewItems is the most items that a list has without a search field.
const fewItems = 12

// Searchable reports whether d is a long list. A list that begins with a heading is an overview, and is always drawn whole.
func (d *Dialog) Searchable() bool { return len(d.Items) > fewItems && d.Items[0].Heading == "" }

// Field returns the field with the given ID, which d must have.
func (d *Dialog) Field(id string) Field {
	i := slices.IndexFunc(d.Fields, func(f Field) bool { return f.ID == id })
	return d.Fields[i]
}

// Code is a text that people copy, scan or compare.
type Code struct {
	Text    string
	Caption string   // introduces Lines
	Lines   []string // Text laid out for reading, or nil if it is too long to read
	QR      bool
	Copy    string // the label of a button that copies Text, or ""
	Open    string // the label of a link to the URL in Text, or ""
}

// Field is an input of a form.
type Field struct {
	ID      string
	Kind    FieldKind
	Label   string
	About   string
	Value   string // the initial text; for Check, Checked or ""
	Options []Option
	// Needs is the ID of an earlier field, if this field applies only while that Check field is ticked, or while that One field
	// has the option NeedsKey.
	Needs, NeedsKey string
}

// Applies reports whether f applies to a form that has the values v.
func (f *Field) Applies(v Values) bool {
	return f.Needs == "" || v.Get(f.Needs) == cmp.Or(f.NeedsKey, Checked)
}

// FieldKind is the type of a field.
type FieldKind string

// The kinds of field.
const (
	Text   FieldKind = "text"
	Lines  FieldKind = "lines"  // a text of several lines
	Hidden FieldKind = "hidden" // not drawn; its value is submitted unchanged
	File   FieldKind = "file"   // the content of a file of at most MaxFileBytes, in base64; or "" for none
	Secret FieldKind = "password"
	Check  FieldKind = "checkbox"
	One    FieldKind = "one"  // exactly one of the options
	Many   FieldKind = "many" // at least one of the options
)

// MaxFileBytes limits the file in a field. The page sends it in one call.
const MaxFileBytes = 256 << 10

// Checked is the value of a Check field that is ticked.
const Checked = "on"

// Option is a choice in a field of kind One or Many.
type Option struct {
	Key, Label, Below string
	Chosen            bool // chosen in advance
}

// Values holds the input of a form, by field ID.
type Values map[string][]string

// Get returns the value of a field, or "".
func (v Values) Get(id string) string {
	if len(v[id]) == 0 {
		return ""
	}
	return v[id][0]
}

// SetChecked sets the value of a Check field.
func (v Values) SetChecked(id string, checked bool) {
	delete(v, id)
	if checked {
		v[id] = []string{Checked}
	}
}

// Result says what a front end shows after an action has run.
type Result struct {
	Notice string
	Room   string  // the ID of a room to open
	Dialog *Dialog // replaces the dialog of the action
	// Passphrase asks the front end to save a backup that opens with this passphrase.
	Passphrase string
}

// Refusal is an error whose text is already in the reader's language.
type Refusal struct {
	Code chat.Code
	Text string
}

func (r *Refusal) Error() string { return r.Text }

func (s Set) invalid(text string, args ...locale.Args) error {
	return &Refusal{chat.CodeInvalid, s.Lang.Tr(text, args...)}
}

func (s Set) gone() error { return &Refusal{chat.CodeForbidden, s.Lang.Tr(phrase.ActionGone)} }

// effect adapts a node call that needs no input and has no result.
func effect(call func(context.Context) error) func(context.Context, Values) (Result, error) {
	return func(ctx context.Context, _ Values) (Result, error) { return Result{}, call(ctx) }
}

// submit returns the action of a dialog's main button.
func (s Set) submit(label string, run func(context.Context, Values) (Result, error)) Action {
	return Action{ID: "submit", Label: s.Lang.Tr(label), Run: run}
}

// confirm returns a dialog that asks before a call that takes something away.
func (s Set) confirm(title, text, label string, call func(context.Context) error) *Dialog {
	d := &Dialog{Title: title, Text: text, Submit: s.submit(label, effect(call))}
	d.Submit.Danger = true
	return d
}

// offered returns the actions that are offered.
func offered(all ...Action) []Action {
	return slices.DeleteFunc(all, func(a Action) bool { return !a.Offered() })
}
