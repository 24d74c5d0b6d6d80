import { withBase } from '#lib/base-path.ts';
import { findAnswers, MAX_PASTE_LENGTH, type Answers } from './answers.ts';
import { SearchEngine, titleOf, type Result } from './engine.ts';
import { excerptOf } from './excerpt.ts';
import type { KnownError } from './known-errors.ts';
import type { Topic } from './sections.ts';

export const LOAD_FAILURE = 'Search failed to load. Check your connection, then type to try again.';

/** Returns a function that loads an engine once. After a failure it gives undefined, and its next call tries again. */
export function createEngineLoader(): (isWanted?: (topic: Topic) => boolean) => Promise<SearchEngine | undefined> {
  let engine: Promise<SearchEngine | undefined> | undefined;
  return (isWanted = () => true) =>
    (engine ??= fetch(withBase('/search.json'))
      .then((response) => response.json() as Promise<Topic[]>)
      .then((topics) => new SearchEngine(topics.filter(isWanted)))
      .catch(() => (engine = undefined)));
}

/** Loads the course's text and shows results in the dialog as the reader types. */
export function connectSearch(dialog: HTMLDialogElement): void {
  const loadEngine = createEngineLoader();
  // A static import would add the table's chunks to every page's list of preloads. Words can be searched without it.
  const errorTable = import('./known-errors.ts').catch(() => undefined);
  const status = dialog.querySelector('[role=status]')!;
  const input = dialog.querySelector('input')!;
  const list = dialog.querySelector('ol')!;
  input.maxLength = MAX_PASTE_LENGTH;

  // The field joins the lines of a paste, and the error table needs them apart.
  let pasted = '';
  input.addEventListener('beforeinput', ({ data }) => (pasted = data ?? ''));

  async function update(): Promise<void> {
    const [engine, table] = await Promise.all([loadEngine(), errorTable]);
    if (!engine) {
      status.textContent = LOAD_FAILURE;
      return;
    }
    const text = withoutSpaces(pasted) === withoutSpaces(input.value) ? pasted : input.value;
    const answers = findAnswers(text, engine, table?.findErrors(text) ?? []);
    status.textContent = summarise(answers);
    list.replaceChildren(
      ...answers.results.map((result) =>
        'section' in result ? renderResult(result, answers.terms) : renderError(result),
      ),
    );
    list.scrollTop = 0;
  }
  input.addEventListener('input', () => void update());
  void update();

  dialog.addEventListener('keydown', (event) => {
    if (event.isComposing) return;
    const stops: HTMLElement[] = [input, ...list.querySelectorAll('a')];
    const index = stops.indexOf(event.target as HTMLElement);
    if (event.key === 'ArrowDown') stops[index + 1]?.focus();
    else if (event.key === 'ArrowUp') stops[index - 1]?.focus();
    else if (event.key === 'Enter' && index === 0) stops[1]?.click();
    else return;
    event.preventDefault();
  });
}

const withoutSpaces = (text: string): string => text.replaceAll(/\s/g, '');

function summarise({ results: { length }, unknown }: Answers): string {
  const count = `${length} ${length === 1 ? 'result' : 'results'}`;
  if (unknown.length > 0)
    return `Nothing matches “${unknown.join('” or “')}”.${length > 0 ? ` Showing ${count} for the rest of your search.` : ''}`;
  return length > 0 ? count : 'Describe a symptom, such as “job runs twice”, or type a command or option name.';
}

function renderResult(result: Result, terms: ReadonlySet<string>): HTMLElement {
  const { topic, section } = result;
  const words = excerptOf(section, terms).flatMap(({ text, isMatch }) => [isMatch ? element('mark', text) : text, ' ']);
  return element(
    'li',
    element('small', topic.label),
    renderTitle(titleOf(result), section.url),
    element('p', ...words),
  );
}

const renderError = ({ title, url, detail }: KnownError): HTMLElement =>
  element('li', element('small', 'Known error'), renderTitle(title, url), renderDetail(detail));

export function renderTitle(title: string, url: string | undefined): HTMLElement {
  const node = element(url ? 'a' : 'span', title.replaceAll('`', ''));
  if (url) node.setAttribute('href', withBase(url));
  return node;
}

/** Backticks mark code. */
export const renderDetail = (detail: string): HTMLElement =>
  element('p', ...detail.split('`').map((part, index) => (index % 2 === 1 ? element('code', part) : part)));

export function element(tag: string, ...children: (Node | string)[]): HTMLElement {
  const node = document.createElement(tag);
  node.append(...children);
  return node;
}
