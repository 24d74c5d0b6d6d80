import MiniSearch from 'minisearch';
import { stemmer } from 'stemmer';
import { namePatterns, withoutReceivers } from './method-names.ts';
import type { Section, Topic } from './sections.ts';
import { isComplaint, isVague, partsOf, subjectOf, synonymsOf, termsOf, wordsOf } from './vocabulary.ts';

export const MAX_QUERY_LENGTH = 200;
export const MAX_RESULTS = 10;
/** Results that score less than this fraction of the best one are noise. */
const CUTOFF = 0.3;
const SYNONYM_WEIGHT = 0.6;
/** Favours a section that contains a method name from the query over one that only has similar words. */
const NAME_BOOST = 3;
/** Favours a section that makes the query's complaint about the same thing, such as “priority not working”. */
const COMPLAINT_BOOST = 1.75;
/** Multiplies a cause's score when the query is wholly vague. The effect fades as the query gets more specific. */
const FREQUENCY_BOOSTS = { common: 1.6, rare: 0.5 };

export interface Result {
  readonly topic: Topic;
  /** The section that matches best. */
  readonly section: Section;
  readonly score: number;
}

/** Names the page, and the section too unless it is the page’s first. */
export function titleOf({ topic, section }: Result): string {
  const first = topic.sections[0]!;
  return section === first ? first.heading : `${first.heading} › ${section.heading}`;
}

export interface Findings {
  readonly results: readonly Result[];
  /** The stems that were searched for. */
  readonly terms: ReadonlySet<string>;
  /** Words in the query that match nothing. */
  readonly unknown: readonly string[];
}

/** The stems that can satisfy one word of a query, with their weights. */
type Alternatives = readonly (readonly [stem: string, weight: number])[];

/** Ranks topics with BM25, by their best section and by their text as a whole. Not every word has to match. */
export class SearchEngine {
  readonly #topics: readonly Topic[];
  readonly #bySection = createIndex();
  readonly #byTopic = createIndex();
  /** Unstemmed words, for completing and correcting what was typed. */
  readonly #spellings = new MiniSearch({ fields: ['text'], tokenize: wordsOf });

  constructor(topics: readonly Topic[]) {
    this.#topics = topics;
    for (const { sections, description = '', keywords = '' } of topics) {
      const { url, heading } = sections[0]!;
      const indexed = sections.with(0, { ...sections[0]!, text: `${sections[0]!.text} ${keywords}` });
      const text = indexed.map((section) => `${section.heading} ${section.text} ${section.code}`).join(' ');
      this.#bySection.addAll(indexed);
      const summary = [description, keywords, ...sections.map((section) => section.heading)].join(' ');
      this.#byTopic.add({ url, heading, summary, text });
      this.#spellings.add({ id: url, text });
    }
  }

  search(query: string): Findings {
    const typed = query.slice(0, MAX_QUERY_LENGTH);
    const text = withoutReceivers(typed);
    const names = namePatterns(typed);
    // The parts of a name that the course never mentions may still describe a topic.
    const fallback = text
      .split(/\W+/)
      .filter((name) => !this.#byTopic.search(stemmer(name.toLowerCase())).length)
      .flatMap(partsOf);
    const words = [...new Set(wordsOf([text, ...fallback].join(' ')))];
    const expanded = words.map((word) => this.#expand(word));
    // A complaint is only scored if it is the whole query, or “Priority not working” would answer “cron not working”.
    const rest = expanded.filter((stems, index) => stems.length > 0 && !isComplaint(words[index]!));
    const scored = rest.length > 0 ? rest : expanded;
    const sectionScores = scoreDocuments(this.#bySection, scored);
    const topicScores = scoreDocuments(this.#byTopic, scored);
    const complaining = this.#findComplaints(words.filter(isComplaint), rest);
    const boostOf = (section: Section): number =>
      (names.some((name) => name.test(`${section.heading} ${section.text} ${section.code}`)) ? NAME_BOOST : 1) *
      (complaining.has(section) ? COMPLAINT_BOOST : 1);
    const scoreOf = (section: Section): number => (sectionScores.get(section.url) ?? 0) * boostOf(section);
    const vagueness = (words.filter(isVague).length / Math.max(1, words.length)) ** 2;
    const weightOf = ({ weight, frequency }: Topic): number =>
      frequency ? weight * FREQUENCY_BOOSTS[frequency] ** vagueness : weight;
    const ranked = this.#topics
      .map((topic) => {
        const section = topic.sections.reduce((best, next) => (scoreOf(next) > scoreOf(best) ? next : best));
        return {
          topic,
          section,
          score:
            weightOf(topic) * (scoreOf(section) + boostOf(section) * (topicScores.get(topic.sections[0]!.url) ?? 0)),
        };
      })
      .toSorted((a, b) => b.score - a.score);
    const subject = subjectOf(typed);
    const code = typed.trim().replace(/^r?/i, 'R');
    const numbered = ranked.find(({ topic }) => topic.code === code);
    const lesson =
      numbered ??
      ranked.find(({ topic }) => subject !== '' && topic.subjects?.some((name) => subjectOf(name) === subject));
    const others = ranked.filter((result) => result !== lesson && result.score > CUTOFF * ranked[0]!.score);
    return {
      results: [...(lesson ? [{ ...lesson, section: lesson.topic.sections[0]! }] : []), ...others].slice(
        0,
        MAX_RESULTS,
      ),
      terms: new Set(expanded.flat().map(([stem]) => stem)),
      unknown: numbered ? [] : words.filter((_, index) => expanded[index]!.length === 0),
    };
  }

  sectionAt(url: string): Section | undefined {
    return this.#topics.flatMap(({ sections }) => sections).find((section) => section.url === url);
  }

  /** The sections with a heading or a keyword phrase that has one of the complaints and all of the other words. */
  #findComplaints(complaints: readonly string[], rest: readonly Alternatives[]): Set<Section> {
    if (complaints.length === 0) return new Set();
    const isMatch = (terms: readonly string[]): boolean =>
      complaints.some((word) => terms.includes(stemmer(word))) &&
      rest.every((alternatives) => alternatives.some(([stem]) => terms.includes(stem)));
    return new Set(
      this.#topics.flatMap(({ sections, keywords = '' }) =>
        sections.filter(({ heading }, index) =>
          [heading, ...(index === 0 ? keywords.split(',') : [])].map(termsOf).some(isMatch),
        ),
      ),
    );
  }

  /** Only unknown words are completed or corrected, so `ZPOPMIN` never matches `ZPOPMAX`. */
  #expand(word: string): Alternatives {
    const stem = stemmer(word);
    const known = [stem, ...synonymsOf(stem)].filter((term) => this.#byTopic.search(term).length > 0);
    if (known.length > 0) return known.map((term) => [term, term === stem ? 1 : SYNONYM_WEIGHT]);
    const guesses = this.#spellings.search(word, { prefix: word.length >= 3, fuzzy: word.length >= 6 && 0.18 });
    return [...new Set(guesses.flatMap(({ terms }) => terms))]
      .filter((guess) => guess[0] === word[0])
      .map((guess) => [stemmer(guess), SYNONYM_WEIGHT]);
  }
}

function createIndex(): MiniSearch {
  return new MiniSearch({
    idField: 'url',
    fields: ['heading', 'summary', 'text', 'code'],
    tokenize: termsOf,
    // Queries are single stems, which must not be stemmed again.
    searchOptions: {
      tokenize: (stem) => [stem],
      boost: { heading: 0.7, summary: 0.7, code: 0.3 },
      bm25: { k: 1.6, b: 0.5, d: 0.2 },
    },
  });
}

/** Scores by URL. Each word counts once, through its best alternative, and matching more of the words ranks higher. */
function scoreDocuments(index: MiniSearch, words: readonly Alternatives[]): Map<string, number> {
  const matches = new Map<string, number[]>();
  for (const alternatives of words) {
    const searches = alternatives.map(([stem, weight]) => ({ weight, hits: index.search(stem) }));
    // A rare synonym of a common word, such as "task" for "job", is no more informative than the common word.
    const commonest = Math.max(...searches.map(({ hits }) => hits.length));
    const rarity = (count: number): number => Math.log(1 + index.documentCount / count);
    const best = new Map<string, number>();
    for (const { weight, hits } of searches) {
      const factor = (weight * rarity(commonest)) / rarity(hits.length);
      for (const { id, score } of hits) best.set(id, Math.max(best.get(id) ?? 0, score * factor));
    }
    for (const [url, score] of best) matches.set(url, [...(matches.get(url) ?? []), score]);
  }
  return new Map([...matches].map(([url, scores]) => [url, scores.reduce((a, b) => a + b) * Math.sqrt(scores.length)]));
}
