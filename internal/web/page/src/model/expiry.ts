// Removes disappearing messages from a page that has lost its connection. While it is connected, the node does that.
import type { Room } from "../protocol";
import { loseOriginal } from "./compose";
import { state, update } from "./state";

/** Returns the entry of a conversation without the text of its last message. */
export const withoutPreview = (room: Room): Room => ({ ...room, preview: undefined });

const hasEnded = (item: { until?: number }) => (item.until ?? Infinity) < Date.now() + state.skew;

export function expireOffline(): void {
  if (state.online) return;
  if (state.about && hasEnded(state.about.row)) loseOriginal();
  if (state.rows.some(hasEnded)) {
    update({ rows: state.rows.filter((row) => !hasEnded(row)), head: { ...state.head, pins: undefined } });
  }
  update({ rooms: state.rooms.map((room) => (hasEnded(room) ? withoutPreview(room) : room)) });
}
