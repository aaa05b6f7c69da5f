// Functions that run inside the page. Each is sent there as text, so it can use no other.

export function reportViolations() {
  addEventListener("securitypolicyviolation", (event) =>
    console.log(`violation: ${event.violatedDirective} ${event.blockedURI}`),
  );
}

/** Waits for the next frame, and for the animations that do not repeat. */
export async function settle() {
  await new Promise(requestAnimationFrame);
  const ending = document.getAnimations().filter((animation) => animation.effect.getTiming().iterations === 1);
  await Promise.allSettled(ending.map((animation) => animation.finished));
}

/** Reports whether the middle of an element is on the screen, with nothing over it. */
export function isInView(element) {
  const { x, y, width, height } = element.getBoundingClientRect();
  return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
}

/** Does what a locked screen does. A headless browser never hides a page by itself. */
export function hide(hidden) {
  Object.defineProperty(document, "hidden", { value: hidden, configurable: true });
  Object.defineProperty(document, "visibilityState", { value: hidden ? "hidden" : "visible", configurable: true });
  document.dispatchEvent(new Event("visibilitychange"));
}

/** Names the elements that scroll sideways, and the controls and rows that reach beyond the screen. Code may scroll. */
export function overflows() {
  const width = document.documentElement.clientWidth;
  const scrolls = (element) =>
    element.scrollWidth > element.clientWidth + 1 &&
    (element === document.scrollingElement || /auto|scroll/.test(getComputedStyle(element).overflowX));
  const juts = (element) => {
    const { left, right } = element.getBoundingClientRect();
    return element.matches("button, input, textarea, li, li > *") && (left < -1 || right > width + 1);
  };
  return [...document.querySelectorAll("*:not(.block, .unseen)")]
    .filter((element) => scrolls(element) || juts(element))
    .map((element) => element.outerHTML.slice(0, 100));
}

/** Names the pairs of matching elements that cover each other by more than 2 px. */
export function overlaps(selector) {
  const boxes = [...document.querySelectorAll(selector)].map((element) => [element.getBoundingClientRect(), element.textContent]);
  const meet = (a, b) => Math.min(a.right - b.left, b.right - a.left, a.bottom - b.top, b.bottom - a.top) > 2;
  return boxes.flatMap(([a, one], i) => boxes.slice(0, i).flatMap(([b, other]) => (meet(a, b) ? `${one} / ${other}` : [])));
}

/** Returns the nanoseconds from a key press until the next frame has been painted. */
export async function timeKey(key) {
  const start = performance.now();
  dispatchEvent(new KeyboardEvent("keydown", { key }));
  await new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)));
  return Math.round((performance.now() - start) * 1e6);
}

export async function axeFindings(includeMinor) {
  // To preload, axe would fetch the style sheet, which the page's policy forbids.
  const { violations } = await window.axe.run({ resultTypes: ["violations"], preload: false });
  return violations
    .filter(({ impact }) => includeMinor || impact === "serious" || impact === "critical")
    .flatMap(({ id, nodes }) => nodes.slice(0, 3).map((node) => `${id}: ${node.html} ${node.failureSummary}`));
}

/**
 * Scrolls a list up for some frames, and returns whether a text is on the screen then. It throws if a row
 * in view is not where the last step has put it, also if that step was part of the call before.
 */
export async function scrollUp(list, { text, goesOn }) {
  const [frames, stepPx] = [6, 300];
  const inView = () => {
    const { top, bottom } = list.getBoundingClientRect();
    return [...list.querySelectorAll("[data-key]")].filter((row) => {
      const box = row.getBoundingClientRect();
      return box.top >= top && box.bottom <= bottom;
    });
  };
  const check = () => {
    const { row, put } = list.anchor;
    const jump = row.getBoundingClientRect().bottom - put;
    if (!row.isConnected || Math.abs(jump) > 1.5) throw new Error(`${row.textContent} jumps by ${jump} px`);
  };
  if (goesOn) check();
  for (let frame = 0; frame < frames; frame++) {
    if (inView().some((row) => row.textContent.includes(text))) return true;
    list.scrollTop -= stepPx;
    const row = inView().pop();
    list.anchor = { row, put: row.getBoundingClientRect().bottom };
    await new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)));
    check();
  }
  return false;
}

/** Makes the page believe that it was opened from the home screen. */
export function standalone() {
  const match = matchMedia;
  window.matchMedia = (query) => match(query === "(display-mode: standalone)" ? "all" : query);
}

/** Returns everything in localStorage and IndexedDB, as JSON. */
export async function stored() {
  const done = (request) => new Promise((onsuccess, onerror) => Object.assign(request, { onsuccess, onerror }));
  const all = [{ ...localStorage }];
  for (const { name } of await indexedDB.databases()) {
    const db = (await done(indexedDB.open(name))).target.result;
    for (const store of db.objectStoreNames) {
      all.push((await done(db.transaction(store).objectStore(store).getAll())).target.result);
    }
    db.close();
  }
  return JSON.stringify(all);
}
