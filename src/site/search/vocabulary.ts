import { stemmer } from 'stemmer';

const STOP_WORDS = new Set(
  `about am an and any are as at be been being but by can cannot could did do does doing for from get gets getting got
  had has have how if in into is it its me my not of on or our should so some than that the their them then there these
  they this though to too up us use using vs was we were what when where which while who why will with would you your
  dont doesnt isnt wont cant happen happens want need please help way just went anything something
  behaviour behavior properly correctly`.split(/\s+/),
);

/** Phrases and spellings that are indexed and searched as one word. */
const PHRASES: readonly (readonly [RegExp, string])[] = [
  // Without this, “not running” would mean the same as “running”.
  [
    /(?:\bnot|\b\w+n['’]t|\b(?:doesnt|dont|isnt|wont)) (?:being |getting |get )?(?=run|process|start|fir[ei]|execut|pick|consum|finish|complet)/gi,
    'never ',
  ],
  [/(?:\bnot|\b\w+n['’]t) (?:moving|progressing|responding)\b/gi, 'stuck'],
  [/\bas (?:I )?(?:expected|intended)\b/gi, ''],
  [/\b(?:not|\w+n['’]t|doesnt|dont|isnt|wont|never|no longer) work(?:s|ing)?\b/gi, 'broken'],
  [/(?<=\bstop(?:s|ped)? )working\b/gi, 'broken'],
  // A job that has stopped is the opposite problem to a job that you want to stop, but the two words share a stem.
  [
    /\b(?:(?<!never |(?:not|n['’]t) be )stop(?:s|ped)|(?<=\b(?:job|task|worker|scheduler|cron)s? )stop|(?:quits?|no longer)(?= (?:run|fir|trigger|repeat|process|execut|pick))|any ?more(?! \w))\b/gi,
    'halted',
  ],
  // “Missing” and “gone” only mean lost when they describe jobs. Elsewhere they are usually about a lock or a key.
  [
    /\b(?:(?<=\b(?:go|goes|going|gone|went|(?:job|task|message)s(?: are| were)?) )(?:missing(?! (?:lock|key))|gone)|missing(?= (?:job|task|message)s))\b/gi,
    'lost',
  ],
  [
    /(?:\bignor\w+|(?:\bnot|\b\w+n['’]t|\b(?:doesnt|dont|wont|never)) (?:respect|honou?r|obey)\w*|\bbefore) (?:(?:its|the|my|their) )?delays?\b/gi,
    'delay early',
  ],
  [
    /\bdelays? (?:option )?(?:(?:is|are|was|were|gets?) )?(?:(?:being )?ignored|(?:not|never|\w+n['’]?t) (?:being )?(?:respected|honou?red|obeyed))/gi,
    'delay early',
  ],
  [/\bget(?:ting)? rid of\b/gi, 'remove'],
  // A queue that is empty or was wiped is a symptom, but to empty or wipe one is a task.
  [
    /^empty(?= queue)|\b(?:(?:empty|resett?|wipe?|purge?|flush)(?:ing)?|clean(?:ing)? out)(?= (?:a|the|my|our|all) (?:\w+ )?(?:queues?|jobs)\b)/gi,
    'clear',
  ],
  [/\b(?:remov|delet)(?:e|ing) (?:everything|(?:all (?:the )?|every )(?=jobs?\b))/gi, 'clear '],
  [/\bbehind schedule\b/gi, 'late'],
  // Elsewhere, a release is usually of a lock, and “sorted” is part of “sorted set”.
  [
    /(?<=\b(?:after|during|following|since) (?:(?:a|the|each|every|our) )?(?:last |latest |new )?)(?:release|roll.?out)s?\b/gi,
    'deploy',
  ],
  [/(?<=\b(?:job|task)s (?:are |get )?)sorted\b(?! set)/gi, 'ordered'],
  [/\blos(?:es?|ing)(?= (?:(?:a|my|our|some) )?(?:job|task|message)s?\b)/gi, 'lost'],
  [/\bwrong (?:kind|type)\b/gi, 'wrongtype'],
  [/\bkeeps? (?=\w+ing\b)/gi, ''],
  [/\b\w+n['’]t\b|['’](?:s|ll|re|ve|d)\b/gi, ''],
  [/\b(?:daylight.savings?(?: time)?|summer time|clocks? changes?)\b/gi, 'dst'],
  [/\btime.zone/gi, 'timezone'],
  [/\bback.off\b/gi, 'backoff'],
  // The HTTP header would otherwise be read as “retry”.
  [/\bretry(?:-after\b| after(?= header))/gi, 'retryafter'],
  [/\b(?:more than once|a second time|(?:two|multiple|several) times)\b/gi, 'twice'],
  // People who mention “the same job” have seen it twice.
  [/\bsame (?=(?:job|task|message)\b(?! (?:id|name)))/gi, 'twice '],
  [/\bfirst.in,?.first.out\b/gi, 'fifo'],
  [/\b(?:ties|tied)\b/gi, 'tie'],
  [/\b(?:at once|at the same (?:time|moment)|simultaneously)\b/gi, 'together'],
  [/\broll(?:s|ed)?.back\b/gi, 'rollback'],
  [/\b(?:(?<=(?:writ|build|implement|roll|mak)\w* )(?:my|y?our) own|from scratch|home.made|diy)\b/gi, 'homemade'],
  [/(?<=\b(?:an?|the|my|already|currently|cancel|abort|kill)[ -])running(?= (?:job|task))/gi, 'active'],
  [/\bran\b/gi, 'run'],
  [/\badd(?:ed|ing)\b/gi, 'add'],
];

/** Words that people use for the same thing. A synonym scores less than the word that was typed. */
const SYNONYMS = [
  'job task message email notification',
  'worker consumer processor',
  'run execute process fire trigger send sent',
  'add enqueue insert',
  'twice duplicate double copy deduplicate dedupe',
  'stuck hang frozen never',
  'stuck hang frozen halted',
  'freeze froze frozen hang hung',
  'late overdue lag slow',
  'early soon premature',
  'immediately instantly now',
  'lost lose',
  'disappear vanish',
  'skip miss ignore drop',
  'delay later future postpone defer',
  'repeat recurring periodic scheduler cron',
  'restart boot reboot deploy deployment redeploy startup',
  'priority prioritized prioritised urgent tier',
  'starvation starve',
  'same equal identical tie',
  'fifo order sequence',
  'retry attempt',
  'fail failure error throw exception',
  'crash die dies killed',
  'herd storm stampede spike',
  'jitter random randomise randomize',
  'limit maximum max cap largest',
  'remove delete cancel',
  'clear purge wipe flush',
  'cancel abort stop kill terminate interrupt',
  'change update modify edit reschedule',
  'rank position',
  'leaderboard scoreboard highscore board',
  'player user',
  'around nearby near neighbour neighbor',
  'page pagination',
  'timezone tz utc',
  'precision rounding float',
  'sleep idle block',
  'decode unpack extract convert',
  'composite combine pack',
  'promote move sweep',
  'rollback undo',
  'downtime outage offline',
  'zset sorted',
  'ageing aging',
  'memory ram oom',
  'parallel concurrent concurrency',
  'serverless vercel lambda netlify',
  'monitor alert metrics prometheus',
  'upgrade migrate',
  'kubernetes k8s pod container',
  'primary master',
].map((group) => group.split(' ').map((word) => stemmer(word)));

/** Words that say what went wrong, but give no clue to its cause. */
const VAGUE_STEMS = new Set(
  `bullmq redis queue job task message worker consumer processor handler run execute process start finish complete work
  add pick take wait pending stay sit keep stuck hang freeze frozen stop halted never forever no nothing all sometimes randomly
  late slow lost lose missing disappear vanish gone twice duplicate wrong out order fail error broken problem connect
  memory delay priority retry cron repeatable schedule fire`
    .split(/\s+/)
    .map((word) => stemmer(word)),
);

export const isVague = (word: string): boolean => VAGUE_STEMS.has(stemmer(word));

/** Words that only say that something is wrong. “Not working” is read as “broken”. */
const COMPLAINT_STEMS = new Set(
  `wrong wrongly broken incorrect incorrectly unexpected unexpectedly strange weird weirdly odd oddly bizarre peculiar funny
  confusing surprising misbehave faulty buggy problem issue bug`
    .split(/\s+/)
    .map((word) => stemmer(word)),
);

export const isComplaint = (word: string): boolean => COMPLAINT_STEMS.has(stemmer(word));

/** Lower-case words, without stop words and single letters. */
export function wordsOf(text: string): string[] {
  const normalised = PHRASES.reduce((result, [phrase, word]) => result.replace(phrase, word), text).toLowerCase();
  return (normalised.match(/[\p{L}\d]{2,}|\d/gu) ?? []).filter((word) => !STOP_WORDS.has(word));
}

/** Words that add nothing to the name of a subject. */
const FILLER = new Set(
  'bullmq redis job task queue a an the in of for with and'.split(' ').map((word) => stemmer(word)),
);

/**
 * Reduces a subject's name to what identifies it, so that “BullMQ retries” matches “retry”. Stop words are kept, because
 * “job is not retried” is a symptom.
 */
export function subjectOf(text: string): string {
  const stems = (
    text
      .toLowerCase()
      .replace(/^\s*what (?:is|are)\b/, '')
      .match(/[\p{L}\d]+/gu) ?? []
  ).map((word) => stemmer(word));
  return stems
    .filter((stem) => !FILLER.has(stem))
    .toSorted()
    .join(' ');
}

/** The words inside each camel-case name, such as `change` and `Delay` for `changeDelay`. */
export const partsOf = (text: string): string[] =>
  text.match(/\b[A-Z]?[a-z]+[A-Z]\w*/g)?.flatMap((name) => name.split(/(?=[A-Z])/)) ?? [];

/** Stems to index. A camel-case name is indexed whole and by its parts. */
export const termsOf = (text: string): string[] =>
  wordsOf([text, ...partsOf(text)].join(' ')).map((word) => stemmer(word));

export const synonymsOf = (stem: string): string[] =>
  SYNONYMS.filter((group) => group.includes(stem))
    .flat()
    .filter((other) => other !== stem);
