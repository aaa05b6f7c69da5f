// Applies the node's view updates to the state, and opens rooms.
import { ask } from "../net/calls";
import type { Answer, Call, Head, Row, View } from "../protocol";
import { cardOf } from "./cards";
import { loseOriginal, savedText } from "./compose";
import { noteView, showCopy, takeCopy } from "./copy";
import { expireMissed, miss } from "./missed";
import { flush, settle } from "./outbox";
import { saved } from "./saved";
import { reason, state, toast, update } from "./state";

const maxNews = 5;
const newsMs = 4000;
let newsTimer = 0;
/** The room that the user asked to open, until the node sends its Head. */
let opening: string | undefined;
/** The room that the user opened without a connection. A sign-in that was already under way opens the previous room. */
let openedOffline: string | undefined;

export function setHead(head: Head): void {
  if (head.room !== state.head.room) {
    update({ text: savedText(head.room), about: undefined, at: undefined, seeksEnd: false, rows: [], docked: [] });
    saved.set("room", head.room);
  }
  if (!head.room || head.room === opening) update({ listing: !head.room });
  if (head.room === opening) opening = undefined;
  update({ head });
}

/** Reports whether a row of `before` is gone although the loaded range still covers its place. */
function hasVanished(key: string, before: Row[]): boolean {
  const stays = (row: Row) => state.rows.some((now) => now.key === row.key);
  const at = before.findIndex((row) => row.key === key && !stays(row));
  const { older, newer } = state.head;
  return at >= 0 && (!older || before.slice(0, at).some(stays)) && (!newer || before.slice(at).some(stays));
}

export function applyView(view: View): void {
  if (view.copy) takeCopy(view.copy);
  else applyChanges(view);
}

function applyChanges(view: View) {
  const { rows: before, head } = state;
  if (view.head) setHead(view.head);
  if (view.rows) {
    const rows = view.rows.flatMap((row) => (Array.isArray(row) ? before.slice(row[0], row[0] + row[1]) : row));
    if (state.online && head.room === state.head.room && !head.newer && !state.head.newer) announce(before, rows);
    update({ rows });
    if (state.about && hasVanished(state.about.row.key, before)) loseOriginal();
  }
  if (view.docked)
    update({ docked: (view.docked.list ?? []).flatMap((card) => (typeof card === "string" ? (cardOf(card) ?? []) : card)) });
  update({ online: true, rooms: view.rooms ? (view.rooms.list ?? []) : state.rooms });
  update({ aim: view.aim ?? state.aim, read: view.read ?? state.read });
  if (view.rows)
    for (const { card } of state.rows) if (card?.late) miss(state.head.room ?? "", card.id, card.warning ?? "", card.title);
  expireMissed();
  settle();
  flush();
  noteView(view);
  const wanted = openedOffline;
  openedOffline = undefined;
  if (wanted && wanted !== state.head.room && !state.listing && state.rooms.some(({ id }) => id === wanted)) go(wanted);
}

/** Announces to screen readers the incoming messages that were appended to the list. */
function announce(before: Row[], rows: Row[]) {
  const known = new Set(before.map((row) => row.key));
  const messages = rows.filter((row) => row.kind === "message");
  const fresh = messages.slice(messages.map((row) => known.has(row.key)).lastIndexOf(true) + 1).filter((row) => !row.mine);
  if (fresh.length === 0) return;
  clearTimeout(newsTimer);
  newsTimer = setTimeout(() => update({ news: [] }), newsMs);
  update({ news: [...state.news, ...fresh].slice(-maxNews) });
}

/** Makes a call and returns its answer. On failure it shows the error in a toast and returns undefined. */
export async function act(call: Call): Promise<Answer | undefined> {
  const answer = await ask(call);
  if (!answer.error) return answer;
  toast(reason(answer.error));
}

/** Shows a room instead of the list of conversations, as soon as the node has opened it. */
export function reveal(room?: string): void {
  opening = room;
  setHead(state.head);
}

export function go(room: string, key?: string): void {
  update({ seeksEnd: false });
  reveal(room);
  if (!state.online && goOffline(room, key)) return;
  if (key || room !== state.head.room) void act({ call: "go", room, key });
}

/** Goes to a loaded message, or opens the stored copy of a room. Returns false if that takes a connection. */
function goOffline(room: string, key?: string): boolean {
  if (key) {
    const loaded = room === state.head.room && state.rows.some((row) => row.key === key);
    if (loaded) update({ aim: { jump: 0, kind: "message", key } });
    return loaded;
  }
  const listed = state.rooms.find(({ id }) => id === room);
  if (!listed || room === state.head.room) return false;
  openedOffline = room;
  setHead({ room, title: listed.title, face: listed.face });
  showCopy();
  return true;
}
