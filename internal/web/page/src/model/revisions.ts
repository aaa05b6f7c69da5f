// Keeps showing the edits and deletions that a previous server has shown, while the current server lacks them.
import type { Row, Tile } from "../protocol";

/** The edited and deleted messages of the open room as the previous servers have shown them, by `identityOf`. */
const revised = new Map<string, Row>();
/** The rows whose content comes from a previous server. */
const restored = new WeakSet<Row>();

/** A message that the page has handed to two servers has another key at each, until they meet. */
const identityOf = (row: Pick<Row, "clientId" | "stamp" | "key">): string => row.clientId ?? row.stamp ?? row.key;

/** Remembers the revised messages among the rows, before the page switches to another server. */
export function rememberRevisions(rows: Row[]): void {
  for (const row of rows) if (row.deleted || row.editedAt) revised.set(identityOf(row), row);
}

export const forgetRevisions = (): void => revised.clear();

export function forgetRevisionOf(row: Row | Tile): void {
  revised.delete(identityOf(row));
}

/** Reports whether the current server lacks a revision that the rows show. */
export const hasRestored = (rows: Row[]): boolean => rows.some((row) => restored.has(row));

/** Returns a row from the current server, with the content that a previous server has shown if that content is newer. */
export function withNewestRevision(row: Row): Row {
  const known = revised.get(identityOf(row));
  if (!known || !lacksRevision(row, known)) return row;
  const newest = known.deleted ? asDeleted(row, known) : asEdited(row, known);
  restored.add(newest);
  return newest;
}

function lacksRevision(row: Row, known: Row): boolean {
  if (row.deleted) return false;
  if (known.deleted) return true;
  const isErased = !row.text && !row.file && !row.album; // an erased message has no edits either
  return !isErased && (row.editedAt ?? 0) < (known.editedAt ?? 0);
}

function asDeleted({ key, kind, name, tag, face, clock, mine, clientId, stamp, first, last, tail }: Row, { note }: Row): Row {
  return { key, kind, name, tag, face, clock, mine, clientId, stamp, first, last, tail, deleted: true, note };
}

/** Omits `more`, because the current server would expand a long message to its older text. */
function asEdited(row: Row, { text, body, summary, link, clock, editedAt }: Row): Row {
  return { ...row, text, body, summary, link, clock, editedAt, more: undefined };
}
