// The keyboard shortcuts of the conversation list.
import { state } from "../model/state";
import { go } from "../model/view";
import { stepFocus } from "./sheet";

const steps: Record<string, number | undefined> = { ArrowDown: 1, ArrowUp: -1 };

/** Handles a key that was pressed anywhere on the page, while the list `nav` is shown. */
export function onRoomKey(nav: HTMLElement, event: KeyboardEvent): void {
  if (state.sheet || event.isComposing || event.shiftKey) return;
  const search = nav.querySelector("input");
  const entries = () => [...nav.querySelectorAll<HTMLElement>(".entry:not(details:not([open]) button)")];
  const step = steps[event.key];
  if ((event.ctrlKey || event.metaKey) && !event.altKey && event.key === "k") {
    search?.focus();
    search?.select();
  } else if (step && event.altKey) {
    const rooms = state.rooms.filter((room) => !room.archived);
    const next = rooms[rooms.findIndex((room) => room.id === state.head.room) + step];
    if (next) go(next.id);
  } else if (step && search && nav.contains(event.target as Node)) stepFocus([search, ...entries()], step);
  else if (event.key === "Enter" && event.target === search && search?.value) entries()[0]?.click();
  else return;
  event.preventDefault();
  event.stopPropagation();
}
