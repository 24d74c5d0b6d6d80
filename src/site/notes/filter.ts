import { withoutBase } from '#lib/base-path.ts';
import { isDescription, MAX_PASTE_LENGTH } from '../search/answers.ts';
import { createEngineLoader, element, LOAD_FAILURE, renderDetail, renderTitle } from '../search/results.ts';
import { isSearched, matchErrors, matchWords, type Entries, type Match } from './find-notes.ts';

const loadEngine = createEngineLoader();

/** Replaces the index with the notes and lesson sections that match the filter's text. */
export async function showMatches(filter: HTMLElement, index: HTMLElement): Promise<void> {
  const input = filter.querySelector('textarea')!;
  const { value } = input;
  const entries = new Map<string, string[]>();
  for (const { pathname, hash, text } of index.querySelectorAll('a')) {
    const url = withoutBase(pathname) + hash;
    entries.set(url, [...(entries.get(url) ?? []), text]);
  }
  const [status, matches = []] = await lookUp(value.trim(), entries);
  if (input.value !== value) return;
  filter.querySelector('[role=status]')!.textContent = status;
  filter.querySelector('ol')!.replaceChildren(...matches.map(renderMatch));
  index.hidden = matches.length > 0;
}

async function lookUp(text: string, entries: Entries): Promise<[status: string, matches?: Match[]]> {
  if (text === '') return ['Every note is listed below.'];
  if (text.length > MAX_PASTE_LENGTH)
    return [`That is over the limit of ${MAX_PASTE_LENGTH.toLocaleString('en')} characters. Paste just the error.`];
  let matches = matchErrors(text, entries);
  // A title that quotes the text is only one possible cause, whereas a known error comes with its explanation.
  if (!matches.some(({ detail }) => detail) && isDescription(text)) {
    const engine = await loadEngine((topic) => isSearched(topic, entries));
    if (!engine) return [LOAD_FAILURE, matches];
    const found = matchWords(text, engine, entries);
    matches = [...found, ...matches.filter(({ url }) => !found.some((match) => match.url === url))];
  }
  if (matches.length === 0)
    return ['No note matches that. Describe the problem in a few words, or pick a symptom below.'];
  return [`${matches.length} ${matches.length === 1 ? 'match' : 'matches'}`, matches];
}

const renderMatch = ({ title, url, detail = '' }: Match): HTMLElement =>
  element('li', renderTitle(title, url), renderDetail(detail));
