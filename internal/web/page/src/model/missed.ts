// The votes that do not count. Each is told until the person dismisses it, also after a reload.
import { saved } from "./saved";
import { update } from "./state";

const maxMissed = 50;

interface Missed {
  room: string;
  card: string;
  /** A dismissed one has none. */
  text?: string;
}

const all = () => saved.get<Missed[]>("missed") ?? [];

function keep(list: Missed[]) {
  saved.set("missed", list.slice(-maxMissed));
  update();
}

export const missedIn = (room: string) => all().filter((one) => one.room === room && one.text);

/** Tells of each card once. */
export function miss(room: string, card: string, why: string, title?: string): void {
  if (!all().some((one) => one.card === card)) keep([...all(), { room, card, text: title ? `“${title}”: ${why}` : why }]);
}

export const dismiss = (card: string) => keep(all().map((one) => (one.card === card ? { ...one, text: undefined } : one)));

/** A new move on a card begins anew. */
export const forgetMissed = (card: string) => keep(all().filter((one) => one.card !== card));
