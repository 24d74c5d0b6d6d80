import { Replay, type ActionArgs, type Frame, type Scenario } from '#engine/replay/index.ts';

/** The frame that link text leads to, after any BullMQ run. Rejects if the link cannot be replayed. */
export async function frameOf<State, Actions extends ActionArgs<Actions>>(
  scenario: Scenario<State, Actions>,
  link = '',
): Promise<Frame<State>> {
  const replay = new Replay(scenario);
  await replay.open(link);
  const { frame, problem } = replay.view();
  if (problem) throw new Error(problem);
  return frame;
}
