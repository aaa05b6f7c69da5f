// The text in the composer. Each room keeps its own.
import type { Row } from "../protocol";
import { saved } from "./saved";
import { state, update } from "./state";

export const savedText = (room?: string) => saved.get<string>(`text/${room}`) ?? "";

/** The text of an edit is not stored: the one from before comes back after it. */
export function setText(text: string): void {
  if (!state.about?.edit) saved.set(`text/${state.head.room}`, text || undefined);
  update({ text });
}

/** Answers or edits a message. Without one, it goes back to plain writing. */
export function setAbout(row?: Row, edit?: boolean): void {
  update({ about: row && { row, edit }, text: edit ? (row?.text ?? "") : savedText(state.head.room) });
}

/** Puts a text that was refused before what the room's composer has. */
export function giveBack(room: string, text: string): void {
  saved.set(`text/${room}`, `${text}\n${savedText(room)}`.trim());
  if (room === state.head.room && !state.about?.edit) update({ text: savedText(room) });
}
