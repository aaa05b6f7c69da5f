// What a page and a node say to each other. ../../protocol.go has the same in Go, and
// docs/protocol.md describes the sealed channel. Fields are only added: a page may go on at a
// node of another version. A field that is left out is false, zero or empty.

/** The first message on a channel for the conversation. The node answers with `door` or `ended`. */
export interface Hello {
  secret: string;
  /** As in "pt-BR". */
  lang: string;
  /** The name of the time zone, and its offset in minutes east of UTC. */
  zone: string;
  offset: number;
  /** The page sends a frame at least every 5 s, so the node may show the person as away after a longer silence. */
  fastBeats: boolean;
}

/** The second message. It may follow Hello at once. The node answers with `entered` or `ended`. */
export interface Enter {
  /** 32 bytes in base64: the person's key. */
  seed: string;
  name: string;
  /** The last `View.read` that was drawn. */
  read?: string;
  /** The room to open, and the message at the top of the screen unless the page follows the end. */
  room?: string;
  at?: string;
}

/** The only message on a channel for one file. Uploaded bytes follow it. */
export interface Transfer {
  /** `Entered.ticket` of a channel that is still open at the same node. */
  ticket: string;
  /** The node answers with `file`, the bytes and `done`; or with `ended` at any time. The last three are of a card. */
  download?: { as: "blur" | "thumbnail" | "picture" | "file" | "portrait" | "csv" | "html" | "text"; room?: string; id: string };
  /** The node sends the message once it has `size` bytes, and answers with `done` or `ended`. */
  upload?: { name: string; size: number; draft: Draft };
}

export interface Draft {
  /** Random, at most 40 characters. Every node takes a draft with the same id only once. */
  clientId: string;
  room: string;
  /** All kinds but "text" change the message `replyTo`. */
  kind: "text" | "edited" | "deleted" | "reacted" | "unreacted" | "pinned" | "unpinned" | "move";
  /** In place of a text: the card that it opens. */
  card?: CardSpec;
  move?: Move;
  text?: string;
  replyTo?: string;
  /** The same for pictures that are sent together. */
  album?: string;
  /** Unix time in ms. */
  written: number;
}

/** Calls are served in their order. One with an `id` above 0 gets an Answer. */
export type Call = { id?: number } & (
  | { call: "send"; draft: Draft }
  | { call: "typing"; room: string }
  /**
   * What the screen shows; until the first, nothing counts as seen. `jump` is the last `Aim.jump`
   * that the page has followed. `keys` are those of the messages in view, topmost first.
   */
  | { call: "look"; room: string; jump: number; seen: boolean; following: boolean; keys: string[] }
  /** A `View.read` was drawn on a visible page. At most once a second. */
  | { call: "read"; text: string }
  | { call: "older" | "newer" | "newest" | "unread" }
  /** Opens a room, or goes to a message in it. */
  | { call: "go"; room: string; key?: string }
  /** Answers with `row`: a message of the open room without a cut. */
  | { call: "whole"; key: string }
  /** Answers with `hits`. Without a room it searches all. If the answer has `before`, that asks for more. */
  | { call: "search"; room?: string; text: string; before?: number }
  /** Answers with `members` whose names have words that begin so; `text` says if there are more. */
  | { call: "members"; room: string; watch?: boolean; text?: string }
  /** Answers with `words`: names that complete "@" and the text, or emoji that the text finds. */
  | { call: "mention" | "emoji"; text: string }
  /** Answers with `card`, which names all its people. */
  | { call: "names"; room: string; key: string }
  /** Answers with `voters`: who can be on the list of a decision. */
  | { call: "voters"; room: string }
  // The rest is for a Door with `mine`.
  /** The text is a name, or an invite. The room is opened, and the answer has `room`. */
  | { call: "create" | "join"; text: string }
  /**
   * Answers with `key`, `text` and `qr`: an invite, or an address for phones and its `about`. With the `key` of an
   * earlier answer it returns that code as it is now, or the error "expired".
   */
  | { call: "invite" | "phones"; room: string; key?: string }
  /** Ends the room's addresses for phones. */
  | { call: "stop"; room: string }
  | { call: "leave"; room: string }
  /** Lets the newcomer `key` in or not. Without a key, it answers the request for a direct conversation. */
  | { call: "admit"; room: string; key?: string; yes: boolean }
  | { call: "remove"; room: string; key: string }
);

/** What a node sends. It has one field, but for `declined` and `now`. */
export interface Frame {
  door?: Door;
  /** Says why the person is not in yet. `entered` or `ended` follows by itself. */
  waiting?: string;
  /** With `waiting`: an administrator has refused the person. */
  declined?: boolean;
  entered?: Entered;
  /** The channel ends. */
  ended?: Refusal;
  view?: View;
  answer?: Answer;
  /** All other members that serve the room. It replaces the last list. */
  others?: { servers?: Server[] };
  /** New messages while `seen` is off. Without a text, it takes the room's notification away. */
  notify?: { room: string; title?: string; text?: string };
  /** `type` is that of a checked picture, or "application/octet-stream". */
  file?: { name?: string; type: string; size: number };
  done?: boolean;
  /** A vote that the node had taken has come behind the close. */
  refused?: Refusal;
  /** With `refused`: the card of that vote. */
  missed?: { room: string; card: string };
  /** For a projector. It replaces the last one. */
  wall?: Wall;
  /** The members may have changed. It is sent once after each call for them that had `watch`. */
  stale?: boolean;
  /** With `entered` and `wall`: the node's Unix time in ms. */
  now?: number;
}

export interface Door {
  /** Both are left out with `mine`. */
  room?: string;
  roomId?: string;
  /** Whose computer this is. */
  host?: string;
  mine?: boolean;
  /** With `mine`: the person's name. Without it, the page asks for one. */
  name?: string;
  /** The path of this node's page. It changes with the page's code. */
  page: string;
  /** The page sends no Enter. It gets `wall`, and its calls are refused. */
  projector?: boolean;
}

export interface Entered {
  name: string;
  ticket: string;
  /** Limits of an upload and of a text, in bytes. */
  maxFile: number;
  maxText: number;
}

export interface Refusal {
  /**
   * "expired": the node does not know the address, or no longer. "forbidden": the person was removed, or may
   * not do that. "invalid": the name or the input. "busy" and "unreachable": the same may work later.
   */
  code: string;
  text: string;
  hint?: string;
}

export interface Server {
  origin: string;
  /** As the first 16 characters of a code. */
  key: string;
  host: string;
}

export interface Answer {
  id: number;
  error?: Refusal;
  text?: string;
  key?: string;
  /** Who can come by an address for phones, and until when. */
  about?: string;
  room?: string;
  row?: Row;
  hits?: Hit[];
  before?: number;
  members?: Member[];
  words?: string[];
  /** Lines of "0" and "1", without a quiet zone. */
  qr?: string[];
  card?: Card;
  voters?: { key: string; text: string }[];
}

/** What has changed since the last view on this channel. The first has all fields. */
export interface View {
  head?: Head;
  /** With `mine`. */
  rooms?: { list?: Room[] };
  /** The whole list. A pair stands for `count` rows of the last list, from the index `from` on. */
  rows?: (Row | [from: number, count: number])[];
  /** The cards above the conversation, newest first. An id stands for the card of a row, or else of the last list. */
  docked?: { list?: (Card | string)[] };
  aim?: Aim;
  /** How far the person has read once this view is drawn. */
  read?: string;
}

export interface Aim {
  jump: number;
  /** "message" lights the row up. "place" answers `Enter.at`: the screen stays as it is. */
  kind: "end" | "unread" | "message" | "top" | "place";
  key?: string;
}

export interface Head {
  /** The beginning of the person's key, as minutes write it. */
  digits?: string;
  /** The open room; left out if there is none. */
  room?: string;
  title?: string;
  face?: Face;
  /** Whose computer serves the page now. It goes before `Door.host`. */
  host?: string;
  /** Below the title: the members, or who is writing. */
  state?: string;
  typing?: boolean;
  banner?: string;
  /** Stands in place of the composer. */
  closed?: string;
  older?: boolean;
  newer?: boolean;
  /** A number in words, for the button that leads down and for the title. */
  unread?: string;
  mentioned?: boolean;
  /** The first message that names or answers the person, and was not in view yet. */
  mention?: string;
  /** A jump has led past unread messages. */
  skipped?: boolean;
  /** Oldest first. */
  pins?: { key: string; text: string }[];
  mayPin?: boolean;
  mayInvite?: boolean;
  /** The label of the call "leave". */
  leave?: string;
  /** What leaving does here, if that is not the usual. */
  leaveAbout?: string;
  /** Somebody asks for this direct conversation. */
  request?: boolean;
  newcomers?: { key: string; text: string }[];
}

export interface Room {
  id: string;
  title: string;
  face: Face;
  who?: string;
  preview?: string;
  clock?: string;
  unread?: string;
  mentioned?: boolean;
  muted?: boolean;
  pinned?: boolean;
  archived?: boolean;
  /** The person has marked it as unread. */
  marked?: boolean;
}

export interface Face {
  /** 0 to 7. */
  color: number;
  letter?: string;
  /** What to download as "portrait". It changes with the picture. */
  portrait?: string;
}

export interface Row {
  key: string;
  kind: "message" | "system" | "day" | "unread" | "merge" | "namesake";
  /** Of a message, the text as it was written: to copy and to edit. Of other kinds, what they say. */
  text?: string;
  /** How to draw the text of a message. */
  body?: Passage[];
  /** The text is cut; this is the label of the call "whole". */
  more?: string;
  /** Stands in place of the body. With `blocked`, a tap shows the body. */
  note?: string;
  blocked?: boolean;
  name?: string;
  tag?: string;
  face?: Face;
  clock?: string;
  /** The full time, and who has read it. */
  tip?: string;
  mine?: boolean;
  /** Of an own message. */
  clientId?: string;
  /** The first and the last of a run by one author. */
  first?: boolean;
  last?: boolean;
  /** Its place is not final yet. */
  tail?: boolean;
  /** Of an own message. 1: the node has it; 2: another member has it; 3: somebody read it. */
  stand?: number;
  pinned?: boolean;
  forwarded?: string;
  quote?: { key: string; name?: string; text: string; color?: number };
  /** In place of `body`. */
  card?: Card;
  file?: Attachment;
  /** In place of `file`. A box has the left, top, width and height of a tile within the album's size. */
  album?: { width: number; height: number; tiles: Tile[] };
  /** The text on one line, if that has something to hide. */
  summary?: string;
  /** `on` is the message that loses the reaction, or gets it. */
  reactions?: { emoji: string; count: string; names: string; mine?: boolean; on: string }[];
  /** `mayReply` also goes for reactions, and with `Head.mayPin` for pins. */
  mayReply?: boolean;
  mayEdit?: boolean;
  mayDelete?: boolean;
}

export interface Attachment {
  name: string;
  status: string;
  picture?: boolean;
  /** The node has it. A download of another waits until it has come, but there may be a `blur`. */
  here?: boolean;
  blur?: boolean;
  /** The box of a picture whose shape is known, in px. */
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
  /** An address that a browser may open. With `named`, the text does not tell it. */
  link?: string;
  named?: boolean;
  /** An invite, for the call "join". */
  invite?: string;
  /** 1: somebody else; 2: the reader. */
  mention?: number;
  /** A search has found these words. */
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
  mayRemove?: boolean;
  /** What removing this member does. It comes with `mayRemove`. */
  removeAbout?: string;
}

/** A card as it is drawn. `View` of internal/view/cardview says what each field means. */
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
  actions?: Action[];
  more?: Action[];
  closed?: boolean;
  due?: boolean;
  late?: boolean;
  closes?: number;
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
}

export interface Action {
  label: string;
  do?: string;
  choices?: number[];
  item?: string;
  needs?: "choices" | "text" | "seconds" | "reading" | "names" | "csv" | "page";
  submit?: string;
  sure?: string;
  primary?: boolean;
}

/** As `Move` of package chat. */
export interface Move {
  do: string;
  choices?: number[];
  item?: string;
  text?: string;
  seconds?: number;
}

/** As `CardSpec` of package chat. */
export interface CardSpec {
  type: string;
  title?: string;
  /** As in RFC 3339. */
  until?: string;
  hideNames?: boolean;
  options?: string[];
  several?: boolean;
  hideCounts?: boolean;
  answer?: number[];
  majority?: string;
  voters?: string[];
  quorum?: number;
}

/** All that a projector shows. */
export interface Wall {
  room: string;
  /** By which phones join, if there is one. */
  address?: string;
  qr?: string[];
  poll?: Card;
  lists?: Card[];
}

/** A type of card that needs only a title, as `list` in ../words.go. */
export interface List {
  type: string;
  name: string;
  icon: `M${string}`;
  /** The warning if names are left off. Without it, the form does not offer that. */
  unnamed?: string;
}
