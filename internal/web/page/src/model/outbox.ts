// The outbox keeps the user's drafts until more than one node has them. Nodes deduplicate drafts, so a draft is resent
// whenever its delivery is in doubt.
import { bytesToHex, randomBytes } from "@noble/hashes/utils.js";
import { ask, line, temporary } from "../net/calls";
import { sleep } from "../net/channel";
import { pictureTypes, upload } from "../net/transfer";
import type { Draft, Move, Refusal, Row, Server, Tile } from "../protocol";
import { t } from "../words";
import { deleteBlob, getBlob, putBlob } from "./blobs";
import { giveBack } from "./compose";
import { miss } from "./missed";
import { isKnownRemoval } from "./removals";
import { forgetRevisionOf } from "./revisions";
import { saved } from "./saved";
import { reason, state, toast, update } from "./state";

const maxWaiting = 200;
const maxTaken = 100;
/** How long an accepted text, edit or deletion is resent to other nodes. Resending another change could undo a later one. */
const resendTextMs = 24 * 3600_000;
const resendChangeMs = 30_000;
/** How long an accepted draft is shown as a placeholder if its row does not arrive. */
const standInMs = 10_000;
/** How long an accepted move is still applied optimistically, while the updated card is in transit. */
const moveMs = 2000;
/** How long a change may be unanswered before its message shows that it waits. */
const answerMs = 400;
const maxRetryMs = 8000;
/** How long a draft waits for a node that has the message which the draft refers to or follows. */
const awaitTargetMs = 7 * 24 * 3600_000;
/** How long an accepted message is kept, in case the only node that has it is removed. */
const keepMessageMs = 30 * 24 * 3600_000;
export const idPrefix = "page-";
export const newId = () => idPrefix + bytesToHex(randomBytes(16));

interface Stored {
  draft: Draft;
  quote?: Row["quote"];
  /** For a move, the title of its card. */
  title?: string;
  file?: { name: string; size: number; picture: boolean };
  /** The draft was written to a connection, so a node may have it even if none has answered. */
  tried?: boolean;
  /** When a node first accepted the draft. */
  taken?: number;
  /** For a text, the key of the message that it must not overtake if it is resent. */
  follows?: string;
  /** A node has refused to take the accepted draft again, because it lacks an earlier message. */
  held?: boolean;
  /** The accepted message is not resent while its node is a member, because it is final there or a copy would differ. */
  stays?: boolean;
  /** The id of the removal that would take the node which has accepted the draft out of the room. */
  lostWith?: string;
  /** The draft is sent anew, because the node that had accepted it was removed. */
  wasLost?: boolean;
}

export interface Item extends Stored {
  blob?: Blob;
  /** Upload progress, from 0 to 1. */
  progress?: number;
  uploading?: AbortController;
  /** The connection that was open when the draft was written. */
  writtenOn?: typeof line;
  /** The connection on which the draft was accepted, or on which its retry is scheduled. */
  sentOn?: typeof line;
  hasRow?: boolean;
}

let items: Item[] = [];
let lastWritten = 0;
const sendingIn = new Set<string>();

function store({ draft, quote, title, file, tried, taken, follows, held, stays, lostWith, wasLost }: Item) {
  saved.set(`out/${draft.clientId}`, { draft, quote, title, file, tried, taken, follows, held, stays, lostWith, wasLost });
}

/** Loads the drafts stored by an earlier page load or by another tab. */
export function loadOutbox(): void {
  const known = new Set(items.map((item) => item.draft.clientId));
  items.push(...saved.all<Stored>("out/").filter((item) => item.draft && !known.has(item.draft.clientId)));
  items.sort((a, b) => a.draft.written - b.draft.written);
  lastWritten = Math.max(lastWritten, ...items.map((item) => item.draft.written));
  for (const item of items) {
    if (item.file && !item.taken) void loadBlob(item).then(() => update());
  }
}

async function loadBlob(item: Item) {
  item.blob ??= await getBlob(item.draft.clientId);
}

addEventListener("storage", ({ key, newValue }) => {
  const item = items.find((item) => key === `${saved.prefix}out/${item.draft.clientId}`);
  if (item && !newValue && !item.taken) drop(item);
});

const opposites: Partial<Record<Draft["kind"], Draft["kind"]>> = {
  reacted: "unreacted",
  unreacted: "reacted",
  pinned: "unpinned",
  unpinned: "pinned",
};

/** Reports whether a change takes back an earlier one. */
function undoes(change: Omit<Draft, "clientId" | "written">, earlier: Draft): boolean {
  return opposites[change.kind] === earlier.kind && change.replyTo === earlier.replyTo && change.text === earlier.text;
}

const rowOf = (key?: string) => state.rows.flatMap<Row | Tile>((row) => row.album?.tiles ?? row).find((row) => row.key === key);

const revises = ({ kind }: Pick<Draft, "kind">) => kind === "edited" || kind === "deleted";

/** Applies an edit or a deletion to the kept drafts of its message, so that an earlier text is neither resent nor shown again. */
function forgetVersionsOf(row: Row | Tile, { kind, text }: Draft) {
  forgetRevisionOf(row);
  if (!row.clientId) return;
  items.filter(({ draft }) => draft.kind === "edited" && draft.own === row.clientId).forEach(drop);
  const item = items.find((item) => item.draft.clientId === row.clientId);
  if (!item) return;
  if (kind === "deleted") return drop(item);
  item.draft.text = text;
  item.taken ??= Date.now(); // the row proves the acceptance, even if the node's answer was lost
  leaveAtNode(item);
}

function leaveAtNode(item: Item) {
  item.stays = true;
  store(item);
}

/**
 * Returns the key of the newest tentative message that this page will not resend. A resent text that arrived before that message
 * would stay above it in the final order. Disappearing messages are left out, because a node may have erased them.
 */
function newestTentative(room: string): string | undefined {
  if (room !== state.head.room) return undefined;
  const canBeOvertaken = (row: Row) => row.kind === "message" && row.tail && !row.keptUntil && (!row.mine || isReplicated(row));
  return state.rows.filter(canBeOvertaken).pop()?.key;
}

/** Stores, shows and sends a draft. Returns false if the outbox is full or the access code has expired. */
export async function post(
  what: Omit<Draft, "clientId" | "written">,
  quote?: Row["quote"],
  file?: File,
  title?: string,
): Promise<boolean> {
  if (state.expired || items.filter((item) => !item.taken).length >= maxWaiting) {
    toast(state.expired ?? t("PageOutboxFull"));
    return false;
  }
  const undone = items.find((item) => !item.tried && undoes(what, item.draft));
  if (undone) {
    drop(undone);
    return true;
  }
  lastWritten = Math.max(Date.now(), lastWritten + 1);
  const draft: Draft = { clientId: newId(), ...what, written: lastWritten };
  const revised = revises(draft) && rowOf(draft.replyTo);
  if (revised) {
    draft.own = revised.clientId;
    forgetVersionsOf(revised, draft);
  }
  const item: Item = {
    draft,
    quote,
    title,
    writtenOn: line,
    follows: what.kind === "text" ? newestTentative(what.room) : undefined,
    blob: file,
    file: file && { name: file.name, size: file.size, picture: pictureTypes.test(file.type) },
  };
  if (file) await putBlob(draft.clientId, file);
  store(item);
  items.push(item);
  // A vote replaces unsent votes on the same ballot, so that they do not delay it.
  if (draft.move?.do === "vote")
    items
      .filter((old) => old !== item && !old.taken && old.draft.move?.do === "vote" && old.draft.replyTo === draft.replyTo)
      .filter((old) => old.draft.move?.for === draft.move?.for)
      .forEach(drop);
  if (!line && draft.kind !== "text") toast(t("PageLater"));
  setTimeout(() => item.taken || update(), 1.25 * answerMs);
  update();
  flush();
  return true;
}

/** Removes a draft from the outbox and cancels its upload. */
export function drop(item: Item): void {
  items = items.filter((other) => other !== item);
  item.uploading?.abort();
  saved.set(`out/${item.draft.clientId}`);
  if (item.file) void deleteBlob(item.draft.clientId);
  update();
}

/** Returns the client IDs of cancelled drafts that a node may have received. */
const cancelled = () => saved.get<string[]>("cancelled") ?? [];

/** Drops a draft at the user's request. If a node may have it already, the message is deleted when its row arrives. */
export function unsend(item: Item): void {
  if (item.file ? item.progress === 1 : item.tried) {
    saved.set("cancelled", [...cancelled(), item.draft.clientId].slice(-maxWaiting));
    toast(t("PageMaybeSent"));
  }
  drop(item);
}

function deleteCancelled() {
  const { room } = state.head;
  for (const id of cancelled()) {
    const row = state.rows.flatMap<Row | Tile>((row) => row.album?.tiles ?? row).find(({ clientId }) => clientId === id);
    if (!row || !room) continue;
    saved.set(
      "cancelled",
      cancelled().filter((other) => other !== id),
    );
    void post({ room, kind: "deleted", replyTo: row.key });
  }
}

/** Returns the open room's outgoing messages for which the node has not sent a row yet. */
export function unsent(): Item[] {
  const shown = ({ taken }: Item) => !taken || ((!state.head.newer || state.seeksEnd) && Date.now() - taken < standInMs);
  return items.filter((item) => item.draft.kind === "text" && item.draft.room === state.head.room && !item.hasRow && shown(item));
}

/** Returns the text or the file name of each message that no node has accepted. */
export const unsentTexts = (): string[] =>
  items.flatMap(({ draft, file, taken }) => (draft.kind === "text" && !taken && (draft.text || file?.name)) || []);

/** Returns the user's moves that the card may not reflect yet. */
export const movesOn = (card: string): Move[] =>
  items.flatMap(({ draft, taken }) => (draft.replyTo === card && (!taken || Date.now() - taken < moveMs) && draft.move) || []);

/** Returns the user's drafts that refer to a message and that no node has accepted yet, oldest first. */
export const waitingOn = (key: string): Draft[] =>
  items.flatMap(({ draft, taken }) =>
    !taken && draft.replyTo === key && (!line || Date.now() - draft.written > answerMs) ? draft : [],
  );

export const waitsOn = (card: string) => items.some(({ draft, taken }) => draft.move && draft.replyTo === card && !taken);

export function dropAll(): void {
  loadOutbox();
  items.forEach(drop);
}

/** Stops resending the accepted drafts when the user's name changes. A message contains the name, so it would appear twice. */
export function stopResending(): void {
  items.filter((item) => item.taken).forEach(leaveAtNode);
}

/** Treats a message as unsent again, because the node that had accepted it was removed. */
function sendAnew(item: Item) {
  const unaccepted = { taken: undefined, sentOn: undefined, progress: undefined, stays: false, held: false, hasRow: false };
  Object.assign(item, unaccepted, { follows: undefined, lostWith: undefined, wasLost: true });
  store(item);
}

/** Reports whether every draft has been accepted by a node and none is being resent. */
export const allTaken = () => !sending() && items.every((item) => item.taken);

export const sending = () => sendingIn.size > 0;

/** Reports whether a second node has a row's message. A read receipt is no proof, because the reader may sit at the first node. */
const isReplicated = (row: Row) => row.stand === 2;

/** Reports whether a row's draft is no longer needed. */
function isDone(row: Row): boolean {
  const isFinal = !row.tail;
  const isRead = row.stand === 3;
  const mustDisappear = (isRead && !!row.until) || (isFinal && !!row.keptUntil);
  const hasOtherServers = !!saved.get<Server[]>("others")?.length;
  return isReplicated(row) || !!row.deleted || mustDisappear || (isFinal && !hasOtherServers);
}

/** Returns how long an accepted draft is kept. */
function keepMsOf({ draft }: Item): number {
  if (draft.kind === "text") return keepMessageMs;
  return revises(draft) ? resendTextMs : resendChangeMs;
}

/**
 * Matches drafts to the node's rows, and drops those that are replicated or too old. It queues the messages again that only a
 * removed node is known to have.
 */
export function settle(): void {
  deleteCancelled();
  const spare = items.filter((item) => item.taken).slice(0, -maxTaken);
  for (const item of items) {
    const shows = ({ clientId }: { clientId?: string }) => clientId === item.draft.clientId;
    const row = state.rows.find((row) => shows(row) || row.album?.tiles.some(shows));
    const isOld = item.taken && Date.now() - item.taken > keepMsOf(item);
    if (isOld || spare.includes(item) || (row && isDone(row))) {
      drop(item);
      continue;
    }
    if (item.draft.kind === "text" && isKnownRemoval(item.lostWith)) sendAnew(item);
    item.hasRow ||= !!row;
    if (row && !row.tail && item.taken && !item.stays) leaveAtNode(item);
  }
}

/**
 * Reports whether an accepted draft waits at its node instead of being resent. Each node encrypts a file with another key, so
 * two copies would not be recognized as one message. Votes count only on one copy of a card.
 */
function waitsAtNode({ taken, file, draft, stays, held }: Item): boolean {
  if (!taken) return false;
  const isOld = Date.now() - taken > (held ? 2 * awaitTargetMs : resendTextMs);
  return !!(file || draft.card || stays) || isOld;
}

/** Reports whether a draft must be sent on the current connection. */
function due(item: Item): boolean {
  if (!line || state.lacksRemoval || item.sentOn === line) return false;
  return !waitsAtNode(item) && !followsPostponed(item);
}

/** Reports whether an earlier draft about the same message is postponed. If it were sent second, the older change would win. */
function followsPostponed(item: Item): boolean {
  const earlier = items.slice(0, items.indexOf(item));
  return earlier.some(({ draft, sentOn, taken }) => sentOn && !taken && draft.replyTo === item.draft.replyTo);
}

/** Returns a draft's send queue. Each room has a separate queue for files, so that text never waits for an upload. */
const laneOf = ({ draft, file }: Item) => `${file ? "files" : "texts"} ${draft.room}`;

/** Sends all pending drafts, in order within each queue. */
export function flush(): void {
  for (const item of items) {
    if (due(item) && !sendingIn.has(laneOf(item))) void sendAll(laneOf(item));
  }
}

async function sendAll(lane: string) {
  sendingIn.add(lane);
  for (let failures = 0; ;) {
    const item = items.find((item) => laneOf(item) === lane && due(item));
    if (!item) break;
    const on = line;
    if (item.writtenOn !== on) item.draft.queued = true;
    item.tried = true;
    store(item);
    const draft = { ...item.draft, after: item.taken && mayWait(item) ? item.follows : undefined };
    const refusal = item.file ? await sendFile(item, item.file.name) : (await ask({ call: "send", draft })).error;
    if (!items.includes(item)) continue;
    if (!refusal) {
      failures = 0;
      Object.assign(item, { sentOn: on, taken: item.taken ?? Date.now(), lostWith: on?.entered.nextRemoval, wasLost: false });
      store(item);
      setTimeout(update, item.draft.move ? moveMs : standInMs);
    } else if (item.wasLost && !temporary(refusal)) adaptLost(item, refusal);
    else if (awaitsTarget(item, refusal)) postpone(item, on);
    else if (!temporary(refusal)) refuse(item, refusal);
    else if (on === line) {
      if (failures === 2 && refusal.code === "busy") toast(reason(refusal));
      await sleep(Math.min(500 * 2 ** failures++, maxRetryMs));
    }
  }
  sendingIn.delete(lane);
}

/** Handles the refusal of a message that is sent anew. */
function adaptLost(item: Item, refusal: Refusal) {
  const hasLostOriginal = refusal.missing && item.draft.replyTo;
  const hasEarlierVersion = refusal.code === "conflict";
  if (hasLostOriginal) {
    item.draft.replyTo = undefined;
    store(item);
  } else if (hasEarlierVersion) drop(item);
  else refuse(item, refusal);
}

const mayWait = ({ draft }: Item) => Date.now() - draft.written < awaitTargetMs;

/** Reports whether a draft must wait for a message that it refers to or follows. A file would be uploaded at each retry. */
const awaitsTarget = (item: Item, { missing }: Refusal) =>
  missing && (!item.taken || item.draft.kind === "text" || revises(item.draft)) && !item.file && mayWait(item);

/** Retries a draft later, and lets the others of its queue pass meanwhile. An accepted draft waits for the next connection. */
function postpone(item: Item, on: typeof line) {
  item.sentOn = on;
  item.held = !!item.taken;
  store(item);
  setTimeout(() => {
    if (!item.taken) item.sentOn = undefined;
    flush();
  }, maxRetryMs);
}

async function sendFile(item: Item, name: string) {
  const gone = { code: "invalid", text: t("PageFileGone", { Name: name }) };
  item.uploading = new AbortController();
  await loadBlob(item);
  const progress = (share: number) => {
    item.progress = share;
    update();
  };
  return item.blob ? upload(item.blob, name, item.draft, item.uploading.signal, progress, gone) : gone;
}

function refuse(item: Item, refusal: Refusal) {
  const { kind, room, card, move, replyTo = "" } = item.draft;
  const text = card ? [card.title, ...(card.options ?? [])].join("\n") : (move?.text ?? item.draft.text);
  // A vote that another node has accepted may still count, so the refusal of its copy is not reported.
  if (move?.do === "vote" && !item.taken) {
    update({ refused: { ...state.refused, [replyTo]: reason(refusal) } });
    miss(room, replyTo, reason(refusal), item.title);
  } else if (!item.hasRow && (!item.taken || kind === "text")) {
    if (text && (kind === "text" || kind === "edited" || move)) giveBack(room, text);
    toast(reason(refusal));
  }
  drop(item);
}
