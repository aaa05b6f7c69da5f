// What the drivers of all browsers have in common.
import { setTimeout } from "node:timers/promises";

/** For anything that should happen soon. The tests in Go wait a little longer for an answer. */
export const patienceMs = 45_000;

/** Repeats check until it gives something, and returns that. */
export async function eventually(check) {
  for (const end = Date.now() + patienceMs; ; await setTimeout(50)) {
    try {
      const found = await check();
      if (found) return found;
      throw new Error(`not within ${patienceMs} ms`);
    } catch (error) {
      if (Date.now() > end) throw error;
    }
  }
}

const elements = {
  button: "self::button",
  textbox: "self::input or self::textarea",
  listitem: "self::li",
};

/** Returns the XPath of a part, for the browsers whose drivers do not know roles. */
export function xpath(part) {
  const step = ({ role, name, text }) =>
    `//*[${elements[role] ?? `@role="${role}"`}]` +
    (name ? `[@aria-label="${name}" or normalize-space()="${name}" or parent::label[normalize-space()="${name}"]]` : "") +
    (text ? `[contains(., "${text}")]` : "");
  return part.map(step).join("");
}
