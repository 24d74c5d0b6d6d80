/** Describes an answer for the status line, including any conditions on a pass. */
import { formatDuration } from '#lib/time.ts';
import { code, list } from '#lib/words.ts';
import type { Status } from '../ScoreCard.tsx';
import { isRising, variableOf } from '../search/ordering.ts';
import type { Answer, Failure, Pass } from './check.ts';
import type { OtherCause } from './limits.ts';
import { listOthers, type Question } from './question.ts';
import { namePair } from './reproduce.ts';
import { isTooFine } from './rescale.ts';

export function describeAnswer(answer: Answer, question: Question): Status {
  if (answer.result === 'failed') return describeFailure(answer);
  if (answer.result === 'solved') return describePass(answer, question);
  const { result, problem, isUnfinished, isQuestion } = answer;
  return { result, text: problem, isQuiet: isUnfinished, isWarning: isQuestion };
}

/** A clock call that adds a variable to the time, as in `now().plusSeconds(delay)`. */
const SHIFTED_CLOCK = /[.>](?:plus|minus|add|sub)\w*\(([a-z$][^()]*)\)/i;

const join = (...sentences: readonly (string | false | undefined)[]): string => sentences.filter(Boolean).join(' ');

function describeOtherCause({ name, cause, year }: OtherCause): string {
  const limit = `The limit on ${code(name)}`;
  if (cause.kind !== 'rounding') return `${limit} has another cause. ${cause.text}`;
  return `${limit} comes from rounding${year ? ` in ${year}, when` : ', because'} the score has too many digits for a double.`;
}

function describeFailure(failure: Failure): Status {
  const { picture, cause, otherCauses, ordering, limits, otherUnit, doubt, ageing, fixedTime } = failure;
  if (fixedTime) {
    return {
      result: 'failed',
      heading: `Is ${code(fixedTime.name)} the same for every job?`,
      text: 'The search guessed that it differs, and then found a wrong order. If it is a fixed time, make it a constant.',
      isWarning: true,
    };
  }
  const [first, second] = namePair(ordering).map(code);
  const [a, b] = picture.set;
  const fault = a!.score === b!.score ? `ties with ${second}, and loses by name` : `should run before ${second}`;
  const conditions = limits.map(
    ({ name, value }) => `while ${code(name)} ${describeBound(value, 'is at most', 'is below')}`,
  );
  if (otherUnit) conditions.push(`if ${code(otherUnit.name)} is in ${otherUnit.kind}`);
  const guess =
    conditions.length > 0 &&
    join(
      `That depends on a guess: no wrong pair was found ${conditions.join(', or ')}.`,
      ...otherCauses.map(describeOtherCause),
    );
  if (ageing) {
    // The arithmetic is the same whether or not it was intended, so only the reader can tell.
    return {
      result: 'failed',
      heading: `One step of ${code(ageing.key)} is worth ${formatDuration(ageing.worth, 'rough')} of waiting.`,
      text: join('That is ageing if you meant it, or a bug if you wanted strict priority.', guess, doubt?.text),
      isWarning: true,
    };
  }
  return {
    result: 'failed',
    heading: 'Wrong order.',
    text: join(`${first} ${fault}.`, cause.text, guess, doubt?.text),
  };
}

function describePass(pass: Pass, question: Question): Status {
  const { doubt } = pass;
  if (doubt?.heading) return { result: 'invalid', heading: doubt.heading, text: doubt.text, isWarning: true };
  const hasGuessedRange = question.inputs.some(({ isRangeGuessed }) => isRangeGuessed);
  const scope = hasGuessedRange ? ' in the guessed ranges' : question.isOrderGuessed ? ' for the guessed order' : '';
  const isNewestFirst = question.keys.some(
    ({ isDescending }, index) => index > 0 && isDescending && isRising(question.inputs[index]!),
  );
  const caveats = join(
    describeLimits(pass),
    doubt?.text,
    question.isOrderGuessed && question.isHighestFirst && 'This assumes that you take the highest score first.',
    question.isOrderGuessed &&
      isNewestFirst &&
      'The formula breaks ties in favour of the newest job, which is rarely intended.',
    pass.intFactor &&
      `In Java, an \`int\` times ${code(pass.intFactor)} can overflow, which wasn’t checked. Add an \`L\` to that number.`,
    ...describeUnchecked(pass, question),
  );
  return {
    result: 'solved',
    heading: `None found${scope}.`,
    text:
      caveats ||
      (scope
        ? 'Check that the question matches your queue.'
        : 'The search found no two jobs in the wrong order, but it can miss a rare fault.'),
    isWarning: scope !== '' || caveats !== '',
  };
}

/** Describes the first value that fails, as “above 900” or “reaches 1,000”, whichever has the round number. */
function describeBound(value: number, ofLastGood: string, ofFirstBad: string): string {
  const [words, bound] = value % 10 === 1 ? [ofLastGood, value - 1] : [ofFirstBad, value];
  return `${words} ${bound.toLocaleString('en-GB')}`;
}

function describeLimits({ limits, otherUnit }: Pass): string | undefined {
  const conditions = limits.map(({ name, value }) => `if ${code(name)} ${describeBound(value, 'is above', 'reaches')}`);
  if (otherUnit) conditions.push(`if ${code(otherUnit.name)} is in ${otherUnit.kind}`);
  return conditions.length > 0 ? `The order breaks ${conditions.join(', or ')}.` : undefined;
}

function describeUnchecked({ ordering, rounded, jointFlags }: Pass, question: Question): string[] {
  const times = question.inputs.flatMap((input) => {
    const name = code(input.name);
    if (rounded.includes(input.name)) {
      const unit = variableOf(ordering, input.name).kind.slice(0, -1);
      return `The formula rounds ${name}, so jobs in the same ${unit} can tie.`;
    }
    if (!isTooFine(input)) return [];
    const detail = input.kind === 'nanoseconds' ? 'nanoseconds' : 'fractions of a second';
    return `${name} has ${detail}, which a score can round away. Jobs less than 1 ms apart weren’t checked.`;
  });
  const others = listOthers(question).map(({ name, maxGap }) =>
    maxGap === 0
      ? `Only jobs with the same ${code(name)} were compared, so its effect and its unit weren’t checked.`
      : `Sorting by ${code(name)} wasn’t checked.`,
  );
  const shifted = question.inputs.flatMap(({ name }) => {
    const [, amount] = SHIFTED_CLOCK.exec(name) ?? [];
    return amount ? `That call is treated as one time, so the effect of ${code(amount)} wasn’t checked.` : [];
  });
  const joint =
    jointFlags.length > 0
      ? [`Jobs count as equal in ${list(jointFlags.map(code))} if the conditions give them the same result.`]
      : [];
  return [...shifted, ...joint, ...others, ...times];
}
