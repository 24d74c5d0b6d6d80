import { toText } from '#engine/redis/index.ts';
import type { ReactNode } from 'react';
import { KeyList } from '../../KeyList.tsx';
import type { LineContents, ScoredJob } from './types.ts';

/** The Redis keys behind the set, the list and the taken jobs. */
export interface LineKeyNames {
  readonly set: string;
  readonly list?: string;
  /** Leave it out if no key holds the taken jobs. */
  readonly taken?: string;
}

function describe({ score, priority, arrival }: ScoredJob): string {
  const fields = priority === undefined ? [] : [`priority ${priority}`, ...(arrival ? [`arrival ${arrival}`] : [])];
  return [...fields, `score ${score}`].join(', ');
}

/** The line's current frame as text and data attributes, which never wait for the picture. */
export function LineKeys(props: LineContents & { readonly names: LineKeyNames }): ReactNode {
  const { names, set, list, taken = [], popped } = props;
  return (
    <>
      {list && (
        // A list is pushed on the left and served from the right.
        <KeyList
          name={names.list!}
          label="Wait list, newest first"
          members={list.toReversed()}
          marks={(_, index) => ({ head: index === list.length - 1 })}
        />
      )}
      <KeyList
        name={names.set}
        label="Sorted set, lowest score first"
        members={props.isHighestFirst ? set.toReversed() : set}
        marks={(job) => ({ head: job === set[0] && !list?.length })}
        describe={describe}
      />
      {/* Some screen readers skip a list's label, and this list would then sound like the set. */}
      {popped && <p className="visually-hidden">The set is empty. Its jobs were taken in this order:</p>}
      {popped && (
        <ol className="visually-hidden" aria-label="Taken jobs">
          {popped.map((job) => (
            <li key={job.member}>{`${toText(job.member)}, ${describe(job)}`}</li>
          ))}
        </ol>
      )}
      {names.taken ? (
        // Screen readers would otherwise hear the popped jobs again, in reverse order.
        <div aria-hidden={popped !== undefined}>
          <KeyList
            name={names.taken}
            label="Taken, newest first"
            members={taken.toReversed()}
            marks={() => ({ claimed: true })}
          />
        </div>
      ) : (
        taken.length > 0 && <p className="visually-hidden">The worker has taken {toText(taken.join(', '))}.</p>
      )}
    </>
  );
}
