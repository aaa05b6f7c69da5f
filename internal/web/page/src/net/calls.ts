// Remote calls to the node over the signed-in channel.
import type { Call } from "../call";
import type { Answer, Entered, Refusal } from "../protocol";
import { t } from "../words";
import type { Channel } from "./channel";

/** The current signed-in connection, or undefined while offline. */
export let line: { channel: Channel; entered: Entered } | undefined;

const asked = new Map<number, (answer: Answer) => void>();
let lastId = 0;
let arrive: () => void;
let arrival = new Promise<void>((resolve) => (arrive = resolve));

export const offline = (): Refusal => ({ code: "unreachable", text: t("PageOffline") });

/** Reports whether the request may succeed if it is retried. */
export const temporary = (refusal: Refusal) => refusal.code === "busy" || refusal.code === "unreachable";

/** Replaces the current connection and fails all pending calls. */
export function setLine(next: typeof line): void {
  line = next;
  for (const id of asked.keys()) answered({ id, error: offline() });
  if (!next) return;
  arrive();
  arrival = new Promise((resolve) => (arrive = resolve));
}

/** Waits until the page is connected, and returns the connection. */
export async function online(): Promise<NonNullable<typeof line>> {
  while (!line) await arrival;
  return line;
}

/** Sends a call that needs no answer. It is dropped while offline. */
export const tell = (call: Call) => line?.channel.send(call);

/** Makes a call. The promise never rejects; failures are reported in `Answer.error`. */
export function ask(call: Call): Promise<Answer> {
  const id = ++lastId;
  if (!line) return Promise.resolve({ id, error: offline() });
  tell({ ...call, id });
  return new Promise((resolve) => asked.set(id, resolve));
}

export function answered(answer: Answer): void {
  asked.get(answer.id)?.(answer);
  asked.delete(answer.id);
}
