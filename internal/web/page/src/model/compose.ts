// The composer's unsent text, which is saved per room.
import type { Row } from "../protocol";
import { saved } from "./saved";
import { state, update } from "./state";

export const savedText = (room?: string) => saved.get<string>(`text/${room}`) ?? "";

/** Sets the composer's text. It is not saved during an edit, so that the earlier draft can be restored afterwards. */
export function setText(text: string): void {
  if (!state.about?.edit) saved.set(`text/${state.head.room}`, text || undefined);
  update({ text });
}

/** Starts replying to or editing `row`. Without a row, it returns to composing an ordinary message. */
export function setAbout(row?: Row, edit?: boolean): void {
  update({ about: row && { row, edit }, text: edit ? (row?.text ?? "") : savedText(state.head.room) });
}

/** Returns rejected text to the room's composer, in front of any text already there. */
export function giveBack(room: string, text: string): void {
  saved.set(`text/${room}`, `${text}\n${savedText(room)}`.trim());
  if (room === state.head.room && !state.about?.edit) update({ text: savedText(room) });
}
