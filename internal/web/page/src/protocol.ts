// The messages between a page and a node. ../../protocol.go mirrors them in Go, and docs/protocol.md describes the encrypted
// channel. Fields may only be added, because a page can fail over to a node of another version. An omitted field means false,
// zero or empty.

import type { PushRequest } from "./model/push";
import type { IconName } from "./views/icons";

/** The first message on a channel for the conversation. The node answers with `door` or `ended`. */
export interface Hello {
  secret: string;
  /** A language tag, such as "pt-BR". */
  lang: string;
  /** The name of the time zone, and its offset in minutes east of UTC. */
  zone: string;
  offset: number;
  /** The page sends a frame at least every 5 s, so the node may show the person as away after a longer silence. */
  fastBeats: boolean;
  /** The page understands `Frame.beatMs`. */
  slowBeats: boolean;
  /** The browser is not WebKit, and so needs no heartbeat after each burst of messages. */
  noTrailers: boolean;
}

/** The second message. It may follow Hello at once. The node answers with `entered` or `ended`. */
export interface Enter {
  /** With a link code as the name: first turn on the search in other networks. */
  internet?: boolean;
  /** 32 bytes in base64: the person's key. */
  seed: string;
  /** From `Frame.continued`. It is needed once an administrator has signed the person out. */
  proof?: string;
  /** With `Door.mine`, a link code instead of a name makes the node a device of the person who made the code. */
  name: string;
  /** The last `View.read` that was rendered. */
  read?: string;
  /** The room to open. `at` is the topmost visible message, unless the list is pinned to the bottom. */
  room?: string;
  at?: string;
  /** The furthest message of `room` that was on screen. It is ahead of `read` if the user has read without a connection. */
  seen?: string;
  /** The user has watched the end of the list throughout a failover, so messages from that gap get no unread divider. */
  watching?: boolean;
  /** Asks to continue as the person called `name`. The node answers with `claimNumber`, and later `continued` or `ended`. */
  claim?: boolean;
  /** If a phone user has a similar name, the node refuses with that `holder`, and without a hint. */
  askSimilar?: boolean;
}

/** The page's only message on a file transfer channel. For an upload, the file's bytes follow. */
export interface Transfer {
  /** `Entered.ticket` of a channel that is still open at the same node. */
  ticket: string;
  /** The node replies with `file`, the bytes and `done`, or with `ended` at any time. csv, html and text export a card. ogg and wav are forms of a voice message. */
  download?: {
    as:
      | "blur"
      | "thumbnail"
      | "picture"
      | "file"
      | "portrait"
      | "link"
      | "csv"
      | "html"
      | "text"
      | "blocks"
      | "backup"
      | "ogg"
      | "wav";
    room?: string;
    id: string;
  };
  /** The node sends the message once it has `size` bytes, and answers with `done` or `ended`. */
  upload?: { name: string; size: number; draft: Draft };
}

/** A link preview as the node made it. The page passes it back unchanged. */
export interface LinkPreview {
  URL: string;
  Title: string;
}

export interface Draft {
  preview?: LinkPreview;
  /** A random id of at most 40 characters, by which nodes deduplicate drafts. */
  clientId: string;
  room: string;
  /** All kinds but "text" change the message `replyTo`. */
  kind: "text" | "edited" | "deleted" | "reacted" | "unreacted" | "pinned" | "unpinned" | "move";
  /** A card to open, instead of a text. */
  card?: CardSpec;
  move?: Move;
  text?: string;
  replyTo?: string;
  /** The uploaded file is a recording, to be sent as a voice message. */
  voice?: boolean;
  /** An id shared by pictures that are sent together. */
  album?: string;
  /** Unix time in ms. */
  written: number;
  /** The draft was written before this connection began, so sending it does not mean that the user has read the room. */
  queued?: boolean;
}

/** A request to the node. Calls are handled in order, and those with an `id` above 0 get an Answer. */
export type Call = { id?: number } & (
  | { call: "send"; draft: Draft }
  | { call: "typing"; room: string }
  /** Manages the browser's Web Push subscription. */
  | { call: "push"; push: PushRequest }
  /**
   * Reports the viewport; nothing counts as seen before the first report. `jump` is the last `Aim.jump` that the page has
   * scrolled to. `keys` identifies the visible messages, topmost first.
   */
  | { call: "look"; room: string; jump: number; seen: boolean; following: boolean; keys: string[] }
  /** Confirms that a `View.read` was rendered on a visible page. Sent at most once a second. */
  | { call: "read"; text: string }
  | { call: "older" | "newer" | "newest" | "unread" }
  /** Opens a room, or goes to a message in it. */
  | { call: "go"; room: string; key?: string }
  /** Returns `row`: a message of the open room with its untruncated text. */
  | { call: "whole"; key: string }
  /** Returns `hits`, from all rooms if `room` is omitted. Pass the answer's `before`, if any, to get the next page. */
  /** With `key`, the hits are the replies to that row. */
  | { call: "search"; room?: string; text: string; key?: string; before?: number }
  /** Only for the owner. Returns the `preview` of the first link in `text`, if that has one. */
  | { call: "preview"; text: string }
  /** Returns the `members` with a word in their name that starts with `text`. The answer's `text` notes if there are more. */
  | { call: "members"; room: string; watch?: boolean; text?: string }
  /** Returns `words`: the names that complete an @-mention of `text`, or the emoji that match it. */
  | { call: "mention" | "emoji"; text: string }
  /** Returns `card` with its complete lists of names. */
  | { call: "names"; room: string; key: string }
  /** Returns `voters`: the people who can be made eligible to vote in a decision. */
  | { call: "voters"; room: string }
  /**
   * Sends `View.copy` for a room, and then answers. `keys` lists the `Row.sum` values that the page has stored. It neither opens
   * the room nor marks anything as read. The error "busy" means that too many phones are asking.
   */
  | { call: "copy"; room: string; keys: string[] }
  /** Confirms the browser that shows the number `text` as the person's own. `key` is the last `View.read`, to pass on. */
  | { call: "confirm"; text: string; key?: string }
  // The remaining calls require `Door.mine`.
  /** Creates a room named `text`, or joins with the invite `text`. Opens the room and returns it as `room`. */
  | { call: "create" | "join"; text: string }
  /**
   * Returns an invite or an address for phones in `key`, `text` and `qr`, with `about`. Given the `key` of an
   * earlier answer, it returns the current form of that code, or the error "expired".
   * With `yes`, the room's addresses for phones no longer expire. `words` are notes for small print.
   */
  | { call: "invite" | "phones"; room: string; key?: string; yes?: boolean }
  /** Revokes the room's addresses for phones. */
  | { call: "stop"; room: string }
  | { call: "leave"; room: string }
  /** Accepts or refuses the join request `key`. Without a key, it answers the request for a direct conversation. */
  | { call: "admit"; room: string; key?: string; yes: boolean }
  /** Turns the search for people in other networks on or off. */
  | { call: "internet"; yes: boolean }
  /** Removes a member. Only earlier versions of the page make this call. */
  | { call: "remove"; room: string; key: string }
  /**
   * Opens a menu, and takes the item with each id of `path` in turn. The node refuses an item that it does not offer now. The last
   * item gets `values`, by field id. The answer may have a `dialog` with its `path`, a notice in `text`, a `room` that was opened,
   * and a `backup`. It may overtake the answers to earlier calls. `stale` follows once, when a live dialog may have changed.
   */
  | ({ call: "act"; path: string[]; values?: Record<string, string[]> } & Subject)
);

/** A menu of the node's owner. `key` is a `Member.key` or a card's id, and `keys` are the messages to forward. */
export type Subject =
  | { menu: "account" }
  | { menu: "room" | "meeting"; room: string }
  | { menu: "member" | "card"; room: string; key: string }
  | { menu: "forward"; room: string; keys: string[] };

/** A menu, a confirmation or a form. `Dialog` in internal/view/action documents the fields. */
export interface Dialog {
  title: string;
  text?: string;
  code?: { text: string; caption?: string; lines?: string[]; qr?: string[]; copy?: string; open?: string };
  steps?: string[];
  notes?: string[];
  fields?: Field[];
  items?: MenuItem[];
  submit?: MenuItem;
  live?: boolean;
  print?: boolean;
  /** Only one of the items can be on. */
  oneOf?: boolean;
  /** The items get a search field. */
  search?: boolean;
}

export interface Field {
  id: string;
  /** A ticked checkbox has the value "on". "one" and "many" have the ids of the chosen `options` as values. */
  kind: "text" | "lines" | "file" | "hidden" | "password" | "checkbox" | "one" | "many";
  label: string;
  about?: string;
  value?: string;
  /** The id of the checkbox directly before this field, if the field applies only while that is ticked. */
  needs?: string;
  needs_key?: string;
  /** Those that are `on` are chosen in advance. */
  options?: MenuItem[];
}

export interface MenuItem {
  /** Omitted if the line cannot be chosen. */
  id?: string;
  label: string;
  below?: string;
  icon?: IconName;
  danger?: boolean;
  /** The state of a switch. Unlike other fields, it is sent when it is false. */
  on?: boolean;
  /** Begins a section of the list. */
  heading?: string;
  primary?: boolean;
  /** The id of a second action, which has a small button at the end of the line. */
  more?: string;
}

/** A message from the node. One field is set, except that `declined`, `awaitsKey`, `missed` and `now` accompany other fields. */
export interface Frame {
  door?: Door;
  /** Why the user is not admitted yet. `entered` or `ended` follows without another request. */
  waiting?: string;
  /** With `waiting`: an administrator has refused the person. */
  declined?: boolean;
  entered?: Entered;
  /** The number that the person must type into the browser that has their key, or tell an administrator. */
  claimNumber?: string;
  /** With `waiting`: an administrator has confirmed or merged this browser, and no computer with the person's key is on. */
  awaitsKey?: boolean;
  /** The claim is confirmed, or an administrator has merged this browser into another person. The page signs in with this identity. */
  continued?: { seed: string; name?: string; read?: string; proof?: string };
  /** Why the node is closing the channel. */
  ended?: Refusal;
  view?: View;
  answer?: Answer;
  /** All other members that serve the room. It replaces the last list. */
  others?: { servers?: Server[]; mailboxAway?: boolean };
  /** A notification of new messages, sent while `seen` is false. Without `text`, it removes the room's notification. */
  notify?: { room: string; title?: string; text?: string };
  /** Starts a download. `type` is the MIME type of a validated picture, or else "application/octet-stream". */
  file?: {
    name?: string;
    type: string;
    size: number;
    /** The size is not known in advance, so `size` is only an upper limit. */
    streamed?: boolean;
  };
  done?: boolean;
  /** A vote that the node had accepted does not count, because it was ordered after the card closed. */
  refused?: Refusal;
  /** With `refused`: the card of that vote. */
  missed?: { room: string; card: string };
  /** The content for a projector. It replaces the previous content. */
  wall?: Wall;
  /** The member list may have changed. Sent once after each "members" call with `watch`. */
  stale?: boolean;
  /** The interval of the node's heartbeats from now on. It is longer in a crowd. */
  beatMs?: number;
  /** With `entered` and `wall`: the node's Unix time in ms. */
  now?: number;
}

export interface Door {
  /** More labels, for the owner's page. */
  words?: Record<string, string>;
  /** The room's name and id. Omitted with `mine`, which gives the node's owner access to all rooms. */
  room?: string;
  roomId?: string;
  /** The name of the person whose computer runs the node. */
  host?: string;
  mine?: boolean;
  /** With `mine`: the owner's name. If there is no name, the page asks for one. */
  name?: string;
  /** The URL path of this node's page. It changes with each version of the page's source code. It is empty through a mailbox. */
  page: string;
  /** Read-only projector mode: the page sends no Enter, receives `wall`, and may make no calls. */
  projector?: boolean;
  /** The origin of the room's mailbox, at which this browser may have a person. Unset if that mailbox forwards this page. */
  mailbox?: string;
}

export interface Entered {
  name: string;
  ticket: string;
  /** The maximum sizes of an upload and of a message text, in bytes. */
  maxFile: number;
  maxText: number;
  /** A warning that the code ends soon. The page shows it once each time that it is loaded. */
  notice?: string;
  /** With `Door.mine`: the items of the menu "account". */
  menu?: MenuItem[];
}

export interface Refusal {
  /**
   * "expired": the address is unknown or no longer valid. "forbidden": the user was removed or lacks permission. "invalid":
   * the name or input was rejected. "busy" and "unreachable": a retry may succeed.
   */
  code: string;
  text: string;
  hint?: string;
  /** The name of the phone user who holds a refused name. The page may claim to be that person. */
  holder?: string;
  /** An administrator has signed this browser out. It can start again, and claim to be the same person. */
  signedOut?: boolean;
}

export interface Server {
  origin: string;
  /** The fingerprint of the server's key, as in the first 16 characters of an access code. */
  key: string;
  host: string;
  /** `origin` is a mailbox, which forwards to the member with `key`. */
  mailbox?: boolean;
}

export interface Answer {
  preview?: LinkPreview;
  id: number;
  error?: Refusal;
  text?: string;
  key?: string;
  /** Describes who can join through an address for phones, and until when. */
  about?: string;
  /** The address for phones has an expiry. */
  expires?: boolean;
  /** From where an invite works. */
  reach?: string;
  /** Suggests that every member's computer serves phones. */
  sharing?: string;
  /** The owner has not decided about the search in other networks. */
  askInternet?: boolean;
  room?: string;
  row?: Row;
  hits?: Hit[];
  before?: number;
  members?: Member[];
  words?: string[];
  /** A QR code as rows of "0" and "1", without a quiet zone. */
  qr?: string[];
  card?: Card;
  voters?: { key: string; text: string }[];
  dialog?: Dialog;
  path?: string[];
  /** The id with which a backup can be downloaded once, as "backup". */
  backup?: string;
}

/** What has changed since the last view on this channel. The first has all fields. */
export interface View {
  head?: Head;
  /** The conversation list. Sent only with `Door.mine`. */
  rooms?: { list?: Room[] };
  /** The complete row list. A pair means: reuse `count` rows of the previous list, starting at index `from`. */
  rows?: (Row | [from: number, count: number])[];
  /** The cards docked above the conversation, newest first. An id refers to a card in the rows or the previous list. */
  docked?: { list?: (Card | string)[] };
  aim?: Aim;
  /** The user's read marker once this view is rendered. */
  read?: string;
  /** The result of a "copy" call. A view with this field has no other. */
  copy?: Copy;
  /** The rooms whose copies may be outdated in a way that `rows` does not show. A room is listed once after each "copy" call. */
  outdated?: string[];
}

/** The newest messages of a room, for reading without a connection. */
export interface Copy {
  head: Pick<Head, "room" | "title" | "face" | "closed">;
  /** A string stands for the stored row with that `sum`. */
  rows?: (Row | string)[];
}

export interface Aim {
  jump: number;
  /** Where to scroll. "message" also highlights the row. "place" responds to `Enter.at` and keeps the scroll position. */
  kind: "end" | "unread" | "message" | "top" | "place";
  key?: string;
}

export interface Head {
  description?: string;
  /** Describes the timer of disappearing messages, if there is one. */
  timer?: string;
  /** The chair's panel is offered. `agenda` is then the id of the open agenda, if there is one. */
  chair?: boolean;
  agenda?: string;
  /** The first digits of the user's key, as printed in meeting minutes. */
  digits?: string;
  /** The open room; left out if there is none. */
  room?: string;
  title?: string;
  face?: Face;
  /** Whose computer currently serves the page. It overrides `Door.host`. */
  host?: string;
  /** The subtitle: a summary of the members, or who is typing. */
  state?: string;
  typing?: boolean;
  banner?: string;
  /** The search in other networks might help, and the owner has not decided about it. */
  askInternet?: boolean;
  /** A notice that is shown instead of the composer. */
  closed?: string;
  older?: boolean;
  newer?: boolean;
  /** The formatted unread count, for the scroll-down button and a guest's document title. */
  unread?: string;
  /** With `Door.mine`: the formatted unread count of all rooms that are neither muted nor archived. */
  allUnread?: string;
  mentioned?: boolean;
  /** The key of the first unseen message that mentions or replies to the user. */
  mention?: string;
  /** The user has jumped past unread messages. */
  skipped?: boolean;
  /** Oldest first. */
  pins?: { key: string; text: string }[];
  mayPin?: boolean;
  /** In a crowd, the page delays each "read" call by a random time up to this. */
  readMs?: number;
  mayInvite?: boolean;
  /** The label of the menu item that makes the "leave" call. */
  leave?: string;
  /** Replaces the default confirmation text for leaving the room. */
  leaveAbout?: string;
  /** This direct conversation is a request that the user can accept or refuse. */
  request?: boolean;
  newcomers?: { key: string; text: string }[];
  /** A new browser asks to continue as the phone user with this `Member.key`. Only an administrator's own page gets it. */
  claim?: { key: string; text: string };
}

export interface Room {
  id: string;
  title: string;
  face: Face;
  who?: string;
  preview?: string;
  /** When the message in `preview` can disappear, by the node's clock. */
  until?: number;
  clock?: string;
  /** Replaces `clock` in a list that was stored on an earlier day. */
  date?: string;
  unread?: string;
  mentioned?: boolean;
  muted?: boolean;
  pinned?: boolean;
  archived?: boolean;
  /** The person has marked it as unread. */
  marked?: boolean;
}

export interface Face {
  /** An index into the avatar palette, from 0 to 7. */
  color: number;
  letter?: string;
  /** The id for downloading the profile picture as "portrait". It changes with the picture. */
  portrait?: string;
}

export interface Row {
  /** For a day separator: the full date, which stays true on later days. */
  date?: string;
  /** In a Copy: a checksum of the other fields. */
  sum?: string;
  /** When the message, or the one that it quotes, can disappear, by the node's clock. Such a row is never stored. */
  until?: number;
  key: string;
  kind: "message" | "system" | "day" | "unread" | "merge" | "namesake";
  /** For a message, the source text for copying and editing. For other kinds, the text to display. */
  text?: string;
  /** The formatted text of a message. */
  body?: Passage[];
  /** Set if the text is truncated: the label of the button that makes the "whole" call. */
  more?: string;
  /** A notice that is shown instead of the body. If `blocked` is set, a tap reveals the body. */
  note?: string;
  blocked?: boolean;
  name?: string;
  tag?: string;
  face?: Face;
  clock?: string;
  /** The tooltip: the full timestamp, and who has read the message. */
  tip?: string;
  mine?: boolean;
  /** `Draft.clientId`, for the user's own messages. */
  clientId?: string;
  /** Whether the row is the first or last of consecutive messages by one author. */
  first?: boolean;
  last?: boolean;
  /** The message's position in the order is not final yet. */
  tail?: boolean;
  /** Delivery status of the user's own message. 1: stored by the node; 2: received by another member; 3: read. */
  stand?: number;
  pinned?: boolean;
  forwarded?: string;
  /** The preview of a link in the text. If it has a picture, the message's key downloads that as "link". */
  link?: { url: string; site: string; title: string; description?: string; picture?: boolean };
  /** A label with the number of replies. */
  replies?: string;
  quote?: { key: string; name?: string; text: string; color?: number };
  /** In place of `body`. */
  card?: Card;
  file?: Attachment;
  /** Replaces `file` for a group of pictures. Each tile's `box` is its left, top, width and height within the album. */
  album?: { width: number; height: number; tiles: Tile[] };
  /** A one-line preview, set if the text has parts that must stay hidden. */
  summary?: string;
  /** `on` is the key of the message on which to toggle the reaction. */
  reactions?: { emoji: string; count: string; names: string; mine?: boolean; on: string }[];
  /** `mayReply` also permits reacting, and pinning if `Head.mayPin` is set. */
  mayReply?: boolean;
  mayForward?: boolean;
  mayEdit?: boolean;
  mayDelete?: boolean;
}

export interface Attachment {
  name: string;
  status: string;
  picture?: boolean;
  /** The node has the file. Otherwise a download waits for it to arrive, but a `blur` preview may be available. */
  here?: boolean;
  blur?: boolean;
  /** The length of a voice message, and the loudness of its parts as bytes in base64. */
  seconds?: number;
  waveform?: string;
  /** The display size of a picture in px, if its dimensions are known. */
  width?: number;
  height?: number;
}

export interface Tile {
  key: string;
  clientId?: string;
  file: Attachment;
  box: [number, number, number, number];
}

/** A line, or a block of code. */
export interface Passage {
  spans?: Span[];
  quoted?: boolean;
  /** The marker of a list item. */
  item?: string;
  block?: boolean;
}

export interface Span {
  text: string;
  bold?: boolean;
  italic?: boolean;
  struck?: boolean;
  code?: boolean;
  spoiler?: boolean;
  /** A URL that a browser may open. `named` means that the link text does not show the URL. */
  link?: string;
  named?: boolean;
  /** An invite, for the call "join". */
  invite?: string;
  /** Who is mentioned. 1: somebody else; 2: the user. */
  mention?: number;
  /** The span matches the search query. */
  hit?: boolean;
}

export interface Hit {
  room: string;
  key: string;
  /** The author; in a search of all rooms also the room. */
  title: string;
  face: Face;
  clock: string;
  spans?: Span[];
}

export interface Member {
  key: string;
  title: string;
  face: Face;
  note?: string;
  below?: string;
  online?: boolean;
  /** For earlier versions of the page: whether to offer the call "remove", and the text of its confirmation. */
  mayRemove?: boolean;
  removeAbout?: string;
}

/** A card prepared for display. `View` in internal/view/cardview documents the fields. */
export interface Card {
  id: string;
  type: string;
  kind: string;
  title: string;
  items?: CardItem[];
  verdict?: string;
  carried?: boolean;
  status: string;
  warning?: string;
  notes?: string[];
  /** How many of the notes stay in sight. The others are folded away. */
  mainNotes?: number;
  actions?: Action[];
  more?: Action[];
  closed?: boolean;
  due?: boolean;
  unofficial?: boolean;
  late?: boolean;
  closes?: number;
  topic?: string;
  text?: string;
  read?: Action;
  ballots?: { for?: string; label: string; chosen?: string[] }[];
  seats?: number;
  current?: string;
  alert?: string;
}

export interface CardItem {
  id: string;
  heading?: string;
  mark?: "radio" | "check" | "upvote";
  chosen?: boolean;
  grade?: "right" | "wrong";
  text: string;
  detail?: string;
  count?: string;
  share?: string;
  bar?: boolean;
  percent?: number;
  strong?: boolean;
  faint?: boolean;
  ends?: number;
  tap?: Action;
  more?: Action[];
  indent?: number;
}

export interface Action {
  label: string;
  do?: string;
  choices?: number[];
  item?: string;
  needs?: "choices" | "text" | "seconds" | "reading" | "names" | "csv" | "page" | "dialog";
  submit?: string;
  sure?: string;
  primary?: boolean;
  abstain?: boolean;
  totals?: number[];
  cast?: number;
  path?: string[];
}

/** Mirrors the Go type chat.Move. */
export interface Move {
  do: string;
  choices?: number[];
  item?: string;
  text?: string;
  seconds?: number;
  for?: string;
  abstain?: boolean;
  totals?: number[];
  cast?: number;
}

/** Mirrors the Go type chat.CardSpec. */
export interface CardSpec {
  type: string;
  title?: string;
  /** The closing time, in RFC 3339 format. */
  until?: string;
  hideNames?: boolean;
  options?: string[];
  several?: boolean;
  hideCounts?: boolean;
  answer?: number[];
  majority?: string;
  voters?: string[];
  quorum?: number;
  place?: string;
  chairName?: string;
  secretary?: string;
  conversation?: boolean;
}

/** All that a projector shows. */
export interface Wall {
  room: string;
  /** The URL at which phones can join, if there is one. */
  address?: string;
  qr?: string[];
  poll?: Card;
  lists?: Card[];
  /** The meeting has not begun. */
  early?: boolean;
  /** The current item of the agenda. */
  topic?: string;
}

/** A type of card that needs only a title, as `list` in ../words.go. */
export interface List {
  type: string;
  name: string;
  icon: `M${string}`;
  /** The warning shown when names are hidden. If absent, the form has no option to hide names. */
  unnamed?: string;
}
