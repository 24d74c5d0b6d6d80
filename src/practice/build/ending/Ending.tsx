import { useEffect, type ReactNode, type Ref } from 'react';
import { Button } from '#ui/controls/buttons.tsx';
import { BACKLOGS, type Costs } from '#engine/checker/index.ts';
import type { ProgramFile } from '#engine/runtime/index.ts';
import { askSandbox } from '#workbench/sandbox/client.ts';
import { useRun, type Run, type Task } from '#workbench/sandbox/use-run.ts';
import { fileBefore } from '../steps/index.ts';
import { ENDING } from '../use-steps.ts';
import { downloadQueue } from './download-queue.ts';

const MEASURE: Task<ProgramFile, Costs> = { run: (file, options) => askSandbox('costs', file, options) };
const OURS = fileBefore(ENDING);
const MEASURES = { roundTrips: 'Round trips', commands: 'Commands', work: 'Work units' } as const;

interface EndingProps {
  readonly file: ProgramFile;
  readonly ref: Ref<HTMLHeadingElement>;
}

/** What the reader's queue costs beside ours, and its download. */
export function Ending({ file, ref }: EndingProps): ReactNode {
  const [yours, ours] = [useCosts(file), useCosts(OURS)];
  const isRunning = [yours, ours].some(({ state }) => state === 'running');
  const hasGaps = yours.result?.some(({ perJob }) => !perJob);

  const [small, large] = (yours.result ?? []).map(({ perJob }) => perJob?.work);
  const growth = small && large ? Math.round(large / small) : 1;

  return (
    <>
      <section>
        <h2 ref={ref} tabIndex={-1}>
          What a job costs
        </h2>
        <p>
          We filled your queue and ours with waiting jobs, half of them due, and then added, took and finished some
          more. If a number grows with the backlog, the queue slows down just when it is busiest.
        </p>
        <table className="build-costs" aria-busy={isRunning}>
          <caption>Average per job, by the number of jobs waiting</caption>
          <thead>
            <tr>
              <td rowSpan={2} aria-hidden="true" />
              {BACKLOGS.map((backlog) => (
                <th key={backlog} colSpan={2} scope="colgroup">
                  {backlog.toLocaleString('en-GB')} jobs
                </th>
              ))}
            </tr>
            <tr>
              {BACKLOGS.flatMap((backlog) =>
                ['Yours', 'Ours'].map((owner) => (
                  <th key={`${backlog}${owner}`} scope="col">
                    {owner}
                  </th>
                )),
              )}
            </tr>
          </thead>
          <tbody>
            {Object.entries(MEASURES).map(([measure, label]) => (
              <tr key={measure}>
                <th scope="row">{label}</th>
                {BACKLOGS.flatMap((backlog, index) =>
                  Object.entries({ yours, ours }).map(([owner, { state, result }]) => {
                    const value = result?.[index]?.perJob?.[measure as keyof typeof MEASURES];
                    const missing = state === 'running' ? '…' : '–';
                    return <td key={`${backlog}${owner}`}>{value === undefined ? missing : formatAverage(value)}</td>;
                  }),
                )}
              </tr>
            ))}
          </tbody>
        </table>
        <p className="build-context" role="status">
          {isRunning ? 'Measuring…' : (yours.errors[0] ?? ours.errors[0])?.message}
          {!isRunning && hasGaps && 'A dash means that your queue failed or reached a limit. Try Check all steps.'}
          {!isRunning &&
            growth >= 3 &&
            `Your queue does ${growth.toLocaleString('en-GB')} times the work with the larger backlog. Look for a read that returns every due job.`}
        </p>
        <p className="build-context">
          Commands include those inside scripts. A work unit is about one argument, one member read or one step of a
          script in the simulator, so use it to compare designs and not to predict a time.
        </p>
      </section>
      <section>
        <h2>Run it on real Redis</h2>
        <p>
          The download is your file with a small producer and worker at its end. With Redis running, start it like this:
        </p>
        <pre translate="no">{'npm install ioredis\nnode queue.mjs'}</pre>
        <p>
          If it is TypeScript, its name ends in <code>.mts</code>. Node fails on some TypeScript, such as an enum or a
          type that is imported without the <code>type</code> keyword, so use tsx:
        </p>
        <pre translate="no">{'npm install ioredis tsx\nnpx tsx queue.mts'}</pre>
        <p>
          The demo uses database 15 on your own machine unless you set <code>REDIS_URL</code>. The first run refuses a
          database that already holds keys. Later runs treat that database as their own, so keep other data out of it.
          If your file creates its own Redis client, the demo refuses to run.
        </p>
        <div className="build-actions">
          <Button main onClick={(event) => downloadQueue(file, event.currentTarget)}>
            Download your queue
          </Button>
        </div>
      </section>
    </>
  );
}

function useCosts(file: ProgramFile): Run<ProgramFile, Costs> {
  const run = useRun(MEASURE);
  const { start } = run;
  const { name, source } = file;
  useEffect(() => void start({ name, source }), [start, name, source]);
  return run;
}

const formatAverage = (value: number): string =>
  value < 100 ? `${Number(value.toFixed(1))}` : Math.round(value).toLocaleString('en-GB');
