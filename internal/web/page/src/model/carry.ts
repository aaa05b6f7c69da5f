// A browser keeps its storage apart by origin. The person goes to another server's origin in the address.
import { utf8ToBytes } from "@noble/hashes/utils.js";
import { keyName, parseCode } from "../net/code";
import type { Server } from "../protocol";
import { chooseShelf, common, saved } from "./saved";

/** Returns the address at which the person goes on. A browser sends no fragment to a server. */
export function addressAt(server: Server, secret: string): string {
  const person = new URLSearchParams(["seed", "name", "read"].map((name) => [name, saved.get<string>(name) ?? ""]));
  return `${server.origin}/#${server.key}${secret}?${person}`;
}

/** Takes a person out of the address, which is a plain code then. The person waits until a door names the room. */
export function unpack(): void {
  const [fragment = "", person] = location.hash.split("?");
  if (person === undefined) return;
  const code = parseCode(fragment);
  if (code) common.set(`carried/${code.secret}`, person);
  history.replaceState(null, "", fragment);
}

/** Chooses the person for a secret. A carried one gets a shelf apart if the room's has another person. */
export function choosePerson(secret: string, room: string): void {
  const carried = new URLSearchParams(common.get<string>(`carried/${secret}`));
  const seed = carried.get("seed") ?? "";
  if (/^[A-Za-z0-9+/]{43}=$/.test(seed)) {
    chooseShelf(room);
    const apart = (saved.get("seed") ?? seed) === seed ? undefined : `${room}+${keyName(utf8ToBytes(seed))}`;
    common.set(`shelf/${secret}`, apart);
    chooseShelf(apart ?? room);
    for (const name of ["seed", "name", "read"]) saved.set(name, carried.get(name) || undefined);
  } else chooseShelf(common.get(`shelf/${secret}`) ?? room);
  common.set(`carried/${secret}`);
}
