// The room that the user chose last. The page shows that room at once, so that nothing is typed into the previous one while
// the node is slow. The node's updates are held back until they are about the chosen room.
import { line } from "../net/calls";
import type { View } from "../protocol";
import { state } from "./state";

export interface Choice {
  room: string;
  /** The connection on which the node was told of the choice. */
  askedOn: typeof line;
  /** How many requests for a room the node has not answered yet. */
  unanswered: number;
  /** The connection that `base` and `held` belong to. */
  heldOn: typeof line;
  /** What the page showed before the first choice. The held updates are relative to it. */
  base?: Pick<typeof state, "head" | "rows" | "docked">;
  held: View[];
}

export let choice: Choice | undefined;

/** Records that the user has chosen `room`. Call it before the state changes. */
export function beginChoice(room: string): Choice {
  const { head, rows, docked } = state;
  const base = state.online ? { head, rows, docked } : undefined;
  choice ??= { room, askedOn: line, unanswered: 0, heldOn: line, base, held: [] };
  choice.room = room;
  return choice;
}

export function endChoice(): void {
  choice = undefined;
}

/** Keeps an update for later. A new connection starts with a complete view, so older updates are dropped. */
export function hold(pending: Choice, view: View): void {
  if (pending.heldOn !== line) Object.assign(pending, { heldOn: line, base: undefined, held: [] });
  pending.held.push(view);
}

/** Reports whether the node shows the chosen room, and has no request left that could open another. */
export function hasArrived({ room, base, held, unanswered }: Choice): boolean {
  const heads = [base?.head, ...held.map((view) => view.head)];
  const shown = heads.filter((head) => head).pop();
  return unanswered === 0 && shown?.room === room;
}
