// Prepares rows for the stored copy of a conversation, and stored rows for display.
import type { Card, Head, Row } from "../protocol";
import { t } from "../words";

/** Matches CopyMessages in internal/web/reader. */
const maxMessages = 200;

const isMessage = (row: Row) => row.kind === "message" || row.kind === "system";

/** Returns the rows of the newest lasting messages. It omits the separators that would not stay true on a later day. */
export function newest(all: Row[]): Row[] {
  const rows = all.filter((row) => !row.until && (isMessage(row) || row.kind === "namesake" || row.date));
  const start = rows.indexOf(rows.filter(isMessage).slice(-maxMessages)[0] as Row);
  const days = rows.slice(0, start).filter((row) => row.date);
  return start < 0 ? [] : [...days.slice(-1), ...rows.slice(start)];
}

/** Replaces the end of the stored rows with `live`, which ends at the newest message. Returns undefined if there is a gap. */
export function joined(stored: Row[], live: Row[], head: Head): Row[] | undefined {
  if (!head.older) return live;
  const keys = stored.map((row) => row.key);
  const from = live.findIndex((row) => isMessage(row) && keys.includes(row.key));
  const [seam, ...rest] = live.slice(from);
  if (from < 0 || !seam) return undefined;
  const at = keys.indexOf(seam.key);
  const later = new Set(rest.map((row) => row.key));
  // The first loaded message always shows its author, so the stored row knows better whether it starts a run.
  return [...stored.slice(0, at).filter((row) => !later.has(row.key)), { ...seam, first: stored[at]?.first }, ...rest];
}

/** Returns a stored row with a full date instead of "Today", and with a card that does not look live. */
export const shown = (row: Row): Row => ({ ...row, text: row.date ?? row.text, card: row.card && frozen(row.card) });

/** Removes a card's controls and countdowns. An open card says that there is no connection, because it may have closed. */
function frozen({ id, type, kind, title, items, verdict, carried, status, notes, closed }: Card): Card {
  const still = items?.map((item) => ({ ...item, tap: undefined, more: undefined, ends: undefined }));
  const result = closed ? { status, notes } : { status: t("PageOfflineCard") };
  return { id, type, kind, title, verdict, carried, closed, items: still, ...result };
}
