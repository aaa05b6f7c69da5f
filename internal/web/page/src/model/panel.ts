// Whether the chair's panel is beside the conversation.
import { state, update } from "./state";

/** The screen has room for the panel. */
export const roomy = matchMedia("(min-width: 1080px)");
roomy.addEventListener("change", () => update());

/** Whether the owner opened or closed the panel, by room and agenda. Without a choice, an open agenda opens the panel. */
const choices = new Map<string, boolean>();
const choiceKey = (agenda = state.head.agenda ?? "") => `${state.head.room} ${agenda}`;

export function panelShown() {
  const open = choices.get(choiceKey()) ?? !!state.head.agenda;
  // The panel stays as it is when the meeting ends, because the minutes come next.
  choices.set(choiceKey(""), open);
  return roomy.matches && state.head.chair && open;
}

export function setOpen(open: boolean) {
  choices.set(choiceKey(), open);
  update();
}
