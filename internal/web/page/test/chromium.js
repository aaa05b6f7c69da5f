// Chromium, by Playwright. Each page has a storage of its own, like another phone.
import { readFileSync } from "node:fs";
import { chromium } from "playwright-core";
import * as inside from "./inside.js";
import { pushVerbs } from "./push.js";
import { eventually, patienceMs } from "./shared.js";

export async function launch(executablePath, flags) {
  // Playwright turns background networking, updates and sync off.
  const args = ["--disable-gpu", "--disable-quic", "--no-proxy-server", ...flags];
  const browser = await chromium.launch({ executablePath, args, timeout: patienceMs });
  const newPage = async ({ desktop, locale, scale }) => {
    const context = await browser.newContext({
      viewport: desktop ? { width: 1100, height: 700 } : { width: 360, height: 640 },
      hasTouch: !desktop,
      isMobile: !desktop,
      deviceScaleFactor: scale ?? 1,
      locale: locale ?? "en-US",
    });
    context.setDefaultTimeout(patienceMs);
    await context.addInitScript(inside.reportViolations);
    return verbs(await context.newPage(), desktop ? "click" : "tap");
  };
  return { close: () => browser.close(), newPage };
}

function verbs(page, tap) {
  const problems = [];
  const requests = new Set();
  page.on("pageerror", (error) => problems.push(String(error)));
  page.on("console", (line) => line.text().startsWith("violation") && problems.push(line.text()));
  page.on("popup", (popup) => problems.push(`a window opens: ${popup.url()}`));
  page.on("dialog", (dialog) => {
    problems.push(`a dialog opens: ${dialog.message()}`);
    return dialog.dismiss();
  });
  page.context().on("request", (request) => requests.add(request.url()));

  const step = (at, { role, name, begins, text }) =>
    role
      ? at.getByRole(role, { name: begins ? new RegExp(`^${begins}`) : name, exact: true }).filter({ hasText: text })
      : at.getByText(text);
  const all = (part) => part.reduce(step, page);
  // Of several, the last is taken: the newest message, and the answer rather than what it quotes.
  const one = (part) => all(part).last();
  const tapFor = async (event, part) => (await Promise.all([page.waitForEvent(event), one(part)[tap]()]))[0];
  const paint = () => page.evaluate(inside.settle);

  return {
    ...pushVerbs(page),
    open: async (url) => void (await page.goto(url)),
    reload: async () => void (await page.reload()),
    close: () => page.goto("about:blank").then(() => {}),
    sees: (part) => one(part).waitFor(),
    seesInView: (part) => eventually(() => one(part).evaluate(inside.isInView)),
    lacks: (part) => all(part).first().waitFor({ state: "detached" }),
    count: (part) => all(part).count(),
    tap: (part) => one(part)[tap](),
    tapAbove: async (part, px) => {
      await paint();
      const { x, y, width } = await one(part).boundingBox();
      await page.touchscreen.tap(x + width / 2, y - px);
    },
    fill: (part, text) => one(part).fill(text),
    value: (part) => one(part).inputValue(),
    type: (text) => page.keyboard.type(text),
    press: (key) => page.keyboard.press(key),
    hasFocus: async (part) => (await all(part).and(page.locator(":focus")).count()) > 0,
    choose: async (part, path) => (await tapFor("filechooser", part)).setFiles(path),
    download: async (part, path) => {
      const download = await tapFor("download", part);
      await download.saveAs(path);
      return download.suggestedFilename();
    },
    evaluate: (source) => page.evaluate(source),
    holds: (source) => eventually(() => page.evaluate(source)),
    isDrawn: (part) => eventually(() => one(part).evaluate((img) => img.naturalWidth > 0)),
    direction: (part) => one(part).evaluate((element) => getComputedStyle(element).direction),
    scrollUp: (part, text, goesOn) => one(part).evaluate(inside.scrollUp, { text, goesOn }),
    overflows: () => paint().then(() => page.evaluate(inside.overflows)),
    overlaps: (selector) => paint().then(() => page.evaluate(inside.overlaps, selector)),
    timeKey: (key) => page.evaluate(inside.timeKey, key),
    hide: (hidden) => page.evaluate(inside.hide, hidden),
    standalone: async () => void (await page.addInitScript(inside.standalone)),
    stored: () => page.evaluate(inside.stored),
    stores: (text, wanted) => eventually(async () => (await page.evaluate(inside.stored)).includes(text) === wanted),
    limitStorage: async (quotaSize) => {
      const tools = await page.context().newCDPSession(page);
      await tools.send("Storage.overrideQuotaForOrigin", { origin: new URL(page.url()).origin, quotaSize });
    },
    resize: (width, height) => page.setViewportSize({ width, height }),
    theme: (colorScheme) => page.emulateMedia({ colorScheme }),
    shot: async (path) => void (await paint().then(() => page.screenshot({ path }))),
    axe: async (includeMinor) => {
      if (!(await page.evaluate("!!window.axe"))) {
        await page.evaluate(readFileSync(new URL("../node_modules/axe-core/axe.min.js", import.meta.url), "utf8"));
      }
      await paint();
      return page.evaluate(inside.axeFindings, includeMinor);
    },
    manifest: async () => {
      const tools = await page.context().newCDPSession(page);
      const { errors, data } = await tools.send("Page.getAppManifest");
      return { errors: errors.map((error) => error.message), ...JSON.parse(data) };
    },
    describe: () => page.locator("body").ariaSnapshot(),
    requests: () => [...requests],
    problems: () => problems,
  };
}
