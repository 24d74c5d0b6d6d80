import { expect, test } from 'vitest';
import { EarlierCommands } from './earlier-commands.ts';
import { CliSession } from './session.ts';
import { Simulation } from './simulation.ts';

function afterTwoCommands(): EarlierCommands {
  const simulation = new Simulation();
  const session = new CliSession((log) => simulation.replay(log), { log: [], shown: simulation.replay([]).shown });
  const earlier = new EarlierCommands(session);
  earlier.add([
    ['GET', 'a'],
    ['GET', 'b'],
  ]);
  return earlier;
}

test('keeps the unsent line, and an edit of a recalled command', () => {
  const earlier = afterTwoCommands();
  expect(earlier.move(1, 'half')).toBe('GET b');
  expect(earlier.move(1, 'GET bee')).toBe('GET a');
  expect(earlier.move(1, 'GET a')).toBeUndefined();
  expect(earlier.move(-1, 'GET a')).toBe('GET bee');
  expect(earlier.move(-1, 'GET bee')).toBe('half');
  expect(earlier.move(-1, 'half')).toBeUndefined();
});

test('an unsent line joins the history when a recalled command runs', () => {
  const earlier = afterTwoCommands();
  earlier.move(1, 'half');
  earlier.add([['GET', 'c']]);
  expect(earlier.move(1, '')).toBe('GET c');
  expect(earlier.move(1, 'GET c')).toBe('half');
  expect(earlier.move(1, 'half')).toBe('GET b');
});

test('forgets an unsent line that the reader has finished and run', () => {
  const earlier = afterTwoCommands();
  earlier.move(1, 'GET');
  earlier.move(-1, 'GET b');
  earlier.add([['GET', 'c']]);
  expect(earlier.move(1, '')).toBe('GET c');
  expect(earlier.move(1, 'GET c')).toBe('GET b');
});
