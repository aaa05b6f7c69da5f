// Keeps a copy of the newest messages of each conversation, and shows it until the page is connected. The rows on the screen
// update the end of the copy. The node sends the rest on request: after each sign-in, and when it reports the copy as outdated.
import { ask, line } from "../net/calls";
import { sleep } from "../net/channel";
import type { Copy, Head, Room, Row, View } from "../protocol";
import { copies } from "./blobs";
import { joined, newest, shown } from "./copyrows";
import { withoutPreview } from "./expiry";
import { settle } from "./outbox";
import { saved } from "./saved";
import { onEachUpdate, state, update } from "./state";

const maxRooms = 200;
const saveMs = 500;
/** The minimum pause before the first request on a connection, and between rounds of requests. Both get a random extension. */
const firstMs = 1000;
const roundMs = 8000;
/** The pause between two rooms, which keeps the requests within the node's limit for a person's calls. */
const roomMs = 700;

/** Without HTTPS the page cannot open offline. A loopback address needs no second, unencrypted copy of the node's data. */
const enabled = isSecureContext && location.protocol === "https:";

interface Stored {
  head: Head;
  rows: Row[];
}

interface StoredList {
  /** The day on which the list was stored. */
  day: string;
  rooms: Room[];
}

/** The rows and the list that have been displayed but not stored yet. */
const unsaved = new Map<string, Stored>();
let unsavedList: StoredList | undefined;
let saveTimer = 0;
/** For the connection `on`: the rooms whose copies are up to date, and whether requests are under way. */
let sync = { on: line, fresh: new Set<string>(), running: false };
/** The stored rows of the room that is being requested, by checksum. */
let known = new Map<string | undefined, Row>();
/** The rows that `extendRows` has last handled. */
let extended: Row[] | undefined;
let queue: Promise<unknown> = Promise.resolve();

/** Runs the operations on the storage one at a time, because most of them read a value and write it back. */
function inTurn<T>(work: () => Promise<T>): Promise<T | undefined> {
  const result = queue.then(work).catch(() => undefined); // a damaged copy must not break the page
  queue = result;
  return result;
}

const today = () => new Date().toDateString();
const isInside = () => state.stage === "in" && !state.expired;
const admitted = () => isInside() && !!saved.get("entered"); // another tab may have forgotten the person
const keyOf = (room = "") => `${saved.prefix}room/${room}`;
const listKey = () => `${saved.prefix}list`;
const under = (prefix: string) => IDBKeyRange.bound(prefix, `${prefix}\uffff`);
const read = <T>(key: string) => copies.transact<T>("readonly", (store) => store.get(key));
const remove = (key: IDBValidKey | IDBKeyRange) => copies.transact("readwrite", (store) => store.delete(key));

/** Stores a value. If that fails, it removes the old value, which may contain messages that have since been deleted. */
async function write(key: string, value: Stored | StoredList) {
  if (!admitted() || !(await copies.transact("readwrite", (store) => store.put(value, key)))) await remove(key);
}

/** Shows the stored copy, and erases it whenever the person is not admitted: forgotten, refused, removed or expired. */
export function startCopies(): void {
  if (!enabled) return;
  let erased = "";
  onEachUpdate(() => {
    const { prefix } = saved;
    if (isInside()) erased = "";
    else if (state.door && erased !== prefix) {
      erased = prefix;
      unsaved.clear();
      unsavedList = extended = undefined;
      known.clear();
      void inTurn(() => remove(under(prefix)));
    }
  });
  onEachUpdate(extendRows);
  document.addEventListener("visibilitychange", save);
  if (state.stage !== "in") return;
  if (state.door?.mine) void inTurn(showList);
  showCopy();
}

async function showList() {
  const list = await read<StoredList>(listKey());
  if (!list || state.online || !admitted()) return;
  update({ rooms: list.rooms.map((room) => (list.day === today() ? room : { ...room, clock: room.date })) });
}

/** Shows the copy of the open room, unless the node's rows arrive first. */
export function showCopy(): void {
  const { room } = state.head;
  if (!enabled || !room) return;
  save();
  void inTurn(async () => {
    const copy = await read<Stored>(keyOf(room));
    if (!copy || state.online || state.head.room !== room || state.rows.length > 0 || !admitted()) return;
    update({ rows: copy.rows.map(shown), head: { ...copy.head, title: state.head.title ?? copy.head.title } });
    settle();
  });
}

/** Once a lost connection is reported, puts the stored older messages in front of the rows that the node had sent. */
function extendRows() {
  const { head, rows, online, notice } = state;
  if (online || !notice || !head.older || head.newer || extended === rows) return;
  extended = rows;
  void inTurn(async () => {
    const all = joined((await read<Stored>(keyOf(head.room)))?.rows.map(shown) ?? [], rows, head);
    if (!all || all.length <= rows.length || state.online || state.rows !== rows) return;
    update({ rows: all, head: { ...head, older: false } });
  });
}

/** Updates the copies after `view` has been applied to the state. */
export function noteView(view: View): void {
  if (!enabled) return;
  if (sync.on !== line) sync = { on: line, fresh: new Set(), running: false };
  if (view.rows) noteRows();
  if (view.rooms) {
    unsavedList = { day: today(), rooms: state.rooms.map((room) => (room.until ? withoutPreview(room) : room)) };
    saveTimer ||= setTimeout(save, saveMs);
  }
  for (const room of view.outdated ?? []) sync.fresh.delete(room);
  void request();
}

function noteRows() {
  const { room, title, face, closed, older, newer } = state.head;
  if (!room || newer) return; // rows from the middle of the history must not replace the newest
  unsaved.set(room, { head: { room, title, face, closed, older }, rows: state.rows });
  saveTimer ||= setTimeout(save, saveMs);
}

function save() {
  clearTimeout(saveTimer);
  saveTimer = 0;
  for (const [room, { head, rows }] of unsaved) {
    void inTurn(async () => {
      const stored = await read<Stored>(keyOf(room));
      const all = joined(stored?.rows ?? [], rows, head);
      await write(keyOf(room), { head: { ...head, older: undefined }, rows: newest(all ?? rows) });
      // Close a gap. If nothing was stored, the storage may be full, and asking again would never end.
      if (stored && !all && sync.fresh.delete(room)) void request();
    });
  }
  unsaved.clear();
  const list = unsavedList;
  unsavedList = undefined;
  if (list) void inTurn(() => saveList(list));
}

/** Stores the list of conversations, and erases the copies of the rooms that are no longer kept. */
async function saveList(list: StoredList) {
  await write(listKey(), list);
  const kept = keptOf(list.rooms).map(keyOf);
  for (const key of (await copies.transact("readonly", (store) => store.getAllKeys(under(keyOf())))) ?? []) {
    if (!kept.includes(key as string)) await remove(key);
  }
}

const keptOf = (rooms: Room[]) => rooms.slice(0, maxRooms).map((room) => room.id);

/** Requests the copies that are not up to date, in rounds, starting with the open room. */
async function request() {
  const mine = sync;
  const due = () => [...new Set([state.head.room ?? "", ...keptOf(state.rooms)])].filter((room) => room && !mine.fresh.has(room));
  if (mine.running || due().length === 0) return;
  mine.running = true;
  const connected = () => line && line === mine.on;
  await sleep(firstMs * (1 + 2 * Math.random()));
  while (connected() && due().length > 0) {
    for (const room of due()) {
      const stored = await inTurn(async () => (await read<Stored>(keyOf(room)))?.rows.map((row) => [row.sum, row] as const));
      if (!connected()) return;
      known = new Map(stored);
      mine.fresh.add(room);
      const { error } = await ask({ call: "copy", room, keys: [...known.keys()].flatMap((sum) => sum ?? []) });
      if (error?.code === "busy") mine.fresh.delete(room);
      // An older node lacks the call. Keep only the rows on the screen then, because the others cannot be checked.
      else if (error?.code === "forbidden") takeCopy({ head: { room } });
      await sleep(roomMs);
    }
    await sleep(roundMs * (1 + Math.random()));
  }
  mine.running = false;
}

/** Replaces a stored copy with the one that the node has sent. */
export function takeCopy({ head, rows = [] }: Copy): void {
  const all = rows.flatMap((row) => (typeof row === "string" ? (known.get(row) ?? []) : row));
  save();
  void inTurn(() => write(keyOf(head.room), { head, rows: newest(all) }));
  if (head.room === state.head.room) noteRows(); // the rows on the screen may be newer than the copy
}
