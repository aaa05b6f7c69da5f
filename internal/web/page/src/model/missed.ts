// Notices about the user's votes that did not count. Each is shown until it is dismissed or the next vote opens, even across reloads.
import { saved } from "./saved";
import { openVotes, state, update } from "./state";

const maxMissed = 50;

interface Missed {
  room: string;
  card: string;
  /** The notice; absent once it is dismissed. */
  text?: string;
  /** The votes that were open when the notice appeared; absent until the page knows them. */
  during?: string[];
}

const all = () => saved.get<Missed[]>("missed") ?? [];

function keep(list: Missed[]) {
  saved.set("missed", list.slice(-maxMissed));
  update();
}

export const missedIn = (room: string) => all().filter((one) => one.room === room && one.text);

/** Adds a notice that a vote did not count, at most once per card. */
export function miss(room: string, card: string, why: string, title?: string): void {
  if (all().some((one) => one.card === card)) return;
  keep([...all(), { room, card, text: title ? `“${title}”: ${why}` : why }]);
  expireMissed();
}

/** Dismisses the open room's notices if a vote has opened since they appeared. */
export function expireMissed(): void {
  if (!state.online) return;
  const open = openVotes().map(({ id }) => id);
  for (const { card, during } of missedIn(state.head.room ?? "")) {
    if (!during) keep(all().map((one) => (one.card === card ? { ...one, during: open } : one)));
    else if (open.some((id) => !during.includes(id))) dismiss(card);
  }
}

export const dismiss = (card: string) => keep(all().map((one) => (one.card === card ? { ...one, text: undefined } : one)));

/** Clears a card's notice when the user makes a new move, so that another failure is reported again. */
export const forgetMissed = (card: string) => keep(all().filter((one) => one.card !== card));
