// Notices that the page has switched to a node that has missed the removal of a member. That node would pass the user's
// messages on to the removed member, so they wait in the outbox.
import { saved } from "./saved";
import { update } from "./state";

/** How long the page waits for a removal. The only computer that has it may be lost. */
const waitMs = 7 * 24 * 3600_000;

interface Known {
  /** The highest number of removals that a node has reported. */
  count: number;
  /** When a node last reported that number. */
  at: number;
}

/** Takes the number of removals that the current node knows, if its version reports one. */
export function noteRemovals(count: number | undefined): void {
  const known = saved.get<Known>("removals");
  const lacksRemoval = count !== undefined && !!known && count < known.count && Date.now() - known.at < waitMs;
  if (count !== undefined && !lacksRemoval) saved.set("removals", { count, at: Date.now() });
  update({ lacksRemoval });
}
