// Carries the user's identity, unsent draft and notices about votes to another server in the URL, because browser storage is separate for each origin.
import { utf8ToBytes } from "@noble/hashes/utils.js";
import { keyName, parseCode } from "../net/code";
import type { Door, Server } from "../protocol";
import { savedText, saveText } from "./compose";
import { miss, missedIn } from "./missed";
import { chooseShelf, common, saved } from "./saved";
import { state } from "./state";

const maxFormer = 4;
const isSeed = (text: string | null) => /^[A-Za-z0-9+/]{43}=$/.test(text ?? "");
/** The stored values that make up a person. */
const identity = ["seed", "proof", "name", "read"];

/** Returns the servers between which the page has moved. Their origins have a copy of the identity. */
export const formerServers = () => saved.get<Server[]>("former") ?? [];

/** Adds to the former servers. The first one, at which the code was scanned, is always kept. */
function addFormer(servers: Server[]) {
  const all = [...formerServers(), ...servers].map(({ origin, key, mailbox }) => ({ origin, key, mailbox, host: "" }));
  const distinct = [...new Map(all.map((server) => [server.origin + server.key, server])).values()];
  distinct.splice(1, distinct.length - maxFormer);
  saved.set("former", distinct);
}

/** Parses the servers in a URL, and drops what is malformed. */
function parseServers(text: string | null): Server[] {
  try {
    return (JSON.parse(text ?? "") as Server[]).filter(({ origin, key }) =>
      /^https?:\/\/[^/?#]+ [a-z2-7]{16}$/.test(`${origin} ${key}`),
    );
  } catch {
    return [];
  }
}

/** Parses the notices about votes in a URL, as pairs of a card and a text. */
function parseMissed(text: string | null): [string, string][] {
  try {
    return (JSON.parse(text ?? "") as unknown[][]).map(([card, notice]) => [String(card), String(notice)]);
  } catch {
    return [];
  }
}

/** Records a move, and returns the URL for continuing at `server`. The identity is in the fragment, which browsers never send. */
export function addressAt(server: Server, secret: string, from: Server): string {
  addFormer([from, server]);
  const person = new URLSearchParams(identity.map((name) => [name, saved.get<string>(name) ?? ""]));
  person.set("draft", savedText(state.head.room));
  person.set("former", JSON.stringify(formerServers()));
  person.set("others", JSON.stringify(saved.get("others") ?? []));
  person.set("missed", JSON.stringify(missedIn(state.head.room ?? "").map(({ card, text }) => [card, text])));
  person.set("roomId", state.door?.roomId ?? "");
  person.set("room", state.door?.room ?? "");
  if (server.mailbox) person.set("mailbox", "1");
  return `${server.origin}/#${server.key}${secret}?${person}`;
}

/** Strips a carried identity from the URL and stores it until the node's Door message identifies the room. */
export function unpack(): void {
  const [fragment = "", person] = location.hash.split("?");
  if (person === undefined) return;
  const code = parseCode(fragment);
  if (code) common.set(`carried/${code.secret}`, person);
  history.replaceState(null, "", fragment);
}

/** Returns what a carried identity says about its room, so that other members can be tried if the first does not answer. */
export function carriedDoor(secret: string): Door | undefined {
  const carried = new URLSearchParams(common.get<string>(`carried/${secret}`));
  const roomId = carried.get("roomId") ?? "";
  if (!isSeed(carried.get("seed")) || !/^[\da-f]+$/.test(roomId)) return undefined;
  return { roomId, room: carried.get("room") ?? "", page: carried.has("mailbox") ? "" : location.pathname };
}

/**
 * Selects the stored identity to use with a secret. A carried identity gets separate storage if this browser already has a
 * different identity for the room.
 */
export function choosePerson(secret: string, room: string): void {
  const carried = new URLSearchParams(common.get<string>(`carried/${secret}`));
  const seed = carried.get("seed") ?? "";
  if (isSeed(seed)) {
    chooseShelf(room);
    const apart = (saved.get("seed") ?? seed) === seed ? undefined : `${room}+${keyName(utf8ToBytes(seed))}`;
    common.set(`shelf/${secret}`, apart);
    chooseShelf(apart ?? room);
    for (const name of identity) saved.set(name, carried.get(name) || undefined);
    const draft = carried.get("draft");
    if (draft) saveText(room, draft);
    for (const [card, text] of parseMissed(carried.get("missed"))) miss(room, card, text);
    addFormer(parseServers(carried.get("former")));
    if (!saved.get("others")) saved.set("others", parseServers(carried.get("others")));
  } else chooseShelf(common.get(`shelf/${secret}`) ?? room);
  common.set(`carried/${secret}`);
}
