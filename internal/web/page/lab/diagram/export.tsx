import { render } from "preact";
import type { Position, Shown } from "../model/replay";
import { Drawing, heightFor } from "./drawing";
import { layOut, nowAt, tailWidth } from "./layout";

const shapeProperties = ["fill", "fill-opacity", "stroke", "stroke-width", "stroke-dasharray"];
const textProperties = ["fill", "font-size", "font-weight", "font-style", "text-anchor"];

/**
 * Returns the diagram up to a position as an SVG file in the light theme. The styles become attributes,
 * because slide and drawing programs support little CSS.
 */
export function standaloneSvg(at: Position, shown: Shown): string {
  const layout = layOut(at.replay, shown);
  const holder = document.body.appendChild(document.createElement("div"));
  holder.hidden = true;
  holder.style.colorScheme = "light";
  render(
    <Drawing at={at} layout={layout} left={0} width={nowAt(layout, at.step) + tailWidth} height={heightFor(at.replay, 90)} />,
    holder,
  );
  // Reading all styles before the first change avoids a recalculation for each element.
  const attributes = [...holder.querySelectorAll("path, rect, circle, text")].flatMap((element) => {
    const style = getComputedStyle(element);
    const names = element.tagName === "text" ? textProperties : shapeProperties;
    return names.map((name) => ({ element, name, value: style.getPropertyValue(name).replaceAll("px", "") }));
  });
  for (const { element, name, value } of attributes) element.setAttribute(name, value);
  const svg = new XMLSerializer().serializeToString(holder.firstChild ?? holder);
  holder.remove();
  return `<?xml version="1.0" encoding="UTF-8"?>\n${svg}\n`;
}
