// The requests that a page makes to its node. Go has one struct for all of them, from which `CallFields` is generated.

import type { CallFields, Draft, PushRequest } from "./protocol";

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

type KeysOf<Union> = Union extends unknown ? keyof Union : never;
type Subset<Part extends Whole, Whole> = Part;

/** This fails to compile if a call has a field that the node does not decode, or decodes as another type. */
export type CallsFitTheNode = [Subset<Call, CallFields>, Subset<KeysOf<Call>, keyof CallFields>];
