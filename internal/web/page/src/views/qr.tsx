// A QR code, drawn from the rows that the node sends.
import { t } from "../words";

export function QR({ lines, small }: { lines: string[]; small?: boolean }) {
  const quiet = 4;
  const side = lines.length + 2 * quiet;
  const path = lines.map((line, y) => line.replace(/./g, (bit, x) => (bit === "1" ? `M${x} ${y}h1v1h-1z` : ""))).join("");
  return (
    <svg class={small ? "qr small" : "qr"} viewBox={`${-quiet} ${-quiet} ${side} ${side}`} role="img" aria-label={t("PageQR")}>
      <path d={path} />
    </svg>
  );
}
