// The composer's unsent text, which is saved per room.
import type { Room, Row } from "../protocol";
import { t } from "../words";
import { saved, savedInTab } from "./saved";
import { state, toast, update } from "./state";

export const savedText = (room?: string) => savedInTab.get<string>(`text/${room}`) ?? saved.get<string>(`text/${room}`) ?? "";

/** Saves a draft for this tab, where other tabs cannot overwrite it, and for tabs that are opened later. */
export function saveText(room: string | undefined, text: string): void {
  for (const shelf of [savedInTab, saved]) shelf.set(`text/${room}`, text || undefined);
}

/** Moves the drafts of the rooms that are missing from a new list to the rooms that have replaced them. */
export function moveTextsToSuccessors(rooms: Room[]): void {
  for (const earlier of state.rooms) {
    const moved = savedText(earlier.id);
    if (!moved || !earlier.lineage || rooms.some(({ id }) => id === earlier.id)) continue;
    const successor = rooms.find(({ lineage }) => lineage === earlier.lineage);
    if (!successor) continue;
    const text = [savedText(successor.id), moved].filter(Boolean).join("\n");
    saveText(successor.id, text);
    saveText(earlier.id, "");
    if (successor.id === state.head.room && !state.about?.edit) update({ text });
  }
}

/** Erases the drafts of all rooms. */
export function eraseTexts(): void {
  for (const shelf of [savedInTab, saved]) shelf.clear("text/");
  update({ text: "" });
}

/** Sets the composer's text. It is not saved during an edit, so that the earlier draft can be restored afterwards. */
export function setText(text: string): void {
  if (!state.about?.edit) saveText(state.head.room, text);
  update({ text });
}

/** Starts replying to or editing `row`. Without a row, it returns to composing an ordinary message. */
export function setAbout(row?: Row, edit?: boolean): void {
  update({ about: row && { row, edit }, text: edit ? (row?.text ?? "") : savedText(state.head.room) });
}

/** Ends the reply or the edit whose message is gone. The text of an edit stays if the user has changed it. */
export function loseOriginal(): void {
  const { about, text, head } = state;
  if (about?.edit && text && text !== about.row.text) {
    saveText(head.room, `${savedText(head.room)}\n${text}`.trimStart());
    toast(t("EditOriginalGone"));
  }
  setAbout();
}

/** Returns rejected text to the room's composer, in front of any text already there. */
export function giveBack(room: string, text: string): void {
  saveText(room, `${text}\n${savedText(room)}`.trim());
  if (room === state.head.room && !state.about?.edit) update({ text: savedText(room) });
}
