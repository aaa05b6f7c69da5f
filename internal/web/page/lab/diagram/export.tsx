import { render } from "preact";
import type { Position, Shown } from "../model/replay";
import { words } from "../words/words";
import { Drawing, heightFor } from "./drawing";
import { layOut, namesWidth, nowAt, tailWidth } from "./layout";

const slideRatio = 2;
/** How much of the next row each row repeats, so that a label at the break is whole in one of them. */
const rowOverlap = 110;
const shapeProperties = ["fill", "fill-opacity", "stroke", "stroke-width", "stroke-dasharray"];
const textProperties = ["fill", "font-size", "font-weight", "font-style", "text-anchor"];

/**
 * Returns the diagram up to a position as an SVG file in the light theme. The styles become attributes,
 * because slide and drawing programs support little CSS. A long run wraps into rows, to fit on a slide.
 */
export function standaloneSvg(at: Position, shown: Shown): string {
  const layout = layOut(at.replay, shown);
  const holder = document.body.appendChild(document.createElement("div"));
  holder.hidden = true;
  holder.style.colorScheme = "light";
  const length = nowAt(layout, at.step) + tailWidth - namesWidth;
  const height = heightFor(at.replay, 90);
  const rows = Math.max(1, Math.round(Math.sqrt(length / height / slideRatio)));
  const rowLength = Math.ceil(length / rows);
  const width = namesWidth + rowLength + (rows > 1 ? rowOverlap : 0);
  render(
    <svg width={width} height={rows * height} viewBox={`0 0 ${width} ${rows * height}`}>
      <title>{words().diagram}</title>
      {Array.from({ length: rows }, (_, row) => (
        <g key={row} transform={`translate(0 ${row * height})`}>
          <Drawing at={at} layout={layout} left={row * rowLength} width={width} height={height} />
        </g>
      ))}
    </svg>,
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
