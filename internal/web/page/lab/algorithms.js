// Renders docs/algorithms.md from stdin as a page on stdout, so that the lab's links work offline.
import { readFileSync } from "node:fs";
import { marked } from "marked";

const slugCounts = new Map();

const renderer = {
  // Headings get the same ids as on GitHub, where a repeated heading has a number appended.
  heading({ tokens, text, depth }) {
    const slug = text
      .toLowerCase()
      .replace(/<[^>]*>|[^\w -]/g, "")
      .replaceAll(" ", "-");
    const count = slugCounts.get(slug) ?? 0;
    slugCounts.set(slug, count + 1);
    return `<h${depth} id="${count ? `${slug}-${count}` : slug}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
  },
  // The lab serves no other file of the repository, so those links become text. False keeps the link.
  link({ href, tokens }) {
    return /^(#|https:)/.test(href) ? false : this.parser.parseInline(tokens);
  },
  image: () => "",
};

const body = marked.use({ renderer }).parse(readFileSync(0, "utf8"));
const page = readFileSync(new URL("index.html", import.meta.url), "utf8")
  .replaceAll(/ *<script.*\n/g, "")
  .replace("<title>", "<title>Algorithms · ")
  .replace("<body>", () => `<body><main class="prose">\n${body}</main>`);
process.stdout.write(page);
