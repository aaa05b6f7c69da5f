// Calls on the channel on which the person is in.
import type { Answer, Call, Entered, Refusal } from "../protocol";
import { t } from "../words";
import type { Channel } from "./channel";

/** The channel on which the person is in, if there is one. */
export let line: { channel: Channel; entered: Entered } | undefined;

const asked = new Map<number, (answer: Answer) => void>();
let lastId = 0;
let arrive: () => void;
let arrival = new Promise<void>((resolve) => (arrive = resolve));

export const offline = (): Refusal => ({ code: "unreachable", text: t("PageOffline") });

/** Reports whether the same may work later. */
export const temporary = (refusal: Refusal) => refusal.code === "busy" || refusal.code === "unreachable";

/** Changes the line. Calls that wait for an answer fail. */
export function setLine(next: typeof line): void {
  line = next;
  for (const id of asked.keys()) answered({ id, error: offline() });
  if (!next) return;
  arrive();
  arrival = new Promise((resolve) => (arrive = resolve));
}

/** Waits until there is a line. */
export async function online(): Promise<NonNullable<typeof line>> {
  while (!line) await arrival;
  return line;
}

/** Makes a call that needs no answer. Without a line it is dropped. */
export const tell = (call: Call) => line?.channel.send(call);

/** Makes a call. Failures are in the answer. */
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
