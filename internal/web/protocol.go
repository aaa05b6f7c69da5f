package web

import (
	"tertulia/chat"
	"tertulia/internal/view/action"
	"tertulia/internal/view/cardview"
	"tertulia/internal/web/view"
)

// This file and package view define the JSON messages between a page and the node. `make generate` derives
// page/src/protocol.ts from them, so the comments name the fields as JSON does. Fields may only be added, because a page
// can fail over to a node of another version. An omitted field means false, zero or empty.

// hello is the first message on a channel: a transfer if Ticket is set, and otherwise a greeting.
type hello struct {
	greeting
	transfer
}

// greeting is the first message on a channel for the conversation. The node answers with `door` or `ended`.
type greeting struct {
	Secret string `json:"secret"`
	// A language tag, such as "pt-BR".
	Lang string `json:"lang"`
	// The name of the time zone, and its offset in minutes east of UTC.
	Zone   string `json:"zone"`
	Offset int    `json:"offset"`
	// The page sends a frame at least every 5 s, so the node may show the person as away after a longer silence.
	FastBeats bool `json:"fastBeats"`
	// The page understands `Frame.beatMs`.
	SlowBeats bool `json:"slowBeats"`
	// The browser is not WebKit, and so needs no heartbeat after each burst of messages.
	NoTrailers bool `json:"noTrailers"`
}

// enter is the second message. It may follow the first at once. The node answers with `entered` or `ended`.
type enter struct {
	// 32 bytes in base64: the person's key.
	Seed []byte `json:"seed"`
	// From `Frame.continued`. It is needed once an administrator has signed the person out.
	Proof []byte `json:"proof,omitempty"`
	// With `Door.mine`, a link code instead of a name makes the node a device of the person who made the code.
	Name string `json:"name"`
	// With a link code as the name: first turn on the search in other networks.
	Internet bool `json:"internet,omitempty"`
	// The last `View.read` that was rendered.
	Read string `json:"read,omitempty"`
	// The room to open. `at` is the topmost visible message, unless the list is pinned to the bottom.
	Room string `json:"room,omitempty"`
	At   string `json:"at,omitempty"`
	// The furthest message of `room` that was on screen. It is ahead of `read` if the user has read without a
	// connection.
	Seen string `json:"seen,omitempty"`
	// The user has watched the end of the list throughout a failover, so messages from that gap get no unread divider.
	Watching bool `json:"watching,omitempty"`
	// Asks to continue as the person called `name`. The node answers with `claimNumber`, and later `continued` or
	// `ended`.
	Claim bool `json:"claim,omitempty"`
	// If a phone user has a similar name, the node refuses with that `holder`, and without a hint.
	AskSimilar bool `json:"askSimilar,omitempty"`
}

// transfer is the page's only message on a file transfer channel. For an upload, the file's bytes follow.
type transfer struct {
	// `Entered.ticket` of a channel that is still open at the same node.
	Ticket string `json:"ticket"`
	// The node replies with `file`, the bytes and `done`, or with `ended` at any time. csv, html and text export a
	// card. ogg and wav are forms of a voice message.
	Download *download `json:"download,omitempty"`
	// The node sends the message once it has `size` bytes, and answers with `done` or `ended`.
	Upload *upload `json:"upload,omitempty"`
}

// download names the file that a page requests.
type download struct {
	// The form of the file. csv, html and text export a card. ogg and wav are forms of a voice message.
	As   string `json:"as" ts:"'blur'|'thumbnail'|'picture'|'file'|'portrait'|'link'|'csv'|'html'|'text'|'blocks'|'backup'|'ogg'|'wav'"`
	Room string `json:"room,omitempty"`
	ID   string `json:"id"`
}

// upload announces a file, and the message that carries it.
type upload struct {
	Name  string `json:"name"`
	Size  int64  `json:"size"`
	Draft draft  `json:"draft"`
}

// draft is a message that a page asks the node to send.
type draft struct {
	// A random id of at most 40 characters, by which nodes deduplicate drafts.
	ClientID string `json:"clientId"`
	Room     string `json:"room"`
	// All kinds but "text" change the message `replyTo`.
	Kind    string `json:"kind" ts:"'text'|'edited'|'deleted'|'reacted'|'unreacted'|'pinned'|'unpinned'|'move'"`
	Text    string `json:"text,omitempty"`
	ReplyTo string `json:"replyTo,omitempty"`
	// If `replyTo` is the user's own message, its `Row.clientId`. A node that lacks that copy of a resent message takes its own.
	Own string `json:"own,omitempty"`
	// An id shared by pictures that are sent together.
	Album string `json:"album,omitempty"`
	// Unix time in ms.
	Written int64 `json:"written"`
	// The uploaded file is a recording, to be sent as a voice message.
	Voice bool `json:"voice,omitempty"`
	// The draft was written before this connection began, so sending it does not mean that the user has read the room.
	Queued bool `json:"queued,omitempty"`
	// A message that the user had seen when writing the draft. A node that lacks it refuses the draft as `missing`.
	After string `json:"after,omitempty"`
	// A card to open, instead of a text.
	Card    *chat.CardSpec    `json:"card,omitempty"`
	Move    *chat.Move        `json:"move,omitempty"`
	Preview *chat.LinkPreview `json:"preview,omitempty"`
}

// call holds the fields of all requests to the node. page/src/call.ts says which of them each request has.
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

// frame is a message from the node. One field is set, except that `declined`, `awaitsKey`, `missed` and `now` accompany
// other fields.
type frame struct {
	Door *door `json:"door,omitempty"`
	// Why the user is not admitted yet. `entered` or `ended` follows without another request.
	Waiting string `json:"waiting,omitempty"`
	// With `waiting`: an administrator has refused the person.
	Declined bool     `json:"declined,omitempty"`
	Entered  *entered `json:"entered,omitempty"`
	// Why the node is closing the channel.
	Ended  *refusal     `json:"ended,omitempty"`
	View   *view.Update `json:"view,omitempty"`
	Answer *answer      `json:"answer,omitempty"`
	// All other members that serve the room. It replaces the last list.
	Others *others `json:"others,omitempty"`
	// A notification of new messages, sent while `seen` is false. Without `text`, it removes the room's notification.
	Notify *notification `json:"notify,omitempty"`
	// Starts a download. `type` is the MIME type of a validated picture, or else "application/octet-stream".
	File *file `json:"file,omitempty"`
	// A vote that the node had accepted does not count, because it was ordered after the card closed.
	Refused *refusal `json:"refused,omitempty"`
	// With `refused`: the card of that vote.
	Missed *missed `json:"missed,omitempty"`
	// The content for a projector. It replaces the previous content.
	Wall *view.Wall `json:"wall,omitempty"`
	// With `entered` and `wall`: the node's Unix time in ms.
	Now int64 `json:"now,omitempty"`
	// The interval of the node's heartbeats from now on. It is longer in a crowd.
	BeatMS int64 `json:"beatMs,omitempty"`
	// The member list may have changed. Sent once after each "members" call with `watch`.
	Stale bool `json:"stale,omitempty"`
	Done  bool `json:"done,omitempty"`

	// The number that the person must type into the browser that has their key, or tell an administrator.
	ClaimNumber string `json:"claimNumber,omitempty"`
	// With `waiting`: an administrator has confirmed or merged this browser, and no computer with the person's key is
	// on.
	AwaitsKey bool `json:"awaitsKey,omitempty"`
	// The claim is confirmed, or an administrator has merged this browser into another person. The page signs in with
	// this identity.
	Continued *continued `json:"continued,omitempty"`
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
	// The room's name and id. Omitted with `mine`, which gives the node's owner access to all rooms.
	Room   string `json:"room,omitempty"`
	RoomID string `json:"roomId,omitempty"`
	// The ids of the rooms that this room continues, newest first. A browser that has a person in one of them keeps that person.
	Continues []string `json:"continues,omitempty"`
	// The name of the person whose computer runs the node.
	Host string `json:"host,omitempty"`
	Mine bool   `json:"mine,omitempty"`
	// With `mine`: the owner's name. If there is no name, the page asks for one.
	Name string `json:"name,omitempty"`
	// The URL path of this node's page. It changes with each version of the page's source code. It is empty through a
	// mailbox.
	Page string `json:"page"`

	// Read-only projector mode: the page sends no Enter, receives `wall`, and may make no calls.
	Projector bool `json:"projector,omitempty"`
	// More labels, for the owner's page.
	Words map[string]string `json:"words,omitempty"`
	// The origin of the room's mailbox, at which this browser may have a person. Unset if that mailbox forwards this
	// page.
	Mailbox string `json:"mailbox,omitempty"`
}

type entered struct {
	Name   string `json:"name"`
	Ticket string `json:"ticket"`
	// The maximum sizes of an upload and of a message text, in bytes.
	MaxFile int64 `json:"maxFile"`
	MaxText int   `json:"maxText"`

	// With `Door.mine`: the items of the menu "account".
	Menu []view.Choice `json:"menu,omitempty"`
	// A warning that the code ends soon. The page shows it once each time that it is loaded.
	Notice string `json:"notice,omitempty"`
	// Without `Door.mine`: an id for each removal of a member that the node knows. Versions up to 0.4.0 leave it out.
	Removals []string `json:"removals,omitzero"`
	// With `removals`: the id that a removal of this node's own device would have.
	NextRemoval string `json:"nextRemoval,omitempty"`
}

// refusal is an error in the reader's language.
type refusal struct {
	// "expired": the address is unknown or no longer valid. "forbidden": the user was removed or lacks permission.
	// "invalid": the name or input was rejected. "busy" and "unreachable": a retry may succeed.
	Code chat.Code `json:"code"`
	Text string    `json:"text"`
	Hint string    `json:"hint,omitempty"`

	// The name of the phone user who holds a refused name. The page may claim to be that person.
	Holder string `json:"holder,omitempty"`
	// An administrator has signed this browser out. It can start again, and claim to be the same person.
	SignedOut bool `json:"signedOut,omitempty"`
	// The node does not have the message to which a draft refers. Another member may still bring it.
	Missing bool `json:"missing,omitempty"`
}

func (r *refusal) Error() string { return r.Text }

type others struct {
	Servers []otherServer `json:"servers,omitempty"`

	MailboxAway bool `json:"mailboxAway,omitempty"` // the room has mailboxes, and none of them is online
	// The current value of `Entered.removals`.
	Removals []string `json:"removals,omitzero"`
}

type otherServer struct {
	Origin string `json:"origin"`
	// The fingerprint of the server's key, as in the first 16 characters of an access code.
	Key  string `json:"key"`
	Host string `json:"host"`

	// `origin` is a mailbox, which forwards to the member with `key`.
	Mailbox bool `json:"mailbox,omitempty"`
	// The member is offline, and `origin` is its last known address.
	Offline bool `json:"offline,omitempty"`
}

type answer struct {
	ID    int      `json:"id"`
	Error *refusal `json:"error,omitempty"`
	Text  string   `json:"text,omitempty"`
	Key   string   `json:"key,omitempty"`
	// Describes who can join through an address for phones, and until when.
	About   string        `json:"about,omitempty"`
	Room    string        `json:"room,omitempty"`
	Row     *view.Row     `json:"row,omitempty"`
	Hits    []view.Hit    `json:"hits,omitempty"`
	Before  uint64        `json:"before,omitempty"`
	Members []view.Member `json:"members,omitempty"`
	Words   []string      `json:"words,omitempty"`
	// A QR code as rows of "0" and "1", without a quiet zone.
	QR []string `json:"qr,omitempty"`
	// The address for phones has an expiry.
	Expires bool           `json:"expires,omitempty"`
	Card    *cardview.View `json:"card,omitempty"`
	Voters  []view.Item    `json:"voters,omitempty"`
	Dialog  *view.Dialog   `json:"dialog,omitempty"`
	Path    []string       `json:"path,omitempty"`
	// The id with which a backup can be downloaded once, as "backup".
	Backup string `json:"backup,omitempty"`

	// Suggests that every member's computer serves phones.
	Sharing string `json:"sharing,omitempty"`
	// From where an invite works.
	Reach string `json:"reach,omitempty"`
	// The owner has not decided about the search in other networks.
	AskInternet bool `json:"askInternet,omitempty"`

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

	Streamed bool `json:"streamed,omitempty"` // the size is not known in advance, so `size` is only an upper limit
}
