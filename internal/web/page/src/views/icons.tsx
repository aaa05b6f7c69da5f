// Icons, as stroked SVG paths on a 24×24 grid.
import type { ButtonHTMLAttributes } from "preact";

const paths = {
  archive: "M3 4h18v4H3zm2 4v12h14V8m-9 4h4",
  back: "M20 12H4m7-7-7 7 7 7",
  bell: "M4 17h16l-2-3v-4a6 6 0 0 0-12 0v4zm6 3.5h4",
  block: "M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18M6 6l12 12",
  camera: "M3 8h4l2-3h6l2 3h4v11H3zm9 2a3 3 0 1 0 0 6 3 3 0 0 0 0-6",
  clip: "m20 11-8 8a5 5 0 0 1-7-7l8-8a3.4 3.4 0 0 1 5 5l-8 8a1.6 1.6 0 0 1-2.3-2.3L15 7.5",
  clock: "M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18m0 4v5l3 2",
  close: "M6 6l12 12M18 6 6 18",
  computer: "M3 4h18v12H3zm5 16h8m-4-4v4",
  copy: "M9 9h11v12H9zM5 15H4V3h11v2",
  down: "m5 9 7 7 7-7",
  edit: "m4 20 1-5L16 4l4 4L9 19zM14 6l4 4",
  file: "M6 3h8l5 5v13H6zm7 0v6h6",
  filter: "M3 7h18M6 12h12m-8 5h4",
  forward: "m15 5 6 6-6 6m6-6H11c-5 0-8 3-8 8",
  info: "M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18m0 8v6m0-9.5V8",
  join: "M14 4h6v16h-6M3 12h11m-4-4 4 4-4 4",
  leave: "M10 4H4v16h6m0-8h11m-4-4 4 4-4 4",
  link: "m9 15 6-6m-4-3 1-1a5 5 0 0 1 7 7l-1 1m-5 5-1 1a5 5 0 0 1-7-7l1-1",
  mailbox: "M3 5h18v14H3zm0 1 9 7 9-7",
  more: "M12 4.5v1m0 6v1m0 6v1",
  muted: "M4 9h4l5-4v14l-5-4H4zm13 0 5 6m0-6-5 6",
  people: "M9 4a4 4 0 1 0 0 8 4 4 0 0 0 0-8M2 20c1-6 13-6 14 0m1-15a4 4 0 0 1 0 6m2 5c2 1 3 2 3 4",
  phone: "M7 2h10v20H7zm4 16h2",
  photo: "M3 4h18v16H3zm0 13 6-6 5 5 3-3 4 4M16 8v.5",
  pin: "M8 3h8m-7 0v7l-3 5h12l-3-5V3m-3 12v6",
  plus: "M12 5v14M5 12h14",
  poll: "M5 20v-9m7 9V4m7 16v-6",
  reply: "m9 5-6 6 6 6m-6-6h10c5 0 8 3 8 8",
  save: "M12 4v11m-5-5 5 5 5-5M5 20h14",
  search: "M10.5 4a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13m5 11.5L20 20",
  send: "m4 4 17 8-17 8 3-8zm3 8h6",
  shield: "m12 3 8 3v6c0 4-3 7-8 9-5-2-8-5-8-9V6zm-3 9 2 2 4-4",
  tick: "m5 13 4 4L19 7",
  ticks: "m1 13 4 4L15 7m-3 9 1 1L23 7",
  trash: "M4 7h16M9 7V4h6v3M6 7l1 14h10l1-14",
  up: "m5 15 7-7 7 7",
};

/** The name of a built-in icon, or SVG path data. */
export type IconName = keyof typeof paths | `M${string}`;

export const Icon = ({ name }: { name: IconName }) => (
  <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
    <path d={paths[name as keyof typeof paths] ?? name} stroke-width={name === "more" ? 3 : undefined} />
  </svg>
);

type Props = { icon: IconName; label: string } & ButtonHTMLAttributes<HTMLButtonElement>;

export const IconButton = ({ icon, label, children, class: more, ...rest }: Props) => (
  <button type="button" class={`round ${more ?? ""}`} aria-label={label} title={label} {...rest}>
    <Icon name={icon} />
    {children}
  </button>
);
