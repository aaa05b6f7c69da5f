package web

import (
	"tertulia/chat"
	"tertulia/internal/view/action"
	"tertulia/internal/view/cardview"
	"tertulia/internal/web/view"
)

// This file defines the JSON messages between a page and the node. page/src/protocol.ts mirrors them and
// documents each field.

// hello is the first message on a channel. It corresponds to Hello in protocol.ts, or to Transfer if Ticket
// is set.
type hello struct {
	Secret, Lang, Zone   string
	Offset               int
	FastBeats, SlowBeats bool
	NoTrailers           bool

	Ticket   string
	Download *download
	Upload   *upload
}

type enter struct {
	Seed, Proof          []byte
	Name, Read, Room, At string
	Seen                 string
	Claim, Watching      bool
	AskSimilar           bool // refuse a name that resembles a phone user's, so that the page can offer a claim
	Internet             bool // with a link code: first turn on the search in other networks
}

type download struct{ As, Room, ID string }

type upload struct {
	Name  string
	Size  int64
	Draft draft
}

type draft struct {
	ClientID, Room, Kind, Text, ReplyTo, Album string
	Written                                    int64
	Voice                                      bool // the uploaded file is a voice message
	Queued                                     bool // written before this connection began
	Card                                       *chat.CardSpec
	Move                                       *chat.Move
	Preview                                    *chat.LinkPreview
}

type call struct {
	ID, Jump              int
	Call, Room, Key, Text string
	Seen, Following, Yes  bool
	Watch                 bool
	Keys                  []string
	Push                  pushRequest
	Before                uint64
	Draft                 draft

	Menu   string
	Path   []string
	Values action.Values
}

type frame struct {
	Door     *door         `json:"door,omitempty"`
	Waiting  string        `json:"waiting,omitempty"`
	Declined bool          `json:"declined,omitempty"`
	Entered  *entered      `json:"entered,omitempty"`
	Ended    *refusal      `json:"ended,omitempty"`
	View     *view.Update  `json:"view,omitempty"`
	Answer   *answer       `json:"answer,omitempty"`
	Others   *others       `json:"others,omitempty"`
	Notify   *notification `json:"notify,omitempty"`
	File     *file         `json:"file,omitempty"`
	Refused  *refusal      `json:"refused,omitempty"`
	Missed   *missed       `json:"missed,omitempty"`
	Wall     *view.Wall    `json:"wall,omitempty"`
	Now      int64         `json:"now,omitempty"`
	BeatMS   int64         `json:"beatMs,omitempty"`
	Stale    bool          `json:"stale,omitempty"`
	Done     bool          `json:"done,omitempty"`

	ClaimNumber string     `json:"claimNumber,omitempty"`
	AwaitsKey   bool       `json:"awaitsKey,omitempty"`
	Continued   *continued `json:"continued,omitempty"`
}

// continued is the identity that a browser receives when its claim is confirmed.
type continued struct {
	Seed []byte `json:"seed"`
	Name string `json:"name"`
	Read string `json:"read,omitempty"`

	Proof []byte `json:"proof,omitempty"`
}

// missed identifies the card on which a move was rejected.
type missed struct {
	Room string `json:"room"`
	Card string `json:"card"`
}

type door struct {
	Room   string `json:"room,omitempty"`
	RoomID string `json:"roomId,omitempty"`
	Host   string `json:"host,omitempty"`
	Mine   bool   `json:"mine,omitempty"`
	Name   string `json:"name,omitempty"`
	Page   string `json:"page"`

	Projector bool              `json:"projector,omitempty"`
	Words     map[string]string `json:"words,omitempty"`
	Mailbox   string            `json:"mailbox,omitempty"`
}

type entered struct {
	Name    string `json:"name"`
	Ticket  string `json:"ticket"`
	MaxFile int64  `json:"maxFile"`
	MaxText int    `json:"maxText"`

	Menu   []view.Choice `json:"menu,omitempty"`
	Notice string        `json:"notice,omitempty"`
}

// refusal is an error in the reader's language.
type refusal struct {
	Code chat.Code `json:"code"`
	Text string    `json:"text"`
	Hint string    `json:"hint,omitempty"`

	Holder    string `json:"holder,omitempty"`
	SignedOut bool   `json:"signedOut,omitempty"`
}

func (r *refusal) Error() string { return r.Text }

type others struct {
	Servers []otherServer `json:"servers,omitempty"`

	MailboxAway bool `json:"mailboxAway,omitempty"` // the room has mailboxes, and none of them is online
}

type otherServer struct {
	Origin string `json:"origin"`
	Key    string `json:"key"`
	Host   string `json:"host"`

	Mailbox bool `json:"mailbox,omitempty"`
}

type answer struct {
	ID      int            `json:"id"`
	Error   *refusal       `json:"error,omitempty"`
	Text    string         `json:"text,omitempty"`
	Key     string         `json:"key,omitempty"`
	About   string         `json:"about,omitempty"`
	Room    string         `json:"room,omitempty"`
	Row     *view.Row      `json:"row,omitempty"`
	Hits    []view.Hit     `json:"hits,omitempty"`
	Before  uint64         `json:"before,omitempty"`
	Members []view.Member  `json:"members,omitempty"`
	Words   []string       `json:"words,omitempty"`
	QR      []string       `json:"qr,omitempty"`
	Expires bool           `json:"expires,omitempty"`
	Card    *cardview.View `json:"card,omitempty"`
	Voters  []view.Item    `json:"voters,omitempty"`
	Dialog  *view.Dialog   `json:"dialog,omitempty"`
	Path    []string       `json:"path,omitempty"`
	Backup  string         `json:"backup,omitempty"`

	Sharing     string `json:"sharing,omitempty"`
	Reach       string `json:"reach,omitempty"`
	AskInternet bool   `json:"askInternet,omitempty"`

	Preview *chat.LinkPreview `json:"preview,omitempty"`
}

type notification struct {
	Room  string `json:"room"`
	Title string `json:"title,omitempty"`
	Text  string `json:"text,omitempty"`
}

type file struct {
	Name string `json:"name,omitempty"`
	Type string `json:"type"`
	Size int64  `json:"size"`

	Streamed bool `json:"streamed,omitempty"`
}
