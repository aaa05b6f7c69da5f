// Notices that the page has switched to a node that has missed the removal of a member. That node would pass the user's
// messages on to the removed member, so they wait in the outbox.
import { saved } from "./saved";
import { update } from "./state";

/** How long the page waits for a removal. The only computer that has it may be lost. */
const waitMs = 7 * 24 * 3600_000;

let known: string[] = [];

/** Reports whether the current node knows the removal with the given id. */
export const isKnownRemoval = (id?: string): boolean => !!id && known.includes(id);

/** Takes the ids of the removals that the current node knows, if its version reports them. */
export function noteRemovals(ids: string[] | undefined): void {
  known = ids ?? [];
  if (!ids) {
    update({ lacksRemoval: false });
    return;
  }
  const now = Date.now();
  const reportedAt = saved.get<Record<string, number>>("removals") ?? {};
  const lacked = Object.entries(reportedAt).filter(([id, at]) => !ids.includes(id) && now - at < waitMs);
  saved.set("removals", Object.fromEntries([...lacked, ...ids.map((id) => [id, now])]));
  update({ lacksRemoval: lacked.length > 0 });
}
