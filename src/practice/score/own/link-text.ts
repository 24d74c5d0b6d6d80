/** What a link holds of a saved text. A draft also remembers the settings of earlier formulas, which may be private. */
import { replaceLogins } from '#lib/url-login.ts';
import { parseLine, type Line } from '../formula/line.ts';
import { askQuestion, NO_SETTINGS, type Choice, type Settings } from './question.ts';
import { writeSaved, type Saved } from './saved-text.ts';

/** Writes a text that asks the same question, without a URL's login or anything that the formula doesn't use. */
export function writeLinkText({ text: typed, settings, example, units }: Saved): string {
  const text = replaceLogins(typed);
  const line = parseLine(text);
  // A line is refused whatever its settings are.
  if ('problem' in line) return writeSaved({ text, settings: NO_SETTINGS });
  return writeSaved({
    text,
    settings: dropUnused(line, settings, units),
    example,
    units: units?.filter(({ name }) => line.names.includes(name)),
  });
}

function dropUnused(line: Line, settings: Settings, units: Choice[] | undefined): Settings {
  // The question can also ask about a sort key that the formula lacks.
  const { inputs } = askQuestion(line, settings, undefined, units);
  const isAsked = (name: string): boolean => inputs.some((input) => input.name === name);
  const { order } = settings;
  return {
    ...settings,
    order: order && {
      ...order,
      // A new variable takes the position and direction of a key that has gone, so only that key's name can go.
      keys: order.keys.map((key, index) => (isAsked(key.name) ? key : { ...key, name: `_unused${index}` })),
      others: order.others.filter(isAsked),
    },
    choices: settings.choices
      .filter(({ name }) => isAsked(name))
      .map((choice) => (choice.value === undefined ? choice : { ...choice, value: replaceLogins(choice.value) })),
  };
}
