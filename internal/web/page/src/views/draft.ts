// Helpers for the message being written, shared by the composer, the attachment menu and the message menu.
import { state, toast } from "../model/state";
import type { Row } from "../protocol";
import { sizeInWords, t } from "../words";

const maxQuoteChars = 200;

export const composerField = () => document.querySelector<HTMLTextAreaElement>(".composer textarea");

export const summary = (row: Row) =>
  (row.summary || row.text || (row.file ?? row.album?.tiles[0]?.file)?.name || "").slice(0, maxQuoteChars);

/** Returns a quote of the message that the user is replying to, if any. */
export function answering(): Row["quote"] {
  const row = state.about?.edit ? undefined : state.about?.row;
  return row && { key: row.key, name: row.name, text: summary(row), color: row.face?.color };
}

/** Reports whether a text is within the size limit, and shows a toast if it is not. */
export function fits(text: string): boolean {
  const fits = new Blob([text]).size <= state.maxText;
  if (!fits) toast(`${t("TooLong")} ${t("TooLongHint", { Size: sizeInWords(state.maxText) })}`);
  return fits;
}
