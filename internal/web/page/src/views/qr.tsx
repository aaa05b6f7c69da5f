// A QR code, drawn from the rows that the node sends.
import { t } from "../words";

export function QR({ lines }: { lines: string[] }) {
  const quiet = 4;
  const side = lines.length + 2 * quiet;
  const path = lines.map((line, y) => line.replace(/./g, (bit, x) => (bit === "1" ? `M${x} ${y}h1v1h-1z` : ""))).join("");
  return (
    <svg class="qr" viewBox={`${-quiet} ${-quiet} ${side} ${side}`} role="img" aria-label={t("PageQR")}>
      <path d={path} />
    </svg>
  );
}
