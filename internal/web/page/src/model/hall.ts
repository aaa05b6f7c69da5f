// A hall without internet. The browser stores a person for each origin, and a page from a mailbox may not contact a member
// over plain HTTP. The member's page therefore leads to the mailbox's page, which opens from its offline copy, asks the
// user, and returns with the identity in the URL.
import { isLocalHost, parseCode } from "../net/code";
import type { Door } from "../protocol";
import { addressAt } from "./carry";
import { chooseShelf, common, saved } from "./saved";

const mark = "#hall?";

/** A request of a member's page for the person that this origin stores. */
export interface Handover {
  /** The member's host and port. */
  address: string;
  /** Unset if this browser has nobody in the room. */
  name?: string;
  /** Messages wait in the outbox of this origin. */
  hasUnsent: boolean;
  /** Returns to the member's page as that person. */
  accept(): void;
}

/** Returns the URL at the mailbox that hands its person over to this page. */
export function handoverAddress(mailbox: string, room: string): string {
  return `${mailbox}/${mark}${new URLSearchParams({ room, to: location.origin, code: location.hash })}`;
}

/** Parses the URL of a handover. It accepts only a destination on a local network. */
export function parseHandover(): Handover | undefined {
  if (!location.hash.startsWith(mark)) return undefined;
  const request = new URLSearchParams(location.hash.slice(mark.length));
  const room = request.get("room") ?? "";
  const origin = request.get("to") ?? "";
  const code = parseCode(request.get("code") ?? "");
  const host = /^https?:\/\/([\w.-]+|\[[\da-f:]+\])(:\d+)?$/.exec(origin)?.[1];
  if (!code || !host || !isLocalHost(host) || !/^[\da-f]+$/.test(room)) return undefined;
  chooseShelf(room);
  const usual = parseCode(common.get<string>("code") ?? "");
  const isUsual = usual && common.get<Door>(`door/${usual.secret}`)?.roomId === room;
  const mailbox = { origin: location.origin, key: (isUsual ? usual : code).key, host: "", mailbox: true };
  return {
    address: new URL(origin).host,
    name: saved.get("entered") ? saved.get<string>("name") : undefined,
    hasUnsent: saved.all<{ taken?: number }>("out/").some((item) => !item.taken),
    accept: () => location.replace(addressAt({ origin, key: code.key, host: "" }, code.secret, mailbox)),
  };
}
