// WebKitGTK, by plain WebDriver requests. It needs a display.
import { spawn } from "node:child_process";
import { eventually, xpath } from "./shared.js";

/** The driver is alone in its network, so the port is free. */
const port = 4455;

async function request(path, body, method = "POST") {
  const response = await fetch(`http://127.0.0.1:${port}${path}`, { method, body: body && JSON.stringify(body) });
  const { value } = await response.json();
  if (!response.ok) throw new Error(`${value.error}: ${value.message}`);
  return value;
}

export async function launch(program) {
  const driver = spawn(program, [`--port=${port}`], { stdio: ["ignore", "ignore", "inherit"] });
  await eventually(() => request("/status", undefined, "GET"));
  const { sessionId } = await request("/session", { capabilities: { alwaysMatch: { proxy: { proxyType: "direct" } } } });
  const session = `/session/${sessionId}`;
  const find = async (part) => {
    const found = await eventually(() => request(`${session}/element`, { using: "xpath", value: xpath(part) }));
    return `${session}/element/${Object.values(found)[0]}`;
  };
  return {
    close: () => request(session, undefined, "DELETE").finally(() => driver.kill()),
    newPage: () => ({
      open: (url) => request(`${session}/url`, { url }),
      reload: () => request(`${session}/refresh`, {}),
      sees: find,
      tap: async (part) => request(`${await find(part)}/click`, {}),
      fill: async (part, text) => request(`${await find(part)}/value`, { text }),
      evaluate: (source) => request(`${session}/execute/sync`, { script: `return ${source}`, args: [] }),
      problems: () => [], // WebDriver has no events
    }),
  };
}
