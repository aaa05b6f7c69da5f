// Tells the node what the screen shows, and asks for rows before the person gets to them.
import { saved } from "../model/saved";
import { chatShown, state } from "../model/state";
import { line, tell } from "../net/calls";
import type { Call } from "../protocol";
import type { Scroller } from "./scroller";

const lookMs = 120;
const readMs = 1000;
/** Rows that were asked for and did not come are asked for again after this time. */
const askAgainMs = 3000;

/** What the line was last told. */
let told: { on?: typeof line; look?: string; read?: string; rows?: unknown; askedAt?: number } = {};
let lookTimer = 0;
let readTimer = 0;
let current: Scroller;

/** Called whenever the list was drawn or has moved. */
export function report(scroller: Scroller): void {
  current = scroller;
  state.at = scroller.following ? undefined : scroller.visible()[0]?.dataset.key;
  if (!lookTimer) lookTimer = setTimeout(look, lookMs);
}

function look() {
  lookTimer = 0;
  const { head, rows } = state;
  if (!state.online || !head.room) return;
  if (told.on !== line) told = { on: line };
  const seen = !document.hidden && chatShown();
  const keys = current.visible().flatMap((row) => row.dataset.key || []);
  const call: Call = { call: "look", room: head.room, jump: state.aim?.jump ?? 0, seen, following: current.following, keys };
  if (told.look !== JSON.stringify(call)) tell(call);
  told.look = JSON.stringify(call);
  if (!readTimer) read();

  const { top, end } = current.near();
  const more = head.older && top ? "older" : head.newer && end ? "newer" : undefined;
  if (!more || !seen || (told.rows === rows && Date.now() - (told.askedAt ?? 0) < askAgainMs)) return;
  Object.assign(told, { rows, askedAt: Date.now() });
  tell({ call: more });
}

function read() {
  readTimer = 0;
  if (!state.online || document.hidden || !state.read || told.read === state.read) return;
  told.read = state.read;
  saved.set("read", state.read);
  tell({ call: "read", text: state.read });
  readTimer = setTimeout(read, readMs);
}
