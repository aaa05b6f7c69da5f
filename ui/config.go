package ui

import (
	"context"
	"maps"
	"slices"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/audio"
	"tertulia/internal/inputmethod"
	"tertulia/internal/text/markup"
	"tertulia/ui/internal/composer"
)

// Limits on the window state that is saved across restarts.
const (
	maxSavedRooms         = 256 // rooms with a saved scroll position or draft
	minSavedSize          = 200 // width and height of the window, in pixels
	maxSavedSize  float32 = 20000
)

// Config holds the window's dependencies. Its functions must not block unless noted. A nil function means
// that the feature is unavailable.
type Config struct {
	Source   // the node that the window shows first
	Settings Settings
	Trouble  error // error reading Settings or State; causes a notice at startup

	KeepSettings func(Settings)
	Notify       func(Notification)
	// HasTray reports whether the desktop currently has a tray. It is nil if the desktop never has one.
	HasTray func() bool

	Autostarts   func() bool         // reports whether the program starts at login
	SetAutostart func(on bool) error // may block

	// Paste returns the files or the picture in the clipboard, and CopyPicture puts a PNG there. Both may block.
	Paste       func() (paths []string, picture []byte, err error)
	CopyPicture func(png []byte) error

	// ChooseFiles opens the desktop's file chooser and blocks until it closes. If ChooseFiles is nil or
	// fails, the window shows its built-in chooser.
	ChooseFiles func(ctx context.Context, title string) ([]string, error)

	// OpenFile opens a file in its default application, and ShowInFolder shows it in the file manager. Both
	// may block.
	OpenFile, ShowInFolder func(ctx context.Context, path string) error

	Audio audio.Device // opens the microphone or the speaker; it may block
	// Microphones lists the microphones by name, and may block. UseMicrophone returns a replacement for Audio that records
	// from one of them. Both may be nil.
	Microphones   func() []string
	UseMicrophone func(name string) audio.Device

	// OpenLab shows the lab, a simulator of the ordering algorithms, in the browser. It may block. If only the
	// browser fails, it returns the address along with the error.
	OpenLab func(ctx context.Context, language string) (url string, err error)

	HasPassphrase func() bool // reports whether a passphrase protects the data
	// SetPassphrase changes the passphrase; "" means no passphrase. It fails with chat.CodeForbidden if now
	// is wrong.
	SetPassphrase func(now, next string) error

	// Backup writes all data to a new file, and fails with chat.CodeConflict if the file exists. Restore
	// makes the program switch to the data in such a file after the window closes, and fails with
	// chat.CodeForbidden if the passphrase is wrong.
	Backup, Restore func(ctx context.Context, file, passphrase string) error

	// StartAfresh makes the program move its data aside and restart, after the window closes. It may be nil.
	StartAfresh func()

	// Use returns a Source for the remote nodes named by the attach links, or for the local node if links is
	// "". The choice persists across restarts. The error code is chat.CodeUnreachable if no node answers,
	// chat.CodeExpired if a link is no longer valid, and chat.CodeForbidden if a link lacks permissions that
	// the window needs.
	Use func(ctx context.Context, links string) (Source, error)
	// Links returns the attach links that were used last, "" if there are none.
	Links func() string

	// FetchPreview makes the preview of a link. If it is nil, the window sends no previews.
	FetchPreview func(ctx context.Context, link string) (*chat.LinkPreview, error)
	// Dictionaries lists the folders that are searched for Hunspell dictionaries. If it is nil, there is no
	// spell check.
	Dictionaries []string
	// AttachInputMethod is called when the window first gets the focus. field describes the focused text field. It may be nil.
	AttachInputMethod func(win fyne.Window, field func(startsText bool) *inputmethod.Field)
	// WatchInput is called after AttachInputMethod. It arranges for onInput to be called at each keyboard or pointer input, and
	// reports whether it could. If it is nil or fails, a window that has the focus always counts as attended.
	WatchInput func(win fyne.Window, onInput func()) bool

	Version string // the program's version
	Commit  string
	Dir     string // the data directory
}

// Notification is a desktop notification about new messages in a room that the user is not viewing. It
// replaces the room's previous notification.
type Notification struct {
	Room  string // room ID
	Title string
	Text  string // "" withdraws the room's notification
	Open  string // the label of the action that opens the room
}

// Look is the colour scheme: light, dark, or the system's.
type Look string

// The colour schemes.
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

// Alert selects which messages cause a notification. A room's own setting can restrict this further.
type Alert string

// The notification levels.
const (
	AlertAll      Alert = "all"
	AlertMentions Alert = "mentions"
	AlertNone     Alert = "none"
)

// Language is the language of the user interface: a supported language, or the system's.
type Language string

// The system's language, and two of the supported ones. The tag of any other supported language is valid too.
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
	allLanguages = append([]Language{LanguageSystem}, translatedLanguages()...)
)

// Settings are the user's preferences.
type Settings struct {
	Language    Language `toml:"language"`
	Look        Look     `toml:"look"`
	TextSize    TextSize `toml:"text_size"`
	Accent      Accent   `toml:"accent"`
	Alert       Alert    `toml:"notify"`
	CloseToTray bool     `toml:"close_to_tray"`
	// ToldOfTray records that the user was notified that closing the window leaves the program running in the
	// tray.
	ToldOfTray bool `toml:"told_of_tray,omitempty"`

	NoSpellCheck bool `toml:"no_spell_check,omitempty"`
	// LinkPreviews is "on" or "off". While it is neither, the window asks when the user writes a link.
	LinkPreviews string `toml:"link_previews,omitempty"`
	// SpellLanguages lists dictionaries, such as "en_GB:pt_BR". If it is empty, the languages of the system and the window count.
	SpellLanguages string `toml:"spell_languages,omitempty"`
	Microphone     string `toml:"microphone,omitempty"` // its name; "" is the system's default
}

// DefaultSettings returns the settings of a new installation.
func DefaultSettings() Settings {
	return Settings{
		Language:    LanguageSystem,
		Look:        LookSystem,
		TextSize:    TextNormal,
		Accent:      AccentTeal,
		Alert:       AlertAll,
		CloseToTray: true,
	}
}

// Mend replaces invalid values in s with their defaults and reports whether it changed anything.
func (s *Settings) Mend() bool {
	d := DefaultSettings()
	mended := resetIfInvalid(&s.Language, allLanguages, d.Language)
	mended = resetIfInvalid(&s.Look, allLooks, d.Look) || mended
	mended = resetIfInvalid(&s.TextSize, allTextSizes, d.TextSize) || mended
	mended = resetIfInvalid(&s.Accent, allAccents, d.Accent) || mended
	return resetIfInvalid(&s.Alert, allAlerts, d.Alert) || mended
}

func resetIfInvalid[T comparable](v *T, all []T, instead T) bool {
	if slices.Contains(all, *v) {
		return false
	}
	*v = instead
	return true
}

// State is the window state that is saved across restarts.
type State struct {
	Width  float32              `toml:"width"` // 0 = default size
	Height float32              `toml:"height"`
	Room   string               `toml:"room"`  // id of the open room
	Rooms  map[string]RoomState `toml:"rooms"` // by room ID
	Emoji  []string             `toml:"emoji"` // recently used emoji, newest first

	ListWidth float32 `toml:"list_width,omitempty"` // width of the room list; 0 = default

	Words []string `toml:"words,omitempty"` // added to the spelling dictionary, oldest first

	Played []string `toml:"played,omitempty"` // IDs of the voice messages that were played last, oldest first

	Folders []Folder `toml:"folders,omitempty"` // in the order of their tabs
	// SharedFolders is what Folders was after the last exchange with the user's linked devices.
	SharedFolders []Folder `toml:"shared_folders,omitempty"`

	TentativeExplained bool `toml:"tentative_explained,omitempty"` // the mark of tentative messages has been explained
}

// Folder is a named set of conversations, which the window lists under a tab.
type Folder struct {
	Name  string   `toml:"name"`
	Rooms []string `toml:"rooms"`        // room IDs
	ID    string   `toml:"id,omitempty"` // see chat.Folder
}

// RoomState is the saved state of one room's view.
type RoomState struct {
	Draft   string  `toml:"draft"`    // the text in the composer
	ReplyTo string  `toml:"reply_to"` // ID of the message that the draft replies to
	Edits   bool    `toml:"edits"`    // the draft edits ReplyTo instead of replying
	Before  string  `toml:"before"`   // the draft from before the edit began
	Top     string  `toml:"top"`      // ID of the topmost visible message; "" if scrolled to the end
	Bottom  float32 `toml:"bottom"`   // pixels from the header to the lower edge of Top
	Advised bool    `toml:"advised"`  // the advice to name a second admin was dismissed

	Mentions     string `toml:"mentions,omitempty"`      // space-separated IDs of unseen mentions of the user
	SeenMentions string `toml:"seen_mentions,omitempty"` // likewise, of seen mentions among the unread messages

	AdvisedClass bool `toml:"advised_class"`          // the advice to restrict inviting was dismissed
	AdvisedCopy  bool `toml:"advised_copy,omitempty"` // the advice to add a second computer was dismissed

	SharedDraft string `toml:"shared_draft,omitempty"` // the draft after the last exchange with the user's linked devices

	Offers string `toml:"offers,omitempty"` // space-separated IDs of the successors whose offers were dismissed

	Conflicts string `toml:"conflicts,omitempty"` // digest of the warning about conflicts that was dismissed

	AdvisedMailbox bool `toml:"advised_mailbox,omitempty"` // unused; earlier versions saved it

	Reacted string `toml:"reacted,omitempty"` // space-separated IDs of the user's messages with unseen reactions
	Scanned uint64 `toml:"scanned,omitempty"` // the arrival number up to which Reacted is complete
}

// Mend resets or truncates out-of-range values in s and reports whether it changed anything.
func (s *State) Mend() bool {
	mended := false
	// The comparison is written so that NaN fails too.
	fits := func(v float32) bool { return v >= minSavedSize && v <= maxSavedSize }
	if s.Width != 0 || s.Height != 0 {
		if !fits(s.Width) || !fits(s.Height) {
			s.Width, s.Height = 0, 0
			mended = true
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
		if r.Bottom != 0 && !(r.Bottom >= -maxSavedSize && r.Bottom <= maxSavedSize) {
			r.Bottom, mended = 0, true
			s.Rooms[id] = r
		}
	}
	if len(s.Folders) > chat.MaxFolders {
		s.Folders, mended = s.Folders[:chat.MaxFolders], true
	}
	if len(s.Rooms) > maxSavedRooms {
		mended = true
		for _, id := range slices.Sorted(maps.Keys(s.Rooms))[maxSavedRooms:] {
			delete(s.Rooms, id)
		}
	}
	return mended
}

// level converts a to the equivalent per-room notification level.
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
