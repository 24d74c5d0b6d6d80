import { withBase } from '#lib/base-path.ts';

export interface FigureNames {
  readonly title: string;
  /** The figure’s path under `/embed/`. */
  readonly embed: string;
  /** The query parameter that holds its state there. */
  readonly parameter: string;
}

/** Vertical padding of the embed page, in px. */
const PADDING = 24;

/** The iframe for a figure, and a script that keeps it as tall as its content. @param height the initial height in px */
export function embedCode({ title, embed, parameter }: FigureNames, state: string, height: number): string {
  const url = new URL(withBase(`/embed/${embed}/`), window.location.origin);
  if (state) url.searchParams.set(parameter, state);
  url.searchParams.set('theme', 'auto');
  return `<script>
  addEventListener('message', ({ source, data }) => {
    for (const frame of document.querySelectorAll('iframe')) {
      if (frame.contentWindow === source && data.figureHeight) frame.height = data.figureHeight;
    }
  });
</script>
<iframe
  src="${escapeAttribute(url.href)}"
  title="${escapeAttribute(title)}"
  width="100%"
  height="${height + PADDING}"
  style="border: 0"
  loading="lazy"
  allow="clipboard-write"
></iframe>
`;
}

function escapeAttribute(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');
}
