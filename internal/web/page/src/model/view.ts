// Applies the node's view updates to the state, and opens rooms.

import type { Call } from "../call";
import { ask, line, temporary } from "../net/calls";
import type { Answer, Head, Row, View } from "../protocol";
import { cardOf } from "./cards";
import { beginChoice, type Choice, choice, endChoice, hasArrived, hold } from "./choice";
import { loseOriginal, moveTextsToSuccessors, savedText } from "./compose";
import { noteView, showCopy, takeCopy } from "./copy";
import { expireMissed, miss } from "./missed";
import { flush, settle } from "./outbox";
import { forgetRevisions, rememberRevisions, withNewestRevision } from "./revisions";
import { saved } from "./saved";
import { reason, state, toast, update } from "./state";

const maxNews = 5;
const newsMs = 4000;
const retryMs = 1000;
/** How many of the newest messages are looked for after a switch of servers. */
const maxExpected = 20;
let newsTimer = 0;
/** The newest messages that the previous servers have shown, until the next server has sent its rows. */
let expected: Row[] | undefined;

export function setHead(head: Head): void {
  if (head.room !== state.head.room) {
    update({ text: savedText(head.room), about: undefined, at: undefined, seeksEnd: false });
    update({ rows: [], docked: [], lacked: [] });
    expected = undefined;
    forgetRevisions();
    saved.set("room", head.room);
  }
  if (!head.room) update({ listing: true });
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
  else if (!choice) applyChanges(view);
  else {
    hold(choice, view);
    // A sign-in that was already under way opens the previous room.
    if (choice.askedOn !== line && !hasArrived(choice)) void askFor(choice);
    if (hasArrived(choice)) applyHeld(choice);
  }
}

/** Notes that the next rows come from another server, which may not have met the previous one recently. */
export function expectOtherServer(): void {
  rememberRevisions(state.rows);
  if (state.head.newer) return;
  expected ??= [...state.rows.filter(isMessage).slice(-maxExpected), ...state.lacked];
}

/** Reports whether another server may have had a row's message, and erased it by its timer. */
const mayBeErasedElsewhere = (row: Row) => (row.keptUntil ?? Infinity) < Date.now() + state.skew;

const isMessage = (row: Row) => row.kind === "message";

/** Reports whether two servers' rows show one message. A resent message has another key at each. */
function isSameMessage(a: Row, b: Row): boolean {
  if (a.clientId && b.clientId) return a.clientId === b.clientId;
  if (a.stamp && b.stamp) return a.stamp === b.stamp;
  return a.key === b.key || (!!a.text && a.text === b.text && a.name === b.name);
}

/** Updates `state.lacked` after the rows have changed. */
function checkLacked(before: Row[], rows: Row[]) {
  const isMissing = (shown: Row) => !rows.some((row) => isSameMessage(row, shown));
  const isLacked = (shown: Row) => isMissing(shown) && !mayBeErasedElsewhere(shown);
  if (expected) {
    if (rows.length === 0) return; // the room is still loading
    const firstLoaded = expected.findIndex((row) => !isMissing(row));
    const comparable = state.head.older ? expected.slice(Math.max(firstLoaded, 0)) : expected;
    update({ lacked: state.head.newer ? [] : comparable.filter(isLacked) });
    expected = undefined;
  } else if (state.lacked.length > 0) {
    const earlier = before.filter(isMessage);
    const mayBeAbove = earlier.length > 0 && earlier.every(isMissing);
    update({ lacked: mayBeAbove ? [] : state.lacked.filter(isLacked) });
  }
}

/** Ends the choice and applies the updates that were held back. They share one render, so no other room is drawn. */
function applyHeld({ room, base, held }: Choice) {
  const { listing, text, about } = state;
  endChoice();
  if (base) {
    setHead(base.head);
    update(base);
  }
  held.forEach(applyChanges);
  if (state.head.room === room) update({ listing, text, about });
}

function applyChanges(view: View) {
  const { rows: before, head } = state;
  if (view.head) setHead(view.head);
  if (view.rows) {
    const rows = view.rows.flatMap((row) =>
      Array.isArray(row) ? before.slice(row[0], row[0] + row[1]) : withNewestRevision(row),
    );
    if (state.online && head.room === state.head.room && !head.newer && !state.head.newer) announce(before, rows);
    update({ rows });
    checkLacked(before, rows);
    if (state.about && hasVanished(state.about.row.key, before)) loseOriginal();
  }
  if (view.docked)
    update({ docked: (view.docked.list ?? []).flatMap((card) => (typeof card === "string" ? (cardOf(card) ?? []) : card)) });
  if (view.rooms) moveTextsToSuccessors(view.rooms.list ?? []);
  update({ online: true, rooms: view.rooms ? (view.rooms.list ?? []) : state.rooms });
  update({ aim: view.aim ?? state.aim, read: view.read ?? state.read });
  // Scrolling to a message that was written offline would mark as read all that has arrived meanwhile.
  if (view.aim?.kind === "unread") update({ seeksEnd: false });
  if (view.rows)
    for (const { card } of state.rows) if (card?.late) miss(state.head.room ?? "", card.id, card.warning ?? "", card.title);
  expireMissed();
  settle();
  flush();
  noteView(view);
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

/** Shows a room instead of the list of conversations. The node must be opening that room already. */
export function reveal(room: string): void {
  update({ listing: false });
  if (room === state.head.room) return;
  beginChoice(room);
  const listed = state.rooms.find(({ id }) => id === room);
  setHead({ room, title: listed?.title, face: listed?.face });
}

/** Opens a room, at the message `key` if one is given. */
export function go(room: string, key?: string): void {
  const changes = room !== state.head.room;
  update({ seeksEnd: false });
  reveal(room);
  if (changes && !state.online) showCopy();
  const isLoaded = state.rows.some((row) => row.key === key);
  if (key && isLoaded && !state.online) update({ aim: { jump: 0, kind: "message", key } });
  else if (choice) void askFor(choice, key);
  else if (key) void act({ call: "go", room, key });
}

/** Asks the node for the chosen room. If the room is gone, the page returns to the one that the node shows. */
async function askFor(pending: Choice, key?: string): Promise<void> {
  const { room } = pending;
  pending.askedOn = line;
  pending.unanswered++;
  const { error } = await ask({ call: "go", room, key });
  pending.unanswered--;
  if (pending !== choice) return;
  const fails = error && room === pending.room;
  if (fails && (key || !temporary(error))) toast(reason(error));
  if (fails && key) await askFor(pending);
  else if (fails && !temporary(error)) applyHeld(pending);
  else if (hasArrived(pending)) applyHeld(pending);
  else if (fails && line) setTimeout(() => pending === choice && askFor(pending), retryMs);
}
