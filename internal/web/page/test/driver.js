// Lets the tests in e2e/ use a browser: node driver.js chromium|firefox|webkit PROGRAM [FLAG...]
//
// Each line of stdin is a list of a page's number, a verb and its arguments. Each line of stdout
// answers one, with the result as JSON in `text`, or an error in `message`.
import { createInterface } from "node:readline";

const [engine, program, ...flags] = process.argv.slice(2);
const { launch } = await import(`./${engine}.js`);
const browser = await launch(program, flags);
const pages = [];

for await (const line of createInterface({ input: process.stdin })) {
  const [page, verb, ...args] = JSON.parse(line);
  try {
    const result = verb === "new" ? pages.push(await browser.newPage(...args)) - 1 : await pages[page][verb](...args);
    console.log(JSON.stringify({ event: "answer", text: JSON.stringify(result ?? null) }));
  } catch (error) {
    console.log(JSON.stringify({ event: "answer", message: String(error) }));
  }
}
await browser.close();
process.exit();
