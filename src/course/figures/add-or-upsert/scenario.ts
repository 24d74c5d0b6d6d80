import { MAIL, removeScheduler } from '#engine/queue/index.ts';
import type { ActionContext, Result, Scenario } from '#engine/replay/index.ts';
import { MINUTE } from '#lib/time.ts';
import { count } from '#lib/words.ts';
import { declare, FIRST_BOOT, shown, type Creation } from '../shared/scenarios/declare-digest.ts';
import { plainAdds } from './plain-adds.ts';

export const SERVERS = 5;
const GAP = 2 * MINUTE;

export interface AddOrUpsertState {
  /** The upserts, oldest first. */
  readonly history: readonly Creation[];
  /** The due times of the jobs that the same boots would leave if each called `add`, in Unix ms. */
  readonly added: readonly number[];
}

export type AddOrUpsertActions = { deploy: readonly []; again: readonly [] };

/** Boots the next server, which declares the schedule in both ways. */
function boot(context: ActionContext<unknown>, earlier: readonly Creation[]): AddOrUpsertState {
  const time = FIRST_BOOT + earlier.length * GAP;
  const { slot, replaced } = declare(shown(context), 'full', time)!;
  const history = [...earlier, { time, server: earlier.length + 1, slot, replaced }];
  return {
    history,
    added: plainAdds(
      context.prepare,
      history.map((entry) => entry.slot),
    ),
  };
}

function begin(context: ActionContext<unknown>): Result<AddOrUpsertState> {
  removeScheduler(context.prepare, MAIL, 'digest');
  return {
    state: boot(context, []),
    sentence: 'Each server schedules `digest` when it boots. So far there is only one.',
  };
}

function deploy(context: ActionContext<AddOrUpsertState>): Result<AddOrUpsertState> {
  let { state } = context;
  while (state.history.length < SERVERS) {
    state = boot(context, state.history);
    const sentence = 'With `add`, each boot creates another job. An upsert replaces the one that is there.';
    if (state.history.length < SERVERS)
      context.moment({ state, sentence, ms: state.history.length === 2 ? 1900 : 1000 });
  }
  const pending = Number(context.prepare('ZCARD', MAIL.delayed));
  return {
    state,
    sentence: `${SERVERS} servers leave ${count(state.added.length, 'job')} with \`add\`, but only ${pending} with an upsert.`,
  };
}

/** Five servers declare the same schedule, with plain adds and with upserts. */
export const addOrUpsert: Scenario<AddOrUpsertState, AddOrUpsertActions> = {
  id: 'add-or-upsert',
  watch: () => [MAIL.repeat, MAIL.delayed],
  now: ({ history }) => history.at(-1)!.time,
  start: begin,
  actions: {
    deploy: { params: [], run: deploy },
    again: { params: [], run: begin },
  },
};
