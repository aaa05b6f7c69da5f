package ui

import (
	"context"
	"maps"
	"slices"

	"tertulia/chat"
	"tertulia/internal/text/markup"
	"tertulia/ui/internal/composer"
)

// Limits of what is kept over restarts.
const (
	maxKeptRooms         = 256 // rooms whose place or draft is kept
	minKept              = 200 // width and height of the window, in pixels
	maxKept      float32 = 20000
)

// Config is what the window needs. The functions never block; one that is nil is not there.
type Config struct {
	Source   // what the window shows first
	Settings Settings
	Trouble  error // shown at the start: Settings or State could not be read

	KeepSettings func(Settings)
	Notify       func(Notification)
	HasTray      func() bool // tells whether the desktop has a tray now; nil if it cannot have one

	Autostarts   func() bool         // tells whether the program starts with the computer
	SetAutostart func(on bool) error // may block

	// Paste returns the files or the picture in the clipboard, and CopyPicture puts a PNG there. Both may block.
	Paste       func() (paths []string, picture []byte, err error)
	CopyPicture func(png []byte) error

	// ChooseFiles waits for the desktop's own chooser. If it is nil or fails, the window shows one.
	ChooseFiles func(ctx context.Context, title string) ([]string, error)

	// OpenFile hands a file to the desktop's program for it, and ShowInFolder shows it in the file manager. Both may block.
	OpenFile, ShowInFolder func(ctx context.Context, path string) error

	HasPassphrase func() bool                  // tells whether a passphrase opens the data
	SetPassphrase func(now, next string) error // "" is none; a wrong one is chat.CodeForbidden

	// Backup writes all data to a new file, chat.CodeConflict if it is there already.
	// Restore has the program go on with the data in such a file once the window is
	// closed; a wrong passphrase is chat.CodeForbidden.
	Backup, Restore func(ctx context.Context, file, passphrase string) error

	// Use returns what the nodes elsewhere have that attach links name, or with "" the node
	// in this program. It is what the window shows after a restart, too. The code of an error
	// is chat.CodeUnreachable if no node answers, chat.CodeExpired if a link is not valid any
	// more, and chat.CodeForbidden if it does not allow all that a window does.
	Use func(ctx context.Context, links string) (Source, error)
	// Links returns the attach links that were used last, "" if there are none.
	Links func() string

	Version string // of the program
	Commit  string
	Dir     string // the data directory
}

// Notification tells a person who looks elsewhere of new messages in a room. It
// takes the place of the room's last one.
type Notification struct {
	Room  string // id
	Title string
	Text  string // "" takes the room's notification away
	Open  string // the label of the action that opens the room
}

// Look is light, dark, or as the system is.
type Look string

// The looks.
const (
	LookSystem Look = "system"
	LookLight  Look = "light"
	LookDark   Look = "dark"
)

// TextSize is the size of all text.
type TextSize string

// The sizes of text.
const (
	TextSmall   TextSize = "small"
	TextNormal  TextSize = "normal"
	TextLarge   TextSize = "large"
	TextLargest TextSize = "largest"
)

// Accent is the colour of buttons and of the person's own messages.
type Accent string

// The accents.
const (
	AccentTeal   Accent = "teal"
	AccentBlue   Accent = "blue"
	AccentViolet Accent = "violet"
	AccentRose   Accent = "rose"
	AccentAmber  Accent = "amber"
)

// Alert says of which messages a person is told in rooms that say nothing
// stricter.
type Alert string

// The alerts.
const (
	AlertAll      Alert = "all"
	AlertMentions Alert = "mentions"
	AlertNone     Alert = "none"
)

// Language is one of ours, or the system's.
type Language string

// The languages.
const (
	LanguageSystem     Language = "system"
	LanguageEnglish    Language = "en"
	LanguagePortuguese Language = "pt-BR"
)

var (
	allLooks     = []Look{LookSystem, LookLight, LookDark}
	allTextSizes = []TextSize{TextSmall, TextNormal, TextLarge, TextLargest}
	allAccents   = []Accent{AccentTeal, AccentBlue, AccentViolet, AccentRose, AccentAmber}
	allAlerts    = []Alert{AlertAll, AlertMentions, AlertNone}
	allLanguages = []Language{LanguageSystem, LanguageEnglish, LanguagePortuguese}
)

// Settings are what a person chose.
type Settings struct {
	Language    Language `toml:"language"`
	Look        Look     `toml:"look"`
	TextSize    TextSize `toml:"text_size"`
	Accent      Accent   `toml:"accent"`
	Alert       Alert    `toml:"notify"`
	CloseToTray bool     `toml:"close_to_tray"`
	ToldOfTray  bool     `toml:"told_of_tray,omitempty"` // the person knows that closing does not end the program
}

// DefaultSettings returns the settings of a new installation.
func DefaultSettings() Settings {
	return Settings{
		Language: LanguageSystem, Look: LookSystem, TextSize: TextNormal,
		Accent: AccentTeal, Alert: AlertAll, CloseToTray: true,
	}
}

// Mend puts the default where s has a value that there is not, and tells
// whether it had to.
func (s *Settings) Mend() bool {
	d := DefaultSettings()
	mended := mend(&s.Language, allLanguages, d.Language)
	mended = mend(&s.Look, allLooks, d.Look) || mended
	mended = mend(&s.TextSize, allTextSizes, d.TextSize) || mended
	mended = mend(&s.Accent, allAccents, d.Accent) || mended
	return mend(&s.Alert, allAlerts, d.Alert) || mended
}

func mend[T comparable](v *T, all []T, instead T) bool {
	if slices.Contains(all, *v) {
		return false
	}
	*v = instead
	return true
}

// State is how the window was when it was last seen.
type State struct {
	Width  float32              `toml:"width"` // 0 = as the program likes
	Height float32              `toml:"height"`
	Room   string               `toml:"room"`  // id of the open room
	Rooms  map[string]RoomState `toml:"rooms"` // by id
	Emoji  []string             `toml:"emoji"` // the last used first

	ListWidth float32 `toml:"list_width,omitempty"` // of the list of rooms; 0 = as the program likes
}

// RoomState is how a room was left.
type RoomState struct {
	Draft   string  `toml:"draft"`    // the text in the composer
	ReplyTo string  `toml:"reply_to"` // ID of the message it answers
	Edits   bool    `toml:"edits"`    // or corrects
	Before  string  `toml:"before"`   // the draft from before the edit began
	Top     string  `toml:"top"`      // ID of the message at the top of the view, "" at the end
	Bottom  float32 `toml:"bottom"`   // of its lower edge below the header, in pixels
	Advised bool    `toml:"advised"`  // the person was asked to name a second admin

	Mentions string `toml:"mentions,omitempty"` // IDs of messages for the person that were not seen, with spaces between them

	AdvisedClass bool `toml:"advised_class"` // and told that not everybody needs to invite people

	AdvisedMailbox bool `toml:"advised_mailbox,omitempty"` // and that a mailbox would make messages final
}

// Mend drops what no window was like, and tells whether it had to.
func (s *State) Mend() bool {
	mended := false
	// Written so that what is not a number fails too.
	fits := func(v float32) bool { return v >= minKept && v <= maxKept }
	if s.Width != 0 || s.Height != 0 {
		if !fits(s.Width) || !fits(s.Height) {
			s.Width, s.Height, mended = 0, 0, true
		}
	}
	if s.ListWidth != 0 && !fits(s.ListWidth) {
		s.ListWidth, mended = 0, true
	}
	for id, r := range s.Rooms {
		if len(r.Draft) > composer.MaxComposerBytes {
			r.Draft, mended = markup.Cut(r.Draft, composer.MaxComposerBytes), true
			s.Rooms[id] = r
		}
		if r.Bottom != 0 && !(r.Bottom >= -maxKept && r.Bottom <= maxKept) {
			r.Bottom, mended = 0, true
			s.Rooms[id] = r
		}
	}
	if len(s.Rooms) > maxKeptRooms {
		mended = true
		for _, id := range slices.Sorted(maps.Keys(s.Rooms))[maxKeptRooms:] {
			delete(s.Rooms, id)
		}
	}
	return mended
}

// level returns the choice as a room has it.
func (a Alert) level() chat.Notify {
	switch a {
	case AlertMentions:
		return chat.NotifyMentions
	case AlertNone:
		return chat.NotifyNone
	case AlertAll:
	}
	return chat.NotifyAll
}
