// Keeps the user the same person when the room continues in a new one. Browser storage is separate for each room.
import type { Door, Draft } from "../protocol";
import { savedText, saveText } from "./compose";
import { Shelf, saved } from "./saved";

/** The stored values that make up a person in both rooms. A read mark and a proof belong to one room. */
const identity = ["seed", "name", "entered"];

/** Takes over the person and the unsent messages from the newest earlier room that has a person, unless this room has one. */
export function inheritPerson({ roomId, continues = [] }: Door): void {
  const room = continues.find((id) => new Shelf(`tertulia/${id}/`).get("seed"));
  if (!room || !roomId || saved.get("seed")) return;
  const earlier = new Shelf(`tertulia/${room}/`);
  if (earlier.get("inheritedBy") === roomId) return; // the browser has given the person up since
  for (const name of identity) saved.set(name, earlier.get(name));
  saveText(roomId, earlier.get<string>(`text/${room}`) ?? savedText(roomId));
  for (const item of earlier.all<{ draft: Draft; taken?: number }>("out/")) {
    if (item.taken || item.draft.kind !== "text") continue;
    const draft = { ...item.draft, room: roomId, replyTo: undefined };
    saved.set(`out/${draft.clientId}`, { ...item, draft, quote: undefined, follows: undefined });
  }
  earlier.clear("out/");
  earlier.set("inheritedBy", roomId); // the person stays, because the offer may be taken back
}
