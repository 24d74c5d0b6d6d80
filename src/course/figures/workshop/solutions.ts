const STEPS = [
  ['reminder', 'add-remind_2dann-day-0'],
  ['digest', 'boot-monday9.boot-monday9'],
  ['newsletter', 'add-news_2dann-none-10.add-news_2dbob-none-10.add-news_2dcat-none-10'],
  ['password', 'add-reset_2dbob-none-1'],
  ['taken', 'take'],
  ['failed', 'fail'],
  ['meanwhile', 'take.finish.open-ann'],
  ['in-time', 'pass-second.take.finish'],
  ['board', 'open-bob'],
  ['monday', 'pass-next.take'],
  ['deploy', 'boot-monday8'],
  ['closed', 'promote-0.retire.finish.take.finish.take.finish.take.finish'],
] as const;

/** Link text by task. Each main task continues from the last; bonus tasks start from an empty queue. */
export const SOLUTIONS: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    STEPS.map(([name], at) => [name, ['1', ...STEPS.slice(0, at + 1).map(([, steps]) => steps)].join('.')]),
  ),
  'stray-run': '1.boot-every60.take.pass-second.boot-every90.take',
  'lost-run': '1.boot-monday9.pass-next.boot-monday9',
  duplicate: '1.pause-on.boot-every60.boot-every60.pass-next.boot-every60',
  dead: '1.boot-monday9.command-ZREM_20emq_3amail_3adelayed_20repeat_3adigest_3a1796029200000.pass-hour',
};

/** Link text for the queue a task starts from, so that a reader can always recover from a dead end. */
export function startingState(task: string | undefined): string {
  const previous = STEPS[STEPS.findIndex(([name]) => name === task) - 1];
  return previous ? SOLUTIONS[previous[0]]! : '';
}
