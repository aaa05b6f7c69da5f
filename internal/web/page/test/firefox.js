// Firefox, by WebDriver BiDi.
import puppeteer from "puppeteer-core";
import { eventually, patienceMs, xpath } from "./shared.js";

export async function launch(executablePath) {
  // Puppeteer's profile turns updates, telemetry and the like off.
  const extraPrefsFirefox = { "network.proxy.type": 0, "network.captive-portal-service.enabled": false };
  const browser = await puppeteer.launch({ browser: "firefox", executablePath, extraPrefsFirefox, timeout: patienceMs });
  return { close: () => browser.close(), newPage: async () => verbs((await browser.pages())[0]) };
}

function verbs(page) {
  const problems = [];
  page.on("pageerror", (error) => problems.push(String(error)));
  const find = (part) => eventually(() => page.$(`xpath/${xpath(part)}`));
  return {
    open: async (url) => void (await page.goto(url)),
    reload: async () => void (await page.reload()),
    sees: async (part) => void (await find(part)),
    tap: async (part) => (await find(part)).click(),
    fill: async (part, text) => (await find(part)).type(text),
    evaluate: (source) => page.evaluate(source),
    problems: () => problems,
  };
}
