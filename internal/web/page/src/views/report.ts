// Reports the viewport to the node, and prefetches rows before the user scrolls to them.

import type { Call } from "../call";
import { saved } from "../model/saved";
import { chatShown, state, update } from "../model/state";
import { line, tell } from "../net/calls";
import type { Scroller } from "./scroller";

const lookMs = 330;
const readMs = 1000;
/** How long to wait before repeating an unanswered request for rows. */
const askAgainMs = 3000;

/** What was last sent on the connection `on`, to avoid sending it again. */
let told: { on?: typeof line; look?: string; reads?: boolean; read?: string; rows?: unknown; askedAt?: number } = {};
let current: Scroller;

/** Returns a throttled version of `work`. Whenever `work` returns true, the next run is delayed by `ms`. */
function paced(ms: number, work: () => boolean): () => void {
  let pausing = false;
  const run = () => {
    if (pausing || !state.online || told.on !== line || !work()) return;
    pausing = true;
    setTimeout(() => {
      pausing = false;
      run();
    }, ms);
  };
  return run;
}

const seen = () => !document.hidden && chatShown();

function look(): boolean {
  const { following } = current;
  const needsKeys = !following || state.head.mention || state.head.skipped;
  const keys = needsKeys ? current.legible().flatMap((row) => row.dataset.key || []) : [];
  const call: Call = { call: "look", room: state.head.room ?? "", jump: state.aim?.jump ?? 0, seen: seen(), following, keys };
  if (told.look === JSON.stringify(call)) return false;
  told.look = JSON.stringify(call);
  told.reads = following && call.seen;
  tell(call);
  return true;
}

const lookSoon = paced(lookMs, look);

function tellRead(): boolean {
  if (document.hidden || !state.read || told.read === state.read) return false;
  told.read = state.read;
  tell({ call: "read", text: state.read });
  return true;
}

const readSoon = paced(readMs, tellRead);
let readPlanned = false;

/** Confirms what was read. In a crowd it waits for a random time, so that one message does not make all phones answer at once. */
function read() {
  const spread = state.head.readMs;
  if (!spread) return readSoon();
  if (readPlanned) return;
  readPlanned = true;
  setTimeout(() => {
    readPlanned = false;
    if (state.online) tellRead();
  }, Math.random() * spread);
}

function loadAhead() {
  const { head, rows } = state;
  const { top, end } = current.near();
  const more = head.older && top ? "older" : head.newer && end ? "newer" : undefined;
  if (!more || state.seeksEnd || !seen() || (told.rows === rows && Date.now() - (told.askedAt ?? 0) < askAgainMs)) return;
  Object.assign(told, { rows, askedAt: Date.now() });
  tell({ call: more });
}

/** Stores the furthest message that was on screen, for the next sign-in. Reports to the node are lost with the connection. */
function noteSeen() {
  const { head, rows } = state;
  // A stored copy that appears only for the moment of connecting has not been read.
  if (!seen() || head.skipped || !(state.aim || state.notice || state.seeksEnd)) return;
  const shown = current.visible().flatMap((row) => row.dataset.key || []);
  const keys = rows.flatMap((row) => row.album?.tiles.map((tile) => tile.key) ?? row.key);
  const last = rows.find((row) => row.kind === "message" && row.key === shown[shown.length - 1]);
  const key = last?.album?.tiles.slice(-1)[0]?.key ?? last?.key;
  if (key && keys.indexOf(key) > keys.indexOf(saved.get(`seen/${head.room}`) ?? "?")) saved.set(`seen/${head.room}`, key);
  if (!state.online && current.following && head.unread && !head.newer) update({ head: { ...head, unread: undefined } });
}

/** Reports the viewport and read marker to the node. Called after each render or scroll of the list. */
export function report(scroller: Scroller): void {
  current = scroller;
  state.at = scroller.following ? undefined : scroller.visible()[0]?.dataset.key;
  noteSeen();
  if (!state.online) return;
  if (told.on !== line) told = { on: line };
  if (!document.hidden && state.read && state.read !== told.read) saved.set("read", state.read);
  // Skip the throttle when the user stops watching the bottom, because until then the node marks new messages as read.
  if (told.reads && !(scroller.following && seen())) look();
  lookSoon();
  read();
  loadAhead();
}
