import type { ComponentProps } from "preact";

export const Button = (props: ComponentProps<"button">) => <button type="button" {...props} />;

/** A large button with a sentence that explains it. */
export const Choice = ({ name, about, ...props }: ComponentProps<"button"> & { name: string; about: string }) => (
  <Button class="choice" {...props}>
    <b>{name}</b> <span class="muted">{about}</span>
  </Button>
);

const icons = {
  start: "M2 3h2v10H2zM9 3v10L4 8zM14 3v10L9 8z",
  back: "M10 2l1.5 1.5L7 8l4.5 4.5L10 14 4 8z",
  play: "M4 2l10 6-10 6z",
  pause: "M3 2h4v12H3zM9 2h4v12H9z",
  forward: "M6 2L4.5 3.5 9 8l-4.5 4.5L6 14l6-6z",
  end: "M12 3h2v10h-2zM7 3v10l5-5zM2 3v10l5-5z",
  moon: "M7 1a7 7 0 1 0 8 8 6 6 0 0 1-8-8z",
};

export const Icon = ({ name }: { name: keyof typeof icons }) => (
  <svg class="icon" viewBox="0 0 16 16" aria-hidden="true">
    <path d={icons[name]} />
  </svg>
);
