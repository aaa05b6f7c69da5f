// Copies text to the clipboard, with a fallback for plain HTTP, where navigator.clipboard is unavailable.
import { toast } from "../model/state";
import { t } from "../words";

function copyBySelection(text: string): boolean {
  const focused = document.activeElement as HTMLElement | null;
  const field = Object.assign(document.createElement("textarea"), { value: text, readOnly: true, className: "unseen" });
  document.body.append(field);
  field.select();
  field.setSelectionRange(0, text.length);
  const done = document.execCommand("copy");
  field.remove();
  focused?.focus({ preventScroll: true });
  return done;
}

/** Copies text to the clipboard. It must be called from a user gesture. */
export function copy(text: string): void {
  const done = () => toast(t("Copied"));
  const fallBack = () => (copyBySelection(text) ? done() : toast(t("PageCopyFailed")));
  if (navigator.clipboard) navigator.clipboard.writeText(text).then(done, fallBack);
  else fallBack();
}
