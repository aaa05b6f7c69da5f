// Looks up cards (polls and similar) and tracks the user's pending moves on them, such as votes.
import { ask, temporary } from "../net/calls";
import type { Card, Draft, Move, Refusal } from "../protocol";
import { t } from "../words";
import { forgetMissed } from "./missed";
import { movesOn, post, waitsOn } from "./outbox";
import { saved } from "./saved";
import { state, update } from "./state";

/** Finds a card in the loaded rows, or else in the dock above the conversation. */
export const cardOf = (id: string) =>
  state.rows.find((row) => row.card?.id === id)?.card ?? state.docked.find((card) => card.id === id);

/** Reports whether a card is a motion or an election, unlike a quick poll. */
export const isFormal = ({ type }: Card) => type === "motion" || type === "election";

const maxOpened = 50;
const opened = () => saved.get<string[]>("ballots") ?? [];

export const markOpened = (id: string) => saved.set("ballots", [...opened(), id].slice(-maxOpened));

/** Returns the id of an official vote that a guest has yet to cast, and whose ballot has never opened by itself. */
export function unopenedBallot(): string | undefined {
  if (!state.online || state.door?.mine) return;
  // A count on paper is due for its tellers, and has nothing to mark.
  const due = state.docked.filter((card) => card.due && isFormal(card) && card.items?.[0]?.mark);
  return due.find(({ id, unofficial }) => !unofficial && !waitsOn(id) && !opened().includes(id))?.id;
}

/** Returns the newest official motion or election, if it is newer than the card with this id. */
export function voteAfter(id: string): string | undefined {
  // A posted result has the type of its vote, but no items.
  const isVote = (card?: Card): card is Card => !!card?.items && isFormal(card) && !card.unofficial;
  const loaded = state.rows.map((row) => row.card).filter(isVote);
  const open = state.docked.filter((card) => isVote(card) && !card.closed);
  const isLoaded = loaded.some((card) => card.id === id);
  const newest = open[0] ?? (isLoaded ? loaded[loaded.length - 1] : undefined);
  return newest?.id === id ? undefined : newest?.id;
}

const maxUnsent = 100;
/** The ticks that have not been sent, by card and ballot. All places that draw a card share them. */
const unsent = new Map<string, string[]>();
const ballotKey = (card: Card, at: number) => `${card.id} ${card.ballots?.[at]?.for ?? ""}`;

export const ticksOn = (card: Card, at: number) => unsent.get(ballotKey(card, at));

/** Replaces the unsent ticks of a ballot, or forgets them. */
export function setTicksOn(card: Card, at: number, ticks?: string[]): void {
  unsent.delete(ballotKey(card, at));
  if (ticks) unsent.set(ballotKey(card, at), ticks);
  for (const key of [...unsent.keys()].slice(0, -maxUnsent)) unsent.delete(key);
  update();
}

export function play(room: string, card: string, move: Move): Promise<boolean> {
  update({ refused: { ...state.refused, [card]: undefined } });
  forgetMissed(card);
  return post({ room, kind: "move", replyTo: card, move }, undefined, undefined, cardOf(card)?.title);
}

/**
 * Sends a form's draft and returns any error for the form to show. After a temporary error, or at a node that has missed a
 * removal, it queues the draft instead.
 */
export async function submit(draft: Omit<Draft, "written">): Promise<Refusal | undefined> {
  if (state.lacksRemoval) return (await post(draft)) ? undefined : { code: "busy", text: t("PageOutboxFull") };
  const { error } = await ask({ call: "send", draft: { ...draft, written: Date.now() } });
  if (error && temporary(error) && (await post(draft))) return;
  return error;
}

/** Returns the ids of the items that the user has chosen on a ballot, with pending moves applied optimistically. */
export function chosenIn(card: Card, at: number): string[] {
  const { items = [] } = card;
  const ballot = card.ballots?.[at];
  let chosen = ballot ? (ballot.chosen ?? []) : items.filter((item) => item.chosen).map((item) => item.id);
  for (const { do: does, choices = [], item = "", abstain, for: giver } of card.closed ? [] : movesOn(card.id)) {
    if (does === "vote" && giver === ballot?.for) chosen = (abstain ? [items.length] : choices).map(String);
    else if (does === "upvote") chosen = [...chosen, item];
    else if (does === "unvote") chosen = chosen.filter((id) => id !== item);
  }
  return chosen;
}
